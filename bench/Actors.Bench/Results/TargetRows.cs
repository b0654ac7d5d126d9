using System.Globalization;

namespace Actors.Bench.Results;

/// <summary>Rows of a table of single numbers: name, number, target, and whether it is reached.</summary>
internal static class TargetRows
{
    public static string[] Row(string what, double measured, int decimals, double bound, bool atLeast) =>
        [
            what,
            Number(measured, decimals),
            $"{(atLeast ? "≥" : "≤")} {Number(bound, decimals)}",
            (atLeast ? measured >= bound : measured <= bound) ? "yes" : "no",
        ];

    /// <summary>The median of a ratio with its range. The target is one for the median.</summary>
    public static string[] RatioRow(string what, IReadOnlyList<double> rounds, double bound, bool atLeast) =>
        [what, Rounds.Spread(rounds, "N2"), .. Row(what, Rounds.Median(rounds), 2, bound, atLeast)[2..]];

    public static string Number(double number, int decimals) => number.ToString($"N{decimals}", CultureInfo.InvariantCulture);
}
