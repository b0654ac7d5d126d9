using Actors.Bench.Results;

namespace Actors.Bench.Streams;

/// <summary>Compares streams whose events the silos keep with memory streams. Each producer sends its next event once its subscriber has
/// the last one.</summary>
internal static class StreamComparison
{
    public const string WriteOnce = "write-once",
        Memory = "memory";

    public static readonly int[] Producers = [1, 256];

    /// <summary>The loads: their names, and the bytes of an event.</summary>
    public static readonly (string Name, int Bytes)[] Sizes = [("200 B", 200), ("10 KB", 10_000)];

    public static Comparison Comparison { get; } =
        new(
            "streams",
            WriteOnce,
            [Memory],
            [
                .. from size in Sizes
                from producers in Producers
                let load = $"{size.Name}, {producers} producer{(producers == 1 ? "" : "s")}"
                from metric in new Metric[]
                {
                    new($"events/s, {load}", size.Name, producers, one => one.OpsS, 0),
                    new($"p50 ms, {load}", size.Name, producers, one => one.P50Ms, 1),
                    new($"p99 ms, {load}", size.Name, producers, one => one.P99Ms, 1),
                }
                select metric,
            ]
        );
}
