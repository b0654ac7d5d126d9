using Actors.Streaming.Failures;
using Actors.Streaming.Orleans10;
using Actors.Streaming.Queues;
using Microsoft.Extensions.Logging;
using Orleans.Serialization;

namespace Actors.Streaming.Agents;

/// <summary>
/// Moves events that have waited too long to the failures, so that the queue can be trimmed. Orleans gives up only one event of a
/// subscription in each <c>MaxEventDeliveryTime</c>, and none of a subscription that it does not have. A subscriber that takes events,
/// however slowly, keeps them all.
/// </summary>
/// <param name="log">The events.</param>
/// <param name="cache">Where the subscriptions are.</param>
/// <param name="failures">Where the events go.</param>
/// <param name="deliveryMax">Orleans' <c>MaxEventDeliveryTime</c>.</param>
/// <param name="serializer">Reads the events.</param>
/// <param name="logger">For operators.</param>
internal sealed partial class OverdueEvents(
    QueueLog log,
    EventCache cache,
    FailureLog failures,
    TimeSpan deliveryMax,
    Serializer serializer,
    TimeProvider time,
    ILogger logger
)
{
    /// <summary>So many times the delivery time is the bound. A short outage of a database leaves the other events in their
    /// order.</summary>
    private const int Times = 10;

    /// <summary>A healthy subscriber may be busy for some time, however soon Orleans stops repeating a call.</summary>
    private static readonly TimeSpan BoundMin = TimeSpan.FromMinutes(1);

    private readonly QueueReader _reader = log.NewReader();

    /// <summary>Reads the log once for all subscriptions that have overdue events.</summary>
    public async Task MoveAsync()
    {
        if (deliveryMax <= TimeSpan.Zero || deliveryMax > TimeSpan.MaxValue / Times || cache.Ages.EndOf(deliveryMax) == 0)
            return;
        try
        {
            var overdue = await FindAsync().ConfigureAwait(false);
            while (FindFirst(overdue) is { } from)
                await MoveAsync(overdue, from).ConfigureAwait(false);
        }
        catch (Exception exception) when (!cache.Ended.IsCancellationRequested)
        {
            LogNotMoved(log.Name, exception);
        }
    }

    private async Task<List<Overdue>> FindAsync()
    {
        List<Overdue> overdue;
        lock (cache.Lock)
            overdue = [.. cache.Places.Select(place => new Overdue(place, EndOfOverdue(place))).Where(IsLeft)];
        foreach (var each in overdue)
            each.IsOver = !await failures.HasRoomAsync(each.Stream, wasOffered: false).ConfigureAwait(false);
        return overdue;
    }

    /// <summary>The position before which the events of a subscription are overdue. Hold the lock.</summary>
    private long EndOfOverdue(IPlace place)
    {
        // Time does not change the key of a stream.
        var isImpossible = place is Hold { State: HoldState.Impossible };
        var isStuck = (cache.Troubles.Of(place)?.Since ?? (place as Hold)?.Since) is { } since && time.GetElapsedTime(since) >= Bound;
        // The subscriptions that the agent knows have got these events, and would get them again with a resend.
        if (place is Hold { State: HoldState.Checking })
            return 0;
        return isImpossible || isStuck ? Math.Min(cache.End, cache.Ages.EndOf(isImpossible ? deliveryMax : Bound)) : 0;
    }

    private TimeSpan Bound => Times * deliveryMax > BoundMin ? Times * deliveryMax : BoundMin;

    /// <summary>Hold the lock.</summary>
    private bool IsLeft(Overdue each) =>
        each is { IsOver: false, End: > 0, Place.IsDisposed: false } && each.Place.Lag.Position < each.End && EndOfOverdue(each.Place) > 0;

    private long? FindFirst(List<Overdue> overdue)
    {
        lock (cache.Lock)
        {
            overdue.RemoveAll(each => !IsLeft(each));
            return overdue.Min(static each => (long?)each.Place.Lag.Position);
        }
    }

    private async Task MoveAsync(List<Overdue> overdue, long from)
    {
        var read = await _reader.ReadEventsAsync(from, cache.End, serializer, cache.Ended).ConfigureAwait(false);
        var events = read.Events.ToLookup(static events => events.StreamId);
        var options = new ParallelOptions { MaxDegreeOfParallelism = 16, CancellationToken = cache.Ended };
        await Parallel
            .ForEachAsync(overdue, options, (each, _) => MoveAsync(each, from, events[each.Stream], read.Next))
            .ConfigureAwait(false);
    }

    /// <summary>One after the other, so that they are sent again in their order.</summary>
    private async ValueTask MoveAsync(Overdue each, long from, IEnumerable<EventBatch> read, long next)
    {
        foreach (var events in read.Where(events => events.Position >= from && events.Position < each.End))
        {
            if (!TrySkip(each, from, events.Position, out var cause))
                return;
            if (cause is not null && events.IsFor(each.Subscription) && !await TryRecordAsync(each, events, cause).ConfigureAwait(false))
                return;
            if (!TrySkip(each, events.Position, from = events.Position + 1, out _))
                return;
        }
        TrySkip(each, from, Math.Min(next, each.End), out _);
    }

    /// <summary>Moves a place on. False if the subscription has recovered, or has gone back to events that were not read.</summary>
    /// <param name="each">The subscription.</param>
    /// <param name="from">Its stream has no event from here up to the other position that is not in the failures.</param>
    /// <param name="to">The other position.</param>
    /// <param name="cause">Null if the subscription does not lack the event there.</param>
    private bool TrySkip(Overdue each, long from, long to, out FailureCause? cause)
    {
        lock (cache.Lock)
        {
            cause = null;
            if (!IsLeft(each) || each.Place.Lag.Position < from)
                return false;
            if (each.Place.Lag.Position < to)
                each.Place.SkipTo(to);
            if (each.Place.Lag.Position == to)
                cause = new(each.Place.Subscriber, cache.Troubles.Of(each.Place)?.Exception);
            return true;
        }
    }

    private async Task<bool> TryRecordAsync(Overdue each, EventBatch events, FailureCause cause)
    {
        cache.Ended.ThrowIfCancellationRequested();
        each.IsOver = !await failures.HasRoomAsync(each.Stream, wasOffered: false).ConfigureAwait(false);
        lock (cache.Lock)
            events = events.StartingAt(cache.Troubles.Of(each.Place)?.Refused);
        if (!each.IsOver)
            await failures.AddAsync(each.Subscription, events, cause).ConfigureAwait(false);
        return !each.IsOver;
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Stream queue '{Queue}': overdue events could not be dead-lettered, and stay in the queue."
    )]
    private partial void LogNotMoved(string queue, Exception exception);

    /// <summary>A subscription whose events before a position are overdue. Make it under the lock.</summary>
    private sealed record Overdue(IPlace Place, long End)
    {
        public StreamId Stream { get; } = Place.Lag.Stream;

        public Guid Subscription { get; } = Place.Lag.Subscription;

        /// <summary>Whether its stream has as many failures as it may.</summary>
        public bool IsOver { get; set; }
    }
}
