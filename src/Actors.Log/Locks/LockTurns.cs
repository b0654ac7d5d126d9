using Actors.Protocol.Log;

namespace Actors.Log.Locks;

/// <summary>
/// Limits how many commands of a lock service are on their way into the log, and lets holders go first. The log takes commands in the order
/// of their arrival. Without this, a renewal would wait behind any number of new callers, and held locks would be lost.
/// </summary>
/// <param name="service">The name of the lock service.</param>
/// <param name="timeoutMin">How long each caller waits for its turn at least.</param>
internal sealed class LockTurns(string service, TimeSpan timeoutMin)
{
    /// <summary>One slot that is being decided, and the next one.</summary>
    public const int UnderWayMax = 2 * SlotBatch.CountMax;

    private readonly Lock _lock = new();
    private readonly LinkedList<TaskCompletionSource> _holders = [],
        _others = [];
    private int _underWay;

    /// <summary>Makes a call when its turn has come.</summary>
    /// <param name="call">Sends a command.</param>
    /// <param name="isHolder">Whether it renews or releases a lock.</param>
    /// <param name="timeout">How long the caller waits, if that is longer than the usual time.</param>
    /// <exception cref="UnknownOutcomeException">The turn did not come in time.</exception>
    public async Task<T> RunAsync<T>(Func<Task<T>> call, bool isHolder, TimeSpan timeout, CancellationToken cancellationToken)
    {
        if (Enter(isHolder) is { } place)
            await WaitAsync(place, timeout > timeoutMin ? timeout : timeoutMin, cancellationToken).ConfigureAwait(false);
        try
        {
            return await call().ConfigureAwait(false);
        }
        finally
        {
            Leave();
        }
    }

    /// <returns>The caller's place in its queue; null if it is its turn.</returns>
    private LinkedListNode<TaskCompletionSource>? Enter(bool isHolder)
    {
        lock (_lock)
        {
            if (_underWay == UnderWayMax)
                return (isHolder ? _holders : _others).AddLast(
                    new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)
                );
            _underWay++;
            return null;
        }
    }

    private async Task WaitAsync(LinkedListNode<TaskCompletionSource> place, TimeSpan timeout, CancellationToken cancellationToken)
    {
        await place.Value.Task.WaitAsync(timeout, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        lock (_lock)
        {
            if (place.List is not { } queue)
                return;
            queue.Remove(place);
        }
        cancellationToken.ThrowIfCancellationRequested();
        throw new UnknownOutcomeException(
            $"Locks '{service}': the call has waited for {timeout.TotalSeconds:0} s behind other calls of this process, and was not sent.",
            "The cluster is overloaded, or does not answer. Retry later, or with a longer timeout."
        );
    }

    private void Leave()
    {
        lock (_lock)
            if ((_holders.First ?? _others.First) is { } next)
            {
                next.List!.Remove(next);
                next.Value.SetResult();
            }
            else
                _underWay--;
    }
}
