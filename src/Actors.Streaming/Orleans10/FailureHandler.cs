using Actors.Streaming.Failures;
using Actors.Streaming.Queues;
using Microsoft.Extensions.Logging;
using Orleans.Streams;

namespace Actors.Streaming.Orleans10;

/// <summary>Records what a subscription did not take, before Orleans goes on with the next event.</summary>
/// <param name="failures">Where to record it.</param>
/// <param name="queue">The cache of their queue. Its agent asks for the handler first.</param>
/// <param name="logger">For operators.</param>
internal sealed partial class FailureHandler(FailureLog failures, Func<EventCache> queue, ILogger logger) : IStreamFailureHandler
{
    /// <summary>The subscription goes on with the next event.</summary>
    public bool ShouldFaultSubsriptionOnError => false;

    /// <summary>Tries until the events are durable. If the agent ends before, the next agent delivers them. Without a token,
    /// no delivery has failed: the cursor has reported a gap.</summary>
    public async Task OnDeliveryFailure(
        GuidId subscriptionId,
        string streamProviderName,
        StreamId streamIdentity,
        StreamSequenceToken? sequenceToken
    )
    {
        if (sequenceToken is null)
        {
            LogGap(streamProviderName, streamIdentity, subscriptionId.Guid);
            return;
        }
        var cache = queue();
        var (subscriber, failed) = cache.Subscriptions.TakeFailed(streamIdentity, subscriptionId.Guid, sequenceToken);
        var trouble = cache.Troubles.OnGivenUp(subscriptionId.Guid, subscriber, failed.Select(FindUnreadable).FirstOrDefault());
        if (failed.Count == 0 || cache.Ended.IsCancellationRequested)
            return;
        LogFailure(streamProviderName, streamIdentity, subscriber, subscriptionId.Guid, trouble?.Exception);
        foreach (var events in failed.Select(events => events.StartingAt(trouble?.Refused)))
            await failures
                .AddOfferedAsync(subscriptionId.Guid, events, new(subscriber, trouble?.Exception), cache.Ended)
                .ConfigureAwait(false);
    }

    /// <summary>Orleans did not learn where the subscription begins. It gets the events that come.</summary>
    public Task OnSubscriptionFailure(
        GuidId subscriptionId,
        string streamProviderName,
        StreamId streamIdentity,
        StreamSequenceToken? sequenceToken
    ) => Task.CompletedTask;

    /// <summary>The agent itself reads the request context, so this failure comes without a call.</summary>
    private static Exception? FindUnreadable(EventBatch events)
    {
        try
        {
            events.ReadContext();
            return null;
        }
        catch (Exception exception)
        {
            return exception;
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Stream {Provider}/{Stream}: {Subscriber} (subscription {Subscription}) did not process an event in time, and "
            + "continues with the next event. Correct the subscriber, and send the event again: 'actors stream failures' and "
            + "IStreamFailures have it. {Cause}"
    )]
    private partial void LogFailure(string provider, StreamId stream, GrainId? subscriber, Guid subscription, string? cause);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Stream {Provider}/{Stream}: subscription {Subscription} asks for events that are no longer kept. The subscriber gets "
            + "OnErrorAsync, and continues with the oldest event that is kept. To keep events longer, raise Retention or "
            + "RetentionBytes."
    )]
    private partial void LogGap(string provider, StreamId stream, Guid subscription);
}
