using Actors.Bench.Results;

namespace Actors.Bench.Background;

/// <summary>Compares writes of grain state beside the background work of the nodes with those just before it.</summary>
internal static class BackgroundComparison
{
    public const string Beside = "beside it",
        Usual = "usual";

    public const string Expiry = "an expiry pass",
        Purge = "a purge",
        Compaction = "a compaction",
        Start = "the start of a new node",
        Addition = "inheritance by a new node",
        Cleanup = "a cleanup",
        Removal = "inheritance after a removal",
        Scrub = "a scrub",
        Scan = "an anti-entropy pass",
        Together = "that pass, a scrub and a sweep",
        CatchUp = "a catch-up";

    /// <summary>Stands for the number of callers that use half of the capacity, which each run finds anew.</summary>
    public const int HalfLoad = 0,
        SaturatingCallers = 256;

    private static readonly string[] s_works = [Expiry, Purge, Compaction, Addition, Cleanup, Removal, Scrub, Scan, Together, CatchUp];

    public static Comparison Comparison { get; } =
        new(
            "background",
            Beside,
            [Usual],
            [
                .. s_works.Select(work => new Metric(
                    $"p99 ms, {work}",
                    work,
                    HalfLoad,
                    one => one.P99Ms,
                    1,
                    Target.AtMost(new Bound(2, Usual))
                )),
                new($"p99 ms, {Start}", Start, HalfLoad, one => one.P99Ms, 1),
                .. s_works.Select(work => new Metric($"writes/s, {work}", work, HalfLoad, one => one.OpsS, 0)),
                new($"s of {Together}, beside {SaturatingCallers} callers", Together, SaturatingCallers, one => one.ReadyS, 1),
            ]
        );
}
