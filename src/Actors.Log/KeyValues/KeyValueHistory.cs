using System.Collections.Immutable;

namespace Actors.Log.KeyValues;

/// <summary>
/// The latest changes of a map in this process. All watchers read the same ones, and each has only its place in them. So a watcher costs
/// little, and a slow one keeps nothing. Nothing is kept before the first watcher comes.
/// </summary>
/// <param name="name">The map.</param>
/// <param name="bytesMax">The most bytes to keep. Default: 16 MiB.</param>
internal sealed class KeyValueHistory(string name, long bytesMax = 16L << 20) : IKeyValueObserver
{
    /// <summary>About what a change costs beside its value.</summary>
    private const int BytesPerChange = 256;

    /// <summary>A watcher reads the changes of so many commands at once, and of fewer if they are large: they stay in memory until it has
    /// handled them.</summary>
    private const int ReadMax = 64,
        ReadBytesMax = 64 * 1024;

    /// <summary>More places than a watcher can ever be behind. So no place from before a gap is taken for one after it.</summary>
    private const long Gap = 1L << 40;

    private readonly Lock _lock = new();
    private readonly PrefixSignals _signals = new();

    // What each command has changed, by place: all from _first up to, but not including, _end.
    private readonly Dictionary<long, ImmutableArray<KeyValueChange>> _changes = [];
    private KeyValueState _state = KeyValueState.Empty;
    private long _first,
        _end,
        _bytes,
        _floor;
    private bool _isKept;
    private Exception? _over;

    /// <summary>Places from before the load are behind now: what lies between is in no state that this process has seen.</summary>
    public void OnLoaded(KeyValueState state)
    {
        lock (_lock)
        {
            var missed = _end;
            _changes.Clear();
            (_state, _floor, _bytes, _first, _end) = (state, state.Version, 0, _end + Gap, _end + Gap);
            // Those that wait go on before the gap. Right before the first place, they might find what Prepend has put there meanwhile.
            _signals.OnAllChanged(_first - 1, next: missed);
        }
    }

    public void OnApplied(KeyValueState state)
    {
        lock (_lock)
        {
            _state = state;
            if (!_isKept || state.Changes.IsEmpty)
                return;
            _bytes += SizeOf(state.Changes);
            _changes[_end] = state.Changes;
            foreach (var change in state.Changes)
                _signals.OnChanged(change.Key, _end);
            for (_end++; _bytes > bytesMax && _first < _end - 1; _first++)
            {
                _changes.Remove(_first, out var oldest);
                (_floor, _bytes) = (oldest[^1].Version, _bytes - SizeOf(oldest));
            }
        }
    }

    /// <summary>Ends all watches.</summary>
    public void End(Exception reason)
    {
        lock (_lock)
        {
            _over ??= reason;
            _signals.OnAllChanged(_end, next: _end);
        }
    }

    /// <summary>The present state, and the place of the first change after it.</summary>
    public (KeyValueState State, long Place) Join()
    {
        lock (_lock)
        {
            Keep();
            return (_state, _end);
        }
    }

    /// <summary>The place of the first change after a version; null if it is not kept.</summary>
    public long? Find(long version)
    {
        lock (_lock)
        {
            Keep();
            if (version < _floor)
                return null;
            var (low, high) = (_first, _end);
            while (low < high)
            {
                var middle = low + ((high - low) / 2);
                (low, high) = _changes[middle][^1].Version > version ? (low, middle) : (middle + 1, high);
            }
            return low;
        }
    }

    /// <summary>Adds older changes that were read from the log, as many as there is room for.</summary>
    public void Prepend(KeyValueReplay older)
    {
        lock (_lock)
        {
            if (older.Version < _floor)
                return;
            foreach (var changes in older.Changes.Reverse().SkipWhile(changes => changes[^1].Version > _floor))
            {
                if (_bytes + SizeOf(changes) > bytesMax)
                    return;
                _changes[--_first] = changes;
                (_floor, _bytes) = (changes[0].Version - 1, _bytes + SizeOf(changes));
            }
        }
    }

