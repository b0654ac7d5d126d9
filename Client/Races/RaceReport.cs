using Actors.Torture.Races;

namespace Actors.Client.Races;

/// <summary>The results of a race.</summary>
/// <param name="Settings">The size of the race.</param>
/// <param name="Nodes">How many nodes the callers went through.</param>
/// <param name="Tally">What was counted.</param>
/// <param name="Elapsed">How long the race took, without the reads.</param>
/// <param name="Cpu">What the race used, without the reads.</param>
internal sealed record RaceReport(RaceSettings Settings, int Nodes, RaceTally Tally, TimeSpan Elapsed, CpuUsage Cpu)
{
    public double DecisionsPerSecond => Elapsed > TimeSpan.Zero ? Tally.Decided / Elapsed.TotalSeconds : 0;

    public double? P50Ms => Tally.Latencies.Percentile(0.50)?.TotalMilliseconds;

    public double? P99Ms => Tally.Latencies.Percentile(0.99)?.TotalMilliseconds;

    /// <summary>The share of won registers that needed no classic round; null if no winner was told.</summary>
    public double? FastShare => Tally.Won == 0 ? null : (double)Tally.WonFast / Tally.Won;

    public double? CpuSecondsPer1000(TimeSpan used) => Tally.Decided == 0 ? null : used.TotalSeconds * 1000 / Tally.Decided;

    /// <summary>1 after a disagreement, 3 if an answer is missing.</summary>
    public int ExitCode =>
        Tally.Disagreed > 0 ? Tool.ExitCode.Lost
        : Tally.Decided < Settings.Keys || Tally.Confirmed < Settings.Keys ? Tool.ExitCode.Unknown
        : Tool.ExitCode.Done;
}
