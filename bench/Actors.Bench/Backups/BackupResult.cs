using System.Globalization;
using System.Text.Json.Serialization;

namespace Actors.Bench.Backups;

/// <summary>What callers notice of a backup.</summary>
/// <param name="Registers">How many registers each node has.</param>
/// <param name="QuietP99Ms">The 99th percentile of all calls without a backup, in milliseconds.</param>
/// <param name="BackupP99Ms">The same while a backup runs.</param>
/// <param name="QuietPerSecond">Decisions per second without a backup.</param>
/// <param name="BackupPerSecond">The same while a backup runs.</param>
internal sealed record BackupResult(
    [property: JsonPropertyName("registers")] int Registers,
    [property: JsonPropertyName("quiet_p99_ms")] double QuietP99Ms,
    [property: JsonPropertyName("backup_p99_ms")] double BackupP99Ms,
    [property: JsonPropertyName("quiet_per_s")] double QuietPerSecond,
    [property: JsonPropertyName("backup_per_s")] double BackupPerSecond
)
{
    /// <summary>The result in a sentence.</summary>
    public override string ToString() =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{Registers:N0} registers: p99 {BackupP99Ms:0.0} ms during a backup and {QuietP99Ms:0.0} ms without "
                + $"({BackupP99Ms / QuietP99Ms:0.00} ×), "
                + $"{BackupPerSecond:N0} and {QuietPerSecond:N0} decisions/s."
        );
}
