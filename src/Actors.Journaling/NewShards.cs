using System.Collections.Concurrent;

namespace Actors.Journaling;

/// <summary>
/// The shards of durable jobs that this silo has created, and to which it has not written yet. They are in no list. If Orleans finds its
/// own shard while it still opens it, it opens a second copy and runs that one. The jobs go to the first, and wait until the silo ends.
/// </summary>
internal sealed class NewShards
{
    private readonly ConcurrentDictionary<string, bool> _ids = new();

    /// <summary>A journal is about to be created.</summary>
    public void OnCreating(string id, IReadOnlyDictionary<string, string> properties)
    {
        if (properties.ContainsKey(ShardOwners.Owner))
            _ids[id] = true;
    }

    /// <summary>Its creator no longer opens the journal: it writes to it, deletes it, or has failed.</summary>
    public void Remove(string id) => _ids.TryRemove(id, out _);

    public bool Contains(string id) => _ids.ContainsKey(id);
}
