using System.Diagnostics.CodeAnalysis;
using System.Threading.Channels;
using Actors.Streaming.Queues;
using Orleans.Streams;

namespace Actors.Streaming.Orleans10;

/// <summary>
/// The latest events of a queue, in bounded memory, and the cursors of its subscriptions. Cursors that need earlier events get them from
/// the log. The queue never waits for room, so a slow subscription delays no other one.
/// </summary>
internal sealed class EventCache : IQueueCache
{
    private const int ReadMax = 1024;

    private readonly long _bytesMax;
    private readonly int _groupSize;
    private readonly Queue<EventBatch> _events = new();
    private readonly Dictionary<StreamId, StreamEvents> _streams = [];
    private readonly Channel<EventCursor> _logReads = Channel.CreateUnbounded<EventCursor>();
    private readonly CancellationTokenSource _ended = new();

    /// <summary>Behind the last event that has left memory, by the hash of its stream. So a stream does not search the log for nothing
    /// while others hold the progress back.</summary>
    private readonly long[] _starts = new long[8192];

    private long _start,
        _bytes;

    /// <param name="bytesMax">About how many bytes of events to keep.</param>
    /// <param name="groupSize">How many batches Orleans delivers to a subscription together.</param>
    public EventCache(long bytesMax, int groupSize, TimeProvider time) =>
        (_bytesMax, _groupSize, Ages, Troubles, Subscriptions) = (bytesMax, groupSize, new(time), new(time), new(this, time));

    /// <summary>Guards the cache and its cursors.</summary>
    public Lock Lock { get; } = new();

    public long BytesMax => _bytesMax;

    /// <summary>Fires when the agent ends.</summary>
    public CancellationToken Ended => _ended.Token;

    public EventAges Ages { get; }

    public Troubles Troubles { get; }

    public QueueSubscriptions Subscriptions { get; }

    /// <summary>Where the streams end before <see cref="Delivered"/>.</summary>
    public LastEvents LastEvents { get; private set; } = new(0);

    /// <summary>Cursors that wait for events from the log.</summary>
    public ChannelReader<EventCursor> LogReads => _logReads.Reader;

    /// <summary>The cursors that have events from the log or need some, and some that no longer do. Hold the lock.</summary>
    public HashSet<EventCursor> Lagging { get; } = [];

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

    /// <summary>A subscription that reads events before this position is in a replay: it has had them, or lagged under the agent
    /// before.</summary>
    public long Delivered { get; private set; }

    /// <summary>The events before this position are no longer kept.</summary>
    public long Kept { get; private set; }

    /// <summary>The last progress before the agent ended. Null while it runs.</summary>
    public Delivery? DeliveryAtEnd { get; private set; }

    /// <summary>The bytes of all events so far.</summary>
    public long BytesRead { get; private set; }

    /// <summary>The places of all subscriptions. Hold the lock.</summary>
    public IEnumerable<IPlace> Places => _streams.Values.SelectMany(static stream => stream.Places);

    /// <summary>Goes on where the agent before has stopped.</summary>
    public void Begin(QueueProgress progress, LastEvents lastEvents)
    {
        lock (Lock)
        {
            _start = End = Delivered = lastEvents.Unread = progress.Begin;
            (Kept, LastEvents) = (progress.Kept, lastEvents);
            Array.Fill(_starts, _start);
            Ages.Begin(progress.Ages ?? []);
            // A backup may know more of a replay than of the events.
            foreach (var lag in Lag.Decode(progress.Replays))
                Subscriptions.Expect(lag with { Position = Math.Min(lag.Position, Delivered) }, subscriber: null);
        }
    }

    /// <summary>Call it as the first thing when the agent ends. Later, Orleans may dispose of cursors that lack events.</summary>
    public void OnEnding()
    {
        if (_ended.IsCancellationRequested)
            return;
        DeliveryAtEnd = FindDelivery();
        _ended.Cancel();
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

    /// <summary>What it has of a stream; null if nothing. Hold the lock.</summary>
    public StreamEvents? Find(StreamId streamId) => _streams.GetValueOrDefault(streamId);

    /// <summary>What it has of a stream. Hold the lock, and call <see cref="Release"/> when nothing may be left.</summary>
    public StreamEvents StreamOf(StreamId streamId)
    {
        if (!_streams.TryGetValue(streamId, out var stream))
            _streams.Add(streamId, stream = new StreamEvents(StartOf(streamId)));
        return stream;
    }

    public void Release(StreamId streamId, StreamEvents stream)
    {
        if (stream.IsUnused)
            _streams.Remove(streamId);
    }

    /// <summary>How far the subscriptions are. Orleans replaces cursors in one turn of its agent, so call it in such a turn only.</summary>
    public Delivery FindDelivery()
    {
        lock (Lock)
        {
            var delivery = new Delivery(End, [.. Places.Select(static place => place.Lag).Where(lag => lag.Position < End)]);
            Delivered = Math.Max(Delivered, delivery.Position);
            LastEvents.AdvanceTo(delivery.Position);
            return delivery;
        }
    }

    /// <summary>The position of the first event that a subscription lacks, or that was not read.</summary>
    public long FindOldest()
    {
        lock (Lock)
            return Places.Aggregate(End, static (first, place) => Math.Min(first, place.Lag.Position));
    }

    /// <summary>Events before a position may be gone from the log.</summary>
    public void OnTrimmed(long kept)
    {
        lock (Lock)
            Kept = kept;
    }

    /// <summary>Makes room for more events. Call it before a read, when the agent has handed on what it has read before.</summary>
    public void MakeRoom()
    {
        lock (Lock)
            while (_bytes > _bytesMax)
                RemoveFirst();
    }

    public void ReadLogFor(EventCursor cursor) => _logReads.Writer.TryWrite(cursor);

    public int GetMaxAddCount() => ReadMax;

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
        _start = StartOf(events.StreamId) = events.Position + 1;
        Release(events.StreamId, stream);
    }

    private ref long StartOf(StreamId streamId) => ref _starts[(uint)streamId.GetHashCode() % _starts.Length];
}
