using System.Buffers;
using Actors.Protocol.Register;

namespace Actors.Log.GrainStorage;

/// <summary>A log that belongs to a grain. It has no gaps and keeps few slots, because only the latest one counts. All calls retry until
/// there is an answer, so a restart of nodes delays callers but causes no error.</summary>
/// <param name="slots">Its slots.</param>
/// <param name="timeout">How long each call asks.</param>
/// <param name="time">The clock.</param>
internal sealed class GrainLog(LogSlots slots, TimeSpan timeout, TimeProvider time)
{
    /// <summary>Trims it after the writes through this object.</summary>
    public GrainLogTrims Trims { get; } = new(slots, time);

    public string Name => slots.Name;

    /// <summary>A writer that proposes for the given slot first.</summary>
    public AppendCursor CursorAt(long next) => new(Name, (key, own, _) => AskAsync(token => slots.DecideAsync(key, own, token)), next);

    /// <summary>Gets a slot decided, and returns the winner.</summary>
    /// <exception cref="RegisterException">The outcome is unknown.</exception>
    public Task<Proposal> DecideAsync(long slot, Proposal own) => AskAsync(token => slots.DecideAsync(slot, own, token));

    /// <summary>Like <see cref="CursorAt"/>, for a writer whose caller must not be told that a write has lost if it may have won.</summary>
    public AppendCursor CallersCursorAt(long next, SystemKey? won) =>
        new(Name, (key, own, _) => DecideOrDoubtAsync(key, own), next) { Won = won };

    /// <summary>The winner of a slot; null if it was undecided.</summary>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public Task<Proposal?> ReadAsync(long slot) => AskAsync(token => slots.ReadAsync(slot, token));

    /// <inheritdoc cref="LogSlots.ReadRestoreMarkAsync"/>
    public Task<Proposal?> ReadRestoreMarkAsync() => AskAsync(slots.ReadRestoreMarkAsync);

    /// <inheritdoc cref="LogSlots.FindLastAsync"/>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public Task<(long End, Proposal? Last)> FindLastAsync(long known) =>
        AskAsync(token => slots.FindLastAsync(known, GrainLogTrims.Every, token));

    /// <inheritdoc cref="LogSlots.ReadChunksAsync"/>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public Task<ReadOnlySequence<byte>?> ReadChunksAsync(long[] chunks, long bytesMax, Func<Proposal, ReadOnlyMemory<byte>?> bytesOf) =>
        AskAsync(token => slots.ReadChunksAsync(chunks, bytesMax, bytesOf, token));

    /// <summary>A slot that is trimmed does not tell who won it. A proposal that was under way for more than one attempt may have: another
    /// writer may have read it, and written over it.</summary>
    private async Task<Proposal> DecideOrDoubtAsync(SystemKey key, Proposal own)
    {
        var attempts = 0;
        var outcome = await AskAsync(async token =>
            {
                attempts++;
                var outcome = await slots.ProposeAsync(key, own, token).ConfigureAwait(false);
                if (outcome.Kind != OutcomeKind.Decided)
                    outcome.Winner(key.Key);
                return outcome;
            })
            .ConfigureAwait(false);
        return outcome.Proposal == TrimmedSlot.Proposal && (attempts > 1 || outcome.WentOn || outcome.IsContested)
            ? throw new UnknownOutcomeException(
                $"{Name}: another activation of the grain has written later versions, and version {key.Slot.Slot} is trimmed. "
                    + "It is unknown whether this write was that version.",
                "Read the state again."
            )
            : outcome.Proposal!;
    }

    private async Task<TResult> AskAsync<TResult>(Func<CancellationToken, Task<TResult>> ask)
    {
        var started = time.GetTimestamp();
        try
        {
            // Registers answer in time by themselves. A deadline would cost each call a timer.
            return await ask(CancellationToken.None).ConfigureAwait(false);
        }
        catch (RegisterException exception)
        {
            var left = timeout - time.GetElapsedTime(started);
            if (left <= TimeSpan.Zero)
                throw;
            return await RegisterRetry.AgainAsync(ask, left, time, exception).ConfigureAwait(false);
        }
    }
}
