using System.Globalization;

namespace Actors.Bench.Results;

/// <summary>Says in plain words whether a target is reached.</summary>
internal static class Verdict
{
    /// <summary>Rounds that differ by more than this factor give no verdict.</summary>
    private const double SpreadMax = 1.2;

    /// <param name="target">What a number must be.</param>
    /// <param name="rounds">In each round, the number in times of what each bound compares it with.</param>
    public static string Of(Target target, IReadOnlyList<IReadOnlyList<double>> rounds)
    {
        foreach (var (at, each) in target.Bounds.Index())
            if ((rounds.Min(round => round[at]), rounds.Max(round => round[at])) is var (least, most) && most > SpreadMax * least)
                return string.Create(
                    CultureInfo.InvariantCulture,
                    $"rounds differ by more than a fifth: {least:0.##}–{most:0.##} for {each}"
                );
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
