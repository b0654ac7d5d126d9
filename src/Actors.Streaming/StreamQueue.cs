using Orleans.Serialization;
using Orleans.Streams;

namespace Actors.Streaming;

/// <summary>
/// A queue that an agent of this silo delivers: reads its log into the cache, and records how far all subscriptions are. Orleans calls it
/// in the turns of the agent.
/// </summary>
/// <param name="log">The events.</param>
/// <param name="recorder">Records how far they were delivered.</param>
/// <param name="cache">The events in memory, and where the subscriptions are.</param>
/// <param name="joinsWithin">How long Orleans may take at most to learn where a new subscription begins.</param>
/// <param name="serializer">Reads the events.</param>
/// <param name="time">The clock.</param>
internal sealed class StreamQueue(
    QueueLog log,
    ProgressRecorder recorder,
    EventCache cache,
    TimeSpan joinsWithin,
    Serializer serializer,
    TimeProvider time
) : IQueueAdapterReceiver
{
    /// <summary>How long to wait for events if the next turn has work to do.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(10);

    private readonly HistoryReader _history = new(log, cache, serializer);
    private CancellationTokenRegistration _ending;
    private bool _isOpen;
    private long _next;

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
        cache.Subscriptions.GiveUpJoining(joinsWithin);
        recorder.RecordWhenDue();
        var hasRoom = cache.TryMakeRoom();
        using var over = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        over.CancelAfter(hasRoom && !cache.Subscriptions.HasNewReplay ? ProgressRecorder.Every : Pause);
        try
        {
            while (true)
            {
                if (cache.Subscriptions.TakeWakes() is { Count: > 0 } wakes)
                    return wakes;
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
        await recorder.CloseAsync(timeout).ConfigureAwait(false);
    }

    private async Task OpenAsync(CancellationToken cancellationToken)
    {
        var (progress, lastEvents) = await RegisterRetry
            .UntilKnownAsync(recorder.OpenAsync, time, cancellationToken, static exception => exception is not OperationCanceledException)
            .ConfigureAwait(true);
        _next = log.Positions.SlotOf(progress.Delivered);
        cache.Begin(progress, lastEvents);
        log.Follow(true);
        _history.Start();
        // The first thing that Orleans does when the agent ends. Later, it may dispose cursors of subscriptions that lack events.
        Ended = cancellationToken;
        _ending = cancellationToken.UnsafeRegister(static cache => ((EventCache)cache!).UpdateDeliveryProgress(null, default), cache);
        _isOpen = true;
    }

    private async Task<IList<IBatchContainer>> ReadAsync(CancellationToken cancellationToken)
    {
        var read = await log.ReadAsync(_next, cancellationToken).ConfigureAwait(false);
        if (read.AreTrimmed)
            lock (cache.Lock)
                cache.LastEvents.OnMissed(log.Positions.Of(read.Next));
        // The queue may begin in the middle of a slot.
        IList<IBatchContainer> events = [.. log.EventsIn(read.Slots, serializer).Where(each => each.Position >= cache.End)];
        _next = read.Next;
        return events;
    }

    private async Task WaitAsync(bool hasRoom, CancellationToken cancellationToken)
    {
        var ready = cache.Subscriptions.WaitAsync(cancellationToken);
        if (hasRoom)
            await (await Task.WhenAny(ready, log.WaitForAsync(_next, cancellationToken)).ConfigureAwait(false)).ConfigureAwait(false);
        else
            await ready.ConfigureAwait(false);
    }
}
