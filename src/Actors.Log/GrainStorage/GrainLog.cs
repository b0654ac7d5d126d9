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
    /// <summary>The number of slots between two trims. So most writes cause no trim.</summary>
    private const int TrimEvery = 16;

    public string Name => slots.Name;

    /// <summary>A writer that proposes for the given slot first.</summary>
    public AppendCursor CursorAt(long next) => new((slot, own, _) => AskAsync(token => slots.DecideAsync(slot, own, token)), next);

    /// <summary>Gets a slot decided, and returns the winner.</summary>
    /// <exception cref="RegisterException">The outcome is unknown.</exception>
    public Task<Proposal> DecideAsync(long slot, Proposal own) => AskAsync(token => slots.DecideAsync(slot, own, token));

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

    /// <summary>Makes the nodes forget old slots now and then.</summary>
    /// <param name="before">The slot that counted before.</param>
    /// <param name="latest">The slot that counts now.</param>
    /// <param name="needed">The first slot that is still needed.</param>
    public void Trim(long before, long latest, long needed)
    {
        if (latest / TrimEvery > before / TrimEvery)
            TrimNow(needed);
    }

    /// <summary>Makes the nodes forget the slots below one. No caller waits for a silent node.</summary>
    public void TrimNow(long below)
    {
        try
        {
            slots.TrimSoon(below);
        }
        catch (Exception)
        {
            // The latest slot is decided all the same. Only space is lost: a later trim includes these slots.
        }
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
