namespace Actors.Log.Locks;

/// <summary>One caller's part in a run: see <see cref="LockService.RunOnceAsync"/>. The lock only keeps attempts apart. The register of the
/// result makes it unique.</summary>
internal sealed class OnceRun<T>(LockService locks, string lockName, RunResult<T> result)
{
    public async Task<T> RunAsync(Func<long, CancellationToken, Task<T>> job, CancellationToken cancellationToken)
    {
        // Most callers come after the run, and need no lock.
        if (await result.ReadAsync(cancellationToken).ConfigureAwait(false) is { } early)
            return early.Value;
        while (true)
        {
            await using var turn = await WaitAsync(cancellationToken).ConfigureAwait(false);
            // An earlier attempt may have ended while this caller got its turn.
            if (await result.ReadAsync(cancellationToken).ConfigureAwait(false) is { } known)
                return known.Value;
            if (turn is null)
                continue;
            using var over = CancellationTokenSource.CreateLinkedTokenSource(turn.Lost, cancellationToken);
            T value;
            try
            {
                value = await job(turn.Token, over.Token).ConfigureAwait(false);
            }
            catch (OperationCanceledException) when (turn.Lost.IsCancellationRequested && !cancellationToken.IsCancellationRequested)
            {
                // The next attempt may be another caller's, or this one's again.
                continue;
            }
            // The next caller would repeat a finished job. So a cancelled caller goes on for as long as it has the lock.
            using var abandoned = new CancellationTokenSource();
            using var lost = turn.Lost.Register(Abandon);
            using var cancelled = cancellationToken.Register(Abandon);
            return await result.DecideAsync(value, abandoned.Token).ConfigureAwait(false);

            void Abandon()
            {
                if (turn.Lost.IsCancellationRequested && cancellationToken.IsCancellationRequested)
                    abandoned.Cancel();
            }
        }
    }

    /// <summary>Waits for the result and for the lock, whichever comes first.</summary>
    /// <returns>The lock; null if there is a result.</returns>
    private async Task<HeldLock?> WaitAsync(CancellationToken cancellationToken)
    {
        using var enough = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var turn = locks.AcquireAsync(lockName, cancellationToken: enough.Token);
        var first = await Task.WhenAny(turn, result.WaitAsync(enough.Token)).ConfigureAwait(false);
        await enough.CancelAsync().ConfigureAwait(false);
        if (first != turn)
            await ((Task)turn).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return first == turn || turn.IsCompletedSuccessfully ? await turn.ConfigureAwait(false) : null;
    }
}
