namespace Actors.Server.Diagnostics;

/// <summary>What a node has counted since its start. For the figures between two moments, see <see cref="NodeRates"/>.</summary>
/// <param name="Uptime">Time since that start.</param>
/// <param name="NotVotingReason">Why it does not vote; null if it votes.</param>
/// <param name="Suspected">The nodes that it skips at present, because they do not answer.</param>
/// <param name="FastDecisions">Proposals through this node that were decided without a classic round.</param>
/// <param name="ClassicDecisions">Proposals that needed classic rounds.</param>
/// <param name="NoQuorum">Calls that ended with "no quorum".</param>
/// <param name="Unknown">Calls that ended with an unknown outcome.</param>
/// <param name="Durations">How long callers waited for those decisions, shortest first.</param>
/// <param name="StoreWrites">Synced writes of its store.</param>
/// <param name="StoreWriteTime">Total time of these writes.</param>
/// <param name="AcceptorBatches">Batches that its acceptors answered.</param>
/// <param name="AcceptorMessages">Messages in these batches.</param>
/// <param name="PeerBatches">Batches that its proposer sent to other nodes.</param>
/// <param name="PeerMessages">Messages in these batches.</param>
/// <param name="Decided">Registers whose decision its acceptors have learned from any proposer, clients included.</param>
/// <param name="StoreBytes">The size of its store on disk; null if unknown.</param>
/// <param name="Acceptors">How many nodes keep each register, and so learn its decision.</param>
/// <param name="Inherits">How far it has come with what it inherits from other nodes; null if it has everything.</param>
[GenerateSerializer, Immutable, Alias("actors.node-figures")]
internal sealed record NodeFigures(
    [property: Id(0)] TimeSpan Uptime,
    [property: Id(1)] string? NotVotingReason,
    [property: Id(2)] IReadOnlyList<string> Suspected,
    [property: Id(3)] long FastDecisions,
    [property: Id(4)] long ClassicDecisions,
    [property: Id(5)] long NoQuorum,
    [property: Id(6)] long Unknown,
    [property: Id(7)] IReadOnlyList<DurationBucket> Durations,
    [property: Id(8)] long StoreWrites,
    [property: Id(9)] TimeSpan StoreWriteTime,
    [property: Id(10)] long AcceptorBatches,
    [property: Id(11)] long AcceptorMessages,
    [property: Id(12)] long PeerBatches,
    [property: Id(13)] long PeerMessages,
    [property: Id(14)] long Decided,
    [property: Id(15)] long? StoreBytes,
    [property: Id(16)] int Acceptors,
    [property: Id(17)] string? Inherits = null
)
{
    /// <summary>The processor time of this process, divided by its cores.</summary>
    public static TimeSpan OwnProcessorTime => Environment.CpuUsage.TotalTime / Environment.ProcessorCount;

    /// <summary>The node's <see cref="OwnProcessorTime"/>.</summary>
    [Id(18)]
    public TimeSpan ProcessorTime { get; init; }

    /// <summary>Calls that were admitted after a wait.</summary>
    [Id(19)]
    public long Queued { get; init; }

    /// <summary>The sum of these waits.</summary>
    [Id(20)]
    public long QueuedMs { get; init; }

    /// <summary>Calls that admission control has shed.</summary>
    [Id(21)]
    public long Shed { get; init; }
}

/// <summary>The number of calls whose duration lies between the bound of the bucket before and that of this one.</summary>
/// <param name="UpTo">The upper bound.</param>
/// <param name="Count">The number of calls.</param>
[GenerateSerializer, Immutable, Alias("actors.duration-bucket")]
internal readonly record struct DurationBucket([property: Id(0)] TimeSpan UpTo, [property: Id(1)] long Count)
{
    /// <summary>The calls between two counts.</summary>
    public static List<DurationBucket> Between(IReadOnlyList<DurationBucket> earlier, IReadOnlyList<DurationBucket> later)
    {
        var before = earlier.ToDictionary(bucket => bucket.UpTo, bucket => bucket.Count);
        return
        [
            .. later
                .Select(bucket => bucket with { Count = bucket.Count - before.GetValueOrDefault(bucket.UpTo) })
                .Where(bucket => bucket.Count > 0),
        ];
    }

    /// <summary>Null without a call.</summary>
    /// <param name="buckets">Shortest first.</param>
    public static TimeSpan? Percentile(List<DurationBucket> buckets, double share)
    {
        var rank = share * buckets.Sum(bucket => bucket.Count);
        foreach (var bucket in buckets)
            if ((rank -= bucket.Count) <= 0)
                return bucket.UpTo;
        return null;
    }
}
