using System.Buffers.Binary;
using Actors.Streaming.Failures;
using Actors.Streaming.Queues;
using Orleans.Streams;

namespace Actors.Streaming;

/// <summary>
/// The events of a stream provider that a subscription did not take in time, because it threw, did not answer, or killed its silo.
/// They are durable before Orleans goes on with the next event. A service with the provider's name as its key.
/// <code>
/// var failures = services.GetRequiredKeyedService&lt;IStreamFailures&gt;("events");
/// foreach (var failure in await failures.ListAsync()) await failures.SendAgainAsync(failure);
/// </code>
/// </summary>
/// <remarks>All calls throw <see cref="NoQuorumException"/> and <see cref="UnknownOutcomeException"/> as <see cref="IWriteOnce{T}"/>
/// does.</remarks>
public interface IStreamFailures
{
    /// <summary>The failures that are neither sent again nor removed, the oldest first. None is forgotten.</summary>
    Task<IReadOnlyList<StreamFailure>> ListAsync(CancellationToken cancellationToken = default);

    /// <summary>Sends the events of a failure once more, and removes it from the list. Only the subscription that has failed gets them,
    /// as new events with new tokens. Calls that follow each other soon, as after an unknown outcome, send them once.</summary>
    /// <exception cref="InvalidOperationException">The failure stays on the list: its subscription has ended, or a silo of a release before
    /// 0.10 would deliver its events to other subscriptions too.</exception>
    Task SendAgainAsync(StreamFailure failure);

    /// <summary>Removes a failure from the list.</summary>
    Task RemoveAsync(StreamFailure failure);
}

/// <summary>Events of a stream that a subscription did not take.</summary>
public sealed class StreamFailure
{
    internal StreamFailure(long id, Guid subscription, DateTimeOffset at, EventBatch events, FailureCause? cause = null) =>
        (Id, Subscription, At, Events, Subscriber, Exception) = (id, subscription, at, events, cause?.Subscriber, cause?.Exception);

    /// <summary>The stream of the events.</summary>
    public StreamId Stream => Events.StreamId;

    /// <summary>The subscription, as in <see cref="StreamSubscriptionHandle{T}.HandleId"/>. Empty if the subscriptions of the stream
    /// could not be looked up.</summary>
    public Guid Subscription { get; }

    /// <summary>The grain or the client of the subscription. Null if it is not known, as in a failure that 0.4 has recorded.</summary>
    public GrainId? Subscriber { get; }

    /// <summary>The class and the message of the exception with which the last attempt ended, and of its inner exceptions. A long text is
    /// cut. Null if it is not known, as in a failure that 0.4 has recorded.</summary>
    public string? Exception { get; }

    /// <summary>When the failure was recorded.</summary>
    public DateTimeOffset At { get; }

    /// <summary>The events and their tokens.</summary>
    /// <typeparam name="T">The type of the stream's events.</typeparam>
    /// <exception cref="InvalidCastException">An event has another type.</exception>
    public IEnumerable<(T Event, StreamSequenceToken Token)> GetEvents<T>() =>
        Events.ReadEvents().Select(static each => ((T)each.Event, each.Token));

    internal long Id { get; }

    internal EventBatch Events { get; }

    /// <summary>Names the events when they are sent again: the same for all who send them.</summary>
    internal Guid SendId
    {
        get
        {
            Span<byte> bytes = stackalloc byte[16];
            BinaryPrimitives.WriteInt64BigEndian(bytes, Id);
            BinaryPrimitives.WriteInt64BigEndian(bytes[8..], At.ToUnixTimeMilliseconds());
            return new Guid(bytes);
        }
    }
}
