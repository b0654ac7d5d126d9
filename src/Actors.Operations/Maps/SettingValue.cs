using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using System.Text.Unicode;
using Microsoft.Extensions.Configuration.Json;

namespace Actors.Operations;

/// <summary>The value of an item of the map, read as a setting.</summary>
/// <param name="Text">The setting with the name of the item. Null for bytes that are no text, and for a plain JSON object.</param>
/// <param name="Members">Of a JSON object or array, by names as in <c>To:0</c>; null for any other value.</param>
/// <param name="Problem">Why it cannot take the place of a section, and where. Null for a section, a number, a truth value and
/// <c>null</c>.</param>
internal sealed partial record SettingValue(string? Text, IReadOnlyDictionary<string, string?>? Members, string? Problem)
{
    private const string Blank = @"(?>\s+|//[^\n]*|/\*.*?\*/)*";

    private static readonly JsonDocumentOptions AsInFiles = new()
    {
        CommentHandling = JsonCommentHandling.Skip,
        AllowTrailingCommas = true,
    };

    /// <summary>Whether it begins as only JSON does, but does not parse. A text such as <c>{name}, hello</c> or <c>[::1]</c> does not
    /// count.</summary>
    public bool IsBrokenJson => Problem is not null && Text is not null && JsonBeginning().IsMatch(Text);

    /// <summary>Reads it as appsettings.json is read: in UTF-8, or in the encoding of its byte order mark.</summary>
    public static SettingValue Of(byte[] bytes)
    {
        using var reader = new StreamReader(new MemoryStream(bytes));
        var all = reader.ReadToEnd().TrimStart('\uFEFF');
        var text = reader.CurrentEncoding is not UTF8Encoding || Utf8.IsValid(bytes) ? all : null;
        var first = Blanks().Match(all).Length;
        if (all.AsSpan(first) is not ['{' or '[', ..])
            return new(text, null, Scalar().IsMatch(all) ? null : $"{PlaceOf(all[..first])}: A section begins with '{{' or '['.");
        try
        {
            return new(all.AsSpan().TrimStart().StartsWith('{') ? null : text, MembersOf(all, isArray: all[first] == '['), null);
        }
        catch (JsonException exception)
        {
            return new(text, null, $"{PlaceOf(all, exception)}: {ReasonOf(exception)}");
        }
        catch (Exception exception) when (exception is FormatException or InvalidOperationException)
        {
            // A name occurs twice, or a text has half a character.
            return new(text, null, exception.Message.Replace("':", "'", StringComparison.Ordinal));
        }
    }

    /// <summary>The framework reads only objects, so an array becomes a member without a name.</summary>
    private static Dictionary<string, string?> MembersOf(string json, bool isArray)
    {
        // An error names its place in the text as it is, and nothing follows the array.
        if (isArray)
            JsonDocument.Parse(json, AsInFiles).Dispose();
        var file = new JsonFile(isArray ? $"{{\"\":{json}\n}}" : json);
        file.Load();
        return file
            .Members.Where(member => !isArray || member.Key.Length > 0)
            .ToDictionary(member => isArray ? member.Key[1..] : member.Key, member => member.Value);
    }

    private static string PlaceOf(string json, JsonException exception)
    {
        var lines = json.Split('\n');
        var number = (int)Math.Min(exception.LineNumber ?? 0, lines.Length - 1);
        var line = Encoding.UTF8.GetBytes(lines[number]);
        var before = Encoding.UTF8.GetString(line, 0, (int)Math.Min(exception.BytePositionInLine ?? 0, line.Length));
        return PlaceOf(new string('\n', number) + before);
    }

    private static string PlaceOf(string before) => $"line {before.Count('\n') + 1}, column {before.Length - before.LastIndexOf('\n')}";

    /// <summary>For a wrong literal, the parser quotes all that follows, which may have passwords.</summary>
    private static string ReasonOf(JsonException exception) =>
        exception.Message.Contains("invalid JSON literal", StringComparison.Ordinal)
            ? "A text needs double quotes."
            : exception.Message.Split(" LineNumber:")[0];

    [GeneratedRegex($"^{Blank}", RegexOptions.Singleline)]
    private static partial Regex Blanks();

    [GeneratedRegex(@"^\s*(null|true|false|-?\d+(\.\d+)?)\s*$", RegexOptions.IgnoreCase)]
    private static partial Regex Scalar();

    /// <summary>A name in quotes, a name and a text in quotes, or an array whose first element is such an object or a text.</summary>
    [GeneratedRegex($$"""^{{Blank}}(\[{{Blank}})*(\{{{Blank}}(["'“„]|\w+\s*:\s*")|\[{{Blank}}"[^"]*")""", RegexOptions.Singleline)]
    private static partial Regex JsonBeginning();

    private sealed class JsonFile(string json)
        : JsonStreamConfigurationProvider(new JsonStreamConfigurationSource { Stream = new MemoryStream(Encoding.UTF8.GetBytes(json)) })
    {
        public IEnumerable<KeyValuePair<string, string?>> Members => Data;
    }
}
