using Microsoft.Extensions.Configuration;

namespace Actors.Settings;

/// <summary>Finds the keys that have no effect because no code reads them.</summary>
internal static class UnknownKeys
{
    /// <summary>The last part of a key whose children have names of the user's choice.</summary>
    public const string AnyName = "NAME";

    private const StringComparison AnyCase = StringComparison.OrdinalIgnoreCase;

    /// <summary>A sentence for each. It names no value, which may be a secret.</summary>
    /// <param name="section">Where to look.</param>
    /// <param name="known">The full paths of the keys that are read.</param>
    /// <param name="foreign">Keys of the section that other code puts there.</param>
    public static IEnumerable<string> In(IConfigurationSection section, IReadOnlyCollection<string> known, params string[] foreign)
    {
        string[] below = [.. Below(section.Path, known).Distinct()];
        if (below.Length > 0 && section.Value is { Length: > 0 })
            yield return $"The value of {section.Path} is ignored: it is a section, with the keys {string.Join(", ", below)}.";
        if (below is [AnyName])
            yield break;
        // People write comments in JSON as keys, such as "//" or "_comment".
        foreach (var child in section.GetChildren().Where(child => child.Key.Length > 0 && char.IsLetterOrDigit(child.Key[0])))
        {
            if (below.Contains(child.Key, StringComparer.OrdinalIgnoreCase))
                foreach (var problem in In(child, known))
                    yield return problem;
            else if (!foreign.Contains(child.Key, StringComparer.OrdinalIgnoreCase))
                yield return $"The setting {child.Path} is unknown, and is ignored. "
                    + (
                        below.Length == 0 ? $"{section.Path} takes one value."
                        : Nearest(child.Key, section.Path, known) is { } nearest ? $"Did you mean {nearest}?"
                        : $"{section.Path} has the keys {string.Join(", ", below)}."
                    );
        }
    }

    private static IEnumerable<string> Below(string path, IEnumerable<string> known) =>
        known.Where(key => key.StartsWith($"{path}:", AnyCase)).Select(key => key[(path.Length + 1)..].Split(':')[0]);

    /// <summary>It may be in another section: a key can be misplaced as well as misspelled.</summary>
    private static string? Nearest(string key, string section, IEnumerable<string> known) =>
        (
            from parts in known.Select(path => path.Split(':'))
            from length in Enumerable.Range(1, parts.Length)
            let name = parts[length - 1]
            let path = string.Join(':', parts[..length])
            let distance = Distance(key.ToUpperInvariant(), name.ToUpperInvariant())
            where name != AnyName && !$"{section}:".StartsWith($"{path}:", AnyCase)
            where distance <= Math.Max(2, name.Length / 3) || name.Contains(key, AnyCase) || key.Contains(name, AnyCase)
            orderby distance, path.StartsWith($"{section}:", AnyCase) descending
            select path
        ).FirstOrDefault();

    /// <summary>Levenshtein's.</summary>
    public static int Distance(string one, string other)
    {
        int[] row = [.. Enumerable.Range(0, other.Length + 1)];
        foreach (var letter in one)
        {
            var diagonal = row[0]++;
            for (var i = 1; i <= other.Length; i++)
                (diagonal, row[i]) = (row[i], Math.Min(Math.Min(row[i], row[i - 1]) + 1, diagonal + (letter == other[i - 1] ? 0 : 1)));
        }
        return row[^1];
    }
}
