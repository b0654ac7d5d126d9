using System.Text.Json;
using System.Text.RegularExpressions;
using Newtonsoft.Json;

namespace Actors.GrainState.Json;

/// <summary>Recognizes JSON that only a removed decorator, resolver or setting reads correctly. Unknown members alone prove nothing,
/// because an application may remove all members of a class.</summary>
internal static partial class AlienJson
{
    public static JsonSerializationException Refusal() =>
        new("The stored JSON lacks the members of the class. Restore the decorator, resolver or serializer that wrote the state.");

    /// <summary>Whether a state is in an envelope, or has one prefix or suffix on all names that a resolver can change.</summary>
    public static bool Is(Header header, ObjectShape shape, List<StoredMember> body)
    {
        if (
            shape.Contract.ExtensionDataSetter is not null
            || body.Exists(each => each.IsTaken || each.Member is { Access: not Access.Marked })
        )
            return false;
        var unknown = body.FindAll(each => each.Member is null && shape.Contract.Properties.GetClosestMatchProperty(each.Name) is null);
        return (header.Id is null && unknown.Count == body.Count && unknown.Exists(each => IsPayload(each.Node, shape)))
            || (unknown.Count > 1 && unknown.Select(each => AffixesOf(each.Name, shape)).Aggregate(Enumerable.Intersect).Any());
    }

    /// <summary>Whether a date reads differently with the day first and with the month first.</summary>
    public static bool IsAmbiguousDate(JsonElement node) => node.ValueKind is JsonValueKind.String && DayAndMonth().IsMatch(node.Text());

    private static IEnumerable<string> AffixesOf(string name, ObjectShape shape) =>
        shape.Members.Select(member => name.Replace(member.Name, "*", StringComparison.OrdinalIgnoreCase)).Where(rest => rest != name);

    private static bool IsPayload(JsonElement node, ObjectShape shape) =>
        node.ValueKind is JsonValueKind.Object
            ? node.EnumerateObject().Any(each => shape.Find(each.Key()) is not null || IsEncoded(each.Value))
            : IsEncoded(node);

    private static bool IsEncoded(JsonElement node) => node.ValueKind is JsonValueKind.String && JsonOrBase64().IsMatch(node.Text());

    [GeneratedRegex("""^\{\s*"|[A-Za-z0-9+/=_]{24}""")]
    private static partial Regex JsonOrBase64();

    [GeneratedRegex(@"^0?([1-9]|1[0-2])[-./ ]+(?!0?\1\D)(?:0?[1-9]|1[0-2])[-./ ]")]
    private static partial Regex DayAndMonth();
}
