namespace Actors;

/// <summary>A change of a state that does not come from its grain.</summary>
/// <param name="Id">The state.</param>
/// <param name="Bytes">The new version as it is to be stored; null to clear the state.</param>
/// <param name="ETag">The version that the change replaces; null if the state must not exist.</param>
/// <param name="IsDryRun">Whether to check only. Then <paramref name="ETag"/> is no condition, and the result has the present one.</param>
[GenerateSerializer, Immutable, Alias("actors.state-change")]
internal sealed record StateChange(
    [property: Id(0)] GrainStateId Id,
    [property: Id(1)] byte[]? Bytes,
    [property: Id(2)] string? ETag,
    [property: Id(3)] bool IsDryRun = false
)
{
    /// <summary>Whether another version is a conflict even if it has these bytes. Two callers that each add one to a number must not both
    /// succeed.</summary>
    [Id(4)]
    public bool IsStrict { get; init; }

    /// <summary>Whether the new version may have members that its class lacks, as one of an earlier class has. In a typed value, such a
    /// member is a mistake.</summary>
    [Id(5)]
    public bool MayHaveMore { get; init; }

    /// <summary>Whether it is one of the many changes of a revert. Their sender has compared the versions, so a dry run reads nothing. It
    /// also deactivates the grains, all together.</summary>
    [Id(6)]
    public bool IsRevert { get; init; }

    /// <summary>For the undo of a clear: the lineage that the state's tombstone must have, also in a dry run. After any other clear, or
    /// after a purge, the change is a conflict, because a customer may have been erased.</summary>
    [Id(7)]
    public uint? ClearedLineage { get; init; }

    /// <summary>Whether the bytes are those of another stored state, so that an odd value in them is no typing error.</summary>
    [Id(8)]
    public bool IsCopy { get; init; }

    /// <summary>Whether its sender deactivates the grain, together with others.</summary>
    [Id(9)]
    public bool IsBatched { get; init; }

    /// <summary>Whether to change a state that an unfinished transaction needs.</summary>
    [Id(10)]
    public bool IgnoresTransactions { get; init; }

    /// <summary>Its outcome if it is made.</summary>
    public StateChangeOutcome Effect =>
        Bytes is null ? StateChangeOutcome.Cleared
        : ETag is null ? StateChangeOutcome.Created
        : StateChangeOutcome.Replaced;
}

/// <summary>What a <see cref="StateChange"/> did, or would do.</summary>
/// <param name="Outcome">The kind of result.</param>
/// <param name="ETag">The version that the state has now; null if it has none.</param>
/// <param name="Refusal">Cause and remedy, if the change is refused or meets another version.</param>
/// <param name="CheckedAs">The class that has read the new version; null if no silo knows the class.</param>
/// <param name="WasActive">Whether the grain was active. It was asked to deactivate, and may answer with the old state until then.</param>
[GenerateSerializer, Immutable, Alias("actors.state-change-result")]
internal sealed record StateChangeResult(
    [property: Id(0)] StateChangeOutcome Outcome,
    [property: Id(1)] string? ETag,
    [property: Id(2)] string? Refusal = null,
    [property: Id(3)] string? CheckedAs = null,
    [property: Id(4)] bool WasActive = false
)
{
    /// <summary>For a dry run that would create a state: whether it is certain that this cluster has never had it. Always false
    /// for an import's line without an ETag, which does not need the answer.</summary>
    [Id(5)]
    public bool NeverExisted { get; init; }

    /// <summary>For such a dry run: whether the cluster still has the state's tombstone.</summary>
    [Id(6)]
    public bool WasCleared { get; init; }

    /// <summary>What the operator should know about a change that was made; null if there is nothing.</summary>
    [Id(7)]
    public string? Warning { get; init; }
}

[GenerateSerializer, Alias("actors.state-change-outcome")]
internal enum StateChangeOutcome
{
    /// <summary>The state has these bytes already, or is clear already, whatever its ETag. The ETag stays.</summary>
    Unchanged,
    Created,
    Replaced,
    Cleared,

    /// <summary>The state has another version. Nothing was written.</summary>
    Conflict,

    /// <summary>The new version is too large or unreadable, or the application has no such storage. Nothing was written.</summary>
    Refused,
}
