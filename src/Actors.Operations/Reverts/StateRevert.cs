namespace Actors.Operations;

/// <summary>Gives states of a running cluster the values that they had at an earlier moment, and clears those created since.</summary>
public sealed class StateRevert
{
    /// <summary>Which states: a grain type such as <c>"cart"</c>, or a prefix of ids, which must not be empty.</summary>
    public required StateQuery States { get; init; }

    /// <summary>Whether the prefix is the whole id of a grain, so that <c>cart/4</c> omits <c>cart/42</c>. Default: false.</summary>
    public bool OneGrain { get; init; }

    /// <summary>The path of a directory of backups, or of one backup.</summary>
    public required string Backups { get; init; }

    /// <summary>The values come from the last backup at or before this time.</summary>
    public required DateTimeOffset To { get; init; }

    /// <summary>Spares each state that has changed since the last backup at or before this time. That may spare earlier writes too: check
    /// <see cref="RevertSummary.Uncertain"/> and <see cref="RevertSummary.Damaged"/>. Default: null, none is spared.</summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>Whether to bring back states that were cleared since, which may be those of erased customers. Default: false.</summary>
    public bool BringBack { get; init; }

    /// <summary>The moments as a command line has named them, in place of <see cref="To"/> and <see cref="Until"/>.</summary>
    internal (MomentChoice To, MomentChoice? Until)? Moments { get; init; }
}

/// <summary>How a revert or its undo runs.</summary>
public sealed class RevertOptions
{
    /// <summary>Whether to make the plan only, and write neither states nor a file. Default: false.</summary>
    public bool DryRun { get; init; }

    /// <summary>Whether to skip refused states, and change the remaining states. Default: false, a refusal ends the call.</summary>
    public bool SkipRefused { get; init; }

    /// <summary>Whether to proceed despite a <see cref="RevertSummary.Warning"/>. Default: false.</summary>
    public bool Force { get; init; }

    /// <summary>Whether an undo also brings back states that may have been erased since the revert. Default: false.</summary>
    public bool UndoErasures { get; init; }

    /// <summary>Gets the plan before the first write, and returns whether to proceed. Default: null, no confirmation.</summary>
    public Func<RevertSummary, CancellationToken, Task<bool>>? Confirm { get; init; }

    /// <summary>Receives human-readable progress messages. Default: null.</summary>
    public IProgress<string>? Progress { get; init; }
}
