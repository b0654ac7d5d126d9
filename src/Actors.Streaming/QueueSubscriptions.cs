using System.Threading.Channels;
using Orleans.Streams;

namespace Actors.Streaming;

/// <summary>
/// Follows the subscriptions of a queue from cursor to cursor, and holds their place while they have none. A subscriber cannot be trusted
/// to know it: a new activation of a grain has no token.
/// </summary>
/// <remarks>Orleans does not say whom a cursor is for. That follows from the order of its calls within one turn: it makes a cursor, and
/// then reports the subscription as attached, or disposes of the subscription's earlier cursor.</remarks>
/// <param name="cache">Has the cursors. Its lock guards this class too.</param>
/// <param name="time">The clock.</param>
internal sealed class QueueSubscriptions(EventCache cache, TimeProvider time)
{
    private readonly Dictionary<(StreamId Stream, Guid Id), (long Position, long Since)> _joining = [];
    private readonly Dictionary<(StreamId Stream, Guid Id), (long Position, bool IsWoken)> _expected = [];
    private readonly Channel<StreamId> _wakes = Channel.CreateUnbounded<StreamId>();

    /// <summary>What the subscriptions without a cursor lack. Hold the lock.</summary>
    public IEnumerable<Lag> Lags =>
        _joining
            .Select(static each => new Lag(each.Key.Stream, each.Key.Id, each.Value.Position))
            .Concat(_expected.Select(static each => new Lag(each.Key.Stream, each.Key.Id, each.Value.Position)));

    /// <summary>Whether a replay has begun that the stored progress should know soon.</summary>
    public bool HasNewReplay { get; set; }

    /// <summary>Holds the place of a subscription that the agent does not know, and has it ask for the subscriptions of the stream. Hold
    /// the lock.</summary>
    public void Expect(Lag lag) => _expected[(lag.Stream, lag.Subscription)] = (lag.Position, false);

    /// <summary>Orleans adds a subscription, and asks it where to begin. Until it has a cursor, it may need all events from now
    /// on.</summary>
    public void OnJoining(StreamId stream, Guid id)
    {
        lock (cache.Lock)
            _joining[(stream, id)] = (cache.End, time.GetTimestamp());
    }

    /// <summary>The subscription has its cursor.</summary>
    public void OnJoined(StreamId stream, Guid id)
    {
        lock (cache.Lock)
        {
            _joining.Remove((stream, id));
            var lacksFrom = _expected.Remove((stream, id), out var expected) ? expected.Position : long.MaxValue;
            if (Find(stream, id) is null && FindNew(stream) is { } cursor)
                Bind(cursor, id, lacksFrom);
        }
    }

    public void OnRemoved(StreamId stream, Guid id)
    {
        lock (cache.Lock)
        {
            _joining.Remove((stream, id));
            _expected.Remove((stream, id));
        }
    }

    /// <summary>Orleans has replaced a cursor, or forgotten its subscription. It takes one that waits for the log for one that has all
    /// events, and forgets it if its stream has no new ones. Hold the lock.</summary>
    public void OnDisposed(Lag lag)
    {
        if (lag.Subscription == Guid.Empty)
            return;
        if (FindNew(lag.Stream) is { } next)
            Bind(next, lag.Subscription, lag.Position);
        else if (lag.Position < long.MaxValue)
            Expect(lag);
    }

    /// <summary>Forgets subscriptions that did not answer.</summary>
    public void GiveUpJoining(TimeSpan after)
    {
        lock (cache.Lock)
            foreach (var (subscription, (_, since)) in _joining)
                if (time.GetElapsedTime(since) > after)
                    _joining.Remove(subscription);
    }

    /// <summary>The events that Orleans has given up delivering to a subscription under a token. It goes on behind them.</summary>
    public IReadOnlyList<EventBatch> TakeFailed(StreamId stream, Guid id, StreamSequenceToken token)
    {
        lock (cache.Lock)
            return Find(stream, id)?.TakeFailed(token) ?? [];
    }

    /// <summary>Has the agent go on with the subscriptions of a stream, or ask for them if it does not know the stream.</summary>
    public void Wake(StreamId stream) => _wakes.Writer.TryWrite(stream);

    /// <summary>Completes when there is a stream to wake.</summary>
    public Task WaitAsync(CancellationToken cancellationToken) => _wakes.Reader.WaitToReadAsync(cancellationToken).AsTask();

    /// <summary>Batches without events for the agent, one for each stream to wake.</summary>
    public IList<IBatchContainer> TakeWakes()
    {
        lock (cache.Lock)
        {
            // The agent reads on only when it has attached all subscriptions of the streams that were woken. The others have ended.
            foreach (var (subscription, (position, isWoken)) in _expected.ToArray())
                if (isWoken)
                    _expected.Remove(subscription);
                else
                {
                    _expected[subscription] = (position, true);
                    Wake(subscription.Stream);
                }
            var streams = new HashSet<StreamId>();
            while (_wakes.Reader.TryRead(out var stream))
                streams.Add(stream);
            return [.. streams.Select(stream => EventBatch.StandIn(stream, EventPosition.Token(cache.End, EventPosition.InTurn)))];
        }
    }

    private EventCursor? Find(StreamId stream, Guid id) => cache.CursorsOf(stream).FirstOrDefault(cursor => cursor.Subscription == id);

    private EventCursor? FindNew(StreamId stream) =>
        cache.CursorsOf(stream) is [.., var newest] && newest.Subscription == Guid.Empty ? newest : null;

    private void Bind(EventCursor cursor, Guid id, long lacksFrom)
    {
        cursor.Bind(id, lacksFrom);
        if (cursor.Undelivered >= cache.Delivered)
            return;
        HasNewReplay = true;
        Wake(cursor.StreamId);
    }
}
