using System.Threading.Tasks.Sources;

namespace Actors.Log.KeyValues;

/// <summary>Knows the latest change of the keys with each prefix that is watched, and wakes the watchers that wait for one. All others
/// sleep on. Used under a lock.</summary>
internal sealed class PrefixSignals
{
    private readonly Dictionary<string, PrefixSignal> _signals;
    private readonly Dictionary<string, PrefixSignal>.AlternateLookup<ReadOnlySpan<char>> _bySpan;

    // How many signals have a prefix of each length. No key has a longer one.
    private readonly int[] _lengths = new int[KeyValueMap.KeyMax + 1];

    public PrefixSignals()
    {
        _signals = new(StringComparer.Ordinal);
        _bySpan = _signals.GetAlternateLookup<ReadOnlySpan<char>>();
    }

    /// <summary>One more watcher of a prefix.</summary>
    /// <param name="latest">The place up to which the keys may have changed, for all that a new signal knows.</param>
    public PrefixWatcher Join(string prefix, long latest)
    {
        if (!_signals.TryGetValue(prefix, out var signal))
        {
            _signals.Add(prefix, signal = new PrefixSignal(prefix, latest));
            Count(prefix, 1);
        }
        signal.Watchers++;
        return new PrefixWatcher(signal);
    }

    /// <summary>A watch has ended.</summary>
    public void Leave(PrefixWatcher watcher)
    {
        var signal = watcher.Signal;
        signal.Remove(watcher);
        if (--signal.Watchers > 0)
            return;
        _signals.Remove(signal.Prefix);
        Count(signal.Prefix, -1);
    }

    /// <summary>A key has changed.</summary>
    public void OnChanged(string key, long place)
    {
        for (var length = 0; length <= key.Length && _signals.Count > 0; length++)
            if (_lengths[length] > 0 && _bySpan.TryGetValue(key.AsSpan(0, length), out var signal))
                signal.OnChanged(place, next: place);
    }

    /// <summary>Every key may have changed.</summary>
    /// <param name="latest">The place up to which it may have.</param>
    /// <param name="next">The place at which the watchers that wait go on.</param>
    public void OnAllChanged(long latest, long next)
    {
        foreach (var signal in _signals.Values)
            signal.OnChanged(latest, next);
    }

    private void Count(string prefix, int change)
    {
        if (prefix.Length < _lengths.Length)
            _lengths[prefix.Length] += change;
    }
}

/// <summary>The changes of the keys with a prefix, for all its watchers. Used under a lock.</summary>
internal sealed class PrefixSignal(string prefix, long latest)
{
    private readonly List<PrefixWatcher> _waiting = [];

    public string Prefix => prefix;

    /// <summary>How many use it.</summary>
    public int Watchers { get; set; }

    /// <summary>The place of the latest change in the history, or a later one. So a watcher need not look at what follows.</summary>
    public long Latest { get; private set; } = latest;

    public void Add(PrefixWatcher watcher)
    {
        watcher.Index = _waiting.Count;
        _waiting.Add(watcher);
    }

    public bool IsWaiting(PrefixWatcher watcher) => watcher.Index < _waiting.Count && _waiting[watcher.Index] == watcher;

    public void Remove(PrefixWatcher watcher)
    {
        if (!IsWaiting(watcher))
            return;
        var last = _waiting[^1];
        (_waiting[watcher.Index], last.Index) = (last, watcher.Index);
        _waiting.RemoveAt(_waiting.Count - 1);
    }

    public void OnChanged(long latest, long next)
    {
        Latest = latest;
        if (_waiting is [var only])
            only.Wake(next);
        else if (_waiting.Count > 1)
            // There may be thousands, and the writer holds the lock of its log.
            ThreadPool.UnsafeQueueUserWorkItem(
                static woken =>
                {
                    foreach (var watcher in woken.Watchers)
                        watcher.Wake(woken.Next);
                },
                (Watchers: _waiting.ToArray(), Next: next),
                preferLocal: false
            );
        _waiting.Clear();
    }
}

/// <summary>One watcher of a prefix. All its waits use this one object: what a wait made anew would live until the next change, so the
/// garbage collector would copy it, for more than the rest of the watch costs.</summary>
internal sealed class PrefixWatcher(PrefixSignal signal) : IValueTaskSource<long>
{
    private const int Idle = 0,
        Waiting = 1,
        Stopped = 2;

    private ManualResetValueTaskSourceCore<long> _wait = new() { RunContinuationsAsynchronously = true };
    private int _state;

    public PrefixSignal Signal => signal;

    /// <summary>Its place among those that wait. Belongs to the signal.</summary>
    public int Index { get; set; }

    /// <summary>Waits for the place of the next change. One wait at a time; under the lock of the signal.</summary>
    public ValueTask<long> WaitAsync()
    {
        _wait.Reset();
        if (Interlocked.CompareExchange(ref _state, Waiting, Idle) == Stopped)
            return ValueTask.FromResult(signal.Latest);
        signal.Add(this);
        return new ValueTask<long>(this, _wait.Version);
    }

    public void Wake(long next)
    {
        if (Interlocked.CompareExchange(ref _state, Idle, Waiting) == Waiting)
            _wait.SetResult(next);
    }

    /// <summary>Ends its wait, and all that it would begin.</summary>
    public void Stop()
    {
        if (Interlocked.Exchange(ref _state, Stopped) == Waiting)
            _wait.SetResult(signal.Latest);
    }

    long IValueTaskSource<long>.GetResult(short token) => _wait.GetResult(token);

    ValueTaskSourceStatus IValueTaskSource<long>.GetStatus(short token) => _wait.GetStatus(token);

    void IValueTaskSource<long>.OnCompleted(
        Action<object?> continuation,
        object? state,
        short token,
        ValueTaskSourceOnCompletedFlags flags
    ) => _wait.OnCompleted(continuation, state, token, flags);
}
