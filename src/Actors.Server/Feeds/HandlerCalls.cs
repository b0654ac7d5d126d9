namespace Actors.Server.Feeds;

/// <summary>Calls a feed's handler, and cancels a call that outlasts its timeout or an operator's command.</summary>
internal sealed class HandlerCalls(IStateFeedHandler handler, FeedLog log, TimeSpan? timeout, TimeProvider time, CancellationToken lost)
    : IDisposable
{
    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(1);

    private CancellationTokenSource _end = CancellationTokenSource.CreateLinkedTokenSource(lost);

    /// <inheritdoc cref="IStateFeedHandler.Mark"/>
    public TargetMark? Mark { get; private set; }

    /// <summary>Whether a cancelled call goes on. The feed waits for it, because a handler gets one call at a time.</summary>
    public bool IsStuck { get; private set; }

    /// <inheritdoc cref="IStateFeedHandler.GetVersionAsync"/>
    public async Task<long?> GetVersionAsync()
    {
        long? version = null;
        await CallAsync(async (target, token) => version = await target.GetVersionAsync(token));
        Mark = handler.Mark;
        return version;
    }

    /// <exception cref="TimeoutException">The call has outlasted the timeout.</exception>
    /// <inheritdoc cref="FeedLog.RequireUnchangedAsync" path="/exception"/>
    public async Task CallAsync(Func<IStateFeedHandler, CancellationToken, Task> work)
    {
        // On another thread, because a handler may block its caller.
        var call = Task.Run(() => work(handler, _end.Token), lost);
        if (await WatchAsync(call) is { } reason)
        {
            IsStuck = true;
            await Task.WhenAll(_end.CancelAsync(), call).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            _end.Dispose();
            (_end, IsStuck) = (CancellationTokenSource.CreateLinkedTokenSource(lost), false);
            // Also if the call has returned: a handler may heed its token by skipping the rest of the batch.
            throw reason;
        }
        await call;
        lost.ThrowIfCancellationRequested();
    }

    public void Dispose() => _end.Dispose();

    /// <returns>Why to cancel the call; null once it has ended or the term is lost.</returns>
    private async Task<Exception?> WatchAsync(Task call)
    {
        for (var began = time.GetTimestamp(); !call.IsCompleted && !lost.IsCancellationRequested; )
        {
            var left = timeout - time.GetElapsedTime(began);
            if (left <= TimeSpan.Zero)
                return new TimeoutException($"A call of the handler has exceeded the HandlerTimeout of {timeout}.");
            await call.WaitAsync(left < CheckInterval ? left.Value : CheckInterval, time, lost)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (call.IsCompleted)
                break;
            var check = log.RequireUnchangedAsync();
            check.Ignore();
            await check.WaitAsync(lost).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (check.Exception?.InnerException is FeedChangedException changed)
                return changed;
        }
        return null;
    }
}
