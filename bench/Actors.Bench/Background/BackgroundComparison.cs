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
        Addition = "inheritance by a new node",
        Cleanup = "a cleanup",
        Removal = "inheritance after a removal";

    public const int Callers = 16;

    private static readonly string[] s_works = [Expiry, Purge, Compaction, Addition, Cleanup, Removal];

    public static Comparison Comparison { get; } =
        new(
            "background",
            Beside,
            [Usual],
            [
                .. s_works.Select(work => new Metric(
                    $"p99 ms, {work}",
                    work,
                    Callers,
                    one => one.P99Ms,
                    1,
                    Target.AtMost(new Bound(2, Usual))
                )),
                .. s_works.Select(work => new Metric($"writes/s, {work}", work, Callers, one => one.OpsS, 0)),
            ]
        );
}
