using Actors.Log;
using Actors.Protocol.Register;
using Orleans.Serialization;

namespace Actors.Streaming;

/// <summary>Hands the <see cref="LastEvents"/> of a queue to its next agent, in a log of which only the last slot counts. They are saved
/// seldom: the next agent reads the rest from the slots that a queue keeps to recognise repeated entries.</summary>
/// <param name="slots">Where they are saved. An agent of 0.4 does not know this log.</param>
/// <param name="queue">The events.</param>
/// <param name="serializer">Reads the events.</param>
internal sealed class LastEventsLog(LogSlots slots, QueueLog queue, Serializer serializer)
{
    private const int SaveEverySlots = QueueLog.Window / 2,
        CatchUpSlotsMax = 4 * QueueLog.Window,
        TrimEvery = 4;

    private long _next,
        _saved;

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
        await CatchUpAsync(known, delivered, cancellationToken).ConfigureAwait(false);
        return known;
    }

    /// <summary>Whether to save them as they are before a position. An agent that ends spares the next one all reading.</summary>
    public bool IsDue(long position, bool isEnding) => isEnding ? position > _saved : SlotsBetween(_saved, position) >= SaveEverySlots;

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

    private async Task CatchUpAsync(LastEvents known, long delivered, CancellationToken cancellationToken)
    {
        var (next, end) = (queue.Positions.SlotOf(known.Position), queue.Positions.EndOf(delivered));
        var reader = queue.ReadFrom(next);
        while (known.Position < delivered && next < end)
        {
            var read = await queue.ReadAsync(reader, next, end, cancellationToken).ConfigureAwait(false);
            next = read.Next;
            if (read.AreTrimmed)
            {
                known.OnMissed(queue.Positions.Of(next));
                reader = queue.ReadFrom(next);
            }
            foreach (var events in queue.EventsIn(read.Slots, serializer).Where(events => events.Position < delivered))
                known.Add(events);
        }
        known.AdvanceTo(delivered);
    }

    private long SlotsBetween(long from, long to) => queue.Positions.SlotOf(to) - queue.Positions.SlotOf(from);
}
