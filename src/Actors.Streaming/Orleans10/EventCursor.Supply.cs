using Actors.Streaming.Queues;

namespace Actors.Streaming.Orleans10;

/// <summary>The events that a cursor takes from reads of the log, also while its subscriber is busy. Hold the lock for all of it.</summary>
internal sealed partial class EventCursor
{
    /// <summary>Orleans may skip the first batch of a new cursor unseen. And no event may overtake a gap.</summary>
    private bool MayTake => NeedsLog && _hasMoved && _gap is null;

    private long BytesAhead => _ahead.Skip(_taken).Sum(static events => (long)events.Bytes);

    /// <summary>Whether a read of the log at <see cref="Next"/> would serve it.</summary>
    /// <param name="bytesMax">Its share of the memory.</param>
    public bool HasRoom(long bytesMax) => MayTake && (IsWaiting || BytesAhead < bytesMax);

    /// <summary>Takes what was read from the log, if it goes on there. Wakes a subscription that waits and can go on: it has events or a
    /// gap, or the next events are in memory.</summary>
    /// <param name="from">The first position that was read.</param>
    /// <param name="read">The events of its stream from there on.</param>
    /// <param name="next">The position behind all that was read.</param>
    /// <param name="isTrimmed">Whether the log has lost what comes before that position.</param>
    /// <param name="bytesMax">Its share of the memory. A cursor that waits takes at least one event.</param>
    public void Supply(long from, IEnumerable<EventBatch> read, long next, bool isTrimmed, long bytesMax)
    {
        // Shares shrink when more subscriptions lag. Not at each change, because what it gives back must be read again.
        if (_hasMoved && _gap is null && BytesAhead > 2 * bytesMax)
            GiveBack(bytesMax);
        else if (MayTake && Next >= from && Next < next)
            Take(read, next, isTrimmed, bytesMax);
        if (!IsWaiting || (_taken == _ahead.Count && _gap is null && NeedsLog))
            return;
        IsWaiting = false;
        cache.Subscriptions.Wake(streamId);
    }

    private void Take(IEnumerable<EventBatch> read, long next, bool isTrimmed, long bytesMax)
    {
        // A subscription in its turn has had these events from the agent that trimmed them.
        if (isTrimmed && Next < Math.Min(next, cache.Delivered))
            NoteGap(Next, 0, next);
        List<EventBatch> ahead = [.. _ahead.Skip(_taken)];
        bytesMax -= BytesAhead;
        foreach (var events in read.Where(events => events.Position >= Next))
        {
            if ((bytesMax -= events.Bytes) < 0 && (ahead.Count > 0 || !IsWaiting))
            {
                next = events.Position;
                break;
            }
            ahead.AddRange(events.Position == _asked?.SequenceNumber ? From(events, _asked.EventIndex) : [Marked(events)]);
        }
        GoOnWith(ahead, next);
    }

    /// <summary>Leaves the last events to a later read. The parts of an entry stay together.</summary>
    private void GiveBack(long bytesMax)
    {
        for (var i = _taken; i < _ahead.Count; i++)
            if ((bytesMax -= _ahead[i].Bytes) < 0 && i > _taken && _ahead[i].Position > _ahead[i - 1].Position)
            {
                GoOnWith([.. _ahead.Take(_taken..i)], _ahead[i].Position);
                return;
            }
    }

    /// <summary>Replaces what it has ahead. The events under way stay before those, because a new cursor may begin with one of
    /// them.</summary>
    private void GoOnWith(List<EventBatch> ahead, long next)
    {
        // Not if it has returned events from memory since: the new cursor would miss those.
        var underWay = _behindAhead == Next ? Math.Min(_taken, _underWay.Count) : 0;
        GoTo([.. _ahead.Take((_taken - underWay).._taken), .. ahead], next, next > _asked?.SequenceNumber ? null : _asked);
        _taken = underWay;
    }
}
