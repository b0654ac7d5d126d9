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
}
