using Actors.Bench.Results;

namespace Actors.Bench.Storage;

/// <summary>Compares grain state in write-once registers with other ways to store a value.</summary>
internal static class StorageComparison
{
    /// <summary>Decisions without a grain, beside the ways of <see cref="StoringGrains"/>.</summary>
    public const string Decisions = "decisions";

    /// <summary>The load: each grain writes again and again.</summary>
    public const string Write = "write";

    public static Comparison Comparison { get; } =
        new(
            "storage",
            StoringGrains.WriteOnce,
            [Decisions, StoringGrains.Registers, StoringGrains.Memory, StoringGrains.Redis],
            [
                new("writes/s, 1 grain", Write, 1, one => one.OpsS, 0),
                new("writes/s, 100 grains", Write, 100, one => one.OpsS, 0),
                new("writes/s, 1,000 grains", Write, 1000, one => one.OpsS, 0, Target.AtLeast(new Bound(0.7, Decisions))),
                new("p50 ms, 1 grain", Write, 1, one => one.P50Ms, 2, Target.AtMost(new Bound(1.2, Decisions))),
                new("p50 ms, 100 grains", Write, 100, one => one.P50Ms, 2),
                new("p50 ms, 1,000 grains", Write, 1000, one => one.P50Ms, 2),
            ]
        );
}
