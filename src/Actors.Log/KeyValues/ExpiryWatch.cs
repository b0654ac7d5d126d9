using Actors.Protocol.Log;

namespace Actors.Log.KeyValues;

/// <summary>
/// When this process has seen each item for its whole time, by its own monotonic clock. It counts from when it learned of the item, and a
/// little longer, because clocks differ: so an item may end late, and never early.
/// </summary>
/// <remarks>Not part of the map's state, because every process sees other times. A process that starts counts anew.</remarks>
/// <param name="time">Only its timestamps are used, not its time of day.</param>
/// <param name="drift">By how much clocks may differ.</param>
internal sealed class ExpiryWatch(TimeProvider time, double drift = ExpiryWatch.Drift) : IKeyValueObserver
{
    /// <summary>The same as for locks.</summary>
    public const double Drift = 0.05;

    private const int DueMax = 1024,
        BytesPerItem = 32,
        BytesPerCharacter = 6,
        StaleMax = 1024;

    /// <summary>How long to wait for the outcome of a command before the next one names the item again.</summary>
    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(5);

    private readonly Lock _lock = new();
    private readonly Dictionary<string, (long Version, long End)> _ends = [];

    // Each key at its end or earlier. A key that was set again is looked at once its earlier end has come.
    private readonly PriorityQueue<string, long> _looks = new();

    /// <summary>Called when there is something to expire.</summary>
    public Action? Begins { get; set; }

    /// <summary>Whether the map has an item that expires.</summary>
    public bool HasItems
    {
        get
        {
            lock (_lock)
                return _ends.Count > 0;
        }
    }

    /// <summary>How many looks are planned.</summary>
    public int Looks => _looks.Count;

    /// <summary>The time until the next look; null if nothing expires.</summary>
    public TimeSpan? Left
    {
        get
        {
            lock (_lock)
                return _looks.TryPeek(out _, out var at) ? time.GetElapsedTime(time.GetTimestamp(), at) : null;
        }
    }

    public void OnLoaded(KeyValueState state)
    {
        lock (_lock)
        {
            foreach (var key in _ends.Keys.Where(key => !state.Items.ContainsKey(key)).ToList())
                _ends.Remove(key);
            foreach (var (key, item) in state.Items)
                Note(key, item);
        }
    }

    public void OnApplied(KeyValueState state)
    {
        lock (_lock)
            foreach (var change in state.Changes)
                Note(change.Key, change.Item);
    }

    /// <summary>Items whose time has passed, with their versions; null if there are none. As many as a command can name.</summary>
    public IReadOnlyDictionary<string, long>? TakeDue()
    {
        lock (_lock)
        {
            var (now, due, bytes) = (time.GetTimestamp(), new Dictionary<string, long>(), BytesPerItem * BytesPerCharacter);
            while (due.Count < DueMax && _looks.TryPeek(out var key, out var at) && at <= now)
            {
                if ((bytes += BytesPerItem + (BytesPerCharacter * key.Length)) > SlotBatch.BytesMax)
                    break;
                _looks.Dequeue();
                if (!_ends.TryGetValue(key, out var item))
                    continue;
                if (item.End <= now)
                    due[key] = item.Version;
                _looks.Enqueue(key, item.End <= now ? now + Timestamps(AnswerTimeout) : item.End);
            }
            return due.Count > 0 ? due : null;
        }
    }

    private void Note(string key, KeyValueItem? item)
    {
        if (item?.ExpiresAfter is not { } after)
        {
            _ends.Remove(key);
            return;
        }
        var isKnown = _ends.TryGetValue(key, out var known);
        if (isKnown && known.Version == item.Version)
            return;
        var end = time.GetTimestamp() + Timestamps(after * (1 + drift));
        _ends[key] = (item.Version, end);
        if (isKnown && known.End <= end)
            return;
        if (_looks.Count > (2 * _ends.Count) + StaleMax)
        {
            _looks.Clear();
            _looks.EnqueueRange(_ends.Select(each => (each.Key, each.Value.End)));
        }
        else
            _looks.Enqueue(key, end);
        Begins?.Invoke();
    }

    private long Timestamps(TimeSpan span) => (long)Math.Ceiling(span.TotalSeconds * time.TimestampFrequency);
}
