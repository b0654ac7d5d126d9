using Spectre.Console;

namespace Actors.Bench.Results;

/// <summary>The results of a run as tables.</summary>
internal static class Report
{
    /// <summary>The targets with their verdicts, if there are any, and the numbers.</summary>
    public static IEnumerable<Table> Tables(Comparison comparison, IReadOnlyList<Measurement> all)
    {
        if (Verdicts(comparison, all) is { Count: > 0 } verdicts)
            yield return Results.Tables.Create(["what", "target", "verdict"], verdicts);
        yield return Numbers(comparison, all);
    }

    /// <summary>A row for each target that can be compared: its number, the target, the verdict.</summary>
    private static IReadOnlyList<IReadOnlyList<string>> Verdicts(Comparison comparison, IReadOnlyList<Measurement> all) =>
        [.. ResultRow.All(comparison, all).Select(row => row.Verdict).OfType<IReadOnlyList<string>>()];

    /// <summary>All numbers, and ours in times of each other system's.</summary>
    public static Table Numbers(Comparison comparison, IReadOnlyList<Measurement> all) =>
        Results.Tables.Create(
            ["what", comparison.Own, .. comparison.Others, .. comparison.Others.Select(other => $"× {other}")],
            ResultRow.All(comparison, all).Select(row => row.Numbers)
        );
}
