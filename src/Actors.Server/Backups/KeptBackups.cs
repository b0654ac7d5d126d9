using Actors.Runtime;

namespace Actors.Server.Backups;

/// <summary>What a node keeps of the backups that are being read. A backup supersedes the earlier ones of its <i>lane</i>, and no others:
/// single backups share one lane, and each chain has one for its base and one for its increments.</summary>
/// <remarks>A frozen store blocks the node's compaction, so only a backup that can be resumed is kept for long.</remarks>
internal sealed class KeptBackups<T>(TimeProvider time)
    where T : class
{
    /// <summary>How long a full backup is kept after it was last read. An interrupted one can continue within that time.</summary>
    private static readonly TimeSpan KeptFor = TimeSpan.FromMinutes(10);

    /// <summary>How long an attempt is kept that is not read, and an increment after it was last read.</summary>
    private static readonly TimeSpan HeldFor = TimeSpan.FromMinutes(1);

    private readonly Lock _lock = new();
    private readonly Dictionary<Guid, (T Value, string? Lane, ITimer End)> _kept = [];

    public void Add(Guid id, string? lane, T value)
    {
        lock (_lock)
        {
            Remove(id);
            _kept[id] = (value, lane, Detached.Timer(time, () => Remove(id), HeldFor, Timeout.InfiniteTimeSpan));
        }
    }

    /// <summary>A backup, whose time then begins anew; null if it is not kept.</summary>
    public T? Find(Guid id, bool canResume = true)
    {
        lock (_lock)
        {
            var kept = _kept.GetValueOrDefault(id);
            kept.End?.Change(canResume ? KeptFor : HeldFor, Timeout.InfiniteTimeSpan);
            return kept.Value;
        }
    }

    /// <summary>Removes the other backups in the lane of one.</summary>
    public void Supersede(Guid id)
    {
        lock (_lock)
            if (_kept.ContainsKey(id))
                foreach (var other in _kept.Where(other => other.Key != id && other.Value.Lane == _kept[id].Lane).ToList())
                    Remove(other.Key);
    }

    /// <summary>Removes the backups in the lanes of a chain, whose names begin with its id.</summary>
    public void RemoveChain(Guid chain)
    {
        lock (_lock)
            foreach (var kept in _kept.Where(kept => kept.Value.Lane?.StartsWith($"{chain}", StringComparison.Ordinal) == true).ToList())
                Remove(kept.Key);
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
