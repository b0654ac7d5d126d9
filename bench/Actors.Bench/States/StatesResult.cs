using System.Text.Json.Serialization;

namespace Actors.Bench.States;

/// <summary>What lists and an export of many states cost.</summary>
/// <param name="States">How many states each node has.</param>
/// <param name="FirstPageMs">The slowest first page of several prefixes, in milliseconds.</param>
/// <param name="UsageMs">How long the first answer about the usage takes.</param>
/// <param name="UsageStates">How many states that answer estimates.</param>
/// <param name="ExportPerSecond">States a second, from the start of the tool to its end.</param>
/// <param name="ToolMiB">The most memory of the tool.</param>
/// <param name="NodeMiB">The most memory of a node, up to the end of the export.</param>
/// <param name="NodeBeforeMiB">The same before the export.</param>
/// <param name="QuietP99Ms">The 99th percentile of the decisions of 16 callers, in milliseconds.</param>
/// <param name="ExportP99Ms">The same during an export.</param>
/// <param name="DownPerSecond">States a second of a list while a node is down, which confirms each by a classic round.</param>
/// <param name="DownAgainPerSecond">The same list once more.</param>
internal sealed record StatesResult(
    [property: JsonPropertyName("states")] int States,
    [property: JsonPropertyName("first_page_ms")] double FirstPageMs,
    [property: JsonPropertyName("usage_ms")] double UsageMs,
    [property: JsonPropertyName("usage_states")] long UsageStates,
    [property: JsonPropertyName("export_per_s")] double ExportPerSecond,
    [property: JsonPropertyName("tool_mib")] double ToolMiB,
    [property: JsonPropertyName("node_mib")] double NodeMiB,
    [property: JsonPropertyName("node_before_mib")] double NodeBeforeMiB,
    [property: JsonPropertyName("quiet_p99_ms")] double QuietP99Ms,
    [property: JsonPropertyName("export_p99_ms")] double ExportP99Ms,
    [property: JsonPropertyName("down_per_s")] double DownPerSecond,
    [property: JsonPropertyName("down_again_per_s")] double DownAgainPerSecond
);
