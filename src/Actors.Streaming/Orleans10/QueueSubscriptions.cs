using System.Threading.Channels;
using Actors.Streaming.Queues;
using Orleans.Streams;

namespace Actors.Streaming.Orleans10;

/// <summary>
/// Follows the subscriptions of a queue from cursor to cursor, and holds their place while they have none. A subscriber cannot be trusted
/// to know it: a new activation of a grain has no token. This part follows the agent; the other one follows the search for the
/// subscriptions of a stream.
/// </summary>
/// <remarks>Orleans does not say whom a cursor is for. That follows from the order of its calls within one turn: it makes a cursor, and
/// then reports the subscription as attached, or disposes of the subscription's earlier cursor.</remarks>
/// <param name="cache">Has the cursors. Its lock guards this class too.</param>
internal sealed partial class QueueSubscriptions(EventCache cache, TimeProvider time)
{
    private readonly Channel<StreamId> _wakes = Channel.CreateUnbounded<StreamId>();

    /// <summary>Whether a replay has begun that the stored progress should know soon.</summary>
    public bool HasNewReplay { get; set; }

    /// <summary>Holds the place of a subscription that the agent does not know, and has it ask for the subscriptions of the stream. Hold
    /// the lock.</summary>
    public void Expect(Lag lag, GrainId? subscriber)
    {
        Keep(lag, subscriber);
        Wake(lag.Stream);
    }

    /// <summary>Orleans adds a subscription, and asks it where to begin. Until it has a cursor, it may need all events from now
    /// on.</summary>
    public void OnJoining(StreamId stream, Guid id, GrainId subscriber)
    {
        lock (cache.Lock)
            Keep(new(stream, id, cache.End), subscriber).State = HoldState.Joining;
    }

    /// <summary>The subscription has its cursor.</summary>
    public void OnJoined(StreamId stream, Guid id, GrainId subscriber)
    {
        lock (cache.Lock)
        {
            var lacksFrom = Drop(stream, id)?.Position;
            if (FindNew(stream) is { } cursor && (lacksFrom is not null || Find(stream, id) is null))
                Bind(cursor, id, subscriber, lacksFrom ?? long.MaxValue);
        }
    }

    public void OnRemoved(StreamId stream, Guid id)
    {
        lock (cache.Lock)
        {
            cache.Troubles.Forget(id, SubscriberOf(stream, id));
            Drop(stream, id);
            // Orleans forgets a stream with its last subscription.
            if (cache.Find(stream)?.Places.Any(static place => place is EventCursor or Hold { State: HoldState.Joining }) != true)
                OnForgotten(stream);
        }
    }

    /// <summary>Orleans has replaced a cursor, or forgotten its subscription. It takes one that waits for the log for one that has all
    /// events, and forgets it if its stream has no new ones. Hold the lock.</summary>
    public void OnDisposed(Lag lag, GrainId? subscriber)
    {
        if (lag.Subscription == Guid.Empty)
            return;
        if (FindNew(lag.Stream) is { } next)
            Bind(next, lag.Subscription, subscriber, lag.Position);
        else if (lag.Position < long.MaxValue)
            Expect(lag, subscriber);
        else
            cache.Troubles.Forget(lag.Subscription, subscriber);
    }

    /// <summary>Null if the agent does not have the subscription.</summary>
    public GrainId? SubscriberOf(StreamId stream, Guid id)
    {
        lock (cache.Lock)
            return (FindHold(stream, id) ?? (IPlace?)Find(stream, id))?.Subscriber;
    }

    /// <summary>The events that Orleans has given up delivering to a subscription under a token. It goes on behind them.</summary>
    public (GrainId? Subscriber, IReadOnlyList<EventBatch> Events) TakeFailed(StreamId stream, Guid id, StreamSequenceToken token)
    {
        lock (cache.Lock)
            return Find(stream, id) is { } cursor ? (cursor.Subscriber, cursor.TakeFailed(token)) : (null, []);
    }

    /// <summary>Has the agent go on with the subscriptions of a stream, or ask for them if it does not know the stream.</summary>
    public void Wake(StreamId stream) => _wakes.Writer.TryWrite(stream);

    /// <summary>Completes when there is a stream to wake.</summary>
    public Task WaitAsync(CancellationToken cancellationToken) => _wakes.Reader.WaitToReadAsync(cancellationToken).AsTask();

    /// <summary>Batches without events for the agent, one for each stream to wake.</summary>
    public IList<IBatchContainer> TakeWakes()
    {
        var streams = new HashSet<StreamId>();
        while (_wakes.Reader.TryRead(out var stream))
            streams.Add(stream);
        return [.. streams.Select(stream => EventBatch.StandIn(stream, EventPosition.Token(cache.End, EventPosition.InTurn)))];
    }

    /// <summary>Holds a place, or moves it back.</summary>
    private Hold Keep(Lag lag, GrainId? subscriber)
    {
        var stream = cache.StreamOf(lag.Stream);
        if (!(stream.Holds ??= []).TryGetValue(lag.Subscription, out var hold))
            stream.Holds.Add(lag.Subscription, hold = new(stream, lag with { Position = cache.End }, time.GetTimestamp()));
        hold.GoBackTo(lag.Position);
        hold.Subscriber ??= subscriber;
        return hold;
    }

    /// <returns>What the subscription lacks; null if its place was not held.</returns>
    private Lag? Drop(StreamId streamId, Guid id)
    {
        if (cache.Find(streamId) is not { Holds: { } holds } stream || !holds.Remove(id, out var hold))
            return null;
        (hold.IsDisposed, stream.Holds) = (true, holds.Count > 0 ? holds : null);
        cache.Release(streamId, stream);
        return hold.Lag;
    }

    private Hold? FindHold(StreamId stream, Guid id) => cache.Find(stream)?.Holds?.GetValueOrDefault(id);

    private EventCursor? Find(StreamId stream, Guid id) => cache.Find(stream)?.Cursors.Find(cursor => cursor.Subscription == id);

    private EventCursor? FindNew(StreamId stream) =>
        cache.Find(stream)?.Cursors is [.., var newest] && newest.Subscription == Guid.Empty ? newest : null;

    private void Bind(EventCursor cursor, Guid id, GrainId? subscriber, long lacksFrom)
    {
        cursor.Bind(id, subscriber, lacksFrom);
        if (cursor.Undelivered >= cache.Delivered)
            return;
        HasNewReplay = true;
        Wake(cursor.StreamId);
    }
}
