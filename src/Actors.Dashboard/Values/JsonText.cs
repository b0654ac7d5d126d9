using System.Buffers;
using System.Text;
using System.Text.Json;
using System.Text.Unicode;
using Actors.Operations;

namespace Actors.Dashboard.Values;

/// <summary>Checks JSON, and lays it out for an editor. A serializer would also respell numbers and escapes, and refuse some.</summary>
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
            return Utf8.IsValid(bytes) ? null : "The text is not valid UTF-8.";
        }
        catch (JsonException exception)
        {
            return $"The text is not valid JSON: see line {exception.LineNumber + 1}, byte {exception.BytePositionInLine + 1}.";
        }
    }

    /// <summary>Valid JSON with a line for each value. Characters that a browser would hide or change become escapes.</summary>
    public static string Indented(ReadOnlySpan<byte> json)
    {
        var indented = new ArrayBufferWriter<byte>();
        JsonBytes.Write(json, indented, indents: true, IndentsMax);
        return VisibleText.Of(Encoding.UTF8.GetString(indented.WrittenSpan));
    }
}
