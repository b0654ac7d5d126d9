using System.Text;
using System.Text.Unicode;

namespace Actors.Tool;

/// <summary>Reads text as editors and shells save it: UTF-8, UTF-16 or UTF-32, with a byte order mark or without. It never puts another
/// character in the place of one that it cannot read.</summary>
internal static class SavedText
{
    /// <summary>What is wrong with a file of UTF-16 that <see cref="LooksGarbled"/>.</summary>
    public const string Garbled =
        "has UTF-8 that was read in a code page and saved as UTF-16, as by '>' in PowerShell: its letters are garbled. "
        + "Export it again with --output FILE. If the letters are right, save it as UTF-8.";

    /// <summary>Those with which Windows PowerShell reads the output of a program in America and Europe, before it saves it as
    /// UTF-16.</summary>
    private static readonly int[] CodePages = [437, 850, 852, 866, 1252];

    /// <param name="bytes">A text that begins with a character of ASCII, as JSON does.</param>
    /// <exception cref="InvalidDataException">It has another encoding, or is garbled. The message goes on from the file's name.</exception>
    public static string Decode(ReadOnlySpan<byte> bytes)
    {
        var encoding = EncodingOf(bytes);
        try
        {
            // DOS ends a file with Ctrl-Z.
            var text = encoding.GetString(bytes).TrimStart('\uFEFF').TrimEnd('\u001A');
            return encoding is UnicodeEncoding && LooksGarbled(text) ? throw new InvalidDataException(Garbled) : text;
        }
        catch (DecoderFallbackException exception)
        {
            var line = bytes[..Math.Clamp(exception.Index, 0, bytes.Length)].Count((byte)'\n') + 1;
            throw new InvalidDataException(
                $"is not {encoding.WebName.ToUpperInvariant()} in line {line}: save it with the encoding UTF-8.",
                exception
            );
        }
    }

    /// <summary>The encoding of a text, by its first four bytes. It throws on what it cannot read.</summary>
    public static Encoding EncodingOf(ReadOnlySpan<byte> bytes) =>
        bytes switch
        {
            [0xFF, 0xFE, 0, 0, ..] or [_, 0, 0, 0, ..] => new UTF32Encoding(bigEndian: false, false, throwOnInvalidCharacters: true),
            [0, 0, ..] => new UTF32Encoding(bigEndian: true, false, throwOnInvalidCharacters: true),
            [0xFF, 0xFE, ..] or [_, 0, ..] => new UnicodeEncoding(bigEndian: false, false, throwOnInvalidBytes: true),
            [0xFE, 0xFF, ..] or [0, ..] => new UnicodeEncoding(bigEndian: true, false, throwOnInvalidBytes: true),
            _ => new UTF8Encoding(false, throwOnInvalidBytes: true),
        };

    /// <summary>Whether all letters outside ASCII are those of UTF-8 that was read in a code page.</summary>
    public static bool LooksGarbled(string text) => !Ascii.IsValid(text) && CodePages.Any(page => IsUtf8ReadAs(page, text));

    private static bool IsUtf8ReadAs(int codePage, string text)
    {
        var encoding = CodePagesEncodingProvider.Instance.GetEncoding(codePage)!;
        var bytes = encoding.GetBytes(text);
        return Utf8.IsValid(bytes) && encoding.GetString(bytes) == text;
    }
}
