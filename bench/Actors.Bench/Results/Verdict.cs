using System.Globalization;

namespace Actors.Bench.Results;

/// <summary>Says in plain words whether a target is reached.</summary>
internal static class Verdict
{
    /// <param name="target">What a number must be.</param>
    /// <param name="rounds">In each round, the number in times of what each bound compares it with.</param>
    public static string Of(Target target, IReadOnlyList<IReadOnlyList<double>> rounds)
    {
        var worst = rounds
            .Select(round => target.Bounds.Zip(round).MaxBy(part => target.Miss(part.First, part.Second)))
            .OrderBy(part => target.Miss(part.First, part.Second))
            .ToList();
        var reached = worst.Count(part => target.Miss(part.First, part.Second) <= 1);
        if (reached > 0)
            return reached == rounds.Count ? "reached" : $"reached in {reached} of {rounds.Count} rounds";
        var (bound, measured) = worst[worst.Count / 2];
        return string.Create(
            CultureInfo.InvariantCulture,
            $"not reached: {measured:0.##} {(target.IsFloor ? "of" : "instead of")} {bound}"
        );
    }
}
