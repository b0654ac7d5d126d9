using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using Actors.Operations;
using Actors.Runtime.Metrics;
using Actors.Server.Streaming;
using Actors.Streaming.Queues;
using Orleans.Serialization;

namespace Actors.Streaming.Failures;

/// <summary>The failures of a provider, in a log. An entry is a failure, or the end of an earlier one. Only entries before the oldest
/// failure that is left are trimmed.</summary>
/// <param name="ofStreamMax">See <see cref="WriteOnceStreamOptions.FailuresMax"/>.</param>
/// <param name="serializer">Reads the events.</param>
/// <param name="send">Appends an entry of a stream to its queue, once for its id.</param>
internal sealed class FailureLog(
    string provider,
    QueueLog log,
    Func<int> ofStreamMax,
    Serializer serializer,
    TimeProvider time,
    Func<StreamId, Guid, ReadOnlyMemory<byte>, Task> send
) : IStreamFailures, IFailedDeliveries
{
    /// <summary>The most bytes that a failure takes besides its events.</summary>
    public const int OverheadBytes = 1024;

    private const int TrimEvery = 64;

    private static readonly TimeSpan RoomEvery = TimeSpan.FromSeconds(1);

    private static readonly Counter<long> Failures = new Meter(WriteOnceMeter.Name).CreateCounter<long>(
        "write_once.stream.failures",
        "{failure}",
        "How often a subscription did not process events in time."
    );

    private readonly FailureIndex _index = new(log, serializer);
    private readonly ConcurrentDictionary<FailureKey, Lazy<Task>> _adding = new();

    /// <summary>Without their events, because a page asks every second.</summary>
    private readonly FailureList<StreamFailureStatus> _shown = new(log, serializer, failure => new()
        {
            Provider = provider,
            Id = failure.Id,
            Stream = $"{failure.Stream}",
            Subscription = failure.Subscription,
            Subscriber = failure.Subscriber?.ToString(),
            Exception = failure.Exception,
            At = failure.At,
            Events = failure.Events.Count,
            Event = EventText.Of(failure.Events),
        });

    private long _trimAt;

    /// <summary>Finds the <see cref="EventBatch.Addressee"/> of resent events, or refuses to send them. By default, it is the subscription
    /// that has failed.</summary>
    public Func<StreamFailure, Task<Guid?>> FindAddressee { get; init; } = static failure => Task.FromResult<Guid?>(failure.Subscription);

    /// <summary>Whether events of a stream may be recorded.</summary>
    /// <param name="wasOffered">Whether the subscriber has had its time for these very events. Such failures come slowly.</param>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public async Task<bool> HasRoomAsync(StreamId stream, bool wasOffered)
    {
        var (all, own) = await _index.LookAsync(left => (left.Count, left.CountOf(stream)), default).ConfigureAwait(false);
        return new FailureRoom(ofStreamMax()).Takes(all, own, wasOffered);
    }

    /// <summary>Records that a subscription did not take some events, unless that is on the list: the next agent may try them
    /// again.</summary>
    /// <exception cref="RegisterException">The outcome is unknown.</exception>
    public async Task AddAsync(Guid subscription, EventBatch events, FailureCause? cause = null)
    {
        var key = FailureKey.Of(subscription, events);
        var adding = _adding.GetOrAdd(key, _ => new(AppendOnceAsync));
        try
        {
            await adding.Value.ConfigureAwait(false);
        }
        finally
        {
            _adding.TryRemove(KeyValuePair.Create(key, adding));
        }

        async Task AppendOnceAsync()
        {
            if (await _index.LookAsync(left => left.Has(key), default).ConfigureAwait(false))
                return;
            await log.AppendAsync(FailureEntry.Encode(subscription, time.GetUtcNow(), events, cause)).ConfigureAwait(false);
            Failures.Add(1, new KeyValuePair<string, object?>("write_once.stream.provider", provider));
        }
    }

    /// <summary>Records events that the subscriber has had its time for. Waits for room, and tries until they are durable.</summary>
    public Task AddOfferedAsync(Guid subscription, EventBatch events, FailureCause cause, CancellationToken ended) =>
        RegisterRetry.UntilKnownAsync(
            async _ =>
            {
                while (!await HasRoomAsync(events.StreamId, wasOffered: true).ConfigureAwait(false))
                    await Task.Delay(RoomEvery, time, ended).ConfigureAwait(false);
                await AddAsync(subscription, events, cause).ConfigureAwait(false);
                return true;
            },
            time,
            ended,
            // Orleans ignores what a handler of failures throws, and goes on with the next event.
            static exception =>
                exception is not ArgumentException
        );

    /// <summary>The streams that have failures.</summary>
    public Task<IReadOnlyList<FailedStream>> FindStreamsAsync(CancellationToken cancellationToken) =>
        _index.LookAsync(static left => left.Streams, cancellationToken);

    public Task<IReadOnlyList<StreamFailure>> ListAsync(CancellationToken cancellationToken) =>
        new FailureList<StreamFailure>(log, serializer, static failure => failure).ReadAsync(cancellationToken);

    Task<IReadOnlyList<StreamFailureStatus>> IFailedDeliveries.ListAsync(CancellationToken cancellationToken) =>
        _shown.ReadAsync(cancellationToken);

    public async Task<bool> SendAgainAsync(long id, CancellationToken cancellationToken)
    {
        // Only this one is read: all of them may take more memory than there is.
        if (
            !await IsLeftAsync(id, cancellationToken).ConfigureAwait(false)
            || await log.FindAsync(id, cancellationToken).ConfigureAwait(false) is not { } entry
            || FailureEntry.Decode(serializer, entry, id)?.Failure is not { } failure
        )
            return false;
        await SendAgainAsync(failure).ConfigureAwait(false);
        return true;
    }

    public async Task<bool> RemoveAsync(long id, CancellationToken cancellationToken)
    {
        if (!await IsLeftAsync(id, cancellationToken).ConfigureAwait(false))
            return false;
        await EndAsync(id).ConfigureAwait(false);
        return true;
    }

    public async Task SendAgainAsync(StreamFailure failure)
    {
        var events = failure.Events.For(await FindAddressee(failure).ConfigureAwait(false));
        await send(failure.Stream, failure.SendId, events.Encode()).ConfigureAwait(false);
        await RemoveAsync(failure).ConfigureAwait(false);
    }

    public Task RemoveAsync(StreamFailure failure) => EndAsync(failure.Id);

    /// <summary>Trims the failures that were sent again or removed, if no other is left.</summary>
    /// <returns>How many are left.</returns>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public async Task<int> EraseEndedAsync(CancellationToken cancellationToken)
    {
        if (
            await log.Tail.FindLastAsync(cancellationToken).ConfigureAwait(false) is { } last
            && await CountAsync().ConfigureAwait(false) == 0
        )
        {
            await log.Tail.PadAsync(last + 1 + TrimEvery + QueueLog.Window, cancellationToken).ConfigureAwait(false);
            var needed = await FindNeededAsync(await log.NextAsync(cancellationToken).ConfigureAwait(false)).ConfigureAwait(false);
            await log.Tail.TrimAsync(needed - QueueLog.Window, cancellationToken).ConfigureAwait(false);
        }
        return await CountAsync().ConfigureAwait(false);

        Task<int> CountAsync() => _index.LookAsync(static left => left.Count, cancellationToken);
    }

    private async Task EndAsync(long id)
    {
        await log.AppendAsync(FailureEntry.EncodeEnd(id)).ConfigureAwait(false);
        var next = await log.NextAsync().ConfigureAwait(false);
        if (next < Volatile.Read(ref _trimAt))
            return;
        Volatile.Write(ref _trimAt, next + TrimEvery);
        log.Trim(await FindNeededAsync(next).ConfigureAwait(false));
    }

    /// <summary>The first slot to keep, in a log that has reached another one.</summary>
    private async Task<long> FindNeededAsync(long next)
    {
        var oldest = await _index.LookAsync(static left => left.Oldest, default).ConfigureAwait(false);
        // With this margin, a reader that is a little behind meets no trimmed slot.
        return Math.Min(next, oldest is { } first ? log.Positions.SlotOf(first) : next) - TrimEvery;
    }

    private Task<bool> IsLeftAsync(long id, CancellationToken cancellationToken) =>
        _index.LookAsync(left => left.Has(id), cancellationToken);
}
