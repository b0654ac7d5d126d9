using System.Globalization;

namespace Actors.Bench.Results;

/// <summary>One number of all systems.</summary>
internal sealed class ResultRow
{
    private const string Ratio = "0.00";

    private readonly Metric _metric;
    private readonly IReadOnlyDictionary<int, double> _own;
    private readonly IReadOnlyList<IReadOnlyDictionary<int, double>> _others;
    private readonly IReadOnlyList<IReadOnlyList<double>> _bounds;

    private ResultRow(Comparison comparison, Metric metric, IReadOnlyList<Measurement> all)
    {
        _metric = metric;
        _own = metric.Find(all, comparison.Own, null);
        _others = [.. comparison.Others.Select(other => metric.Find(all, other, metric.OtherWorkload))];
        var bounds = (metric.Target?.Bounds ?? []).Select(bound => Against(bound, comparison, all)).ToList();
        _bounds = [.. _own.Keys.Where(round => bounds.All(bound => bound.ContainsKey(round))).Select(round => Round(round))];

        IReadOnlyList<double> Round(int round) => [.. bounds.Select(bound => bound[round])];
    }

    /// <summary>What was measured, in the order of the comparison.</summary>
    public static IReadOnlyList<ResultRow> All(Comparison comparison, IReadOnlyList<Measurement> all) =>
        [
            .. comparison
                .Metrics.Select(metric => new ResultRow(comparison, metric, all))
                .Where(row => row._own.Count > 0 || row._others.Any(other => other.Count > 0)),
        ];

    /// <summary>The name, the median of each system, and our number in times of each other's with the spread over the rounds. A number of
    /// ours that is compared with none has its spread itself.</summary>
    public IReadOnlyList<string> Numbers => NumbersOf(roundsMin: 1);

    /// <summary><see cref="Numbers"/>, with an empty cell for each ratio that has fewer rounds.</summary>
    public IReadOnlyList<string> NumbersOf(int roundsMin) =>
        [
            _metric.What,
            _others.All(other => other.Count == 0) ? Rounds.Spread([.. _own.Values], Format) : Median(_own),
            .. _others.Select(Median),
            .. _others.Select(Times).Select(times => times.Count < roundsMin ? "" : Rounds.Spread([.. times.Values], Ratio)),
        ];

    /// <summary>The name, the target and whether it is reached; null if there is no target, or it cannot be told.</summary>
    public IReadOnlyList<string>? Verdict =>
        _metric.Target is { } target && _bounds.Count > 0 ? [_metric.What, $"{target}", Results.Verdict.Of(target, _bounds)] : null;

    private string Format => $"N{_metric.Decimals}";

    private string Median(IReadOnlyDictionary<int, double> rounds) =>
        rounds.Count == 0 ? "" : Rounds.Median(rounds.Values).ToString(Format, CultureInfo.InvariantCulture);

    /// <summary>Our number in each round, in times of another one.</summary>
    private Dictionary<int, double> Times(IReadOnlyDictionary<int, double> other) =>
        _own.Where(own => other.GetValueOrDefault(own.Key) != 0).ToDictionary(own => own.Key, own => own.Value / other[own.Key]);

    private IReadOnlyDictionary<int, double> Against(Bound bound, Comparison comparison, IReadOnlyList<Measurement> all) =>
        bound.System is null ? _own
        : bound.System == comparison.Own ? Times(_metric.Find(all, bound.System, bound.Workload))
        : Times(_metric.Find(all, bound.System, bound.Workload ?? _metric.OtherWorkload));
}
