using Actors.GrainState.Storage;

namespace Actors.Operations;

/// <summary>One conditional write of a revert, and the value that it replaces.</summary>
/// <param name="Grain">The id of the grain.</param>
/// <param name="State">The name of the state.</param>
/// <param name="Storage">The name of its storage.</param>
/// <param name="ETag">The version that it replaces; null if there is none.</param>
/// <param name="Before">The value of that version; null if there is none, or it is damaged.</param>
/// <param name="After">The new value; null to clear the state.</param>
internal sealed record RevertStep(string Grain, string State, string Storage, string? ETag, byte[]? Before, byte[]? After)
{
    /// <summary>The lineage of the version that it replaces; null if there is none, and from 0.6.</summary>
    public uint? Lineage { get; init; }

    /// <inheritdoc cref="StateChange.ClearedLineage"/>
    public uint? ClearedLineage { get; init; }

    internal GrainStateId Id => new(GrainId.Parse(Grain), State, Storage);

    /// <summary>Its outcome if it is made.</summary>
    internal RevertOutcome Effect =>
        After is null ? RevertOutcome.Cleared
        : ETag is null ? RevertOutcome.BroughtBack
        : RevertOutcome.Changed;

    internal int Size => Grain.Length + State.Length + Storage.Length + (Before?.Length ?? 0) + (After?.Length ?? 0);

    public static RevertStep Of(GrainStateId id, StoredState? present, byte[]? wanted) =>
        new(id.Grain.ToString(), id.State, id.Storage, present?.ETag, present?.Bytes?.ToArray(), wanted) { Lineage = present?.Lineage };

    /// <summary>Whether the state has this value before the step; null stands for no state.</summary>
    public bool Finds(byte[]? value) => value is null ? ETag is null : Before is not null && Before.AsSpan().SequenceEqual(value);

    public StateChange ToChange() => new(Id, After, ETag) { ClearedLineage = ClearedLineage };

    public string Describe(bool withChanges) =>
        $"{Grain} ({State})" + (withChanges && Before is not null ? $": {string.Join("; ", ValueChanges.Of(Before, After, max: 3))}" : "");
}

/// <summary>The states that Orleans' own protocols keep in step with others.</summary>
internal static class RevertRefusals
{
    public const string Transactional =
        "The state is transactional: an earlier value would undo only one side of its transactions. Correct it by a new transaction, or "
        + "restore the whole cluster.";

    private const string Subscriptions =
        "The state holds the subscriptions of a stream: consumers and agents would not learn of the change. Subscribe or unsubscribe "
        + "instead.";

    /// <summary>Why a step is refused; null if it is not. It needs no class. A silo that has the class checks too.</summary>
    public static string? Of(RevertStep step) =>
        step.State == SubscriptionLists.StateName ? Subscriptions
        : IsTransactional(step.Before) || IsTransactional(step.After) ? Transactional
        : null;

    /// <summary>The names may be in camel case.</summary>
    private static bool IsTransactional(ReadOnlySpan<byte> json) =>
        json.IndexOf("ommittedSequenceId\":"u8) >= 0 && json.IndexOf("endingStates\":"u8) >= 0;
}
