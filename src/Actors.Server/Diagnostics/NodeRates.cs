namespace Actors.Server.Diagnostics;

/// <summary>What a node did between two moments. A mean is null if there was nothing to measure.</summary>
/// <param name="DecisionsPerSecond">Decided proposals through this node.</param>
/// <param name="LearnedPerSecond">Registers whose decision its acceptors have learned from any proposer.</param>
/// <param name="FastShare">The share of decided proposals without a classic round, 0 to 1.</param>
/// <param name="Median">The median wait for a decision.</param>
/// <param name="P99">99 of 100 callers waited no longer for a decision.</param>
/// <param name="StoreWrite">The mean time of a synced write.</param>
/// <param name="AcceptorBatch">The mean number of messages answered with one write.</param>
/// <param name="PeerBatch">The mean number of messages sent together.</param>
/// <param name="Failed">Calls that were shed, or ended with "no quorum" or an unknown outcome.</param>
internal sealed record NodeRates(
    double DecisionsPerSecond,
    double LearnedPerSecond,
    double? FastShare,
    TimeSpan? Median,
    TimeSpan? P99,
    TimeSpan? StoreWrite,
    double? AcceptorBatch,
    double? PeerBatch,
    long Failed
)
{
    /// <summary>The share of the time that the store has spent in synced writes, stalls of RocksDB included.</summary>
    public double DiskShare { get; init; }

    /// <summary>The share of its cores that the node's process has used.</summary>
    public double ProcessorShare { get; init; }

    /// <summary>The mean wait of the calls that were admitted after a wait.</summary>
    public double QueueSeconds { get; init; }

    public double ShedPerSecond { get; init; }

    /// <summary>Null if the node was restarted in between, or if no time has passed.</summary>
    public static NodeRates? Between(NodeFigures earlier, NodeFigures later)
    {
        if (later.Uptime <= earlier.Uptime)
            return null;
        var seconds = (later.Uptime - earlier.Uptime).TotalSeconds;
        var (fast, classic) = (later.FastDecisions - earlier.FastDecisions, later.ClassicDecisions - earlier.ClassicDecisions);
        var durations = DurationBucket.Between(earlier.Durations, later.Durations);
        return new NodeRates(
            (fast + classic) / seconds,
            (later.Decided - earlier.Decided) / seconds,
            Mean(fast, fast + classic),
            DurationBucket.Percentile(durations, 0.5),
            DurationBucket.Percentile(durations, 0.99),
            Mean((later.StoreWriteTime - earlier.StoreWriteTime).TotalSeconds, later.StoreWrites - earlier.StoreWrites) is { } write
                ? TimeSpan.FromSeconds(write)
                : null,
            Mean(later.AcceptorMessages - earlier.AcceptorMessages, later.AcceptorBatches - earlier.AcceptorBatches),
            Mean(later.PeerMessages - earlier.PeerMessages, later.PeerBatches - earlier.PeerBatches),
            later.NoQuorum + later.Unknown + later.Shed - earlier.NoQuorum - earlier.Unknown - earlier.Shed
        )
        {
            DiskShare = (later.StoreWriteTime - earlier.StoreWriteTime).TotalSeconds / seconds,
            ProcessorShare = (later.ProcessorTime - earlier.ProcessorTime).TotalSeconds / seconds,
            QueueSeconds = Mean(later.QueuedMs - earlier.QueuedMs, later.Queued - earlier.Queued) / 1000 ?? 0,
            ShedPerSecond = (later.Shed - earlier.Shed) / seconds,
        };
    }

    private static double? Mean(double sum, long count) => count > 0 ? sum / count : null;
}
