using Microsoft.Extensions.Logging;
using Orleans.Serialization;
using Orleans.Streams;

namespace Actors.Streaming;

/// <summary>
/// A queue that an agent of this silo delivers: reads its log into the cache, and records how far all subscriptions are. Orleans calls it
/// in the turns of the agent.
/// </summary>
/// <param name="log">The events.</param>
/// <param name="progress">How far they were delivered.</param>
/// <param name="cache">The events in memory, and where the subscriptions are.</param>
/// <param name="options">Valid options.</param>
/// <param name="joinsWithin">How long Orleans may take at most to learn where a new subscription begins.</param>
/// <param name="serializer">Reads the events.</param>
/// <param name="time">The clock.</param>
/// <param name="logger">For what no caller learns.</param>
internal sealed partial class StreamQueue(
    QueueLog log,
    ProgressLog progress,
    EventCache cache,
    WriteOnceStreamOptions options,
    TimeSpan joinsWithin,
    Serializer serializer,
    TimeProvider time,
    ILogger logger
) : IQueueAdapterReceiver
{
    /// <summary>How often progress is recorded, and how long to wait for events at a time.</summary>
    private static readonly TimeSpan RecordEvery = TimeSpan.FromSeconds(1);

    /// <summary>How long another agent that has claimed the queue goes undisturbed. If this agent should not run, its silo is dead by
    /// then.</summary>
    private static readonly TimeSpan ClaimAgainAfter = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan NoRoomPause = TimeSpan.FromMilliseconds(10);

    private readonly HistoryReader _history = new(log, cache, serializer);
    private Task _recording = Task.CompletedTask;
    private CancellationTokenRegistration _ending;
    private bool _isOpen;
    private long _next,
        _recorded,
        _bytesBefore;
    private long _recordedAt;
    private long? _claimedAt;

    public EventCache Cache => cache;

    /// <summary>Fires when the agent ends.</summary>
    public CancellationToken Ended { get; private set; }

    /// <summary>The first read opens the queue, because Orleans calls this method only once.</summary>
    public Task Initialize(TimeSpan timeout) => Task.CompletedTask;

    /// <summary>Waits for events for up to a second, so that they do not wait for the agent's next turn.</summary>
    public async Task<IList<IBatchContainer>> GetQueueMessagesAsync(int maxCount, CancellationToken cancellationToken)
    {
        try
        {
            if (!_isOpen)
                await OpenAsync(cancellationToken).ConfigureAwait(true);
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            return [];
        }
        cache.OnRead(log.Positions.Of(_next));
        RecordWhenDue();
        var hasRoom = cache.TryMakeRoom();
        using var over = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        over.CancelAfter(hasRoom ? RecordEvery : NoRoomPause);
        try
        {
            while (true)
            {
                if (_history.TakeReady() is { Count: > 0 } ready)
                    return ready;
                if (hasRoom && await ReadAsync(cancellationToken).ConfigureAwait(false) is { Count: > 0 } events)
                    return events;
                await WaitAsync(hasRoom, over.Token).ConfigureAwait(false);
            }
        }
        catch (Exception exception)
            when (over.IsCancellationRequested || exception is RegisterException or TimeoutException or OrleansException)
        {
            // Nothing came, or too few nodes answer. The agent asks again at its next turn.
            return [];
        }
        finally
        {
            await over.CancelAsync().ConfigureAwait(false);
        }
    }

    [Obsolete("Orleans calls the other overload.")]
    public Task<IList<IBatchContainer>> GetQueueMessagesAsync(int maxCount) => GetQueueMessagesAsync(maxCount, CancellationToken.None);

    /// <summary>The cache never asks for this: it knows what was delivered from its cursors.</summary>
    [Obsolete("Orleans calls the other overload.")]
    public Task MessagesDeliveredAsync(IList<IBatchContainer> messages) => Task.CompletedTask;

    public async Task Shutdown(TimeSpan timeout)
    {
        log.Follow(false);
        await _ending.DisposeAsync().ConfigureAwait(false);
        await _history.DisposeAsync().ConfigureAwait(false);
        await _recording.WaitAsync(timeout, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (cache.DeliveredAtEnd is { } delivered && _recording.IsCompleted)
            await RecordAsync(delivered).WaitAsync(timeout, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task OpenAsync(CancellationToken cancellationToken)
    {
        var known = await RegisterRetry
            .UntilKnownAsync(ClaimAsync, time, cancellationToken, static exception => exception is not OperationCanceledException)
            .ConfigureAwait(true);
        (_next, _recorded, _bytesBefore) = (log.Positions.SlotOf(known.Delivered), known.Delivered, known.Marks.LastOrDefault().Bytes);
        cache.Begin(known.Delivered, known.Kept);
        log.Follow(true);
        _history.Start();
        // The first thing that Orleans does when the agent ends. Later, it may dispose cursors of subscriptions that lack events.
        Ended = cancellationToken;
        _ending = cancellationToken.UnsafeRegister(static cache => ((EventCache)cache!).UpdateDeliveryProgress(null, default), cache);
        (_isOpen, _recordedAt) = (true, time.GetTimestamp());
    }

    private async Task<QueueProgress> ClaimAsync(CancellationToken cancellationToken)
    {
        var next = await log.NextAsync(cancellationToken).ConfigureAwait(false);
        return await progress.ClaimAsync(log.Positions.Of(next), cancellationToken).ConfigureAwait(false);
    }

    private async Task<IList<IBatchContainer>> ReadAsync(CancellationToken cancellationToken)
    {
        var (slots, next) = await log.ReadAsync(_next, cancellationToken).ConfigureAwait(false);
        // The queue may begin in the middle of a slot.
        IList<IBatchContainer> events = [.. log.EventsIn(slots, serializer).Where(each => each.Position >= cache.End)];
        _next = next;
        return events;
    }

    private async Task WaitAsync(bool hasRoom, CancellationToken cancellationToken)
    {
        var ready = _history.WaitAsync(cancellationToken);
        if (hasRoom)
            await (await Task.WhenAny(ready, log.WaitForAsync(_next, cancellationToken)).ConfigureAwait(false)).ConfigureAwait(false);
        else
            await ready.ConfigureAwait(false);
    }

    private void RecordWhenDue()
    {
        if (!_recording.IsCompleted || cache.DeliveredAtEnd is not null || time.GetElapsedTime(_recordedAt) < RecordEvery)
            return;
        cache.GiveUpJoining(joinsWithin);
        _recordedAt = time.GetTimestamp();
        var delivered = cache.FindDelivered();
        if (delivered > _recorded)
            _recording = RecordAsync(delivered);
    }

    private async Task RecordAsync(long delivered)
    {
        try
        {
            QueueProgress? recorded = null;
            var bytes = _bytesBefore + cache.BytesRead;
            var isOwn = await progress
                .TryRecordAsync(
                    known =>
                        recorded = known.To(
                            Math.Max(delivered, known.Delivered),
                            bytes,
                            time.GetUtcNow(),
                            options.Retention,
                            options.RetentionBytes
                        ),
                    CancellationToken.None
                )
                .ConfigureAwait(false);
            if (isOwn)
            {
                _recorded = recorded!.Delivered;
                cache.OnTrimmed(recorded.Kept);
                log.Trim(log.Positions.SlotOf(recorded.Kept));
            }
            else
                await ClaimAgainAsync().ConfigureAwait(false);
        }
        catch (Exception exception)
        {
            // The next attempt records more. Until then, only more events would be repeated.
            LogNotRecorded(log.Name, exception);
        }
    }

    /// <summary>Two silos may deliver the queue, for example while the list of silos changes.</summary>
    private async Task ClaimAgainAsync()
    {
        if (_claimedAt is not { } claimed)
        {
            _claimedAt = time.GetTimestamp();
            LogClaimed(log.Name);
        }
        else if (cache.DeliveredAtEnd is null && time.GetElapsedTime(claimed) >= ClaimAgainAfter)
        {
            await ClaimAsync(CancellationToken.None).ConfigureAwait(false);
            _claimedAt = null;
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Stream queue '{Queue}': its progress was not recorded. The queue goes on. If this silo dies now, subscribers get more "
            + "events twice."
    )]
    private partial void LogNotRecorded(string queue, Exception exception);

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Stream queue '{Queue}': another silo has begun to deliver it. Subscribers may get events twice until one of the two "
            + "stops."
    )]
    private partial void LogClaimed(string queue);
}
