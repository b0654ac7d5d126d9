namespace Actors.Protocol.Reminders;

/// <summary>The parts of the ring on which a silo ticks one grain class, and what it knows about them.</summary>
internal sealed class ClassShare(string name)
{
    public string Name => name;

    /// <summary>Null for the hashes of other silos.</summary>
    public RingMap<Stretch> Stretches { get; } = new();

    /// <summary>See <see cref="TickProgress"/>. These are at least as late as the stored ones.</summary>
    public RingMap<TimeSpan> Marks { get; } = new();

    /// <summary>The records of progress that have to be written.</summary>
    public HashSet<int> Unstored { get; } = [];

    /// <summary>Its ticks in memory.</summary>
    public int Count { get; set; }

    /// <summary>Those of them that are overdue, and have not been tried yet.</summary>
    public int Backlog { get; set; }

    /// <summary>How many more inherited ticks are announced.</summary>
    public int Suspects { get; set; }

    /// <summary>Whether its rows have once needed several pages.</summary>
    public bool IsLarge { get; set; }

    /// <summary>What a read from a hash on asks for. One page has all rows of a small class, so it passes those of other silos.</summary>
    public RingPart RangeFrom(uint first)
    {
        var rest = new RingPart(first, uint.MaxValue);
        return IsLarge ? Stretches.In(rest).TakeWhile(run => run.Value is not null).Last().Part with { First = first } : rest;
    }

    /// <summary>The parts that this silo ticks, with their stretches.</summary>
    public List<(RingPart Part, Stretch Stretch)> Own(RingPart within) =>
        [.. from run in Stretches.In(within) where run.Value is not null select (run.Part, run.Value)];

    /// <summary>Moves the marks up to a time, as far as all rows are known that were due until then.</summary>
    /// <param name="now">The time.</param>
    /// <param name="owed">The hashes that have an earlier tick to come, with its time.</param>
    public void Advance(TimeSpan now, IEnumerable<(uint Hash, TimeSpan Due)> owed)
    {
        var held = owed.OrderBy(each => each.Hash).Select(each => (each.Hash, Mark: Max(Marks[each.Hash], Before(each.Due)))).ToList();
        foreach (var (part, stretch) in Own(RingPart.Whole[0]))
        foreach (var (run, mark) in Marks.In(part).ToList())
            Marks.Set(run, Max(mark, Min(now, stretch.Until)));
        foreach (var (hash, mark) in held)
            Marks.Set(new(hash, hash), Min(mark, Marks[hash]));
    }

    /// <summary>Takes the records that have to be written.</summary>
    public List<TickProgress> TakeUnstored()
    {
        List<TickProgress> records =
        [
            .. from index in Unstored.Order()
            select new TickProgress(name, index, [.. Own(TickProgress.PartAt(index)).SelectMany(own => Marks.In(own.Part))]),
        ];
        Unstored.Clear();
        return records;
    }

    public static TimeSpan Min(TimeSpan one, TimeSpan other) => one < other ? one : other;

    public static TimeSpan Max(TimeSpan one, TimeSpan other) => one > other ? one : other;

    public static TimeSpan Before(TimeSpan due) => due - new TimeSpan(1);
}

/// <summary>Hashes whose rows a silo has read together.</summary>
/// <param name="Since">When the silo took them over.</param>
internal sealed record Stretch(TimeSpan Since)
{
    /// <summary>The number of the page that has shown the rows; 0 before the first one.</summary>
    public long Page { get; init; }

    /// <summary>When they are read again at the latest.</summary>
    public TimeSpan RefreshAt { get; init; }

    /// <summary>All ticks up to this time are in memory.</summary>
    public TimeSpan Until { get; init; }

    /// <summary>When they are read again for the ticks after that time.</summary>
    public TimeSpan ReadAt { get; init; }

    /// <summary>The overdue ticks that were left in the store, for each hash.</summary>
    public double Backlog { get; init; }

    /// <summary>After a tick was left in the store.</summary>
    /// <param name="due">Its time.</param>
    /// <param name="readAt">When it should be read.</param>
    public Stretch Without(TimeSpan due, TimeSpan readAt) =>
        this with
        {
            Until = ClassShare.Min(Until, ClassShare.Before(due)),
            ReadAt = ClassShare.Min(ReadAt, readAt),
        };
}
