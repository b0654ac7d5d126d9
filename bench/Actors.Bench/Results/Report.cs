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
        foreach (var table in Numbers(comparison, all))
            yield return table;
    }

    /// <summary>A row for each target that can be compared, and then for each aim: its number, the target, the verdict.</summary>
    private static IReadOnlyList<IReadOnlyList<string>> Verdicts(Comparison comparison, IReadOnlyList<Measurement> all) =>
        [
            .. Parts(comparison, all)
                .Concat(Parts(Aims(comparison), all))
                .SelectMany(part => part.Rows)
                .Select(row => row.Verdict)
                .OfType<IReadOnlyList<string>>(),
        ];

    private static Comparison Aims(Comparison comparison) =>
        comparison with
        {
            Metrics = [.. comparison.Metrics.Select(metric => metric with { What = $"aim: {metric.What}", Target = metric.Aim })],
            Further = [.. comparison.Further.Select(Aims)],
        };

    /// <summary>All numbers, and ours in times of each other system's.</summary>
    /// <param name="roundsMin">A ratio with fewer rounds is left out.</param>
    public static IEnumerable<Table> Numbers(Comparison comparison, IReadOnlyList<Measurement> all, int roundsMin = 1) =>
        from part in Parts(comparison, all)
        let others = part.Comparison.Others
        let medians = part.Comparison.ShowsOnlyRatios ? [] : others.Prepend(part.Comparison.Own)
        let rows = part
            .Rows.Select(row => row.NumbersOf(roundsMin))
            .Select(row => part.Comparison.ShowsOnlyRatios ? [row[0], .. row.TakeLast(others.Count)] : row)
        let table = Results.Tables.WithoutEmptyColumns(["what", .. medians, .. others.Select(other => $"× {other}")], [.. rows])
        where table.Columns.Count > 1
        select table;

    /// <summary>A table is left out if nothing of it was measured.</summary>
    private static IEnumerable<(Comparison Comparison, IReadOnlyList<ResultRow> Rows)> Parts(
        Comparison comparison,
        IReadOnlyList<Measurement> all
    ) =>
        comparison
            .Further.Select(further => (further, Rows: ResultRow.All(further, all)))
            .Prepend((comparison, Rows: ResultRow.All(comparison, all)))
            .Where(part => part.Rows.Count > 0);
}
