using Actors.Log;
using Actors.Protocol.Register;

namespace Actors.GrainState.Versions;

/// <summary>One life of a log that belongs to a grain: a purge ends it. It has no gaps and keeps few slots, because only the latest one
/// counts. All calls retry until there is an answer, so a restart of nodes delays callers but causes no error.</summary>
/// <remarks>Its reads throw <see cref="OtherGenerationException"/> when the life may be over.</remarks>
/// <param name="slots">Its slots.</param>
/// <param name="limit">How long each call asks.</param>
/// <param name="time">The clock.</param>
/// <param name="waiting">Those of all logs of the process.</param>
internal sealed class LogLife(LogSlots slots, StepLimit limit, TimeProvider time, WaitingTrims waiting)
{
    /// <summary>Trims it after the writes through this object.</summary>
    public GrainLogTrims Trims { get; } = new(slots, time, waiting);

    public string Name => slots.Name;

    /// <inheritdoc cref="LifeGeneration.Value"/>
    public long? Generation => slots.Generation;

    public TimeProvider Time => time;

    public StepLimit Limit => limit;

    /// <summary>A log in the same registers: in the life of a generation, or in the one that its first read finds.</summary>
    public LogLife Of(string name, long? generation = null) => new(slots.Of(name, new LifeGeneration(generation)), limit, time, waiting);

    /// <summary>The key for one proposal in this life.</summary>
    /// <param name="slot">The slot.</param>
    /// <param name="won">The key under which the writer has last won a slot, which makes it the owner of the next one.</param>
    /// <param name="followsVersion">See <see cref="SystemKey.FollowsVersion"/>. Readers that cannot ask for the last slot need old
    /// slots. Acceptors let a trim ride only on a grain's state, so the writer of any other log must send its own.</param>
    public SystemKey KeyAt(long slot, SystemKey? won = null, bool followsVersion = false) =>
        new(slots.SlotAt(slot), won) { FollowsVersion = followsVersion && slots.ReadsLast && PurgeList.IsOfState(Name) };

    /// <summary>Proposes until the slot is decided, or the nodes refuse this life: see <see cref="Outcome.IsRefused"/>.</summary>
    /// <exception cref="RegisterException">The outcome is unknown.</exception>
    public async Task<Outcome> ProposeAsync(SystemKey key, Proposal own)
    {
        var started = time.GetTimestamp();
        try
        {
            // Not by AskAsync: the garbage collector moves every object that waits with a write.
            return RequireKnown(key, await slots.ProposeAsync(key, own, limit.Deadline).ConfigureAwait(false));
        }
        catch (RegisterException exception) when (TimeLeft(started) is { } left)
        {
            var outcome = await RegisterRetry.AgainAsync(Repetition(key, own), left, time, exception, limit.Deadline).ConfigureAwait(false);
            // The attempts before may have left votes.
            return outcome with { WentOn = true };
        }
    }

    /// <summary>Gets a slot decided, and returns the winner.</summary>
    /// <exception cref="RegisterException">The outcome is unknown.</exception>
    /// <exception cref="OtherGenerationException">The nodes refuse this life.</exception>
    public Task<Proposal> DecideAsync(long slot, Proposal own) => DecideAsync(KeyAt(slot), own);

    /// <summary>The same, against a failed write: see <see cref="SystemKey.Displaces"/>.</summary>
    public Task<Proposal> DisplaceAsync(long slot, Proposal own) =>
        DecideAsync(new SystemKey(slots.SlotAt(slot)) { Displaces = true }, own);

    /// <summary>Whether this life may have ended with its last version. A log that is closed for a later generation ends there if that
    /// generation's list has it. Once the list is decided, a new life may have begun on other nodes, and only a new read tells.</summary>
    /// <param name="closedFor">The generation for which that version closes the log; null if it does not.</param>
    /// <param name="writes">A writer gets the list decided at once, so it waits for no collector.</param>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public async ValueTask<bool> IsOverAsync(long? closedFor, bool writes)
    {
        if (closedFor is not { } generation || generation <= Generation)
            return false;
        var (lists, slot) = (Of(PurgeList.Log), PurgeList.SlotOf(generation).Slot);
        var list = writes
            ? await lists.DecideAsync(slot, PurgeList.Empty).ConfigureAwait(false)
            : await lists.ReadAsync(slot).ConfigureAwait(false);
        return list == TrimmedSlot.Proposal || (list is not null && PurgeList.Is(list.Value));
    }

