using System.Buffers;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Newtonsoft.Json;
using Newtonsoft.Json.Linq;
using JsonSerializer = Newtonsoft.Json.JsonSerializer;

namespace Actors.GrainState.Json;

/// <summary>The texts of a stored state, and its parts for Json.NET.</summary>
internal static class JsonNodes
{
    /// <summary>The least limit for the levels of a token. Other values keep Json.NET's: its exceptions need 15 KB of stack for each
    /// level.</summary>
    private const int TokenLevels = 256;

    /// <summary>The most levels that a token may have; null for any number.</summary>
    public static int? TokenDepthMax(this JsonSerializer json) => json.MaxDepth < TokenLevels ? TokenLevels : json.MaxDepth;

    /// <summary>The value of a string, also with half a surrogate pair.</summary>
    public static string Text(this JsonElement node) => WithCodes(JsonMarshal.GetRawUtf8Value(node)[1..^1]) ?? node.GetString()!;

    /// <summary>The name of a property, also with half a surrogate pair.</summary>
    public static string Key(this JsonProperty property) => WithCodes(JsonMarshal.GetRawUtf8PropertyName(property)) ?? property.Name;

    /// <summary>Whether a property has a name, and that name needs no escapes and is ASCII.</summary>
    public static bool Is(this JsonProperty property, string name) => Ascii.Equals(JsonMarshal.GetRawUtf8PropertyName(property), name);

    /// <summary>Whether a value tells more than a default.</summary>
    public static bool HasData(this JsonElement node) => node.GetRawText() is not ("null" or "false" or "0" or "0.0" or "[]" or "\"\"");

    /// <summary>The values of an object, or the items of an array.</summary>
    public static IEnumerable<JsonElement> Children(this JsonElement node) =>
        node.ValueKind switch
        {
            JsonValueKind.Object => node.EnumerateObject().Select(property => property.Value),
            JsonValueKind.Array => node.EnumerateArray(),
            _ => [],
        };

    public static JsonTextReader NewReader(this JsonElement node, JsonSerializer json) =>
        new(new StringReader(node.GetRawText())) { MaxDepth = json.MaxDepth, ArrayPool = Buffers.Shared };

    /// <summary>A token that has the same JSON: Json.NET alone would move a date to the local time zone, and round a decimal.</summary>
    public static JToken ToToken(this JsonElement node, JsonSerializer json)
    {
        using var reader = node.NewReader(json);
        (reader.DateParseHandling, reader.MaxDepth) = (DateParseHandling.None, json.TokenDepthMax());
        return Refine(JToken.ReadFrom(reader), node);
    }

    private static JToken Refine(JToken token, JsonElement node)
    {
        if (token is JObject members)
            foreach (var property in node.EnumerateObject())
                Refine(members[property.Key()]!, property.Value);
        else if (token is JArray items)
            foreach (var (item, stored) in items.Zip(node.EnumerateArray()))
                Refine(item, stored);
        else if (token is JValue { Value: string text } date && ScalarShape.LooksLikeDate(text))
            date.Value = JToken.Parse(node.GetRawText()) is JValue parsed && Shows(parsed, node) ? parsed.Value : text;
        else if (token is JValue { Value: double } number && !Shows(number, node) && node.TryGetDecimal(out var exact))
            number.Value = exact;
        return token;
    }

    private static bool Shows(JValue value, JsonElement node) => value.ToString(Formatting.None) == node.GetRawText();

    /// <summary>A text that has characters as codes, of which System.Text.Json refuses some; null for any other.</summary>
    private static string? WithCodes(ReadOnlySpan<byte> raw) =>
        raw.IndexOf("\\u"u8) < 0 ? null : Regex.Unescape(Encoding.UTF8.GetString(raw));

    private sealed class Buffers : IArrayPool<char>
    {
        public static readonly Buffers Shared = new();

        public char[] Rent(int minimumLength) => ArrayPool<char>.Shared.Rent(minimumLength);

        public void Return(char[]? array) => ArrayPool<char>.Shared.Return(array!);
    }
}
