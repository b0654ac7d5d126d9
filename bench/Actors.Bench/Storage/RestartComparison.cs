using Actors.Bench.Results;
using static Actors.Bench.Storage.StoringGrains;

namespace Actors.Bench.Storage;

/// <summary>Compares each phase of a rolling restart with the time before it, and with grains whose state is in Redis.</summary>
internal static class RestartComparison
{
    /// <summary>How much slower a phase may be, and still count as no step.</summary>
    private const double StepMax = 1 / StorageComparison.Kept;

    public static Comparison Comparison { get; } =
        new(
            "restart",
            WriteOnce,
            [Redis],
            [
                .. RollingRestart.Phases.Select(phase => new Metric(
                    $"p50 ms, {phase}",
                    phase,
                    RollingRestart.Grains,
                    one => one.P50Ms,
                    2,
                    phase == RollingRestart.Before ? null : Target.AtMost(new Bound(StepMax, WriteOnce, RollingRestart.Before))
                )),
                new("% of calls that fail", RollingRestart.Whole, RollingRestart.Grains, one => one.FailedPercent, 2),
            ]
        );
}
