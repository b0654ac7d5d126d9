using System.Text;

namespace Actors.Tool;

/// <summary>Reads text as UTF-8, or in the encoding of its byte order mark. It never puts another character in the place of one that it
/// cannot read.</summary>
internal static class SavedText
{
    /// <summary>A <see cref="StreamReader"/> that detects a mark by itself goes on with a lenient decoder. The mark of UTF-32 begins with
    /// that of UTF-16.</summary>
    private static readonly Encoding[] Strict =
    [
        new UTF32Encoding(bigEndian: false, byteOrderMark: true, throwOnInvalidCharacters: true),
        new UTF32Encoding(bigEndian: true, byteOrderMark: true, throwOnInvalidCharacters: true),
        new UnicodeEncoding(bigEndian: false, byteOrderMark: true, throwOnInvalidBytes: true),
        new UnicodeEncoding(bigEndian: true, byteOrderMark: true, throwOnInvalidBytes: true),
        new UTF8Encoding(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true),
    ];

    /// <exception cref="InvalidDataException">It has another encoding. The message goes on from the file's name.</exception>
    public static string Decode(byte[] bytes)
    {
        var encoding = EncodingOf(bytes);
        try
        {
            using var reader = new StreamReader(new MemoryStream(bytes), encoding, detectEncodingFromByteOrderMarks: false);
            // DOS ends a file with Ctrl-Z.
            var text = reader.ReadToEnd().TrimStart('\uFEFF').TrimEnd('\u001A');
            return text.IndexOf('\0') is >= 0 and var zero ? throw Refusal(encoding, LineOf(text, zero)) : text;
        }
        catch (DecoderFallbackException exception)
        {
            var lenient = Encoding.GetEncoding(encoding.CodePage).GetString(bytes);
            throw Refusal(encoding, LineOf(lenient, lenient.IndexOf('\uFFFD')), exception);
        }

        static string LineOf(string text, int index) => $"in line {text.AsSpan(0, index).Count('\n') + 1}";
    }

    /// <summary>The encoding of a text, by its first four bytes. It throws on what it cannot read.</summary>
    public static Encoding EncodingOf(byte[] begin) => Array.Find(Strict, each => begin.AsSpan().StartsWith(each.Preamble)) ?? Strict[^1];

    /// <summary>Refuses bytes that the encoding lacks, or a zero, as in UTF-16 without a mark.</summary>
    public static InvalidDataException Refusal(Encoding encoding, string place, Exception? cause = null) =>
        new($"is not {encoding.WebName.ToUpperInvariant()} {place}: save it with the encoding UTF-8.", cause);
}
