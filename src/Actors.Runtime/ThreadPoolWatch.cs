namespace Actors.Runtime;

/// <summary>Notices when this process falls behind: its thread pool is backed up, or it was paused. Answers of other nodes then wait
/// unread, so their silence proves nothing.</summary>
internal sealed class ThreadPoolWatch : IThreadPoolWorkItem
{
    private const long IntervalMs = 250,
        StallMs = IntervalMs + 500;

    private static readonly ThreadPoolWatch Shared = new();

    private readonly ITimer _timer;
    private long _ranAt = Environment.TickCount64,
        _stalledAt = long.MinValue / 2;

    private ThreadPoolWatch()
    {
        // Timers overtake the pool's queue, so each tick joins its end.
        _timer = Detached.Timer(
            TimeProvider.System,
            () => ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false),
            Timeout.InfiniteTimeSpan,
            Timeout.InfiniteTimeSpan
        );
        _timer.Change(TimeSpan.FromMilliseconds(IntervalMs), Timeout.InfiniteTimeSpan);
    }

    /// <summary>Whether work has waited for over half a second in that time. The first call begins to watch.</summary>
    public static bool HasStalledWithin(TimeSpan time)
    {
        var now = Environment.TickCount64;
        return now - Volatile.Read(ref Shared._ranAt) > StallMs || now - Volatile.Read(ref Shared._stalledAt) < time.TotalMilliseconds;
    }

    void IThreadPoolWorkItem.Execute()
    {
        var now = Environment.TickCount64;
        if (now - _ranAt > StallMs)
            Volatile.Write(ref _stalledAt, now);
        Volatile.Write(ref _ranAt, now);
        _timer.Change(TimeSpan.FromMilliseconds(IntervalMs), Timeout.InfiniteTimeSpan);
    }
}
