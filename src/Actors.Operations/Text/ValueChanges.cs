using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;

namespace Actors.Operations;

/// <summary>Tells people how two values of a state differ: member by member if both are JSON.</summary>
internal static class ValueChanges
{
    private const int ShownBytesMax = 80;

    private static readonly JsonDocumentOptions Deep = new() { MaxDepth = 128 };

    /// <summary>Lines such as <c>Items[1].Count: 2 -&gt; 0</c>: at most <paramref name="max"/>, and one that counts the rest.</summary>
    public static IReadOnlyList<string> Of(ReadOnlyMemory<byte> before, ReadOnlyMemory<byte> after, int max)
    {
        if (before.Span.SequenceEqual(after.Span))
            return ["written again with the same value"];
        if (!JsonBytes.IsPortable(before.Span) || !JsonBytes.IsPortable(after.Span))
            return [$"{Show(before.Span)} -> {Show(after.Span)}, different from byte {before.Span.CommonPrefixLength(after.Span)}"];
        using var one = JsonDocument.Parse(before, Deep);
        using var other = JsonDocument.Parse(after, Deep);
        var (lines, count) = (new List<string>(), 0);
        foreach (var (path, old, next) in Between("", one.RootElement, other.RootElement))
            if (count++ < max)
                lines.Add($"{(path.Length == 0 ? "" : $"{path}: ")}{Show(old)} -> {Show(next)}");
        return count == 0 ? ["only the spelling of the JSON differs"]
            : count > max ? [.. lines, $"and {count - max:N0} more"]
            : lines;
    }

    /// <summary>The beginning of JSON, or the size of anything else.</summary>
    public static string Show(ReadOnlySpan<byte> value) =>
        !JsonBytes.IsJson(value) ? Amounts.Of(value.Length, "byte")
        : JsonBytes.Compact(value) is var json && json.Length <= ShownBytesMax ? Encoding.UTF8.GetString(json)
        : $"{Encoding.UTF8.GetString(json, 0, ShownBytesMax).TrimEnd('\ufffd')}...";

    private static string Show(JsonElement value) => value.ValueKind is JsonValueKind.Undefined ? "(none)" : Show(BytesOf(value));

    private static IEnumerable<Difference> Between(string path, JsonElement old, JsonElement next) =>
        (old.ValueKind, next.ValueKind) switch
        {
            _ when AreSame(old, next) => [],
            (JsonValueKind.Object, JsonValueKind.Object) => Between(path.Length == 0 ? "" : $"{path}.", MembersOf(old), MembersOf(next)),
            (JsonValueKind.Array, JsonValueKind.Array) => Between(path, old.EnumerateArray().ToList(), [.. next.EnumerateArray()]),
            _ => [new(path, old, next)],
        };

    private static IEnumerable<Difference> Between(string path, ILookup<string, JsonElement> old, ILookup<string, JsonElement> next) =>
        old.UnionBy(next, member => member.Key)
            .SelectMany(member => Between(path + member.Key, old[member.Key].LastOrDefault(), next[member.Key].LastOrDefault()));

    /// <summary>Without their common end, so that one item more or less is one difference.</summary>
    private static IEnumerable<Difference> Between(string path, List<JsonElement> old, List<JsonElement> next)
    {
        while (old.Count > 0 && next.Count > 0 && AreSame(old[^1], next[^1]))
        {
            old.RemoveAt(old.Count - 1);
            next.RemoveAt(next.Count - 1);
        }
        return Enumerable
            .Range(0, Math.Max(old.Count, next.Count))
            .SelectMany(at => Between($"{path}[{at}]", old.ElementAtOrDefault(at), next.ElementAtOrDefault(at)));
    }

    /// <summary>Without the number that the serializer gives each object.</summary>
    private static ILookup<string, JsonElement> MembersOf(JsonElement value) =>
        value.EnumerateObject().Where(member => !member.NameEquals("$id")).ToLookup(member => member.Name, member => member.Value);

    private static bool AreSame(JsonElement old, JsonElement next) =>
        old.ValueKind == next.ValueKind && BytesOf(old).SequenceEqual(BytesOf(next));

    private static ReadOnlySpan<byte> BytesOf(JsonElement value) => JsonMarshal.GetRawUtf8Value(value);

    private readonly record struct Difference(string Path, JsonElement Old, JsonElement Next);
}
