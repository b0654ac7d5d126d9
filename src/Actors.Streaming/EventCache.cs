using System.Diagnostics.CodeAnalysis;
using System.Threading.Channels;
using Orleans.Streams;

namespace Actors.Streaming;

/// <summary>
/// The latest events of a queue, in bounded memory, and the cursors of its subscriptions. Cursors that need earlier events get them from
/// the log: see <see cref="HistoryReader"/>. So a slow subscription delays no other one.
/// </summary>
internal sealed class EventCache : IQueueCache
{
    private const int ReadMax = 1024;

    /// <summary>A cursor that has not moved for so long does not keep events in memory.</summary>
    private static readonly TimeSpan SlowAfter = TimeSpan.FromSeconds(5);

    private readonly long _bytesMax;
    private readonly int _groupSize;
    private readonly TimeProvider _time;
    private readonly Queue<EventBatch> _events = new();
    private readonly Dictionary<StreamId, StreamEvents> _streams = [];
    private readonly Channel<EventCursor> _logReads = Channel.CreateUnbounded<EventCursor>();
    private long _start,
        _bytes;

    /// <param name="bytesMax">About how many bytes of events to keep.</param>
    /// <param name="groupSize">How many batches Orleans delivers to a subscription together.</param>
    /// <param name="time">The clock.</param>
    public EventCache(long bytesMax, int groupSize, TimeProvider time) =>
        (_bytesMax, _groupSize, _time, Subscriptions) = (bytesMax, groupSize, time, new(this, time));

    /// <summary>Guards the cache and its cursors.</summary>
    public Lock Lock { get; } = new();

    public long Now => _time.GetTimestamp();

    public QueueSubscriptions Subscriptions { get; }

    /// <summary>Where the streams end before <see cref="Delivered"/>.</summary>
    public LastEvents LastEvents { get; private set; } = new(0);

    /// <summary>Cursors that wait for events from the log.</summary>
    public ChannelReader<EventCursor> LogReads => _logReads.Reader;

    /// <summary>The position behind all events that were read.</summary>
    public long End { get; private set; }

    /// <summary>The position of the first event in memory.</summary>
    public long Start
    {
        get
        {
            lock (Lock)
                return _start;
        }
    }

    /// <summary>All subscriptions have had the events before this position. One that reads them now is in a replay.</summary>
    public long Delivered { get; private set; }

    /// <summary>The events before this position are no longer kept.</summary>
    public long Kept { get; private set; }

    /// <summary>The last progress before the agent ended. Null while it runs.</summary>
    public Delivery? DeliveryAtEnd { get; private set; }

    /// <summary>The bytes of all events so far.</summary>
    public long BytesRead { get; private set; }

    private IEnumerable<EventCursor> Cursors => _streams.Values.SelectMany(static stream => stream.Cursors);

    /// <summary>Goes on where the agent before has stopped.</summary>
    public void Begin(QueueProgress progress, LastEvents lastEvents)
    {
        lock (Lock)
        {
            (_start, End, Delivered, Kept, LastEvents) = (
                progress.Delivered,
                progress.Delivered,
                progress.Delivered,
                progress.Kept,
                lastEvents
            );
            // A backup may know more of a replay than of the events.
            foreach (var replay in Lag.Decode(progress.Replays))
                Subscriptions.Expect(replay with { Position = Math.Min(replay.Position, Delivered) });
        }
    }

    public void AddToCache(IList<IBatchContainer> messages)
    {
        lock (Lock)
            foreach (var events in messages.Cast<EventBatch>())
                // A batch without events only wakes a subscription.
                if (events.Count > 0 && events.Position >= End)
                    Add(events);
    }

    /// <summary>All events before a position were read.</summary>
    public void OnRead(long position)
    {
        lock (Lock)
            End = Math.Max(End, position);
    }

    public IQueueCacheCursor GetCacheCursor(StreamId streamId, StreamSequenceToken? token) => Open(streamId, cursor => cursor.Begin(token));

    public QueueCacheCursorResult<IQueueCacheCursor> TryGetCacheCursorAtPosition(
        StreamId streamId,
        StreamSubscriptionStartPosition startPosition
    ) =>
        QueueCacheCursorResult<IQueueCacheCursor>.FromCursor(
            startPosition == StreamSubscriptionStartPosition.EarliestAvailable
                ? Open(streamId, static cursor => cursor.BeginWithEarliest())
                : GetCacheCursor(streamId, null)
        );