    /// <summary>Begins to watch the keys with a prefix.</summary>
    public PrefixWatcher Watch(string prefix)
    {
        lock (_lock)
            return _signals.Join(prefix, _end - 1);
    }

    /// <summary>The present version if a watcher has had all its changes up to there, and a watch can go on at it; otherwise
    /// null.</summary>
    public long? VersionIfWaiting(PrefixWatcher watcher)
    {
        lock (_lock)
            return watcher.Signal.IsWaiting(watcher) && _state.Since is not null ? _state.Version : null;
    }

    /// <summary>Ends a watch.</summary>
    public void Leave(PrefixWatcher watcher)
    {
        lock (_lock)
            _signals.Leave(watcher);
    }

    /// <summary>The next changes of the watched keys, and moves the place behind them.</summary>
    /// <param name="watcher">The watch.</param>
    /// <param name="after">Only changes after this version.</param>
    /// <param name="place">Where to begin.</param>
    /// <param name="next">Null, or there are none yet: then it completes with the place of the next one.</param>
    /// <exception cref="KeyValueHistoryException">The changes at this place are not kept any more.</exception>
    public IReadOnlyList<KeyValueChange> Read(PrefixWatcher watcher, long after, ref long place, out ValueTask<long>? next)
    {
        lock (_lock)
        {
            var signal = watcher.Signal;
            if (_over is not null)
                throw _over;
            // First, because what others have changed meanwhile need not be kept.
            next = place > signal.Latest ? watcher.WaitAsync() : null;
            if (next is not null)
                return [];
            if (place < _first)
                throw KeyValueHistoryException.FellBehind(name, bytesMax);
            var (read, end) = (new List<KeyValueChange>(), Math.Min(signal.Latest + 1, place + ReadMax));
            for (var bytes = 0L; place < end && bytes < ReadBytesMax; place++)
            {
                AddTo(read, _changes[place], signal.Prefix, after);
                bytes += SizeOf(_changes[place]);
            }
            return read;
        }
    }

    /// <summary>Adds those of the changes of one command that have a prefix and come after a version.</summary>
    public static void AddTo(List<KeyValueChange> list, ImmutableArray<KeyValueChange> changes, string prefix, long after)
    {
        var first = list.Count;
        foreach (var change in changes)
        {
            if (change.Version <= after || !change.Key.StartsWith(prefix, StringComparison.Ordinal))
                continue;
            if (list.Count > first)
                list[^1] = list[^1] with { HasMore = true };
            list.Add(change);
        }
    }

    private void Keep()
    {
        if (!_isKept)
            (_isKept, _floor) = (true, _state.Version);
    }

    private static long SizeOf(ImmutableArray<KeyValueChange> changes)
    {
        var bytes = 0L;
        foreach (var change in changes)
            bytes += BytesPerChange + (change.Item?.Value.Length ?? 0);
        return bytes;
    }
}

/// <summary>All changes of a map that the log still has.</summary>
internal sealed class KeyValueReplay : IKeyValueObserver
{
    private readonly List<ImmutableArray<KeyValueChange>> _changes = [];

    /// <summary>The version before the first change; a watch can go on from there or later.</summary>
    public long Floor { get; private set; }

    /// <summary>The version after the last change.</summary>
    public long Version { get; private set; }

    /// <summary>What each command has changed, in order.</summary>
    public IReadOnlyList<ImmutableArray<KeyValueChange>> Changes => _changes;

    /// <summary>Those of them that have a prefix and come after a version.</summary>
    public IReadOnlyList<KeyValueChange> After(string prefix, long version)
    {
        var found = new List<KeyValueChange>();
        foreach (var changes in _changes)
            KeyValueHistory.AddTo(found, changes, prefix, version);
        return found;
    }

    public void OnLoaded(KeyValueState state)
    {
        _changes.Clear();
        (Floor, Version) = (state.Version, state.Version);
    }

    public void OnApplied(KeyValueState state)
    {
        Version = state.Version;
        if (!state.Changes.IsEmpty)
            _changes.Add(state.Changes);
        // Only from here on does each change have a version.
        else if (state.Since is { } since)
        {
            _changes.Clear();
            Floor = since;
        }
    }
}
