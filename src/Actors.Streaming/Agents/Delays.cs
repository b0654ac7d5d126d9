using Actors.Log;
using Actors.Streaming.Orleans10;
using Actors.Streaming.Queues;

namespace Actors.Streaming.Agents;

/// <summary>A stream whose events wait.</summary>
/// <param name="Age">That of its oldest undelivered event.</param>
/// <param name="Subscriber">Which one lacks that event; null if it is not known.</param>
/// <param name="State">Why it has no cursor; null if it has one.</param>
/// <param name="Exception">The class of its last exception; null if it takes events.</param>
internal sealed record StreamDelay(StreamId Stream, TimeSpan Age, GrainId? Subscriber, HoldState? State, string? Exception)
{
    /// <summary>The streams of a queue whose events have waited for some time.</summary>
    public static List<StreamDelay> FindAll(EventCache cache, TimeSpan bound)
    {
        var end = cache.Ages.EndOf(bound);
        lock (cache.Lock)
            return
            [
                .. from place in end == 0 ? [] : cache.Places
                where place.Lag.Position < Math.Min(end, cache.End)
                group place by place.Lag.Stream into stream
                let last = stream.MinBy(static place => place.Lag.Position)
                let age = cache.Ages.Of(last.Lag.Position)
                select new StreamDelay(stream.Key, age, last.Subscriber, (last as Hold)?.State, cache.Troubles.Of(last)?.Class),
            ];
    }
}

/// <summary>Finds out from the stored progress whether a queue stands that this silo does not deliver. It may have no agent.</summary>
/// <param name="events">The log of the queue.</param>
/// <param name="progress">The log of its progress.</param>
internal sealed class QueueWatch(LogSlots events, LogSlots progress, TimeProvider time)
{
    private readonly ProgressLog _progress = new(progress);
    private QueuePositions? _positions;
    private long _begin;
    private long? _since;

    /// <summary>For how long it has been seen with the same event waiting. One call at a time.</summary>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public async Task<TimeSpan> LookAsync(CancellationToken cancellationToken)
    {
        _positions ??= await QueuePositions.ReadAsync(events, cancellationToken).ConfigureAwait(false);
        if (!await HasEventAsync(_positions, cancellationToken).ConfigureAwait(false))
            return TimeSpan.Zero;
        if ((await _progress.ReadAsync(cancellationToken).ConfigureAwait(false)).Begin is var begin && begin != _begin)
        {
            (_begin, _since) = (begin, null);
            if (!await HasEventAsync(_positions, cancellationToken).ConfigureAwait(false))
                return TimeSpan.Zero;
        }
        return time.GetElapsedTime(_since ??= time.GetTimestamp());
    }

    private async Task<bool> HasEventAsync(QueuePositions positions, CancellationToken cancellationToken) =>
        await events.ReadAsync(positions.SlotOf(_begin), cancellationToken).ConfigureAwait(false) is not null;
}
