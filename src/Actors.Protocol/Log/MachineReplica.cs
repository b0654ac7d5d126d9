namespace Actors.Protocol.Log;

/// <summary>The state of a machine. Applies each command once, in the order of the log, and remembers its outcome as long as the log
/// recognises a retry.</summary>
/// <param name="state">The state after all slots below <paramref name="next"/>.</param>
/// <param name="next">The first slot that is not applied yet.</param>
/// <param name="apply">The machine: makes the next state and a result from a state, the bytes of a command and the version of the rules.
/// Must be deterministic: the same arguments always give the same state and result, on every node.</param>
/// <param name="version">The version after all slots below <paramref name="next"/>; null for the first version.</param>
/// <param name="upgrade">What becomes of the state where the machine takes a version, as deterministic as <paramref name="apply"/>; it
/// stays as it is if null.</param>
internal sealed class MachineReplica<TState, TResult>(
    TState state,
    long next,
    Func<TState, ReadOnlyMemory<byte>, int, (TState State, TResult Result)> apply,
    MachineVersion? version = null,
    Func<TState, int, TState>? upgrade = null
)
{
    private readonly Dictionary<Guid, CommandOutcome<TResult>> _outcomes = [];

    /// <summary>The state after all slots below <see cref="Next"/>. Immutable: each command makes a new state.</summary>
    public TState State { get; private set; } = state;

    /// <summary>The first slot that is not applied yet.</summary>
    public long Next { get; private set; } = next;

    /// <summary>The version of the rules. A slot that changes it is still applied by the version before.</summary>
    public MachineVersion Version { get; private set; } = version ?? MachineVersion.First;

    /// <summary>The outcome of a command; null if it was never applied, or too long ago.</summary>
    public CommandOutcome<TResult>? Find(Guid id) => _outcomes.GetValueOrDefault(id);

    /// <summary>Restores the outcome of a command that a snapshot contains.</summary>
    public void Remember(Guid id, CommandOutcome<TResult> outcome) => _outcomes[id] = outcome;

    /// <summary>Forgets a command whose retries the log no longer recognises.</summary>
    public void Forget(Guid id) => _outcomes.Remove(id);

    /// <summary>Applies the next slot.</summary>
    public void Apply(AppliedSlot slot)
    {
        if (slot.Slot != Next)
            throw new InvalidOperationException($"It is the turn of slot {Next}, not of slot {slot.Slot}.");
        var next = Version;
        foreach (var entry in slot.Fresh)
            if (VersionStep.Decode(entry.Payload.Span) is { } step)
                next = next.After(step, slot.Slot);
            else
                _outcomes[entry.Id.Value] = Apply(entry);
        if (next.Present != Version.Present && upgrade is not null)
            State = upgrade(State, next.Present);
        (Version, Next) = (next, Next + 1);
    }

    private CommandOutcome<TResult> Apply(LogEntry entry)
    {
        var digest = CommandOutcome<TResult>.DigestOf(entry.Payload.Span);
        try
        {
            (State, var result) = apply(State, entry.Payload, Version.Present);
            return new CommandOutcome<TResult>(result, null, digest);
        }
        // Memory runs out in one process only. If that process skipped the command, it could grant a lock that another owner holds.
        catch (Exception exception) when (exception.GetBaseException() is not OutOfMemoryException)
        {
            // The command fails on every node alike, and changes nothing.
            return new CommandOutcome<TResult>(default, exception.Message, digest);
        }
    }
}
