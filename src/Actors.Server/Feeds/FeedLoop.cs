namespace Actors.Server.Feeds;

/// <summary>Paces the steps of a leader's runs, measures its lag, and answers the callers that wait for it.</summary>
internal sealed class FeedLoop(FeedNodes nodes, TimeProvider time)
{
    /// <summary>A feed pauses this many times as long as it has spent on states that had changed in the round before, too. It then skips
    /// more of their versions, and leaves the cores to the writers. For other states, a pause would only add delay.</summary>
    private const int PauseFactor = 6;

    private static readonly TimeSpan PauseMin = TimeSpan.FromMilliseconds(30),
        PauseMax = TimeSpan.FromMilliseconds(400),
        RetryInterval = TimeSpan.FromSeconds(2),
        CheckInterval = TimeSpan.FromSeconds(15);

    private readonly Lock _lock = new();

    // The next round, and whether a caller waits for it.
    private TaskCompletionSource _next = NewSignal(),
        _wanted = NewSignal();

    // That of the callers that came before the present round.
    private TaskCompletionSource? _taken;
    private HashSet<string> _changed = [];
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

    /// <summary>Ends only with an exception.</summary>
    /// <param name="run">Takes the steps.</param>
    /// <param name="onRound">Told of each round that has succeeded.</param>
    /// <param name="cancellationToken">Ends the run.</param>
    public async Task RunAsync(FeedRun run, Action onRound, CancellationToken cancellationToken)
    {
        var (noted, retriedAt, checkedAt) = (Task.CompletedTask, (long?)null, time.GetTimestamp());
        while (true)
        {
            _taken ??= run.IsListing ? null : TakeWaiting();
            if (_taken is not null || time.GetElapsedTime(checkedAt) >= CheckInterval)
            {
                await run.Target.RequireIntactAsync(cancellationToken);
                checkedAt = time.GetTimestamp();
            }
            var retries = retriedAt is not { } at || time.GetElapsedTime(at) >= RetryInterval;
            if (retries)
            {
                await run.RetryAsync(cancellationToken);
                retriedAt = time.GetTimestamp();
            }
            var began = time.GetTimestamp();
            var notes = await run.FollowAsync(isThorough: retries || _taken is not null, cancellationToken);
            var (took, isCurrent) = (time.GetElapsedTime(began), notes.IsComplete && !run.IsListing);
            // A list shares the time with the changes, so that it ends, and the notes do not overflow meanwhile.
            while (run.IsListing && time.GetElapsedTime(began) <= (2 * took) + PauseMax)
                await run.ListAsync(cancellationToken);
            var hasGap = await run.FillGapAsync(notes, cancellationToken);
            await run.StoreIfDueAsync(isCurrent && _taken is not null).WaitAsync(cancellationToken);
            if (notes.IsComplete)
                Volatile.Write(ref _currentAt, began);
            onRound();
            if (!isCurrent)
                continue;
            AnswerWaiting(began);
            await Task.WhenAny(_wanted.Task, Task.Delay(PauseAfter(notes.Logs, run.ReadTime), time, cancellationToken));
            if (notes.Logs.Count == 0 && !hasGap && !_wanted.Task.IsCompleted)
                await RestAsync(noted = noted.IsCompleted ? nodes.AwaitNoteAsync(notes) : noted, run.HasWork, cancellationToken);
            cancellationToken.ThrowIfCancellationRequested();
        }
    }

    private static TaskCompletionSource NewSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    private TimeSpan PauseAfter(IReadOnlyCollection<string> logs, TimeSpan read)
    {
        var repeated = read.Ticks * logs.Count(_changed.Contains) / Math.Max(1, logs.Count);
        _changed = [.. logs];
        return TimeSpan.FromTicks(Math.Clamp(PauseFactor * repeated, PauseMin.Ticks, PauseMax.Ticks));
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
