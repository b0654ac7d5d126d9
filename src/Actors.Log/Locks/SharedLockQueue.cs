namespace Actors.Log.Locks;

/// <summary>
/// A lock that several callers can hold at a time. Each caller takes a lock of its own, and the token of that grant is its place in one
/// queue for all processes. The caller's turn comes when the earlier grants that exclude it have ended.
/// </summary>
/// <remarks>
/// Tokens rise in the order of the log. So of two callers that exclude each other, the later one always sees the grant of the earlier one,
/// and the earlier one does not wait for the later.
/// </remarks>
/// <param name="locks">The locks that the callers take.</param>
/// <param name="name">The common beginning of their names. No other lock may have it.</param>
internal sealed class SharedLockQueue(LockService locks, string name)
{
    /// <summary>Joins the queue, and waits for the caller's turn.</summary>
    /// <param name="kind">The caller's kind.</param>
    /// <param name="excludedBy">The kind that excludes the caller; null for all.</param>
    /// <param name="beside">How many of these may hold the lock beside the caller.</param>
    /// <param name="timeout">How long to wait.</param>
    /// <returns>The caller's part of the lock; null if its turn did not come in time.</returns>
    public async Task<HeldLock?> TryAcquireAsync(
        string kind,
        string? excludedBy,
        int beside,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        var started = locks.Time.GetTimestamp();
        var ahead = excludedBy is null ? $"{name}/" : $"{name}/{excludedBy}/";
        do
        {
            if (
                await locks.TryAcquireAsync($"{name}/{kind}/{Guid.NewGuid():N}", Left(), cancellationToken).ConfigureAwait(false)
                is not { } own
            )
                return null;
            var isTurn = false;
            try
            {
                isTurn = await IsTurnAsync(own, ahead, beside, Left, cancellationToken).ConfigureAwait(false);
                if (isTurn)
                    return own;
            }
            finally
            {
                if (!isTurn)
                    await own.DisposeAsync().ConfigureAwait(false);
            }
        } while (Left() != TimeSpan.Zero);
        return null;

        TimeSpan Left() =>
            timeout == Timeout.InfiniteTimeSpan ? timeout
            : timeout - locks.Time.GetElapsedTime(started) is { Ticks: > 0 } left ? left
            : TimeSpan.Zero;
    }

    /// <summary>Waits for the caller's turn.</summary>
    /// <returns>False if it did not come in time, or if the caller has lost its place.</returns>
    private async Task<bool> IsTurnAsync(HeldLock own, string ahead, int beside, Func<TimeSpan> left, CancellationToken cancellationToken)
    {
        using var over = CancellationTokenSource.CreateLinkedTokenSource(own.Lost, cancellationToken);
        try
        {
            var earlier = await locks
                .Leases.FindEarlierAsync(other => other.StartsWith(ahead, StringComparison.Ordinal), own.Token, over.Token)
                .ConfigureAwait(false);
            if (earlier.Count > beside)
            {
                var ends = earlier.Select(other => locks.Leases.WaitUntilFreeAsync(other, over.Token)).ToList();
                while (ends.Count > beside)
                {
                    var end = await Task.WhenAny(ends).WaitAsync(left(), locks.Time, over.Token).ConfigureAwait(false);
                    await end.ConfigureAwait(false);
                    ends.Remove(end);
                }
            }
            return !own.Lost.IsCancellationRequested;
        }
        catch (TimeoutException)
        {
            return false;
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return false;
        }
        finally
        {
            await over.CancelAsync().ConfigureAwait(false);
        }
    }
}
