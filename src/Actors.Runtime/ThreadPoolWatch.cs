namespace Actors.Runtime;

/// <summary>Notices when this process falls behind: its thread pool is backed up, or it was paused. Answers of other nodes may then wait
/// unread, so their silence proves nothing. Meanwhile, the watch drives the <see cref="PoolBypass"/>.</summary>
internal sealed class ThreadPoolWatch : IThreadPoolWorkItem
{
    private const int IntervalMs = 250,
        StallMs = IntervalMs + 500,
        PollMs = 20,
        BypassLastsMs = 2000;

    private static readonly Lazy<ThreadPoolWatch> Shared = new(() => new());

    private volatile bool _isQueued;
    private long _ranAt = Environment.TickCount64,
        _stalledAt = long.MinValue / 2;

    private ThreadPoolWatch() => new Thread(Watch) { IsBackground = true, Name = "pool watch" }.UnsafeStart();

    /// <summary>Begins to watch, unless an earlier call has.</summary>
    public static void Start() => _ = Shared.Value;

    /// <summary>Whether work has waited for over half a second in that time. The first call begins to watch.</summary>
    public static bool HasStalledWithin(TimeSpan time)
    {
        var (watch, now) = (Shared.Value, Environment.TickCount64);
        return now - Volatile.Read(ref watch._ranAt) > StallMs || now - Volatile.Read(ref watch._stalledAt) < time.TotalMilliseconds;
    }

    void IThreadPoolWorkItem.Execute()
    {
        var now = Environment.TickCount64;
        if (now - _ranAt > StallMs)
            Volatile.Write(ref _stalledAt, now);
        Volatile.Write(ref _ranAt, now);
        _isQueued = false;
    }

    private void Watch()
    {
        for (var (queuedAt, pollsUntil) = (0L, 0L); ; Thread.Sleep(Environment.TickCount64 < pollsUntil ? PollMs : IntervalMs))
        {
            var now = Environment.TickCount64;
            try
            {
                if (!_isQueued)
                {
                    (_isQueued, queuedAt) = (true, now);
                    ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
                }
                else if (now - queuedAt > IntervalMs / 2)
                    pollsUntil = now + BypassLastsMs;
                if (now < pollsUntil)
                    PoolBypass.BeginPoll();
            }
            catch (OutOfMemoryException)
            {
                _isQueued = false;
            }
        }
    }
}
