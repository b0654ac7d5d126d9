using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using System.Text.Unicode;

namespace Actors.Feeds.PostgreSql;

/// <summary>What <c>jsonb</c> can hold of a state. PostgreSQL refuses a whole batch for one value that it cannot hold.</summary>
internal static partial class Jsonb
{
    /// <summary>Of levels, of the digits of a number, and of its exponent: within the default stack and the type <c>numeric</c>.</summary>
    private const int Max = 1000;

    /// <returns>The JSON for PostgreSQL, if there is any, and the stored bytes, if they differ from it.</returns>
    public static (string? Json, byte[]? Exact) Of(ReadOnlySpan<byte> stored)
    {
        if (!Utf8.IsValid(stored) || !Fits(stored))
            return (null, stored.ToArray());
        var text = Encoding.UTF8.GetString(stored);
        var json = Escape().Replace(text, escape => escape.Groups["refused"].Success ? @"\ufffd" : escape.Value);
        return (json, json == text ? null : stored.ToArray());
    }

    private static bool Fits(ReadOnlySpan<byte> stored)
    {
        var reader = new Utf8JsonReader(stored, new JsonReaderOptions { MaxDepth = Max });
        try
        {
            while (reader.Read())
                if (reader.TokenType is JsonTokenType.Number && !IsNumeric(reader.ValueSpan))
                    return false;
            return true;
        }
        catch (JsonException)
        {
            return false;
        }
    }

    private static bool IsNumeric(ReadOnlySpan<byte> number) =>
        number.Length <= Max
        && (
            number.IndexOfAny("eE"u8) is not (>= 0 and var at)
            || (int.TryParse(number[(at + 1)..], CultureInfo.InvariantCulture, out var exponent) && exponent is >= -Max and <= Max)
        );

    /// <summary>A backslash, a surrogate pair, or else NUL or half a pair.</summary>
    [GeneratedRegex(@"\\(\\|ud[89ab]..\\ud[c-f]..|(?<refused>u0000|ud[89a-f]..))", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Escape();
}
