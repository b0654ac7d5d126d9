namespace Actors.Server.Feeds;

/// <summary>Paces the steps of a leader's runs, measures its lag, and answers the callers that wait for it.</summary>
internal sealed class FeedLoop(FeedNodes nodes, TimeProvider time)
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(30),
        Slice = TimeSpan.FromMilliseconds(400),
        RetryInterval = TimeSpan.FromSeconds(2),
        HandlerLifeMin = TimeSpan.FromSeconds(5),
        CheckInterval = TimeSpan.FromSeconds(15);

    private readonly Lock _lock = new();

    // The next round, and whether a caller waits for it.
    private TaskCompletionSource _next = NewSignal(),
        _wanted = NewSignal();

    // That of the callers that came before the present round.
    private TaskCompletionSource? _taken;
    private long _currentAt = time.GetTimestamp();
    private long? _passedAt;
    private volatile bool _isIdle;

    /// <summary>How long ago the last round began that passed on all changes.</summary>
    public TimeSpan Lag => _isIdle ? TimeSpan.Zero : time.GetElapsedTime(Volatile.Read(ref _currentAt));

    /// <summary>Ends when all has been passed on that was decided when a caller began to wait.</summary>
    /// <param name="waited">How long ago that was: a round may outlast several of its calls.</param>
    public Task PassAsync(TimeSpan waited)
    {
        lock (_lock)
        {
            // The caller's clock may be faster.
            if (_passedAt is { } at && time.GetElapsedTime(at) < 0.9 * waited)
                return Task.CompletedTask;
            _wanted.TrySetResult();
            return _next.Task;
        }
    }

    /// <summary>Ends with an exception, or when the run needs a new handler.</summary>
    /// <param name="check">Throws if the run must not go on. Called now and then, and before callers get their answer.</param>
    /// <param name="onRound">Told of each round that has succeeded.</param>
    public async Task RunAsync(FeedRun run, Func<Task> check, Action onRound, CancellationToken cancellationToken)
    {
        var startedAt = time.GetTimestamp();
        var (noted, retriedAt, checkedAt) = (Task.CompletedTask, (long?)null, startedAt);
        while (!run.DoubtsHandler || time.GetElapsedTime(startedAt) < HandlerLifeMin)
        {
            _taken ??= run.OwesAny ? null : TakeWaiting();
            if (_taken is not null || time.GetElapsedTime(checkedAt) >= CheckInterval)
            {
                await check();
                checkedAt = time.GetTimestamp();
            }
            var retries = retriedAt is not { } at || time.GetElapsedTime(at) >= RetryInterval;
            if (retries)
                retriedAt = await run.RetryAsync(cancellationToken) ? null : time.GetTimestamp();
            var began = time.GetTimestamp();
            var notes = await run.FollowAsync(isThorough: retries || _taken is not null, cancellationToken);
            var (took, isCurrent) = (time.GetElapsedTime(began), notes.IsComplete && !run.OwesAny);
            var isBusy = await CatchUpAsync(run, took + Slice, cancellationToken) || retriedAt is null;
            isBusy |= await run.FillGapAsync(notes, cancellationToken);
            await run.StoreIfDueAsync(isCurrent && _taken is not null).WaitAsync(cancellationToken);
            if (notes.IsComplete)
                Volatile.Write(ref _currentAt, began);
            onRound();
            if (!isCurrent)
            {
                await Task.Delay(isBusy || !notes.IsComplete ? TimeSpan.Zero : Slice, time, cancellationToken);
                continue;
            }
            AnswerWaiting(began);
            await Task.WhenAny(_wanted.Task, Task.Delay(Pause, time, cancellationToken));
            if (notes.Logs.Count == 0 && !isBusy && !_wanted.Task.IsCompleted)
                await RestAsync(noted = noted.IsCompleted ? nodes.AwaitNoteAsync(notes) : noted, run.HasWork, cancellationToken);
            cancellationToken.ThrowIfCancellationRequested();
        }
    }

    private static TaskCompletionSource NewSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>A list and a search share the time with the changes, so that they end, and the notes do not overflow meanwhile.</summary>
    /// <returns>Whether there was such work.</returns>
    private async Task<bool> CatchUpAsync(FeedRun run, TimeSpan share, CancellationToken cancellationToken)
    {
        var (began, hasWorked) = (time.GetTimestamp(), false);
        while (time.GetElapsedTime(began) <= share && (await run.SearchAsync(cancellationToken) || run.CanList))
        {
            hasWorked = true;
            if (run.CanList)
                await run.ListAsync(cancellationToken);
        }
        return hasWorked;
    }

    private async Task RestAsync(Task noted, bool hasWork, CancellationToken cancellationToken)
    {
        _isIdle = true;
        Task woken = Task.WhenAny(noted, _wanted.Task);
        await woken
            .WaitAsync(hasWork ? RetryInterval / 2 : Timeout.InfiniteTimeSpan, time, cancellationToken)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        Volatile.Write(ref _currentAt, time.GetTimestamp());
        _isIdle = false;
    }

    private void AnswerWaiting(long began)
    {
        lock (_lock)
            if (_taken?.TrySetResult() == true)
                (_taken, _passedAt) = (null, began);
    }

    private TaskCompletionSource? TakeWaiting()
    {
        lock (_lock)
        {
            if (!_wanted.Task.IsCompleted)
                return null;
            (var taken, _next, _wanted) = (_next, NewSignal(), NewSignal());
            return taken;
        }
    }
}
