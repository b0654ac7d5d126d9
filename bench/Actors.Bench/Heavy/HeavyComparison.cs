using Actors.Bench.Results;
using static Actors.Bench.Storage.StoringGrains;

namespace Actors.Bench.Heavy;

/// <summary>Compares transactions and large states with those on replicated PostgreSQL.</summary>
internal static class HeavyComparison
{
    public const string Transfer = "transfer",
        HotTransfer = "hot transfer";

    public const int Transferring = 64,
        Writing = 16;

    /// <summary>The sizes of states in KiB. The larger one has parts.</summary>
    public static readonly int[] Sizes = [16, 256];

    public static Comparison Comparison { get; } =
        new(
            "heavy",
            WriteOnce,
            [Replicated],
            [
                Rate($"transfers/s, {Transferring} callers", Transfer, Transferring, 3),
                Rate("transfers/s, one hot account", HotTransfer, Transferring, 3),
                new("p50 ms of a transfer, 1 caller", Transfer, 1, one => one.P50Ms, 2, Target.AtMost(new Bound(1, Replicated))),
                .. Sizes.Select(size => Rate($"writes/s, {size} KiB", Write(size), Writing, 1.5)),
                .. Sizes.Select(size => Rate($"cold activations/s, {size} KiB", Activate(size), Writing, 1.5)),
            ]
        );

    public static string Write(int size) => $"write {size} KiB";

    public static string Activate(int size) => $"activate {size} KiB";

    private static Metric Rate(string what, string workload, int callers, double times) =>
        new(what, workload, callers, one => one.OpsS, 0, Target.AtLeast(new Bound(times, Replicated)));
}
