using Actors.Bench.Results;
using static Actors.Bench.Storage.StoringGrains;

namespace Actors.Bench.Cold;

/// <summary>Compares cold activations on a cloud disk with release 0.6 and with replicated PostgreSQL.</summary>
internal static class CloudComparison
{
    public const string Earlier = "0.6",
        Activate = "activate",
        Absent = "absent",
        Beside = "beside",
        Alone = "alone";

    public const int Callers = 256;

    public static Comparison Comparison { get; } =
        new(
            "cloud",
            WriteOnce,
            [Earlier, Replicated],
            [
                new("% of its time that an acceptor waits for reads", Activate, Callers, one => one.WaitPercent, 1, AtMost(10)),
                new("cold activations/s", Activate, Callers, one => one.OpsS, 0, Target.AtLeast(new(4, Earlier), new(1.5, Replicated))),
                new("p50 ms of an active grain's write beside them", Beside, 1, one => one.P50Ms, 1, AtMost(0.1, Earlier)),
                new("the same, alone", Alone, 1, one => one.P50Ms, 1),
                new("blocks that a node reads for an activation", Activate, Callers, one => one.Blocks, 2, AtMost(1.1)),
                new("the same, for a grain without state", Absent, Callers, one => one.Blocks, 2, AtMost(0.1)),
            ]
        );

    private static Target AtMost(double times, string? system = null) => Target.AtMost(new Bound(times, system));
}
