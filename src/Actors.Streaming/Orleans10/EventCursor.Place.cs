using Actors.Streaming.Queues;
using Orleans.Streams;

namespace Actors.Streaming.Orleans10;

/// <summary>Where a cursor begins. Orleans may skip the first batch of a new cursor, because the subscriber has it already. So that batch
/// has the token that was asked for, even if it has no events.</summary>
internal sealed partial class EventCursor
{
    private long _behindAhead;

    /// <summary>The token with which it began; null if there was none.</summary>
    private StreamSequenceToken? _began;

    /// <summary>What the subscription asked for, until it was read from the log.</summary>
    private StreamSequenceToken? _asked;

    /// <summary>Begins with the events of a token, or behind all events.</summary>
    public void Begin(StreamSequenceToken? token)
    {
        (_began, _isOutOfTurn) = (token, token is { EventIndex: not EventPosition.InTurn });
        if (token is null)
            GoTo([], cache.End);
        else if (!stream.Cursors.Any(other => TryBeginWithin(other, token)))
            BeginAt(token);
    }

    public void BeginWithEarliest()
    {
        _isOutOfTurn = true;
        GoTo([], cache.Kept);
    }

    /// <summary>Tells the cursor whom it is for. What the subscriber has asked for counts; if that was nothing, or a token in its turn,
    /// the cursor may have skipped events that the subscription lacks.</summary>
    /// <param name="subscriber">Its grain or client.</param>
    /// <param name="lacksFrom">What it lacked under an earlier cursor or agent; the greatest number if nothing.</param>
    public void Bind(Guid subscription, GrainId? subscriber, long lacksFrom)
    {
        (Subscription, Subscriber) = (subscription, subscriber);
        // Orleans has skipped a batch if the token is the subscriber's own.
        var from = _current is not null && _began is not null ? Math.Max(lacksFrom, _began.SequenceNumber + 1) : lacksFrom;
        if (_isOutOfTurn || from >= Undelivered)
            return;
        _isOutOfTurn = from < cache.Delivered;
        _underWay.Clear();
        GoToKept([], from, 0);
    }

    public void OnEvicting(long position)
    {
        if (!NeedsLog && Next <= position)
            (Next, NeedsLog) = (position, true);
    }

    public void SkipTo(long position)
    {
        while (_underWay.TryPeek(out var first) && first.Position < position)
            _underWay.Dequeue();
        GoTo(
            [.. _ahead.Skip(_taken).SkipWhile(events => PositionOf(events) < position)],
            Math.Max(Next, position),
            position > Next ? null : _asked
        );
    }

    private void BeginAt(StreamSequenceToken token)
    {
        var (asked, place) = (token.SequenceNumber, token.EventIndex);
        // A subscription that goes on in its turn has all that was delivered. Another one gets all that the log still has.
        var first = place == EventPosition.InTurn ? cache.Delivered : cache.Kept;
        IReadOnlyList<EventBatch> standIn = asked < cache.End ? [EventBatch.StandIn(streamId, token)] : [];
        if (place < EventPosition.InTurn)
            GoToKept(standIn, asked + 1, 0);
        else if (asked < first && place == EventPosition.InTurn)
            GoTo(standIn, first);
        // The token's own event is no gap: subscribers resume with that of the last event that they have.
        else if (asked < first)
            GoToKept(standIn, asked, place + 1L);
        else if (asked < stream.Start)
            GoTo([], asked, token);
        else if (stream.FirstFrom(asked) is { } events && events.Position == asked)
            GoTo([.. From(events, place)], asked + 1);
        else
            GoTo(standIn, asked);
    }

    /// <summary>Begins with the events of a token that another cursor still has, though memory has them no more.</summary>
    private bool TryBeginWithin(EventCursor other, StreamSequenceToken token)
    {
        if (other._gap is not null)
            return false;
        for (var i = 0; i < other._taken; i++)
            if (other._ahead[i].Count > 0 && other._ahead[i].SequenceToken.Equals(token))
            {
                GoTo([.. other._ahead.Skip(i)], other._behindAhead);
                return true;
            }
        if (other._current is not { Count: > 0 } current || !current.SequenceToken.Equals(token))
            return false;
        GoTo([current], current.Position + 1);
        return true;
    }

    private IEnumerable<EventBatch> From(EventBatch events, int place) => place < 0 ? [events.At(place)] : Marked(events).From(place);

    /// <summary>Goes on with an event, or with the first one that is kept.</summary>
    private void GoToKept(IReadOnlyList<EventBatch> ahead, long position, long place)
    {
        if (position < cache.Kept)
            NoteGap(position, place, cache.Kept);
        GoTo(ahead, Math.Max(position, cache.Kept));
    }

    /// <summary>The events from one up to a position are gone. They may all be of other streams.</summary>
    private void NoteGap(long position, long place, long kept)
    {
        if (cache.LastEvents.MayHave(streamId, position, place))
            _gap = new QueueCacheMissException(
                $"Stream {streamId}: the subscription needs the events from sequence number {position} on, but those before {kept} are no "
                    + "longer kept. The subscription continues with the oldest event that is kept. To keep events longer, raise "
                    + $"{nameof(WriteOnceStreamOptions.Retention)} or {nameof(WriteOnceStreamOptions.RetentionBytes)}."
            );
    }

    /// <summary>Sets what it returns first, and from where it then goes on.</summary>
    private void GoTo(IReadOnlyList<EventBatch> ahead, long next, StreamSequenceToken? asked = null) =>
        (_ahead, _taken, Next, _behindAhead, NeedsLog, _asked) = (ahead, 0, next, next, next < stream.Start, asked);
}
