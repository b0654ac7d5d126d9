using Actors.Streaming.Failures;
using Actors.Streaming.Orleans10;
using Actors.Streaming.Queues;
using Microsoft.Extensions.Logging;

namespace Actors.Streaming.Agents;

/// <summary>Records how far the subscriptions of a queue are, for its next agent, and trims what is no longer kept.</summary>
/// <param name="log">The events.</param>
/// <param name="progress">How far they were delivered.</param>
/// <param name="guard">Claims the progress.</param>
/// <param name="lastEvents">Where their streams end.</param>
/// <param name="cache">Where the subscriptions are.</param>
/// <param name="limits">The retention that counts now.</param>
/// <param name="logger">For what no caller learns.</param>
internal sealed partial class ProgressRecorder(
    QueueLog log,
    ProgressLog progress,
    CrashGuard guard,
    LastEventsLog lastEvents,
    EventCache cache,
    Func<WriteOnceStreamOptions> limits,
    TimeProvider time,
    ILogger logger
)
{
    /// <summary>How often progress is recorded.</summary>
    public static readonly TimeSpan Every = TimeSpan.FromSeconds(1);

    /// <summary>A new replay is recorded sooner: only its subscriber knows of it until then.</summary>
    private static readonly TimeSpan NewReplayEvery = TimeSpan.FromMilliseconds(100);

    /// <summary>How long another agent that has claimed the queue goes undisturbed. If this agent should not run, its silo is dead by
    /// then.</summary>
    private static readonly TimeSpan ClaimAgainAfter = TimeSpan.FromSeconds(30);

    /// <summary>How often progress is recorded if nothing changes but the age of waiting events.</summary>
    private static readonly TimeSpan AgesEvery = TimeSpan.FromSeconds(5);

    private Task _recording = Task.CompletedTask;
    private TaskCompletionSource<(QueueProgress Progress, long Needed)>? _asked;
    private QueueProgress _recorded = QueueProgress.None;
    private long _bytesBefore,
        _recordedAt,
        _writtenAt,
        _endBefore;
    private long? _claimedAt;
    private bool _hasWarned;

    /// <summary>Makes this agent the one whose progress counts.</summary>
    /// <returns>Where to begin.</returns>
    /// <exception cref="RegisterException">The outcome is unknown. Open again.</exception>
    public async Task<(QueueProgress Progress, LastEvents LastEvents)> OpenAsync(CancellationToken cancellationToken)
    {
        _recorded = await ClaimAsync(cancellationToken).ConfigureAwait(false);
        var last = await lastEvents.LoadAsync(_recorded.Delivered, cancellationToken).ConfigureAwait(false);
        (_bytesBefore, _recordedAt, _endBefore) = (_recorded.Marks.LastOrDefault().Bytes, time.GetTimestamp(), _recorded.Begin);
        return (_recorded, last);
    }

    /// <summary>Begins to record, if it is time. Call it as <see cref="EventCache.FindDelivery"/>.</summary>
    public void RecordWhenDue()
    {
        var every =
            Volatile.Read(ref _asked) is not null ? TimeSpan.Zero
            : cache.Subscriptions.HasNewReplay ? NewReplayEvery
            : Every;
        if (!_recording.IsCompleted || cache.DeliveryAtEnd is not null || time.GetElapsedTime(_recordedAt) < every)
            return;
        (_recordedAt, cache.Subscriptions.HasNewReplay) = (time.GetTimestamp(), false);
        var asked = Interlocked.Exchange(ref _asked, null);
        _recording = RecordAsync(cache.FindDelivery(), savesAll: asked is not null, asked);
    }

    /// <summary>Has the agent's next turn record all that a later agent needs.</summary>
    /// <returns>The progress, and the first slot from which any subscription or agent may still read.</returns>
    /// <exception cref="UnknownOutcomeException">The progress was not recorded.</exception>
    public Task<(QueueProgress Progress, long Needed)> RecordSoonAsync()
    {
        var own = new TaskCompletionSource<(QueueProgress Progress, long Needed)>(TaskCreationOptions.RunContinuationsAsynchronously);
        return (Interlocked.CompareExchange(ref _asked, own, null) ?? own).Task;
    }

    /// <summary>Records the progress at the end of the agent.</summary>
    public async Task CloseAsync(TimeSpan timeout)
    {
        await _recording.WaitAsync(timeout, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (cache.DeliveryAtEnd is { } delivery && _recording.IsCompleted)
            await RecordAsync(delivery, savesAll: true).WaitAsync(timeout, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task<QueueProgress> ClaimAsync(CancellationToken cancellationToken)
    {
        var next = await log.NextAsync(cancellationToken).ConfigureAwait(false);
        return await guard.ClaimAsync(log.Positions.Of(next), cancellationToken).ConfigureAwait(false);
    }

    private async Task RecordAsync(Delivery delivery, bool savesAll, TaskCompletionSource<(QueueProgress, long)>? asked = null)
    {
        try
        {
            var delivered = await lastEvents.ReadOnAsync(cache.LastEvents, cache.Lock, delivery.Position).ConfigureAwait(false);
            var (next, last) = (Summarize(delivery, delivered), EncodeLastEvents(delivered, savesAll));
            if (last is null && asked is null && !IsNews(next))
                return;
            if (!await TryWriteAsync(next).ConfigureAwait(false))
            {
                asked?.SetException(new UnknownOutcomeException("Another silo has begun to deliver the queue."));
                await ClaimAgainAsync().ConfigureAwait(false);
                return;
            }
            cache.OnTrimmed(_recorded.Kept);
            // Before the trim: the next agent reads the queue from where they were saved.
            if (last is not null)
                await lastEvents.SaveAsync(delivered, last).ConfigureAwait(false);
            log.Trim(log.Positions.SlotOf(_recorded.Kept));
            // A replay may have begun since the delivery was found. From now on, none begins before what is kept.
            asked?.SetResult((_recorded, log.Positions.SlotOf(Math.Min(Math.Min(_recorded.Kept, lastEvents.Saved), cache.FindOldest()))));
        }
        catch (Exception exception)
        {
            // The next attempt records more. Until then, only more events would be repeated.
            LogNotRecorded(log.Name, exception);
            asked?.TrySetException(exception);
        }
    }

    /// <summary>While a replay is behind the progress, the log keeps all that it has.</summary>
    private async Task<bool> TryWriteAsync(QueueProgress summary)
    {
        var (next, bytes, options) = (_recorded, _bytesBefore + cache.BytesRead, limits());
        if (!await progress.TryRecordAsync(known => next = Advance(known), default).ConfigureAwait(false))
            return false;
        (_recorded, _writtenAt) = (next, time.GetTimestamp());
        return true;

        QueueProgress Advance(QueueProgress known)
        {
            if (summary.Delivered >= known.Delivered)
                known = known.To(summary.Delivered, bytes, time.GetUtcNow(), options.Retention, options.RetentionBytes);
            return known with { Passed = summary.Passed, Replays = summary.Replays, Ages = summary.Ages };
        }
    }

    /// <summary>A subscription is listed once it has lacked an event from one record to the next.</summary>
    private QueueProgress Summarize(Delivery delivery, long delivered)
    {
        var (passed, lags, leftOut) = delivery.Summarize(_recorded.Delivered, _endBefore);
        if (leftOut > 0 && !_hasWarned)
            LogTooManyReplays(log.Name, leftOut);
        (_hasWarned, _endBefore) = (leftOut > 0, delivery.End);
        var summary = QueueProgress.None with { Delivered = delivered, Replays = lags };
        return passed > Math.Max(delivered, _recorded.Delivered)
            ? summary with
            {
                Passed = passed,
                Ages = cache.Ages.Before(passed),
            }
            : summary;
    }

    private bool IsNews(QueueProgress summary) =>
        summary.Delivered > _recorded.Delivered
        || (summary.Delivered == _recorded.Delivered && _recorded.IsDue(time.GetUtcNow(), limits().Retention))
        || summary.Passed != _recorded.Passed
        || !summary.Replays.AsSpan().SequenceEqual(_recorded.Replays)
        || (summary.Ages is not null && time.GetElapsedTime(_writtenAt) >= AgesEvery);

    private byte[]? EncodeLastEvents(long delivered, bool savesAll)
    {
        lock (cache.Lock)
            return cache.LastEvents.Position == delivered && lastEvents.IsDue(delivered, savesAll) ? cache.LastEvents.Encode() : null;
    }

    /// <summary>Two silos may deliver the queue, for example while the list of silos changes.</summary>
    private async Task ClaimAgainAsync()
    {
        if (_claimedAt is not { } claimed)
        {
            _claimedAt = time.GetTimestamp();
            LogClaimed(log.Name);
        }
        else if (cache.DeliveryAtEnd is null && time.GetElapsedTime(claimed) >= ClaimAgainAfter)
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
        Level = LogLevel.Warning,
        Message = "Stream queue '{Queue}': its progress has no room for {LeftOut} of the subscriptions that read earlier events. "
            + "If the queue moves now, these go on with the next event of their stream, and only if their subscribers still have a token."
    )]
    private partial void LogTooManyReplays(string queue, int leftOut);

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Stream queue '{Queue}': another silo has begun to deliver it. Subscribers may get events twice until one of the two "
            + "stops."
    )]
    private partial void LogClaimed(string queue);
}