    /// <summary>Whether the last version closes the log, and its list is undecided. Then no write has been sent for a later slot, because
    /// a writer gets the list decided first.</summary>
    /// <inheritdoc cref="IsOverAsync" path="/param[@name='closedFor']|/exception"/>
    public async ValueTask<bool> IsClosingAsync(long? closedFor) =>
        closedFor > Generation && await Of(PurgeList.Log).ReadAsync(PurgeList.SlotOf(closedFor.Value).Slot).ConfigureAwait(false) is null;

    /// <summary>The winner of a slot; null if it was undecided.</summary>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public Task<Proposal?> ReadAsync(long slot) => AskAsync(token => slots.ReadAsync(slot, token));

    /// <inheritdoc cref="LogSlots.ReadRestoreMarkAsync"/>
    public Task<Proposal?> ReadRestoreMarkAsync() => AskAsync(slots.ReadRestoreMarkAsync);

    /// <inheritdoc cref="LogSlots.FindLastAsync"/>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public Task<(long End, Proposal? Last)> FindLastAsync(long known) =>
        AskAsync(token => slots.FindLastAsync(known, GrainLogTrims.Every, token));

    /// <summary>The bytes of a large state; null if parts are gone or changed. Their hash proves them, so this node's own copies suffice.
    /// And they may be of any life: otherwise a large state could never be read while others are purged.</summary>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public async Task<byte[]?> ReadPartsAsync(StateParts parts, int bytesMax)
    {
        if (
            parts.Places.Length <= (bytesMax / StateRecord.PartBytesMax) + 1
            && await AskAsync(_ => slots.PeekAsync(parts.Places)).ConfigureAwait(false) is { } held
            && parts.Join(Array.ConvertAll(held, part => StateRecord.BytesOf(part) ?? default)) is { } own
        )
            return own;
        var read = AskAsync(token => slots.Of(Name).ReadChunksAsync(parts.Places, bytesMax, StateRecord.BytesOf, token));
        return await read.ConfigureAwait(false) is { } blocks ? parts.Join([.. blocks]) : null;
    }

    /// <inheritdoc cref="LogSlots.TrimAsync"/>
    public Task<int> TrimAsync(long below, CancellationToken cancellationToken) => slots.TrimAsync(below, cancellationToken);

    private async Task<Proposal> DecideAsync(SystemKey key, Proposal own)
    {
        var outcome = await ProposeAsync(key, own).ConfigureAwait(false);
        return outcome.IsRefused ? throw new OtherGenerationException(outcome.WentOn) : outcome.Proposal!;
    }

    private Func<CancellationToken, Task<Outcome>> Repetition(SystemKey key, Proposal own) =>
        async token => RequireKnown(key, await slots.ProposeAsync(key, own, token).ConfigureAwait(false));

    private static Outcome RequireKnown(SystemKey key, Outcome outcome)
    {
        if (!outcome.IsRefused)
            _ = outcome.Winner(key.Key);
        return outcome;
    }

    private TimeSpan? TimeLeft(long started) => limit.Timeout - time.GetElapsedTime(started) is { Ticks: > 0 } left ? left : null;

    private async Task<TResult> AskAsync<TResult>(Func<CancellationToken, Task<TResult>> ask)
    {
        var started = time.GetTimestamp();
        try
        {
            // Registers answer in time by themselves. A deadline for every call would cost a timer each.
            return await ask(limit.Deadline).ConfigureAwait(false);
        }
        catch (RegisterException exception) when (TimeLeft(started) is { } left)
        {
            return await RegisterRetry.AgainAsync(ask, left, time, exception, limit.Deadline).ConfigureAwait(false);
        }
    }
}
