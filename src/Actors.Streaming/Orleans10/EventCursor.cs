using Actors.Streaming.Queues;
using Orleans.Streams;

namespace Actors.Streaming.Orleans10;

/// <summary>
/// Where a subscription is in its stream. It returns the events that are in memory. If it needs earlier ones, it returns nothing until they
/// were read from the log; then the queue wakes the subscription. This part is what Orleans calls; the others place the cursor, and
/// take events from the log.
/// </summary>
/// <param name="cache">Its lock guards all cursors.</param>
/// <param name="stream">The events of the stream.</param>
/// <param name="groupSize">How many batches Orleans takes, at most, before it delivers them together.</param>
internal sealed partial class EventCursor(EventCache cache, StreamEvents stream, StreamId streamId, int groupSize)
    : IQueueCacheCursor,
        IPlace
{
    private readonly Queue<(long Position, EventBatch Events)> _underWay = new();
    private IReadOnlyList<EventBatch> _ahead = [];
    private int _taken;
    private EventBatch? _current;
    private QueueCacheMissException? _gap;
    private bool _isAtEnd,
        _hasMoved,
        _isOutOfTurn,
        _hasFailed,
        _isRecovering;

    public StreamId StreamId => streamId;

    /// <summary>Empty until it is known.</summary>
    public Guid Subscription { get; private set; }

    public GrainId? Subscriber { get; private set; }

    /// <summary>The position from which it goes on after what it has ahead.</summary>
    public long Next { get; private set; }

    /// <summary>Whether events from <see cref="Next"/> on may be in the log only.</summary>
    public bool NeedsLog
    {
        get;
        private set
        {
            if ((field = value) && !IsDisposed)
                cache.Lagging.Add(this);
        }
    }

    /// <summary>Whether it has asked for a read of the log, and its subscription is to be woken after that.</summary>
    public bool IsWaiting { get; private set; }

    /// <summary>Whether it has events from the log, or needs some.</summary>
    public bool IsBehindMemory => NeedsLog || IsWaiting || _taken < _ahead.Count;

    public bool IsDisposed { get; private set; }

    /// <summary>The position of the first event that its subscription may not have; the greatest number if it has all.</summary>
    public long Undelivered =>
        _underWay.TryPeek(out var first) ? first.Position
        : _taken < _ahead.Count ? PositionOf(_ahead[_taken])
        : NeedsLog ? Next
        : stream.FirstFrom(Next)?.Position ?? long.MaxValue;

    public Lag Lag => new(streamId, Subscription, Undelivered);

    /// <summary>Orleans' own version of this method hides a gap from the subscriber.</summary>
    /// <inheritdoc cref="MoveNext" path="/exception"/>
    public QueueCacheCursorMoveResult MoveNextWithResult() =>
        MoveNext() ? QueueCacheCursorMoveResult.Success : QueueCacheCursorMoveResult.NoData;

    /// <exception cref="QueueCacheMissException">Events are gone. Orleans passes it to the subscriber's <c>OnErrorAsync</c>.</exception>
    public bool MoveNext()
    {
        lock (cache.Lock)
        {
            _hasMoved = true;
            if (_hasFailed)
                TakeBack();
            // Orleans asks for more once it has delivered a batch, or has recorded its failure. It delivers a group when it is full, or
            // when there is no more. A batch that the subscriber has already does not count for the group.
            if (groupSize == 1 || _isAtEnd)
                _underWay.Clear();
            else if (_underWay.Count == 2 * groupSize)
                _underWay.Dequeue();
            _current = Take();
            if (_current is not null)
                _underWay.Enqueue((PositionOf(_current), _current));
            // If the group before was full, Orleans does not ask again by itself, and it would stay under way.
            else if (groupSize > 1 && !_isAtEnd)
                cache.Subscriptions.Wake(streamId);
            _isAtEnd = _current is null;
            if (_isAtEnd && _underWay.Count == 0)
                (_ahead, _taken) = ([], 0);
            return !_isAtEnd;
        }
    }

    /// <summary>Events that were resent to another subscription leave only their token.</summary>
    public IBatchContainer? GetCurrent(out Exception? exception)
    {
        exception = null;
        return _current?.IsFor(Subscription) == false ? EventBatch.StandIn(streamId, _current.SequenceToken) : _current;
    }

    /// <summary>New events of the stream are found without a hint.</summary>
    public void Refresh(StreamSequenceToken token) { }

    /// <summary>The events come again, unless the handler of failures takes them. Orleans does not call it if it finds no route to a
    /// client, and goes on with the next event if it then fails to remove the subscription.</summary>
    public void RecordDeliveryFailure() => _hasFailed = true;

    /// <summary>The events that Orleans has failed to deliver under a token.</summary>
    public IReadOnlyList<EventBatch> TakeFailed(StreamSequenceToken token)
    {
        _hasFailed = false;
        var failed = UnderWay.SkipWhile(events => !events.SequenceToken.Equals(token));
        return [.. failed.Where(events => events.Count > 0 && events.IsFor(Subscription))];
    }

    /// <summary>Whether it has just reported a gap. Orleans then disposes of it and asks for another cursor in the same turn, with the
    /// token from before the gap. It gets this one, which does not report the gap again.</summary>
    public bool TryRecover() => _isRecovering && Interlocked.Exchange(ref _isRecovering, false);

    public void Dispose()
    {
        lock (cache.Lock)
        {
            if (IsDisposed || _isRecovering)
                return;
            IsDisposed = true;
            cache.Subscriptions.OnDisposed(Lag, Subscriber);
            stream.Cursors.Remove(this);
            cache.Lagging.Remove(this);
            cache.Release(streamId, stream);
        }
    }

    private IEnumerable<EventBatch> UnderWay => _underWay.Select(static each => each.Events);

    private EventBatch? Take()
    {
        if (_taken < _ahead.Count)
            return _ahead[_taken++];
        if (_gap is { } gap)
        {
            (_gap, _isRecovering) = (null, true);
            throw gap;
        }
        if (NeedsLog)
        {
            if (!IsWaiting)
                cache.ReadLogFor(this);
            IsWaiting = true;
            return null;
        }
        var next = stream.FirstFrom(Next);
        Next = next?.Position + 1 ?? cache.End;
        return next is not null ? Marked(next)
            : _isOutOfTurn ? EndReplay()
            : null;
    }

    /// <summary>Gives the subscriber a token that says that it has all events. With its last one, a later agent would read the log from
    /// there on, or find it trimmed.</summary>
    private EventBatch? EndReplay()
    {
        // A group has the token of its first batch.
        if (groupSize > 1 && !_isAtEnd)
            return null;
        _isOutOfTurn = false;
        return EventBatch.StandIn(streamId, EventPosition.Token(cache.End - 1, EventPosition.InTurn));
    }

    /// <summary>Another cursor skips all delivered events behind a token that is in its turn.</summary>
    private EventBatch Marked(EventBatch events) => events.Position < cache.Delivered ? events.At(EventPosition.Again) : events;

    private void TakeBack()
    {
        (_ahead, _taken, _hasFailed) = ([.. UnderWay.Where(static events => events.Count > 0), .. _ahead.Skip(_taken)], 0, false);
        _behindAhead = Next;
        _underWay.Clear();
    }

    /// <summary>A batch that only stands for its token may name events that were forgotten.</summary>
    private long PositionOf(EventBatch events) => events.Count == 0 ? Next : events.Position;
}
