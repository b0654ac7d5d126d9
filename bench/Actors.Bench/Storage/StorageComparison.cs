using Actors.Bench.Places;
using Actors.Bench.Results;
using static Actors.Bench.Storage.StoringGrains;

namespace Actors.Bench.Storage;

/// <summary>Compares grain state in write-once registers with other ways to store a value, and with itself under faults.</summary>
internal static class StorageComparison
{
    /// <summary>The systems of the table of faults.</summary>
    public const string Faulty = "with the fault",
        Well = "all well";

    /// <summary>The loads.</summary>
    public const string Write = "write",
        Activate = "activate",
        Killed = "a node killed",
        Slow = "a disk 20 ms slower";

    /// <summary>What a fault, or the move to guests, may leave of the speed.</summary>
    public const double Kept = 0.9;

    /// <summary>What a write may take beyond its round trip.</summary>
    private const double Slack = 1.15;

    public static readonly int[] GrainCounts = [1, 100, 1000];

    public static Comparison Comparison { get; } =
        new(
            "storage",
            WriteOnce,
            [Replicated, Postgres, Redis, Registers],
            [
                .. GrainCounts.Zip([1.5, 3, 5], (grains, times) =>
                    new Metric(
                        $"writes/s, {Count(grains)}",
                        Write,
                        grains,
                        one => one.OpsS,
                        0,
                        Target.AtLeast(new(times, Replicated), new(0.9, Registers))
                    )
                ),
                .. GrainCounts.Select(grains => new Metric(
                    $"p50 ms, {Count(grains)}",
                    Write,
                    grains,
                    one => one.P50Ms,
                    2,
                    grains == 1 ? Target.AtMost(new Bound(1, Replicated)) : null
                )),
            ]
        )
        {
            Further = [Activations, Faults, FromPlaces],
        };

    private static Comparison Activations =>
        new(
            "activations",
            WriteOnce,
            [Postgres],
            [new("cold activations/s", Activate, SiloCallers.Activating, one => one.OpsS, 0, Target.AtLeast(new Bound(1.5, Postgres)))]
        );

    private static Comparison Faults =>
        new(
            "faults",
            Faulty,
            [Well],
            [
                .. from fault in (string[])[Killed, Slow]
                from grains in GrainCounts
                let load = $"{Count(grains)}, {fault}"
                from metric in new Metric[]
                {
                    new($"writes/s, {load}", fault, grains, one => one.OpsS, 0, Target.AtLeast(new Bound(Kept, Well)), Write),
                    new($"p50 ms, {load}", fault, grains, one => one.P50Ms, 2, Target.AtMost(new Bound(1 / Kept, Well)), Write),
                }
                select metric,
            ]
        )
        {
            ShowsOnlyRatios = true,
        };

    private static Comparison FromPlaces =>
        new(
            "places",
            WriteOnce,
            [],
            [
                .. from place in Enumerable.Range(0, Distances.Places)
                let nearest = PlaceComparison.Uneven.Nearest(place)
                select new Metric(
                    $"p50 ms in place {place + 1}, {nearest} ms from the nearest",
                    PlaceComparison.From(PlaceComparison.Uneven, place),
                    1,
                    one => one.P50Ms,
                    1,
                    Target.AtMost(new Bound(Slack * nearest))
                ),
            ]
        );

    public static string Count(int grains) => grains == 1 ? "1 grain" : FormattableString.Invariant($"{grains:N0} grains");
}
