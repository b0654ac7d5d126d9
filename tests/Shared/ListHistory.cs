namespace Actors.Testing;

/// <summary>Writes of keys, one at a time for each key, and lists beside them. Checks that a list has each key at most once, with a value
/// that it had at some moment of the list, and lacks only keys that were absent at some moment.</summary>
internal sealed class ListHistory
{
    private readonly Dictionary<string, List<Write>> _writes = [];
    private long _clock;

    /// <summary>A moment after all earlier ones.</summary>
    public long Now => Interlocked.Increment(ref _clock);

    /// <summary>Notes that a key may have a value from now on; null for none.</summary>
    /// <returns>Call it once the write is confirmed: the earlier values are gone from then on.</returns>
    public Action Begin(string key, string? value)
    {
        var write = new Write(value, Now);
        lock (_writes)
        {
            _writes.TryAdd(key, [new(null, 0)]);
            _writes[key].Add(write);
        }
        return () =>
        {
            lock (_writes)
                foreach (var earlier in _writes[key].Where(each => each != write))
                    earlier.GoneAt ??= Now;
        };
    }

    /// <summary>What is wrong with a list that has just ended; null if nothing is.</summary>
    public string? ProblemOf(long began, IReadOnlyList<(string Key, string Value)> listed)
    {
        if (listed.CountBy(item => item.Key).FirstOrDefault(key => key.Value > 1).Key is { } twice)
            return $"{twice} is listed twice.";
        var (found, ended) = (listed.ToDictionary(), Now);
        lock (_writes)
            foreach (var key in _writes.Keys.Union(found.Keys))
            {
                var possible = _writes.GetValueOrDefault(key, []).Where(write => write.BegunAt < ended && !(write.GoneAt < began)).ToList();
                if (found.GetValueOrDefault(key) is var value && !possible.Exists(write => write.Value == value))
                    return $"{key} is listed as {value ?? "absent"}. It was {string.Join(", ", possible)}.";
            }
        return null;
    }

    private sealed class Write(string? value, long begunAt)
    {
        public string? Value => value;

        public long BegunAt => begunAt;

        public long? GoneAt { get; set; }

        public override string ToString() => value ?? "absent";
    }
}
