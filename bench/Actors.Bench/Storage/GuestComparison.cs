using Actors.Bench.Results;
using static Actors.Bench.Storage.StorageComparison;

namespace Actors.Bench.Storage;

/// <summary>Compares an application on guests with the same on the nodes. All processes of a layout share the same cores.</summary>
internal static class GuestComparison
{
    public const string OnGuests = "on guests",
        OnNodes = "on nodes";

    public static Comparison Comparison { get; } =
        new(
            "guests",
            OnGuests,
            [OnNodes],
            [
                .. GrainCounts.Select(grains => Rate($"writes/s, {Count(grains)}", Write, grains)),
                Rate("cold activations/s", Activate, SiloCallers.Activating),
                .. GrainCounts.Select(grains => Cpu($"writes, {Count(grains)}", Write, grains)),
                Cpu("cold activations", Activate, SiloCallers.Activating),
            ]
        )
        {
            ShowsOnlyRatios = true,
        };

    private static Metric Rate(string what, string workload, int callers) =>
        new(what, workload, callers, one => one.OpsS, 0, Target.AtLeast(new Bound(Kept, OnNodes)));

    private static Metric Cpu(string what, string workload, int callers) =>
        new($"CPU s per 1000 {what}", workload, callers, one => one.CpuSPer1000, 3);
}
