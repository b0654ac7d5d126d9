namespace Actors.Server.Reminders;

/// <summary>The first ticks that this silo owes. A tick is removed with its reminder, or when a read of the table shows it as
/// delivered or as owned by another silo. Thread-safe.</summary>
internal sealed class FirstTicks
{
    private readonly Lock _lock = new();
    private readonly Dictionary<(GrainId Grain, string Name), FirstTick> _ticks = [];

    /// <summary>Null if the reminder has no first tick to come.</summary>
    public FirstTick? Find(GrainId grain, string name)
    {
        lock (_lock)
            return _ticks.GetValueOrDefault((grain, name));
    }

    /// <summary>Adds the tick in place of that of an earlier version. A read of the table may be older than a registration.</summary>
    /// <returns>The tick of the latest version.</returns>
    public FirstTick Add(GrainId grain, string name, long version, bool isRecorded)
    {
        lock (_lock)
        {
            if (_ticks.TryGetValue((grain, name), out var known) && known.Version >= version)
                return known;
            known?.End();
            return _ticks[(grain, name)] = new(grain, name, version, isRecorded);
        }
    }

    /// <summary>Ends the tick of a reminder, unless its version is above <paramref name="version"/>.</summary>
    public void Remove(GrainId grain, string name, long version)
    {
        lock (_lock)
            if (_ticks.TryGetValue((grain, name), out var tick) && tick.Version <= version && _ticks.Remove((grain, name)))
                tick.End();
    }

    public void RemoveAll(Predicate<FirstTick> match)
    {
        lock (_lock)
        {
            foreach (var (key, tick) in _ticks)
                if (match(tick) && _ticks.Remove(key))
                    tick.End();
        }
    }
}

/// <summary>The first tick of one version of a reminder.</summary>
/// <param name="grain">The reminder's grain.</param>
/// <param name="name">The reminder's name.</param>
/// <param name="version">The reminder's ETag.</param>
/// <param name="isRecorded">Whether the table marks the reminder as new. The first version of its rules does not.</param>
internal sealed class FirstTick(GrainId grain, string name, long version, bool isRecorded)
{
    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile bool _hasBegun,
        _isDelivered;

    public GrainId Grain => grain;

    public string Name => name;

    public long Version => version;

    /// <summary>Whether the grain's silo has reported that the handler has begun.</summary>
    public bool HasBegun
    {
        get => _hasBegun;
        set => _hasBegun = value;
    }

    /// <summary>Whether the sender is done. The table may not know that yet.</summary>
    public bool IsDelivered
    {
        get => _isDelivered;
        set => _isDelivered = value;
    }

    /// <summary>Completes when this silo no longer owes the tick.</summary>
    public Task Ended => _ended.Task;

    public void End() => _ended.TrySetResult();

    /// <summary>Whether the table still has this version of the reminder, and knows of no delivery.</summary>
    public bool IsOpenIn(ReminderState table) =>
        table.Find(grain.ToString(), name) is { } stored && stored.Version == version && (stored.IsNew || !(isRecorded || IsDelivered));
}
