using System.Text;
using System.Text.Json;
using System.Text.Unicode;

namespace Actors.Dashboard.Values;

/// <summary>Lays JSON out for an editor and back. A serializer would also respell numbers and escapes, and refuse some.</summary>
internal static class JsonText
{
    /// <summary>What is nested deeper counts as plain text.</summary>
    public const int DepthMax = 1_000;

    private const int IndentsMax = 20;

    /// <summary>Why the bytes are no JSON; null if they are.</summary>
    public static string? ProblemOf(ReadOnlySpan<byte> bytes)
    {
        try
        {
            var reader = new Utf8JsonReader(bytes, new JsonReaderOptions { MaxDepth = DepthMax });
            while (reader.Read()) { }
            return Utf8.IsValid(bytes) ? null : "The text is no UTF-8.";
        }
        catch (JsonException exception)
        {
            return $"The text is no JSON: see line {exception.LineNumber + 1}, byte {exception.BytePositionInLine + 1}.";
        }
    }

    /// <summary>Valid JSON without white space.</summary>
    public static string Compact(string json) => string.Concat(Scan(json).Select(each => each.Char));

    /// <summary>Valid JSON with a line for each value. Characters that a browser would hide or change become escapes.</summary>
    public static string Indented(string json)
    {
        var (text, depth, last) = (new StringBuilder(), 0, ' ');
        foreach (var (c, isInString) in Scan(json))
        {
            var (opened, closes) = (last is '{' or '[', !isInString && c is '}' or ']');
            depth += (opened ? 1 : 0) - (closes ? 1 : 0);
            if (opened != closes || last == ',')
                text.Append('\n').Append(' ', 2 * Math.Min(depth, IndentsMax));
            text.Append(last == ':' ? " " : "").Append(ShownText.IsHidden(c) ? $"\\u{(int)c:x4}" : $"{c}");
            last = isInString ? '"' : c;
        }
        return text.ToString();
    }

    /// <summary>All characters but the white space between tokens.</summary>
    private static IEnumerable<(char Char, bool IsInString)> Scan(string json)
    {
        var (isInString, isEscaped) = (false, false);
        foreach (var c in json)
        {
            if (isInString || c is not (' ' or '\t' or '\r' or '\n'))
                yield return (c, isInString);
            isInString ^= c == '"' && !isEscaped;
            isEscaped = c == '\\' && !isEscaped;
        }
    }
}
