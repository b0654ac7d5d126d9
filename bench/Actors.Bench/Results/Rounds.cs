using System.Globalization;

namespace Actors.Bench.Results;

/// <summary>The same number of all rounds.</summary>
internal static class Rounds
{
    /// <summary>The page shows no ratio from fewer rounds. One round may compare a warm process with one that still compiles.</summary>
    public const int OfPage = 3;

    /// <summary>Every other round goes backwards, so that no side always inherits another's late work, or runs the colder code.</summary>
    /// <param name="round">Which round, from 1.</param>
    public static IEnumerable<T> InTurn<T>(int round, IEnumerable<T> sides) => round % 2 == 1 ? sides : sides.Reverse();

    /// <summary>The middle one; of an even number, the mean of the two in the middle.</summary>
    /// <exception cref="ArgumentException">There are none.</exception>
    public static double Median(IEnumerable<double> values)
    {
        double[] sorted = [.. values.Order()];
        if (sorted.Length == 0)
            throw new ArgumentException("There are no values.", nameof(values));
        return (sorted[(sorted.Length - 1) / 2] + sorted[sorted.Length / 2]) / 2;
    }

    /// <summary>The median, and the lowest and the highest value if there are several.</summary>
    /// <param name="values">One for each round.</param>
    /// <param name="format">The format of a number.</param>
    public static string Spread(IReadOnlyCollection<double> values, string format)
    {
        return values.Count switch
        {
            0 => "",
            1 => Text(values.First()),
            _ => $"{Text(Median(values))} ({Text(values.Min())}–{Text(values.Max())})",
        };

        string Text(double value) => value.ToString(format, CultureInfo.InvariantCulture);
    }
}
