using Actors.Streaming.Queues;

namespace Actors.Streaming.Orleans10;

/// <summary>The events of a stream that the agent has taken up wait until its subscriptions are found: see
/// <see cref="AgentPubSub"/>.</summary>
internal sealed partial class QueueSubscriptions
{
    /// <summary>The streams that the agent knows, each with the ticket of its last search.</summary>
    private readonly Dictionary<StreamId, long> _known = [];
    private long _tickets;

    public IReadOnlyList<StreamId> Streams
    {
        get
        {
            lock (cache.Lock)
                return [.. _known.Keys];
        }
    }

    /// <summary>The agent takes up a stream. It has just made a cursor at the first event that it has read of it.</summary>
    /// <returns>The ticket of this search.</returns>
    public long OnRegistering(StreamId stream)
    {
        lock (cache.Lock)
        {
            var first = cache.Find(stream)?.Cursors.Min(static cursor => (long?)cursor.Undelivered);
            Keep(new(stream, Guid.Empty, first ?? cache.End), subscriber: null).State = HoldState.Registering;
            return _known[stream] = ++_tickets;
        }
    }

    /// <summary>The agent may have missed a subscription of a stream that it knows. That one gets all events from now on.</summary>
    /// <returns>The ticket of a new search; null if one is under way, which then asks once more.</returns>
    public long? OnDoubted(StreamId stream)
    {
        lock (cache.Lock)
        {
            var all = Keep(new(stream, Guid.Empty, cache.End), subscriber: null);
            all.IsOutdated = true;
            if (all.State != HoldState.Expected)
                return null;
            all.State = HoldState.Checking;
            return _known[stream] = ++_tickets;
        }
    }

    /// <summary>The agent is about to read the list of a stream.</summary>
    /// <returns>The explicit subscriptions that it has. Those that the list lacks have ended.</returns>
    public List<Guid> OnAsking(StreamId stream)
    {
        lock (cache.Lock)
        {
            FindHold(stream, Guid.Empty)?.IsOutdated = false;
            return
            [
                .. from place in cache.Find(stream)?.Places ?? []
                where place is EventCursor or Hold { State: HoldState.Joining }
                let id = place.Lag.Subscription
                where id != Guid.Empty && EventBatch.IsExplicit(id)
                select id,
            ];
        }
    }

    /// <summary>False if the agent has forgotten the stream since. It has ignored news of subscriptions meanwhile.</summary>
    public bool IsCurrent(StreamId stream, long ticket)
    {
        lock (cache.Lock)
            return _known.GetValueOrDefault(stream) == ticket && !cache.Ended.IsCancellationRequested;
    }

    /// <returns>How many attempts have failed.</returns>
    public int OnNotRegistered(StreamId stream, Exception exception)
    {
        lock (cache.Lock)
            return FindHold(stream, Guid.Empty) is { } all ? (all.Trouble = cache.Troubles.After(all.Trouble, exception)).Attempts : 1;
    }

    /// <summary>Holds the places of subscriptions that were found.</summary>
    /// <returns>Those of them that are news.</returns>
    public List<FoundSubscription> OnFound(StreamId stream, IEnumerable<FoundSubscription> found)
    {
        lock (cache.Lock)
        {
            var from = FindHold(stream, Guid.Empty)?.Lag.Position ?? long.MaxValue;
            HashSet<Guid> attached = [.. cache.Find(stream)?.Cursors.Select(static cursor => cursor.Subscription) ?? []];
            var news = new List<FoundSubscription>();
            foreach (var each in found.Where(each => !attached.Contains(each.Id)))
            {
                var hold = Keep(new(stream, each.Id, from), each.Subscriber);
                if (hold.State != HoldState.Expected)
                    continue;
                if (each.Problem is { } problem)
                    (hold.State, hold.Trouble) = (HoldState.Impossible, cache.Troubles.After(null, problem));
                else
                    hold.Trouble = null;
                news.Add(each);
            }
            return news;
        }
    }

    /// <summary>All subscriptions of a stream were found. Others that were expected have ended.</summary>
    /// <returns>False if the agent must ask once more.</returns>
    public bool OnRegistered(StreamId stream, IReadOnlySet<Guid> found)
    {
        lock (cache.Lock)
        {
            if (FindHold(stream, Guid.Empty) is { IsOutdated: true })
                return false;
            foreach (var (id, hold) in cache.Find(stream)?.Holds?.ToList() ?? [])
                if (hold.State != HoldState.Joining && !found.Contains(id))
                    End(hold);
            return true;
        }
    }

    /// <summary>The subscriptions of a stream, if each has its cursor and all events; otherwise null.</summary>
    public List<Guid>? FindIdle(StreamId stream)
    {
        lock (cache.Lock)
        {
            List<IPlace> places = [.. cache.Find(stream)?.Places ?? []];
            return places.TrueForAll(static place => place is EventCursor { Undelivered: long.MaxValue })
                ? places.ConvertAll(static place => place.Lag.Subscription)
                : null;
        }
    }

    /// <summary>The agent no longer knows a stream.</summary>
    public void OnForgotten(StreamId stream)
    {
        lock (cache.Lock)
        {
            _known.Remove(stream);
            foreach (var hold in cache.Find(stream)?.Holds?.Values.ToList() ?? [])
                if (hold.Lag.Position == long.MaxValue)
                    End(hold);
                else
                    hold.State = HoldState.Expected;
        }
    }

    /// <summary>Has the agent take up the streams of subscriptions that it does not know. It may forget a stream without a word.</summary>
    public void WakeExpected()
    {
        lock (cache.Lock)
            foreach (var hold in cache.Places.OfType<Hold>().Where(static hold => hold.State == HoldState.Expected))
                if (FindHold(hold.Lag.Stream, Guid.Empty) is not { State: HoldState.Registering })
                    Wake(hold.Lag.Stream);
    }

    private void End(Hold hold)
    {
        cache.Troubles.Forget(hold.Lag.Subscription, hold.Subscriber);
        Drop(hold.Lag.Stream, hold.Lag.Subscription);
    }
}

/// <summary>A subscription of a stream.</summary>
/// <param name="Subscriber">Its grain or client.</param>
/// <param name="Filter">What it has for the filter of the provider.</param>
/// <param name="Problem">Why there is no such grain; null if there is one.</param>
internal readonly record struct FoundSubscription(Guid Id, GrainId Subscriber, string? Filter = null, Exception? Problem = null);
