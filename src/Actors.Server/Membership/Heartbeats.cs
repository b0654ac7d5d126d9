namespace Actors.Server.Membership;

/// <summary>When each silo of the table was last alive, by the clock of this node alone. For diagnostics only: kept in memory, exchanged
/// with the other nodes, and never written to the table.</summary>
/// <remarks>
/// Clocks of other machines may be wrong or may be corrected, so this class never compares their times with this machine's. Nodes tell
/// each other how long ago a silo was alive. The time in a table row is turned into an age when this node first reads the row, and is
/// never in the future. Thread-safe.
/// </remarks>
internal sealed class Heartbeats(TimeProvider time)
{
    /// <summary>The greatest age, in case a clock is wrong by centuries.</summary>
    private static readonly TimeSpan AgeMax = TimeSpan.FromDays(365);

    private readonly Lock _lock = new();
    private Dictionary<SiloAddress, Sighting> _sightings = [];
    private Dictionary<string, SiloAddress> _names = [];
    private int _version;

    /// <summary>How long ago each silo of the table was alive.</summary>
    public IReadOnlyDictionary<SiloAddress, TimeSpan> Ages
    {
        get
        {
            lock (_lock)
                return _sightings.ToDictionary(sighting => sighting.Key, sighting => time.GetElapsedTime(sighting.Value.Alive));
        }
    }

    /// <summary>When a silo of this name was last alive; null if the table has none.</summary>
    public DateTimeOffset? LastAliveOf(string name)
    {
        lock (_lock)
            return _sightings.Values.Where(silo => silo.Name == name).Max(silo => (DateTime?)Date(silo.Alive));
    }

    /// <summary>This node has read the table, which lists the present silos. The times in a row are used once, when the
    /// row is new.</summary>
    public void Meet(MemberTable latest)
    {
        lock (_lock)
        {
            if (latest.Version < _version)
                return;
            (_version, _sightings) = (latest.Version, latest.Rows.ToDictionary(row => row.Silo, Met));
            _names = _sightings.Keys.ToDictionary(silo => silo.ToParsableString());
        }
    }

    /// <summary>Like <see cref="Note(SiloAddress, TimeSpan)"/>, with the silo's name as text. Only names in the table are parsed, because
    /// Orleans keeps every address that it parses.</summary>
    public void Note(string silo, TimeSpan age)
    {
        SiloAddress? address;
        lock (_lock)
            address = _names.GetValueOrDefault(silo);
        if (address is not null)
            Note(address, age);
    }

    /// <summary>A silo was alive so long ago, or later. Ignored if this node does not have it in its table.</summary>
    public void Note(SiloAddress silo, TimeSpan age)
    {
        lock (_lock)
            if (_sightings.TryGetValue(silo, out var known) && Before(age) is var alive && alive > known.Alive)
                _sightings[silo] = known with { Alive = alive };
    }

    /// <summary>A row of the latest table, in Orleans' form.</summary>
    public MembershipEntry Translate(MemberRow row)
    {
        Sighting sighting;
        lock (_lock)
            sighting = _sightings.GetValueOrDefault(row.Silo) ?? Met(row);
        var alive = Date(sighting.Alive);
        return row.ToEntry(row.Started < alive ? row.Started : alive, alive, Date(sighting.RowMet));
    }

    private Sighting Met(MemberRow row)
    {
        var now = time.GetTimestamp();
        if (!_sightings.TryGetValue(row.Silo, out var known))
            return new Sighting(row.Name, now, row.ChangedAt, Before(time.GetUtcNow().UtcDateTime - row.Alive));
        return known.ChangedAt == row.ChangedAt ? known : known with { RowMet = now, ChangedAt = row.ChangedAt };
    }

    private long Before(TimeSpan age)
    {
        var bounded =
            age < TimeSpan.Zero ? TimeSpan.Zero
            : age > AgeMax ? AgeMax
            : age;
        return time.GetTimestamp() - (long)(bounded.TotalSeconds * time.TimestampFrequency);
    }

    private DateTime Date(long timestamp) => time.GetUtcNow().UtcDateTime - time.GetElapsedTime(timestamp);

    /// <param name="Name">The name of the silo.</param>
    /// <param name="RowMet">When this node first read the present row.</param>
    /// <param name="ChangedAt">The version that wrote that row.</param>
    /// <param name="Alive">When it was last alive.</param>
    private sealed record Sighting(string Name, long RowMet, int ChangedAt, long Alive);
}
