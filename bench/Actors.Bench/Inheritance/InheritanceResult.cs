using System.Text.Json.Serialization;

namespace Actors.Bench.Inheritance;

/// <summary>What it takes to replace a node whose stores are lost.</summary>
/// <param name="Registers">How many states or registers the other nodes have.</param>
/// <param name="Seconds">From the request until the node votes.</param>
/// <param name="CpuS">The CPU time of all nodes meanwhile, that for the callers included.</param>
/// <param name="MemoryMiB">The most memory that the new node had resident.</param>
/// <param name="Decisions">How many registers the callers had decided meanwhile.</param>
/// <param name="GapMs">The longest time without a decision.</param>
internal sealed record InheritanceResult(
    [property: JsonPropertyName("registers")] int Registers,
    [property: JsonPropertyName("s")] double Seconds,
    [property: JsonPropertyName("cpu_s")] double CpuS,
    [property: JsonPropertyName("memory_mib")] double MemoryMiB,
    [property: JsonPropertyName("decisions")] long Decisions,
    [property: JsonPropertyName("gap_ms")] double GapMs
)
{
    /// <summary>The seconds for states with 2 past writes instead of 1,000; null in a result for plain registers.</summary>
    [JsonPropertyName("young_s")]
    public double? YoungSeconds { get; init; }

    private string Rows => YoungSeconds is null ? "registers" : "states with 1,000 past writes";

    private string Ratio => YoungSeconds is { } young ? FormattableString.Invariant($" ({Seconds / young:N2} × the time with 2)") : "";

    /// <summary>The result in a sentence.</summary>
    public override string ToString() =>
        string.Create(
            System.Globalization.CultureInfo.InvariantCulture,
            $"{Registers:N0} {Rows} inherited in {Seconds:N1} s{Ratio}, with {CpuS:N1} s of CPU time on all nodes and {MemoryMiB:N0} MiB "
                + $"of memory on the new one. Callers decided {Decisions:N0} registers meanwhile; the longest gap was {GapMs:N0} ms."
        );
}
