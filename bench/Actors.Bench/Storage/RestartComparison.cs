using Actors.Bench.Results;
using static Actors.Bench.Storage.StoringGrains;

namespace Actors.Bench.Storage;

/// <summary>Compares each phase of a rolling restart with the time before it, and with grains whose state is in Redis.</summary>
internal static class RestartComparison
{
    /// <summary>How much slower a phase may be, and still count as no step.</summary>
    private const double StepMax = 1 / StorageComparison.Kept;

    /// <summary>How much slower than with Redis a stop may be.</summary>
    private const double StopMax = 1.1;

    public static Comparison Comparison { get; } = Of(Layout.Nodes) with { Further = [Of(Layout.Guests)] };

    private static Comparison Of(Layout layout) =>
        new(
            "restart",
            WriteOnce,
            [Redis],
            [
                .. from phase in RollingRestart.Phases(layout)
                select new Metric($"p50 ms, {phase}", phase, RollingRestart.Grains, one => one.P50Ms, 2, TargetOf(phase, layout)),
                new("% of calls that fail", RollingRestart.Whole(layout), RollingRestart.Grains, one => one.FailedPercent, 2),
            ]
        );

    private static Target? TargetOf(string phase, Layout layout) =>
        phase == RollingRestart.Before(layout) ? null
        : phase.EndsWith(RollingRestart.Stops, StringComparison.Ordinal) ? Target.AtMost(new Bound(StopMax, Redis))
        : Target.AtMost(new Bound(StepMax, WriteOnce, RollingRestart.Before(layout)));
}
