using Actors.Operations;
using Actors.Streaming.Queues;

namespace Actors.Streaming.Agents;

/// <summary>Trims all events of a queue that are delivered and past their retention, also those in its <see cref="QueueTail"/>.</summary>
/// <param name="subject">Names the queue's events for operators.</param>
/// <param name="log">The events.</param>
/// <param name="progress">How far they were delivered.</param>
/// <param name="recorder">That of the running agent.</param>
/// <param name="retention">The retention that counts now.</param>
internal sealed class EventErasure(
    string subject,
    QueueLog log,
    ProgressLog progress,
    ProgressRecorder recorder,
    Func<TimeSpan> retention,
    TimeProvider time
)
{
    /// <summary>How long the latest events get to reach their subscribers.</summary>
    private static readonly TimeSpan DeliveryMax = TimeSpan.FromSeconds(3),
        Pause = TimeSpan.FromMilliseconds(200);

    /// <returns>Why events stay that were sent before the call; null if none does.</returns>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public async Task<KeptData?> RunAsync(CancellationToken cancellationToken)
    {
        var kept = await log.Tail.FindLastAsync(cancellationToken).ConfigureAwait(false) is { } last
            ? await TrimAsync(last, cancellationToken).ConfigureAwait(false)
            : null;
        await progress.TrimAsync(cancellationToken).ConfigureAwait(false);
        return kept;
    }

    private async Task<KeptData?> TrimAsync(long last, CancellationToken cancellationToken)
    {
        var (began, behind) = (time.GetTimestamp(), log.Positions.Of(last + 1));
        var (recorded, needed) = await RecordAsync().ConfigureAwait(false);
        while (recorded.Delivered < behind && time.GetElapsedTime(began) < DeliveryMax)
        {
            await Task.Delay(Pause, time, cancellationToken).ConfigureAwait(false);
            (recorded, needed) = await RecordAsync().ConfigureAwait(false);
        }
        if (await log.Tail.FindLastAsync(needed, cancellationToken).ConfigureAwait(false) is not { } expired)
            return needed > last ? null : WhyKept(recorded, behind);
        // From this slot on, each repetition of the trimmed entries is expired, so no reader has to recognise it.
        var safe = expired + 1 + QueueLog.Window;
        await log.Tail.PadAsync(safe, cancellationToken).ConfigureAwait(false);
        (recorded, needed) = await RecordAsync().ConfigureAwait(false);
        // A reader skips all up to an entry that it cannot judge, and so would lose events that are kept.
        var floor = Math.Min(expired + 1, await log.Tail.FindNeededAsync(needed, safe, cancellationToken).ConfigureAwait(false));
        await log.Tail.TrimAsync(floor, cancellationToken).ConfigureAwait(false);
        return floor > last ? null : WhyKept(recorded, behind);

        Task<(QueueProgress Progress, long Needed)> RecordAsync() => recorder.RecordSoonAsync().WaitAsync(cancellationToken);
    }

    /// <param name="recorded">The progress.</param>
    /// <param name="behind">The position behind the last event.</param>
    private KeptData WhyKept(QueueProgress recorded, long behind)
    {
        if (recorded.Delivered < behind)
            return Kept("A subscriber lacks an event, so all later events of its queue stay too. Fix the problem stream-delayed.");
        // The retention has no end while a silo's settings are unknown.
        return recorded.Kept < behind && retention() is var limit && limit < TimeSpan.MaxValue
            ? Kept("Wait for the end of their Retention.", recorded.ExpiryOf(behind - 1, time.GetUtcNow(), limit))
            : Kept("A replay, a later event or a starting silo still needs these events. Wait for it.");
    }

    private KeptData Kept(string reason, DateTimeOffset? until = null) =>
        new()
        {
            Subject = subject,
            Reason = $"{reason} Then compact again.",
            Until = until,
        };
}
