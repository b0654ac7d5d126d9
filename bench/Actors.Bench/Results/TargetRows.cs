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

    public static string Number(double number, int decimals) => number.ToString($"N{decimals}", CultureInfo.InvariantCulture);
}
