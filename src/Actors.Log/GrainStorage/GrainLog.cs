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
    /// <summary>The number of slots between two trims that go to all nodes.</summary>
    private const int TrimEvery = 16;

    /// <summary>The slot that this writer has won last, and the first one that it needs; <c>Floor</c> is what it has trimmed.</summary>
    private (long Latest, long Needed, long Floor) _written = (-1, 0, 0);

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
    public Task<(long End, Proposal? Last)> FindLastAsync(long known) => AskAsync(token => slots.FindLastAsync(known, TrimEvery, token));

    /// <inheritdoc cref="LogSlots.ReadChunksAsync"/>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public Task<ReadOnlySequence<byte>?> ReadChunksAsync(long[] chunks, long bytesMax, Func<Proposal, ReadOnlyMemory<byte>?> bytesOf) =>
        AskAsync(token => slots.ReadChunksAsync(chunks, bytesMax, bytesOf, token));

    /// <summary>Makes the nodes forget old slots: with each write if readers ask for the last slot, else now and then.</summary>
    /// <param name="before">The slot that counted before.</param>
    /// <param name="latest">The slot that counts now.</param>
    /// <param name="needed">The first slot that is still needed.</param>
    public void Trim(long before, long latest, long needed)
    {
        var isDue = latest / TrimEvery > before / TrimEvery;
        if (!slots.ReadsLast)
        {
            if (isDue)
                TrimNow(needed);
            return;
        }
        // Another writer's slot stays for one more write: that writer may still ask whether it has won.
        var floor = before == _written.Latest ? needed : Math.Min(needed, before);
        _written = (latest, needed, floor);
        if (floor > 0)
            Trim(floor, isRecent: !isDue && latest - before == 1);
    }

    /// <summary>Makes the nodes forget the slots below one. No caller waits for a silent node.</summary>
    public void TrimNow(long below) => Trim(below, isRecent: false);

    /// <summary>Makes the nodes forget the slot that was kept for another writer. Call it after the last write. Never fails.</summary>
    public async Task TrimRestAsync()
    {
        var (latest, needed, floor) = _written;
        try
        {
            // A guest may have outlived its cluster. In one that was restored, an earlier slot may be the last one.
            if (floor < needed && await slots.ReadAsync(latest, CancellationToken.None).ConfigureAwait(false) is not null)
                TrimNow(needed);
        }
        catch (Exception)
        {
            // As for any trim, only space is lost.
        }
    }

    private void Trim(long below, bool isRecent)
    {
        try
        {
            if (isRecent)
                slots.TrimRecent(below);
            else
                slots.TrimSoon(below);
        }
        catch (Exception)
        {
            // The latest slot is decided all the same. Only space is lost: a later trim includes these slots.
        }
    }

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
