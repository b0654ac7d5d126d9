using System.Buffers;
using Actors.Log;
using Actors.Protocol.Register;

namespace Actors.GrainState.Versions;

/// <summary>A log that belongs to a grain. It has no gaps and keeps few slots, because only the latest one counts. All calls retry until
/// there is an answer, so a restart of nodes delays callers but causes no error.</summary>
/// <remarks>It stands for one life of the log. Its calls throw <see cref="OtherGenerationException"/> when that may be over.</remarks>
/// <param name="slots">Its slots.</param>
/// <param name="timeout">How long each call asks.</param>
/// <param name="time">The clock.</param>
internal sealed class LogLife(LogSlots slots, TimeSpan timeout, TimeProvider time)
{
    /// <summary>Trims it after the writes through this object.</summary>
    public GrainLogTrims Trims { get; } = new(slots, time);

    public string Name => slots.Name;

    /// <inheritdoc cref="LifeGeneration.Value"/>
    public long? Generation => slots.Generation;

    public TimeProvider Time => time;

    /// <summary>A log in the same registers: in the life of a generation, or in the one that its first read finds.</summary>
    public LogLife Of(string name, long? generation = null) => new(slots.Of(name, new LifeGeneration(generation)), timeout, time);

    /// <summary>A writer that proposes for the given slot first.</summary>
    public AppendCursor CursorAt(long next) =>
        new(Name, (key, own, _) => DecideAsync(key, own, doubts: false), next) { Generation = Generation };

    /// <summary>Gets a slot decided, and returns the winner.</summary>
    /// <exception cref="RegisterException">The outcome is unknown.</exception>
    public Task<Proposal> DecideAsync(long slot, Proposal own) => DecideAsync(new SystemKey(slots.SlotAt(slot)), own, doubts: false);

    /// <summary>Like <see cref="CursorAt"/>, for a writer whose caller must not be told that a write has lost if it may have won.</summary>
    public AppendCursor CallersCursorAt(long next, SystemKey? won) =>
        new(Name, (key, own, _) => DecideAsync(key, own, doubts: true), next) { Won = won, Generation = Generation };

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
    /// <remarks>They may be of any life, or a large state could never be read while others are purged. So check their hash.</remarks>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public Task<ReadOnlySequence<byte>?> ReadChunksAsync(long[] chunks, long bytesMax, Func<Proposal, ReadOnlyMemory<byte>?> bytesOf) =>
        AskAsync(token => slots.Of(Name).ReadChunksAsync(chunks, bytesMax, bytesOf, token));

    /// <inheritdoc cref="LogSlots.TrimAsync"/>
    public Task<int> TrimAsync(long below, CancellationToken cancellationToken) => slots.TrimAsync(below, cancellationToken);

    /// <summary>A slot that is trimmed does not tell who won it. A proposal that may have got a vote may have won: another
    /// writer may have read it, and written over it.</summary>
    private async Task<Proposal> DecideAsync(SystemKey key, Proposal own, bool doubts)
    {
        var (started, isRepeated) = (time.GetTimestamp(), false);
        Outcome outcome;
        try
        {
            // Not by AskAsync: the garbage collector moves every object that waits with a write.
            outcome = RequireDecided(key, await slots.ProposeAsync(key, own, CancellationToken.None).ConfigureAwait(false), isRepeated);
        }
        catch (RegisterException exception) when (TimeLeft(started) is { } left)
        {
            isRepeated = true;
            outcome = await RegisterRetry.AgainAsync(Repetition(key, own), left, time, exception).ConfigureAwait(false);
        }
        return doubts && outcome.Proposal == TrimmedSlot.Proposal && (isRepeated || outcome.WentOn)
            ? throw new UnknownOutcomeException(
                $"{Name}: another activation of the grain has written later versions, and version {key.Slot.Slot} is trimmed. "
                    + "It is unknown whether this write was that version.",
                "Read the state again."
            )
            : outcome.Proposal!;
    }

    private Func<CancellationToken, Task<Outcome>> Repetition(SystemKey key, Proposal own) =>
        async token => RequireDecided(key, await slots.ProposeAsync(key, own, token).ConfigureAwait(false), isRepeated: true);

    private static Outcome RequireDecided(SystemKey key, Outcome outcome, bool isRepeated)
    {
        if (outcome.IsRefused)
            throw new OtherGenerationException(isRepeated || outcome.WentOn);
        _ = outcome.Winner(key.Key);
        return outcome;
    }

    private TimeSpan? TimeLeft(long started) => timeout - time.GetElapsedTime(started) is { Ticks: > 0 } left ? left : null;

    private async Task<TResult> AskAsync<TResult>(Func<CancellationToken, Task<TResult>> ask)
    {
        var started = time.GetTimestamp();
        try
        {
            // Registers answer in time by themselves. A deadline would cost each call a timer.
            return await ask(CancellationToken.None).ConfigureAwait(false);
        }
        catch (RegisterException exception) when (TimeLeft(started) is { } left)
        {
            return await RegisterRetry.AgainAsync(ask, left, time, exception).ConfigureAwait(false);
        }
    }
}
