namespace Actors.Operations;

/// <summary>How a compaction of the cluster has ended.</summary>
public sealed class CompactionSummary
{
    /// <summary>Whether no node's files have a state that was cleared or overwritten before the compaction, and all feeds have
    /// passed on the deletions.</summary>
    public bool IsDone => Problem is null;

    /// <summary>Where such a state may be left, and what to do; null if it is done.</summary>
    public string? Problem { get; init; }

    /// <summary>How many ids of grains stay in the stores without their state: those of grains with a fence, and of states that were
    /// cleared in a storage with <c>MoveFrom</c>. Complete only if it is done.</summary>
    public long KeptIdCount { get; init; }

    /// <summary>The first 1,000 of these ids, in ordinal order.</summary>
    public IReadOnlyList<string> KeptIds { get; init; } = [];

    /// <summary>What else stays, and may have traces of erased grains, such as events within their retention. It does not affect
    /// <see cref="IsDone"/>, and is complete only if that is true.</summary>
    public IReadOnlyList<KeptData> KeptData { get; init; } = [];
}

/// <summary>Data that a compaction cannot remove yet.</summary>
public sealed class KeptData
{
    /// <summary>What stays, as in <c>events of stream provider 'orders'</c>.</summary>
    public required string Subject { get; init; }

    /// <summary>Why it stays, or what to do, for people.</summary>
    public required string Reason { get; init; }

    /// <summary>From when on a compaction removes it; null if that depends on no clock.</summary>
    public DateTimeOffset? Until { get; init; }
}
