namespace Actors.Server.Problems;

/// <summary>One answer for all callers: asks only when there is a caller, never twice at a time, and at most once in an interval.</summary>
/// <param name="ask">Must end by itself: no caller's token ends it.</param>
/// <param name="interval">How long an answer counts, from the time of the question.</param>
/// <param name="time">The clock.</param>
internal sealed class SharedAnswer<T>(Func<Task<T>> ask, TimeSpan interval, TimeProvider time)
{
    private readonly Lock _lock = new();
    private Task<T>? _latest;
    private long _askedAt;

    public Task<T> GetAsync()
    {
        lock (_lock)
        {
            if (_latest is not null && (!_latest.IsCompleted || time.GetElapsedTime(_askedAt) < interval))
                return _latest;
            _askedAt = time.GetTimestamp();
            return _latest = Task.Run(ask);
        }
    }
}
