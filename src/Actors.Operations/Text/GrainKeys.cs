using System.Globalization;

namespace Actors.Operations;

/// <summary>The key of a grain as Orleans writes it, from the key as a person types it.</summary>
internal static class GrainKeys
{
    /// <summary>The grain types that a person may mean by the name of a class or an interface.</summary>
    public static IEnumerable<string> TypesLike(string type)
    {
        type = PaddedNames.Trim(type);
        var name = type[(type.LastIndexOf('.') + 1)..];
        var lower = name.ToLowerInvariant();
        var plain = lower.Length > "grain".Length && lower.EndsWith("grain", StringComparison.Ordinal) ? lower[..^"grain".Length] : lower;
        return name is ['I', >= 'A' and <= 'Z', ..] && plain.Length > 1 ? [type, plain[1..], plain] : [type, plain];
    }

    /// <summary>Null unless it is a decimal number.</summary>
    public static string? OfNumber(string key) =>
        Split(key) is var (first, extension)
        && long.TryParse(first, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number)
            ? $"{number:X}{extension}"
            : null;

    /// <summary>Null unless it is a hexadecimal number.</summary>
    public static string? OfHexadecimal(string key) =>
        Split(key) is var (first, extension) && first.All(char.IsAsciiHexDigit) ? $"{first.ToUpperInvariant()}{extension}" : null;

    /// <summary>Null unless it is a GUID.</summary>
    public static string? OfGuid(string key) =>
        Split(key) is var (first, extension) && Guid.TryParse(first, out var guid) ? $"{guid:N}{extension}" : null;

    /// <summary>A compound key has its text after a plus.</summary>
    public static (string First, string Extension) Split(string key) =>
        key.IndexOf('+') is >= 0 and var at ? (key[..at], key[at..]) : (key, "");
}
