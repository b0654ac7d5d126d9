using Actors.Bench.Against;
using Actors.Bench.Results;
using static Actors.Bench.Storage.StoringGrains;

namespace Actors.Bench.Application;

/// <summary>The figures and targets of <see cref="ApplicationRun"/>.</summary>
internal static class ApplicationComparison
{
    public const string Earlier = KeptRelease.Last,
        Capacity = "capacity";

    /// <summary>In the order of their turns.</summary>
    public static IReadOnlyList<string> Systems { get; } = [WriteOnce, Earlier, Valkey, Replicated];

    /// <summary>The writes a second that each system is offered.</summary>
    public static IReadOnlyList<int> Rates { get; } = [1000, 200];

    public static Comparison Comparison { get; } =
        new(
            "application",
            WriteOnce,
            [Earlier, Replicated, Valkey],
            [
                new("capacity, writes/s", Capacity, 0, one => one.OpsS, 0)
                {
                    Aim = Target.AtLeast(new Bound(3, Replicated), new Bound(0.9, Valkey)),
                },
                new("CPU ms of a write at the capacity", Capacity, 0, one => one.CpuSPer1000, 2, Target.AtMost(new Bound(1.2, Earlier)))
                {
                    Aim = Target.AtMost(new Bound(1, Earlier)),
                },
                AtMost("row writes for a write", one => one.RowWrites, 3.6, aim: 3.1),
                AtMost("gets for a write", one => one.Gets, 1.5, aim: 0.5),
                new("kB that the silos allocate for a write", Capacity, 0, one => one.Allocated / 1e3, 0),
                new("items of their thread pools", Capacity, 0, one => one.WorkItems, 1),
                .. Rates.Select(LoadOf).SelectMany(AtRate),
            ]
        );

    public static string LoadOf(int rate) => FormattableString.Invariant($"{rate:N0} writes/s");

    private static Metric AtMost(string what, Func<Measurement, double?> of, double required, double aim) =>
        new(what, Capacity, 0, of, 2, Target.AtMost(new Bound(required))) { Aim = Target.AtMost(new Bound(aim)) };

    private static Metric[] AtRate(string load)
    {
        var lower = Target.AtMost(new Bound(1, Replicated), new Bound(1, Valkey));
        return
        [
            new($"p50 ms at {load}", load, 0, one => one.P50Ms, 1) { Aim = lower },
            new($"p99 ms at {load}", load, 0, one => one.P99Ms, 1) { Aim = lower },
            new($"CPU ms of a write at {load}", load, 0, one => one.CpuSPer1000, 2),
        ];
    }
}
