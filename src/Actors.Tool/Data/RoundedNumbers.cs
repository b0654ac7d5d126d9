using System.Buffers;
using System.Globalization;
using System.Text;
using System.Text.Json;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>Programs such as jq 1.6 and JavaScript keep each number of JSON as a double. This finds the digits that they lose, and puts
/// them back.</summary>
internal static class RoundedNumbers
{
    /// <summary>A double keeps any number with so many digits.</summary>
    private const int SafeDigits = 15;

    /// <summary>Whether JSON has a number that is too long to be safe, or that such a program may have made of one.</summary>
    public static bool MayBeIn(ReadOnlySpan<byte> json) =>
        NumbersOf(json).Exists(number => number.Text.Length > SafeDigits || number.Text.AsSpan().ContainsAny('e', 'E'));

    /// <summary>Whether such a program may change a number of this JSON.</summary>
    public static bool WouldRound(ReadOnlySpan<byte> json) =>
        NumbersOf(json, longerThan: SafeDigits)
            .Exists(number => !number.Text.AsSpan().ContainsAny('.', 'e', 'E') || !IsPrinted(number.Text));

    /// <summary>The edited JSON with the digits of the exported one where they were rounded; null if none were.</summary>
    /// <exception cref="InvalidDataException">A rounded number may stand for several.</exception>
    public static byte[]? Restore(ReadOnlySpan<byte> exported, ReadOnlySpan<byte> edited)
    {
        var (before, after) = (NumbersOf(exported, longerThan: SafeDigits), NumbersOf(edited));
        var kept = after.Select(number => number.Text).ToHashSet();
        var alike = before.Select(number => number.Text).Distinct().ToLookup(ValueOf);
        var (output, done) = (new ArrayBufferWriter<byte>(), 0);
        foreach (var (text, start) in after)
        {
            var originals = alike[ValueOf(text)];
            if (!originals.Any(original => !kept.Contains(original) && IsRounded(original, text)))
                continue;
            if (DiffersOnlyByRounding(exported, edited))
                return exported.ToArray();
            if (originals.Skip(1).Any())
                throw new InvalidDataException(
                    $"The number {text} may be {string.Join(" or ", originals.Take(2))} of the export, rounded as by jq 1.6. "
                        + "Use a program that keeps all digits. To store it as it is, remove 'etag' and 'valueBase64'."
                );
            output.Write(edited[done..start]);
            output.Write(Encoding.UTF8.GetBytes(originals.Single()));
            done = start + text.Length;
        }
        return done == 0 ? null : [.. output.WrittenSpan, .. edited[done..]];
    }

    /// <summary>An exponent is a change too: no integer class reads it.</summary>
    private static bool IsRounded(string original, string text) =>
        ValueOf(original).Equals(ValueOf(text))
        && IsPrinted(text)
        && (DigitsOf(original) != DigitsOf(text) || (text.AsSpan().ContainsAny('e', 'E') && !original.AsSpan().ContainsAny('e', 'E')));

    /// <summary>Whether a program may print a double so. Any other change of the last digits is an edit.</summary>
    private static bool IsPrinted(string text) =>
        Array.Exists(["R", "G17", "F0"], format =>
            DigitsOf(ValueOf(text).ToString(format, CultureInfo.InvariantCulture)) == DigitsOf(text)
        );

    private static double ValueOf(string text) => double.Parse(text, CultureInfo.InvariantCulture);

    private static string DigitsOf(string text) => string.Concat(text.Split('e', 'E')[0].Where(char.IsAsciiDigit)).Trim('0');

    private static bool DiffersOnlyByRounding(ReadOnlySpan<byte> exported, ReadOnlySpan<byte> edited)
    {
        var before = new Utf8JsonReader(exported, JsonBytes.Edited);
        var after = new Utf8JsonReader(edited, JsonBytes.Edited);
        while (before.Read())
            if (!after.Read() || before.TokenType != after.TokenType || !IsAlike(ref before, ref after))
                return false;
        return true;
    }

    private static bool IsAlike(ref Utf8JsonReader before, ref Utf8JsonReader after)
    {
        if (before.ValueSpan.SequenceEqual(after.ValueSpan))
            return true;
        if (before.TokenType is JsonTokenType.Number)
            return Encoding.UTF8.GetString(after.ValueSpan) is var text
                && ValueOf(Encoding.UTF8.GetString(before.ValueSpan)).Equals(ValueOf(text))
                && IsPrinted(text);
        try
        {
            // Such a program also chooses its own escapes.
            return before.GetString() == after.GetString();
        }
        catch (InvalidOperationException)
        {
            return false;
        }
    }

    private static List<(string Text, int Start)> NumbersOf(ReadOnlySpan<byte> json, int longerThan = 0)
    {
        var numbers = new List<(string, int)>();
        for (var tokens = new Utf8JsonReader(json, JsonBytes.Edited); tokens.Read(); )
            if (tokens.TokenType is JsonTokenType.Number && tokens.ValueSpan.Length > longerThan)
                numbers.Add((Encoding.UTF8.GetString(tokens.ValueSpan), (int)tokens.TokenStartIndex));
        return numbers;
    }
}
