using System.Buffers;
using System.Text;
using System.Text.RegularExpressions;
using System.Text.Unicode;
using Actors.Operations;

namespace Actors.Dashboard.Values;

/// <summary>Stored text and bytes, as a page can show them.</summary>
internal static partial class ShownText
{
    private const int RowBytes = 8;

    /// <summary>One line, with escapes for hidden characters.</summary>
    public static string Visible(string text) => VisibleText.InLine(text.Replace("\n", @"\n"));

    public static string Cut(string text, int max) =>
        text.Length <= max ? text : $"{text[..(char.IsHighSurrogate(text[max - 1]) ? max - 1 : max)]}…";

    /// <summary>The text of the first bytes; null if they are no text.</summary>
    public static string? Read(ReadOnlySpan<byte> bytes, int max)
    {
        var isWhole = bytes.Length <= max;
        var chars = new char[Math.Min(bytes.Length, max)];
        var status = Utf8.ToUtf16(bytes[..chars.Length], chars, out _, out var length, replaceInvalidSequences: false, isWhole);
        var text = new string(chars, 0, length);
        return status == OperationStatus.InvalidData || text.Any(c => c is < ' ' and not ('\n' or '\r' or '\t'))
            ? null
            : text + (isWhole ? "" : "…");
    }

    /// <summary>The beginning of any value, in one line, without the numbers that Json.NET gives to objects.</summary>
    public static string Preview(ReadOnlySpan<byte> bytes) =>
        Read(bytes, 160) is { } text
            ? Visible(ObjectIds().Replace(text, ""))
            : $"0x{Convert.ToHexString(bytes[..Math.Min(bytes.Length, 24)])}{(bytes.Length > 24 ? "…" : "")}";

    /// <summary>Rows of offset, hexadecimal and ASCII, narrow enough for a phone.</summary>
    public static string Dump(ReadOnlySpan<byte> bytes)
    {
        var dump = new StringBuilder();
        foreach (var (index, row) in bytes.ToArray().Chunk(RowBytes).Index())
        {
            dump.Append($"{index * RowBytes:x4}  {string.Join(' ', row.Select(b => $"{b:x2}")), -(3 * RowBytes)} ");
            dump.AppendJoin("", row.Select(b => b is >= 32 and < 127 ? (char)b : '.')).Append('\n');
        }
        return dump.ToString();
    }

    [GeneratedRegex("""(?<=\{)"\$id":"\d+",""")]
    private static partial Regex ObjectIds();
}
