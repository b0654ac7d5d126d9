using System.Globalization;
using System.Text.Json.Serialization;
using Actors.Bench.Results;
using static Actors.Bench.Results.TargetRows;

namespace Actors.Bench.Soak;

/// <summary>What churn does to a cluster.</summary>
/// <param name="States">How many states came and went.</param>
/// <param name="First">The cluster after the first tenth.</param>
/// <param name="Last">The cluster at the end.</param>
/// <param name="PerSecond">States a second: the median of the other tenths.</param>
/// <param name="UnsweptPerSecond">The same on a cluster that does not sweep, and so purges nothing.</param>
internal sealed record SoakResult(
    [property: JsonPropertyName("states")] int States,
    [property: JsonPropertyName("first")] SoakLevel First,
    [property: JsonPropertyName("last")] SoakLevel Last,
    [property: JsonPropertyName("per_s")] double PerSecond,
    [property: JsonPropertyName("unswept_per_s")] double UnsweptPerSecond
) : IFigures
{
    private const double GrowthMax = 1.2,
        SpeedMin = 0.9;

    public string[] Figures() => [string.Create(CultureInfo.InvariantCulture, $"{States:N0} states"), "after a tenth", "at the end"];

    public IReadOnlyList<string[]> Rows() =>
        [
            Level("rows", level => level.Rows, 0),
            Level("disk of a node, MiB", level => level.DiskMiB, 1),
            Level("disk after `actors compact`", level => level.CompactedMiB, 1),
            Level("peak memory of a node, MiB", level => level.MemoryMiB, 0),
            Level("`actors backup`, s", level => level.BackupSeconds, 1),
            Level("`actors replace`, s", level => level.ReplaceSeconds, 1),
            Beside(UnsweptPerSecond, 0, Row("states/s without and with purges", PerSecond, 0, SpeedMin * UnsweptPerSecond, true)),
        ];

    private static string[] Beside(double before, int decimals, string[] row) => [row[0], Number(before, decimals), .. row[1..]];

    private string[] Level(string what, Func<SoakLevel, double> of, int decimals) =>
        Beside(of(First), decimals, Row(what, of(Last), decimals, GrowthMax * of(First), atLeast: false));
}

/// <summary>A cluster whose sweep has caught up.</summary>
/// <param name="Rows">Rows that any node has.</param>
/// <param name="DiskMiB">The data directory of the first node.</param>
/// <param name="CompactedMiB">The same after a compaction.</param>
/// <param name="MemoryMiB">The most that the first node has had resident.</param>
/// <param name="BackupSeconds">From the start of the tool to its end.</param>
/// <param name="ReplaceSeconds">The same for a node whose disk is lost.</param>
internal sealed record SoakLevel(
    [property: JsonPropertyName("rows")] long Rows,
    [property: JsonPropertyName("disk_mib")] double DiskMiB,
    [property: JsonPropertyName("compacted_mib")] double CompactedMiB,
    [property: JsonPropertyName("memory_mib")] double MemoryMiB,
    [property: JsonPropertyName("backup_s")] double BackupSeconds,
    [property: JsonPropertyName("replace_s")] double ReplaceSeconds
);
