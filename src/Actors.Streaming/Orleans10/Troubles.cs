using System.Collections.Concurrent;
using Actors.Streaming.Failures;
using Orleans.Streams;

namespace Actors.Streaming.Orleans10;

/// <summary>Why a subscription gets no events.</summary>
/// <param name="Since">The timestamp of its first failure since it last took one.</param>
/// <param name="Class">That of the last exception.</param>
/// <param name="Exception">As <see cref="FailureCause.TextOf"/> writes it.</param>
/// <param name="Attempts">How many have failed for the present event.</param>
internal sealed record Trouble(long Since, string Class, string Exception, int Attempts)
{
    /// <summary>The furthest event of a batch that the subscriber has refused, after accepting those before; null if unknown.</summary>
    public StreamSequenceToken? Refused { get; init; }
}

/// <summary>The subscriptions of a queue whose last call has failed. Orleans tells a handler of failures no exception.</summary>
/// <remarks>The subscriber is part of the key, because implicit subscriptions of different streams may have the same id.</remarks>
internal sealed class Troubles(TimeProvider time)
{
    private readonly ConcurrentDictionary<(Guid Subscription, GrainId? Subscriber), Trouble> _all = new();

    /// <summary>The trouble after one more exception.</summary>
    public Trouble After(Trouble? before, Exception exception) =>
        new(before?.Since ?? time.GetTimestamp(), exception.GetType().Name, FailureCause.TextOf(exception), (before?.Attempts ?? 0) + 1);

    public Trouble OnFailed(Guid subscription, GrainId? subscriber, Exception exception)
    {
        var before = _all.GetValueOrDefault((subscription, subscriber));
        return _all[(subscription, subscriber)] = AcceptedEvents.AddTo(
            After(before, exception) with
            {
                Refused = before?.Refused,
            },
            exception
        );
    }

    /// <summary>Orleans goes on with the next event.</summary>
    /// <param name="subscriber">Its grain or client.</param>
    /// <param name="exception">Why no call was made; null if there were calls.</param>
    public Trouble? OnGivenUp(Guid subscription, GrainId? subscriber, Exception? exception)
    {
        if (exception is not null)
            OnFailed(subscription, subscriber, exception);
        return _all.TryGetValue((subscription, subscriber), out var last)
            ? _all[(subscription, subscriber)] = last with { Attempts = 0 }
            : null;
    }

    /// <summary>The subscription has taken an event, or the agent no longer knows it.</summary>
    public void Forget(Guid subscription, GrainId? subscriber) => _all.TryRemove((subscription, subscriber), out _);

    /// <summary>Hold the lock of the cache.</summary>
    public Trouble? Of(IPlace place) => (place as Hold)?.Trouble ?? _all.GetValueOrDefault((place.Lag.Subscription, place.Subscriber));
}
