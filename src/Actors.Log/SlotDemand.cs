namespace Actors.Log;

/// <summary>Whether a caller in this process needs the next slots of a log at once. If none does, the follower of a guest or client
/// pauses between its polls, and each poll brings several slots.</summary>
/// <remarks>Only latency depends on it: reads ask a quorum, and a process that learns of a lease later ends that lease later.
/// A command is no demand, because the driver fetches the slots up to its own without the follower.</remarks>
internal sealed class SlotDemand(TimeProvider time)
{
    /// <summary>For how long a read counts as demand. A replica that lags needs several round trips for a read, instead of one.</summary>
    public static readonly TimeSpan ReadLasts = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private TaskCompletionSource? _next;
    private long? _readAt;
    private int _waiters;

    /// <summary>Null while there is demand. Otherwise the task completes at the next demand.</summary>
    public Task? FindNext()
    {
        lock (_lock)
            return _waiters > 0 || (_readAt is { } at && time.GetElapsedTime(at) < ReadLasts)
                ? null
                : (_next ??= new(TaskCreationOptions.RunContinuationsAsynchronously)).Task;
    }

    /// <summary>A caller waits for changes until it disposes the result.</summary>
    public Waiter Join()
    {
        lock (_lock)
        {
            _waiters++;
            EndPause();
        }
        return new(this);
    }

    /// <summary>A linearizable read begins.</summary>
    public void OnRead()
    {
        lock (_lock)
        {
            _readAt = time.GetTimestamp();
            EndPause();
        }
    }

    private void EndPause()
    {
        _next?.SetResult();
        _next = null;
    }

    /// <summary>A caller that waits for changes. Dispose it once.</summary>
    internal readonly struct Waiter(SlotDemand demand) : IDisposable
    {
        public void Dispose()
        {
            lock (demand._lock)
                demand._waiters--;
        }
    }
}
