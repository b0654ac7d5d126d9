using Actors.Log;
using Actors.Protocol.Register;
using Orleans.Serialization;

namespace Actors.Streaming.Queues;

/// <summary>Hands the <see cref="LastEvents"/> of a queue to its next agent, in a log of which only the last slot counts. They are saved
/// seldom: the next agent reads the rest from the slots that a queue keeps to recognise repeated entries.</summary>
/// <param name="slots">Where they are saved.</param>
/// <param name="queue">The events.</param>
/// <param name="serializer">Reads the events.</param>
internal sealed class LastEventsLog(LogSlots slots, QueueLog queue, Serializer serializer)
{
    private const int SaveEverySlots = QueueLog.Window / 2,
        CatchUpSlotsMax = 4 * QueueLog.Window,
        TrimEvery = 4;

    private long _next,
        _saved;

    /// <summary>The next agent reads the queue from this position on.</summary>
    public long Saved => _saved;

    /// <summary>The last events before a position, as far as they can be known.</summary>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public async Task<LastEvents> LoadAsync(long delivered, CancellationToken cancellationToken)
    {
        (_next, var last) = await slots.FindLastAsync(_next, TrimEvery, cancellationToken).ConfigureAwait(false);
        var known = last is null ? null : LastEvents.Decode(last.Value.Bytes.Span);
        // A backup may know more of them than of the progress.
        if (known is null || known.Position > delivered || SlotsBetween(known.Position, delivered) > CatchUpSlotsMax)
        {
            var from = queue.Positions.SlotOf(delivered) - SaveEverySlots;
            known = new(from > 0 ? queue.Positions.Of(from) : 0);
        }
        _saved = known.Position;
        await CatchUpAsync(known, new(), delivered, cancellationToken).ConfigureAwait(false);
        return known;
    }

    /// <summary>Reads what was delivered since the agent began, but had waited before; only a part if that is much.</summary>
    /// <param name="known">The last events.</param>
    /// <param name="guard">Guards them.</param>
    /// <param name="delivered">All subscriptions have the events before this position.</param>
    /// <returns>Up to where the progress may go: what is trimmed can no longer be read.</returns>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public async Task<long> ReadOnAsync(LastEvents known, Lock guard, long delivered)
    {
        var end = Math.Min(Math.Min(delivered, known.Unread), queue.Positions.Of(queue.Positions.SlotOf(known.Position) + CatchUpSlotsMax));
        await CatchUpAsync(known, guard, end, CancellationToken.None).ConfigureAwait(false);
        return known.Position < known.Unread ? Math.Min(delivered, known.Position) : delivered;
    }

    /// <summary>Whether to save them as they are before a position. An agent that ends or erases spares the next one all
    /// reading.</summary>
    public bool IsDue(long position, bool savesAll) => savesAll ? position > _saved : SlotsBetween(_saved, position) >= SaveEverySlots;

    /// <summary>Saves them, unless another agent has just done so.</summary>
    /// <exception cref="RegisterException">The outcome is unknown.</exception>
    public async Task SaveAsync(long position, byte[] encoded)
    {
        (_next, _) = await slots.FindLastAsync(_next, TrimEvery, CancellationToken.None).ConfigureAwait(false);
        var own = new Proposal(ProposalId.New(), new RegisterValue(encoded, "application/octet-stream"));
        if ((await slots.DecideAsync(_next, own, CancellationToken.None).ConfigureAwait(false)).Id == own.Id)
            _saved = position;
        if ((_next + 1) % TrimEvery == 0)
            slots.TrimSoon(_next);
    }

    private async Task CatchUpAsync(LastEvents known, Lock guard, long end, CancellationToken cancellationToken)
    {
        for (var reader = queue.NewReader(); known.Position < end; )
        {
            var read = await reader.ReadEventsAsync(known.Position, end, serializer, cancellationToken).ConfigureAwait(false);
            lock (guard)
            {
                if (read.AreTrimmed)
                    known.OnMissed(read.Next);
                known.CatchUp(read.Events, Math.Min(read.Next, end));
            }
        }
    }

    private long SlotsBetween(long from, long to) => queue.Positions.SlotOf(to) - queue.Positions.SlotOf(from);
}
