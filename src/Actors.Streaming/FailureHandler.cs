using Microsoft.Extensions.Logging;
using Orleans.Streams;

namespace Actors.Streaming;

/// <summary>Records what a subscription did not take, before Orleans goes on with the next event.</summary>
/// <param name="failures">Where to record it.</param>
/// <param name="queue">The queue of the events. Its agent asks for the handler first.</param>
/// <param name="time">The clock.</param>
/// <param name="logger">For operators.</param>
internal sealed partial class FailureHandler(FailureLog failures, Func<StreamQueue> queue, TimeProvider time, ILogger logger)
    : IStreamFailureHandler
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
        LogFailure(streamProviderName, streamIdentity, subscriptionId.Guid);
        foreach (var events in queue().Cache.Subscriptions.TakeFailed(streamIdentity, subscriptionId.Guid, sequenceToken))
            await RegisterRetry
                .UntilKnownAsync(
                    async _ =>
                    {
                        await failures.AddAsync(subscriptionId.Guid, events).ConfigureAwait(false);
                        return true;
                    },
                    time,
                    queue().Ended,
                    // Orleans ignores what is thrown here, and goes on with the next event.
                    static exception =>
                        exception is not ArgumentException
                )
                .ConfigureAwait(false);
    }

    /// <summary>Orleans did not learn where the subscription begins. It gets the events that come.</summary>
    public Task OnSubscriptionFailure(
        GuidId subscriptionId,
        string streamProviderName,
        StreamId streamIdentity,
        StreamSequenceToken? sequenceToken
    ) => Task.CompletedTask;

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Stream {Provider}/{Stream}: subscription {Subscription} did not take an event in time, and goes on with the next one. "
            + "Correct the subscriber, and send the event again: 'actors stream failures' and IStreamFailures have it."
    )]
    private partial void LogFailure(string provider, StreamId stream, Guid subscription);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Stream {Provider}/{Stream}: subscription {Subscription} asks for events that are no longer kept. It is told by "
            + "OnErrorAsync, and goes on with the oldest one that is kept. To keep events longer, raise Retention or RetentionBytes."
    )]
    private partial void LogGap(string provider, StreamId stream, Guid subscription);
}
