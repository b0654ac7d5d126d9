namespace Actors.Server.Problems;

/// <summary>One answer for all callers: asks only when there is a caller, never twice at a time, and at most once in an interval.</summary>
/// <param name="ask">Must end by itself: no caller's token ends it.</param>
/// <param name="interval">How long an answer counts, from the time of the question.</param>
/// <param name="staleMax">Up to which age an answer is given instead of a wait for the next one.</param>
internal sealed class SharedAnswer<T>(Func<Task<T>> ask, TimeSpan interval, TimeProvider time, TimeSpan staleMax = default)
{
    private readonly Lock _lock = new();
    private Task<T>? _latest,
        _stale;
    private long _askedAt;

    public Task<T> GetAsync()
    {
        lock (_lock)
        {
            if (_latest is { IsCompleted: false })
                return _stale ?? _latest;
            var age = time.GetElapsedTime(_askedAt);
            if (_latest is not null && age < interval)
                return _latest;
            (_stale, _askedAt) = (age < staleMax ? _latest : null, time.GetTimestamp());
            _latest = Task.Run(ask);
            return _stale ?? _latest;
        }
    }
}
