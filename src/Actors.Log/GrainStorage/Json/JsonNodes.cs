using System.Runtime.InteropServices;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Newtonsoft.Json;
using Newtonsoft.Json.Linq;

namespace Actors.Log.GrainStorage.Json;

/// <summary>Texts, and parts of a stored state for Json.NET.</summary>
internal static partial class JsonNodes
{
    private static readonly UTF8Encoding Strict = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);

    /// <summary>JSON as UTF-8. Half a surrogate pair, as of a text that was cut inside an emoji, has no such form and is escaped.</summary>
    public static byte[] Encode(string json)
    {
        try
        {
            return Strict.GetBytes(json);
        }
        catch (EncoderFallbackException)
        {
            return Strict.GetBytes(HalfPair().Replace(json, half => $"\\u{(int)half.Value[0]:x4}"));
        }
    }

    /// <summary>The value of a string, also with half a surrogate pair.</summary>
    public static string Text(this JsonElement node) => Unescape(JsonMarshal.GetRawUtf8Value(node)[1..^1]);

    /// <summary>The name of a property, also with half a surrogate pair.</summary>
    public static string Key(this JsonProperty property) => Unescape(JsonMarshal.GetRawUtf8PropertyName(property));

    /// <summary>Whether a value tells more than a default.</summary>
    public static bool HasData(this JsonElement node) => node.GetRawText() is not ("null" or "false" or "0" or "0.0" or "[]" or "\"\"");

    /// <summary>Json.NET reads by recursion, so it keeps a limit of depth.</summary>
    public static JsonTextReader NewReader(this JsonElement node) => new(new StringReader(node.GetRawText())) { MaxDepth = 128 };

    /// <summary>A token that has the same JSON: Json.NET alone would move a date to the local time zone, and round a decimal.</summary>
    public static JToken ToToken(this JsonElement node)
    {
        using var reader = node.NewReader();
        reader.DateParseHandling = DateParseHandling.None;
        return Refine(JToken.ReadFrom(reader), node);
    }

    private static JToken Refine(JToken token, JsonElement node)
    {
        if (token is JObject members)
            foreach (var property in node.EnumerateObject())
                Refine(members[property.Name]!, property.Value);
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

    private static string Unescape(ReadOnlySpan<byte> raw) =>
        raw.Contains((byte)'\\') ? Regex.Unescape(Encoding.UTF8.GetString(raw)) : Encoding.UTF8.GetString(raw);

    [GeneratedRegex(@"[\ud800-\udbff](?![\udc00-\udfff])|(?<![\ud800-\udbff])[\udc00-\udfff]")]
    private static partial Regex HalfPair();
}
