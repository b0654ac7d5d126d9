namespace Actors.Streaming;

/// <summary>Options of a stream provider whose events the silos keep.</summary>
public sealed class WriteOnceStreamOptions
{
    private const int QueuesMax = 256;

    /// <summary>The number of queues, 1 to 256. A stream has all its events in one queue, and each queue is delivered by one silo at a
    /// time. The first silo that uses the provider decides the number permanently; a silo with another number does not start. Default:
    /// 8.</summary>
    public int Queues { get; set; } = 8;

    /// <summary>How long events stay readable after all subscriptions have received them, at most 365 days. A subscription can begin or
    /// resume with the token of such an event. Default: 0 ms, so events are kept only until they are delivered.</summary>
    public TimeSpan Retention { get; set; }

    /// <summary>The approximate maximum size of the delivered events that a queue keeps, within <see cref="Retention"/>. 1 MiB to 1 TiB.
    /// Default: 1024 MiB.</summary>
    public long RetentionBytes { get; set; } = 1L << 30;

    /// <summary>The approximate size of a silo's event cache for each queue that the silo delivers, 1 MiB to 1 GiB. Older events are read
    /// from the log. Default: 16 MiB.</summary>
    public int CacheBytes { get; set; } = 16 * 1024 * 1024;

    /// <summary>How many dead letters a stream may have before its overdue events stay in their queue, 100 to 1,000,000. An event that a
    /// subscriber has refused for Orleans' <c>MaxEventDeliveryTime</c> (1 minute) is dead-lettered even beyond this limit, until all
    /// streams together have 100,000 or this number. Dead letters are never dropped. Default: 10,000.</summary>
    public int FailuresMax { get; set; } = 10_000;

    /// <summary>How long an event may wait before the status lists the problem <c>stream-delayed</c>, 1 ms to 365 days. Default: 30
    /// s.</summary>
    public TimeSpan DelayedAfter { get; set; } = TimeSpan.FromSeconds(30);

    /// <summary>What is wrong with the options; null if nothing is.</summary>
    internal string? Problem() =>
        Queues is < 1 or > QueuesMax ? $"{nameof(Queues)} is {Queues}; it must be 1 to {QueuesMax}."
        : Retention < TimeSpan.Zero || Retention > TimeSpan.FromDays(365) ? $"{nameof(Retention)} is {Retention}; it must be 0 to 365 days."
        : RetentionBytes is < 1L << 20 or > 1L << 40 ? $"{nameof(RetentionBytes)} is {RetentionBytes}; it must be 1 MiB to 1 TiB."
        : CacheBytes is < 1 << 20 or > 1 << 30 ? $"{nameof(CacheBytes)} is {CacheBytes}; it must be 1 MiB to 1 GiB."
        : FailuresMax is < 100 or > 1_000_000 ? $"{nameof(FailuresMax)} is {FailuresMax}; it must be 100 to 1,000,000."
        : DelayedAfter < TimeSpan.FromMilliseconds(1) || DelayedAfter > TimeSpan.FromDays(365)
            ? $"{nameof(DelayedAfter)} is {DelayedAfter}; it must be 1 ms to 365 days."
        : null;
}
