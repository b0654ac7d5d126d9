using System.Text.Json.Serialization;
using Actors.Bench.Load;
using Actors.Bench.Overload;

namespace Actors.Bench.Results;

/// <summary>What one load gave on one system, in one round. What was not measured is null.</summary>
/// <param name="Round">Which round, from 1.</param>
/// <param name="System">Which system.</param>
/// <param name="Workload">Which load.</param>
/// <param name="Callers">How many callers at a time.</param>
/// <param name="OpsS">Calls a second; of a race, keys.</param>
/// <param name="P50Ms">The median latency; of a race, until all racers know.</param>
/// <param name="P99Ms">The 99th percentile.</param>
/// <param name="CpuSPer1000">CPU seconds of client and servers per thousand.</param>
/// <param name="GapMs">Of a failover, the longest time without a decision.</param>
/// <param name="ReadyS">Seconds from the start of a process until it is ready.</param>
/// <param name="CorePercent">The CPU time of the servers, in percent of one core.</param>
/// <param name="ReadyCpuS">The CPU seconds of a process until it is ready.</param>
/// <param name="FailedPercent">The share of the calls that failed.</param>
internal sealed record Measurement(
    [property: JsonPropertyName("round")] int Round,
    [property: JsonPropertyName("system")] string System,
    [property: JsonPropertyName("workload")] string Workload,
    [property: JsonPropertyName("callers")] int Callers,
    [property: JsonPropertyName("ops_s")] double? OpsS = null,
    [property: JsonPropertyName("p50_ms")] double? P50Ms = null,
    [property: JsonPropertyName("p99_ms")] double? P99Ms = null,
    [property: JsonPropertyName("cpu_s_per_1000")] double? CpuSPer1000 = null,
    [property: JsonPropertyName("gap_ms")] double? GapMs = null,
    [property: JsonPropertyName("ready_s")] double? ReadyS = null,
    [property: JsonPropertyName("core_percent")] double? CorePercent = null,
    [property: JsonPropertyName("ready_cpu_s")] double? ReadyCpuS = null,
    [property: JsonPropertyName("failed_percent")] double? FailedPercent = null
)
{
    /// <summary>The answer to an order that measures nothing.</summary>
    public static readonly Measurement None = new(0, "", "", 0);

    /// <summary>The synced writes of all servers for one operation.</summary>
    [JsonPropertyName("syncs")]
    public double? Syncs { get; init; }

    /// <summary>The registers that are decided for one operation.</summary>
    [JsonPropertyName("decisions")]
    public double? Decisions { get; init; }

    /// <summary>The bytes on the network for one operation.</summary>
    [JsonPropertyName("bytes")]
    public double? Bytes { get; init; }

    /// <summary>The long polls of an idle guest for one operation.</summary>
    [JsonPropertyName("polls")]
    public double? Polls { get; init; }

    [JsonPropertyName("heap_bytes")]
    public double? HeapBytes { get; init; }

    /// <summary>How many calls the load has made, counted or not.</summary>
    [JsonPropertyName("calls")]
    public long? Calls { get; init; }

    /// <summary>The rows of states that all nodes write for one call.</summary>
    [JsonPropertyName("row_writes")]
    public double? RowWrites { get; init; }

    /// <summary>The gets of RocksDB on all nodes for one call.</summary>
    [JsonPropertyName("gets")]
    public double? Gets { get; init; }

    /// <summary>The bytes that the silos allocate for one call.</summary>
    [JsonPropertyName("allocated")]
    public double? Allocated { get; init; }

    /// <summary>The work items of the silos' thread pools for one call.</summary>
    [JsonPropertyName("work_items")]
    public double? WorkItems { get; init; }

    /// <summary>The seconds that the silos spend in the JIT compiler.</summary>
    [JsonPropertyName("compile_s")]
    public double? CompileS { get; init; }

    public OpenLoopResult? OpenLoop { get; init; }

    /// <inheritdoc cref="OverloadRow.Lost"/>
    public string? Lost { get; init; }

    /// <summary>What every load gives.</summary>
    /// <param name="round">Which round, from 0.</param>
    /// <param name="system">Which system.</param>
    /// <param name="workload">Which load.</param>
    /// <param name="callers">How many callers at a time.</param>
    /// <param name="result">What came of it.</param>
    public static Measurement Of(int round, string system, string workload, int callers, LoadResult result) =>
        new(round + 1, system, workload, callers, result.OpsPerSecond, result.P50Ms, result.P99Ms, result.CpuSecondsPer1000);
}