    /// <summary>The cursors of a stream, the newest last. Hold the lock.</summary>
    public IReadOnlyList<EventCursor> CursorsOf(StreamId streamId) => _streams.GetValueOrDefault(streamId)?.Cursors ?? [];

    /// <summary>Orleans calls it when an agent ends, while all cursors still exist.</summary>
    public void UpdateDeliveryProgress(StreamSequenceToken? earliestSubscriptionToken, DateTime utcNow) => DeliveryAtEnd = FindDelivery();

    /// <summary>How far the subscriptions are. Orleans replaces cursors in one turn of its agent, so call it in such a turn only.</summary>
    public Delivery FindDelivery()
    {
        lock (Lock)
        {
            var lags = Cursors.Select(static cursor => cursor.Lag).Concat(Subscriptions.Lags).Where(lag => lag.Position < End).ToList();
            var first = lags.Count == 0 ? End : lags.Min(static lag => lag.Position);
            Delivered = Math.Max(Delivered, first);
            LastEvents.AdvanceTo(Delivered);
            return new(first, [.. lags.Where(lag => lag.Position < Delivered)]);
        }
    }

    /// <summary>Events before a position may be gone from the log.</summary>
    public void OnTrimmed(long kept)
    {
        lock (Lock)
            Kept = kept;
    }

    /// <summary>Makes room for more events, if subscriptions are not too far behind. Call it as <see cref="FindDelivery"/>.</summary>
    public bool TryMakeRoom()
    {
        lock (Lock)
        {
            if (_bytes < _bytesMax)
                return true;
            FindDelivery();
            var needed = Cursors
                .Where(cursor => !cursor.NeedsLog && _time.GetElapsedTime(cursor.MovedAt) < SlowAfter)
                .Aggregate(End, static (first, cursor) => Math.Min(first, cursor.Undelivered));
            // Down to three quarters, so that this is seldom done.
            while (_bytes > _bytesMax / 4 * 3 && _events.TryPeek(out var first) && first.Position < needed)
                RemoveFirst();
            return _bytes < _bytesMax;
        }
    }

    public void ReadLogFor(EventCursor cursor) => _logReads.Writer.TryWrite(cursor);

    public void OnLeft(EventCursor cursor, StreamEvents stream)
    {
        if (stream.Cursors.Remove(cursor) && stream.IsUnused)
            _streams.Remove(cursor.StreamId);
    }

    public int GetMaxAddCount() => ReadMax;

    /// <summary>The queue itself waits for room before it reads.</summary>
    public bool IsUnderPressure() => false;

    public bool TryPurgeFromCache([MaybeNullWhen(false)] out IList<IBatchContainer> purgedItems)
    {
        purgedItems = null;
        return false;
    }

    private EventCursor Open(StreamId streamId, Action<EventCursor> begin)
    {
        lock (Lock)
        {
            var stream = StreamOf(streamId);
            if (stream.Cursors.Find(static cursor => cursor.TryRecover()) is { } recovered)
                return recovered;
            var cursor = new EventCursor(this, stream, streamId, _groupSize);
            begin(cursor);
            stream.Cursors.Add(cursor);
            return cursor;
        }
    }

    private void Add(EventBatch events)
    {
        _events.Enqueue(events);
        StreamOf(events.StreamId).Add(events);
        LastEvents.Add(events);
        _bytes += events.Bytes;
        BytesRead += events.Bytes;
        End = events.Position + 1;
    }

    private void RemoveFirst()
    {
        var events = _events.Dequeue();
        var stream = _streams[events.StreamId];
        stream.RemoveFirst();
        _bytes -= events.Bytes;
        _start = events.Position + 1;
        foreach (var cursor in stream.Cursors)
            cursor.NeedsLog |= cursor.Next <= events.Position;
        if (stream.IsUnused)
            _streams.Remove(events.StreamId);
    }

    private StreamEvents StreamOf(StreamId streamId)
    {
        if (!_streams.TryGetValue(streamId, out var stream))
            _streams.Add(streamId, stream = new StreamEvents());
        return stream;
    }
}
