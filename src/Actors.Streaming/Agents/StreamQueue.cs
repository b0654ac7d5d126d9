using Actors.Infrastructure;
using Actors.Server.Timelines;
using Actors.Streaming.Failures;
using Actors.Streaming.Orleans10;
using Actors.Streaming.Queues;
using Microsoft.Extensions.Logging;
using Orleans.Serialization;
using Orleans.Streams;

namespace Actors.Streaming.Agents;

/// <summary>
/// A queue that an agent of this silo delivers: reads its log into the cache, and records how far all subscriptions are. Orleans calls it
/// in the turns of the agent.
/// </summary>
/// <param name="log">The events.</param>
/// <param name="recorder">Records how far they were delivered.</param>
/// <param name="guard">Counts the deaths of silos.</param>
/// <param name="cache">The events in memory, and where the subscriptions are.</param>
/// <param name="overdue">Moves events to the failures.</param>
/// <param name="serializer">Reads the events.</param>
/// <param name="logger">Gets the failures of its loops.</param>
internal sealed class StreamQueue(
    QueueLog log,
    ProgressRecorder recorder,
    CrashGuard guard,
    EventCache cache,
    OverdueEvents overdue,
    Serializer serializer,
    TimeProvider time,
    ILogger logger
) : IQueueAdapterReceiver
{
    /// <summary>How long to wait for events if the next turn has work to do.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(10);

    private static readonly TimeSpan WatchEvery = TimeSpan.FromSeconds(1);

    private Task _beside = Task.CompletedTask;
    private CancellationTokenRegistration _ending;
    private volatile bool _isOpen;
    private long _next;

    public EventCache Cache => cache;

    public CrashGuard Guard => guard;

    /// <summary>Delays the opening of the queue during a restore drill.</summary>
    public DrillGate? Drill { get; init; }

    /// <summary>Use it only while the queue <see cref="IsRunning"/>.</summary>
    public required EventErasure Erasure { get; init; }

    /// <summary>Whether it is being delivered.</summary>
    public bool IsRunning => _isOpen && !cache.Ended.IsCancellationRequested;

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
        recorder.RecordWhenDue();
        cache.MakeRoom();
        using var over = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        over.CancelAfter(cache.Subscriptions.HasNewReplay ? Pause : ProgressRecorder.Every);
        try
        {
            while (true)
            {
                // Both at once: wakes may never cease. An event comes first, because the agent takes up a stream at its first batch.
                var events = await ReadAsync(cancellationToken).ConfigureAwait(false);
                if (cache.Subscriptions.TakeWakes() is var wakes && events.Count + wakes.Count > 0)
                    return wakes.Count == 0 ? events : [.. events, .. wakes];
                await WaitAsync(over.Token).ConfigureAwait(false);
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
        // Until the queue has opened, its cache lacks the stored replays, and a record would drop them.
        var knowsProgress = _isOpen;
        log.Follow(false);
        await _ending.DisposeAsync().ConfigureAwait(false);
        cache.OnEnding();
        await _beside.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (knowsProgress)
            await Task.WhenAll(recorder.CloseAsync(timeout), guard.CloseAsync(timeout)).ConfigureAwait(false);
    }

    private async Task OpenAsync(CancellationToken cancellationToken)
    {
        if (Drill is not null)
            await Drill.PassAsync(cancellationToken).ConfigureAwait(true);
        var (progress, lastEvents) = await RegisterRetry
            .UntilKnownAsync(recorder.OpenAsync, time, cancellationToken, static exception => exception is not OperationCanceledException)
            .ConfigureAwait(true);
        _next = log.Positions.SlotOf(progress.Begin);
        cache.Begin(progress, lastEvents);
        log.Follow(true);
        var history = new HistoryReader(log, cache, serializer);
        Task KeepAsync(Func<Task> loop) => RestartingLoop.RunAsync(loop, logger.RestartsOf($"queue {log.Name}"), cache.Ended);
        _beside = Task.Run(() => Task.WhenAll(KeepAsync(history.RunAsync), KeepAsync(WatchAsync)), CancellationToken.None);
        _ending = cancellationToken.UnsafeRegister(static cache => ((EventCache)cache!).OnEnding(), cache);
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

    private async Task WaitAsync(CancellationToken cancellationToken)
    {
        var first = await Task.WhenAny(cache.Subscriptions.WaitAsync(cancellationToken), log.WaitForAsync(_next, cancellationToken))
            .ConfigureAwait(false);
        await first.ConfigureAwait(false);
    }

    /// <summary>Looks after the events that wait, whatever the agent does.</summary>
    private async Task WatchAsync()
    {
        for (Task moving = Task.CompletedTask, settling = moving; ; )
        {
            await Task.Delay(WatchEvery, time, cache.Ended).ConfigureAwait(false);
            cache.Ages.Note(cache.FindOldest(), log.Positions.Of(log.Known));
            cache.Subscriptions.WakeExpected();
            // The pauses after deaths are no fault of the subscriptions that wait.
            if (moving.IsCompleted && guard.Record.Blamed == 0)
                moving = overdue.MoveAsync();
            if (settling.IsCompleted)
                settling = guard.SettleAsync(cache.Ended);
        }
    }
}
