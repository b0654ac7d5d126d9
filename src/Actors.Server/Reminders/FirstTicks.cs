namespace Actors.Server.Reminders;

/// <summary>The first ticks that this silo owes. A tick is removed with its reminder, or when a read of the table shows it as
/// delivered or as owned by another silo. Thread-safe.</summary>
internal sealed class FirstTicks
{
    private readonly Lock _lock = new();
    private readonly Dictionary<(GrainId Grain, string Name), FirstTick> _ticks = [];
    private long _moment;

    /// <summary>A number above all that were drawn before. It tells whether a read has begun before a registration has ended.</summary>
    public long NewMoment() => Interlocked.Increment(ref _moment);

    /// <summary>Null if the reminder has no first tick to come.</summary>
    public FirstTick? Find(GrainId grain, string name)
    {
        lock (_lock)
            return _ticks.GetValueOrDefault((grain, name));
    }

    /// <summary>Notes that the table had a row at some moment, unless later news have come.</summary>
    /// <param name="row">The row.</param>
    /// <param name="moment">See <see cref="NewMoment"/>.</param>
    /// <param name="isOwed">Whether to add the row's tick if it is missing.</param>
    /// <returns>The tick of that row; null if it has none to come.</returns>
    public FirstTick? OnSeen(ReminderRow row, long moment, bool isOwed)
    {
        lock (_lock)
        {
            var known = _ticks.GetValueOrDefault((row.Grain, row.Name));
            if (known?.SeenAt > moment)
                return known.Version == row.Version ? known : null;
            if (known?.IsOpenIn(row) == true)
            {
                known.SeenAt = moment;
                return known;
            }
            _ticks.Remove((row.Grain, row.Name));
            known?.End();
            if (!isOwed)
                return null;
            var owed = new FirstTick(row.Grain, row.Name, row.Version) { SeenAt = moment, DueAt = row.Schedule.StartAt };
            return _ticks[(row.Grain, row.Name)] = owed;
        }
    }

    /// <summary>Ends the tick of one version of a reminder.</summary>
    public void Remove(GrainId grain, string name, long version)
    {
        lock (_lock)
            if (_ticks.TryGetValue((grain, name), out var tick) && tick.Version == version && _ticks.Remove((grain, name)))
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
internal sealed class FirstTick(GrainId grain, string name, long version)
{
    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile bool _hasBegun,
        _isDelivered;

    public GrainId Grain => grain;

    public string Name => name;

    public long Version => version;

    /// <summary>The stored start of the reminder, in UTC.</summary>
    public DateTime DueAt { get; init; }

    /// <summary>The last moment at which the table had this tick to come: see <see cref="FirstTicks.NewMoment"/>.</summary>
    public long SeenAt { get; set; }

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
    public bool IsOpenIn(ReminderRow? row) => row?.Version == version && row.IsNew;
}
