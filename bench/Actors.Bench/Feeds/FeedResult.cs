using System.Globalization;
using System.Text.Json.Serialization;
using Actors.Bench.Results;
using static Actors.Bench.Results.TargetRows;

namespace Actors.Bench.Feeds;

/// <summary>What a feed of state costs, and how soon it delivers.</summary>
/// <param name="EachRound">The writes without a feed and with one; null in a result that has no rounds.</param>
/// <param name="PacedPerSecond">The writes a second while the delays were measured.</param>
/// <param name="P50Ms">The median delay from a confirmed write to its row in PostgreSQL.</param>
/// <param name="P99Ms">Its 99th percentile.</param>
/// <param name="Lists">The first lists of many states.</param>
internal sealed record FeedResult(
    [property: JsonPropertyName("rounds")] IReadOnlyList<FeedRound>? EachRound,
    [property: JsonPropertyName("paced_per_s")] double PacedPerSecond,
    [property: JsonPropertyName("p50_ms")] double P50Ms,
    [property: JsonPropertyName("p99_ms")] double P99Ms,
    [property: JsonPropertyName("lists")] FeedLists Lists
) : IFigures
{
    private const double P50MsMax = 100,
        P99MsMax = 1000,
        SpeedMin = 0.9,
        MiBMax = 200e6 / (1024 * 1024);

    public string[] Figures() => [string.Create(CultureInfo.InvariantCulture, $"backfill of {Lists.States:N0} states"), "measured"];

    public IReadOnlyList<string[]> Rows() => [.. Costs(roundsMin: 1), .. Delivery()];

    public IReadOnlyList<string[]> PageRows() => [.. Costs(Rounds.OfPage), .. Delivery()];

    private string[][] Costs(int roundsMin) =>
        EachRound?.Count >= roundsMin
            ?
            [
                Cost("writes/s with a no-op handler, × without a feed", load => load.PerSecond),
                Cost($"the same for {FeedLoad.BusyGrains} busy grains", load => load.BusyPerSecond),
            ]
            : [];

    private string[] Cost(string what, Func<FeedLoad, double> of) =>
        RatioRow(what, [.. EachRound!.Select(round => of(round.With) / of(round.Without))], SpeedMin, atLeast: true);

    private string[][] Delivery() =>
        [
            ["paced writes/s with PostgreSQL", Number(PacedPerSecond, 0), "", ""],
            Row("lag from write to row, p50 ms", P50Ms, 0, P50MsMax, atLeast: false),
            Row("lag from write to row, p99 ms", P99Ms, 0, P99MsMax, atLeast: false),
            ["export, states/s", Number(Lists.ExportPerSecond, 0), "", ""],
            Row("backfill, states/s", Lists.PerSecond, 0, Lists.ExportPerSecond, atLeast: true),
            ["backfill into PostgreSQL, states/s", Number(Lists.RowsPerSecond, 0), "", ""],
            Row("extra memory of a node in a backfill, MiB", Lists.AddedMiB, 0, MiBMax, atLeast: false),
        ];
}

/// <summary>A cluster without a feed, and one with a feed whose handler does nothing.</summary>
internal sealed record FeedRound(
    [property: JsonPropertyName("without")] FeedLoad Without,
    [property: JsonPropertyName("with")] FeedLoad With
);

/// <summary>The greatest rates of writes, to many grains and to few.</summary>
internal sealed record FeedLoad(
    [property: JsonPropertyName("per_s")] double PerSecond,
    [property: JsonPropertyName("busy_per_s")] double BusyPerSecond
)
{
    /// <summary>So few that a feed skips most versions.</summary>
    public const int BusyGrains = 100;
}

/// <summary>The rates of an export, of a list for a handler that does nothing, and of one into PostgreSQL; and by how much the lists raise
/// the peak memory of any node.</summary>
internal sealed record FeedLists(
    [property: JsonPropertyName("states")] int States,
    [property: JsonPropertyName("export_per_s")] double ExportPerSecond,
    [property: JsonPropertyName("per_s")] double PerSecond,
    [property: JsonPropertyName("rows_per_s")] double RowsPerSecond,
    [property: JsonPropertyName("added_mib")] double AddedMiB
);
