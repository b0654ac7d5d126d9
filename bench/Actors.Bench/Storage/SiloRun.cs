using Actors.Bench.Results;

namespace Actors.Bench.Storage;

/// <summary>A run whose callers are in the silos of a <see cref="SiloCluster"/>.</summary>
/// <param name="comparison">What it compares.</param>
/// <param name="settings">How often, for how long, and where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal abstract class SiloRun(Comparison comparison, BenchSettings settings, Progress progress) : ComparedRun(comparison)
{
    /// <summary>Three silos of this build.</summary>
    public static SiloCluster Silos { get; } = new(typeof(SiloRun).Assembly.Location);

    protected BenchSettings Settings => settings;

    protected Progress Progress => progress;

    /// <summary>The present round, from 1.</summary>
    protected int Round { get; set; }

    protected async Task EachRoundAsync(Func<Task> measure)
    {
        for (Round = 1; Round <= settings.Rounds; Round++)
            await measure();
    }

    /// <summary>The order of the present round.</summary>
    protected IEnumerable<T> InTurn<T>(IEnumerable<T> sides) => Rounds.InTurn(Round, sides);

    /// <summary>Records a measurement of the present round.</summary>
    protected void Add(Measurement one, string workload)
    {
        Add(one with { Round = Round, Workload = workload });
        var latency = one.P50Ms is null ? "" : FormattableString.Invariant($", p50 {one.P50Ms:0.00} ms, p99 {one.P99Ms:0.00} ms");
        var cpu = one.CpuSPer1000 is null ? "" : FormattableString.Invariant($", CPU {one.CpuSPer1000:0.000} s per 1000");
        var rows = one.Gets is null ? "" : FormattableString.Invariant($", {one.RowWrites:0.00} row writes and {one.Gets:0.00} gets each");
        var load = $"round {Round}, {one.System}, {workload}, {one.Callers} at a time";
        progress.Say(FormattableString.Invariant($"{load}: {one.OpsS:N0}/s{latency}{cpu}{rows}"));
    }
}
