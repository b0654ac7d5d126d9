namespace Actors.Operations;

/// <summary>Events of a stream that a subscription did not take in time.</summary>
public sealed record StreamFailureStatus
{
    /// <summary>The name of the stream provider.</summary>
    public required string Provider { get; init; }

    /// <summary>Names the failure within its provider.</summary>
    public long Id { get; init; }

    /// <summary>The stream, as <c>namespace/key</c>.</summary>
    public required string Stream { get; init; }

    /// <summary>The subscription. Empty if the subscriptions of the stream could not be looked up.</summary>
    public Guid Subscription { get; init; }

    /// <summary>The grain or the client of the subscription, as <c>type/key</c>. Null if it is not known, as with 0.4.</summary>
    public string? Subscriber { get; init; }

    /// <summary>The class and the message of the exception with which the last attempt ended. Null if it is not known, as with
    /// 0.4.</summary>
    public string? Exception { get; init; }

    /// <summary>The beginning of the events, for people: each one's class, and its members as JSON.</summary>
    public string? Event { get; init; }

    /// <summary>When the failure was recorded.</summary>
    public DateTimeOffset At { get; init; }

    /// <summary>How many events the subscription did not take.</summary>
    public int Events { get; init; }
}
