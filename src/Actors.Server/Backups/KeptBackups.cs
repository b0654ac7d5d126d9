namespace Actors.Server.Backups;

/// <summary>What a node keeps of the backups that are being read. A backup supersedes the earlier ones of its <i>lane</i>, and no others:
/// single backups share one lane, and each chain has one for its base and one for its increments.</summary>
internal sealed class KeptBackups<T>(TimeProvider time)
    where T : class
{
    /// <summary>How long a backup is kept after it was last read. An interrupted one can continue within that time.</summary>
    private static readonly TimeSpan KeptFor = TimeSpan.FromMinutes(10);

    /// <summary>How long an attempt is kept that is neither released nor read.</summary>
    private static readonly TimeSpan HeldFor = TimeSpan.FromMinutes(1);

    private readonly Lock _lock = new();
    private readonly Dictionary<Guid, (T Value, string? Lane, ITimer End)> _kept = [];

    public void Add(Guid id, string? lane, T value)
    {
        lock (_lock)
        {
            Remove(id);
            _kept[id] = (value, lane, time.CreateTimer(_ => Remove(id), null, HeldFor, Timeout.InfiniteTimeSpan));
        }
    }

    /// <summary>A backup, which is then kept for longer; null if it is not kept.</summary>
    public T? Find(Guid id)
    {
        lock (_lock)
        {
            var kept = _kept.GetValueOrDefault(id);
            kept.End?.Change(KeptFor, Timeout.InfiniteTimeSpan);
            return kept.Value;
        }
    }

    /// <summary>Removes the other backups in the lane of one.</summary>
    public void Supersede(Guid id)
    {
        lock (_lock)
            if (Find(id) is not null)
                foreach (var other in _kept.Where(other => other.Key != id && other.Value.Lane == _kept[id].Lane).ToList())
                    Remove(other.Key);
    }

    /// <summary>Removes a backup, and returns it; null if it is not kept.</summary>
    public T? Remove(Guid id)
    {
        lock (_lock)
        {
            _kept.Remove(id, out var kept);
            kept.End?.Dispose();
            (kept.Value as IDisposable)?.Dispose();
            return kept.Value;
        }
    }
}
