using Actors.Log.KeyValues;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>The way of a command to the map.</summary>
internal interface IMapAccess : IAsyncDisposable
{
    /// <summary>The item of a key; null if there is none.</summary>
    Task<MapItem?> FindAsync(string key, CancellationToken cancellationToken);

    /// <summary>The items whose keys begin with a prefix, all of one version.</summary>
    Task<MapList> ListAsync(string prefix, CancellationToken cancellationToken);

    /// <summary>Tells each change of the items whose keys begin with a prefix, without end.</summary>
    /// <param name="prefix">What the keys begin with.</param>
    /// <param name="after">The version behind which to begin; null for the items that are present, and then their changes.</param>
    /// <param name="tell">Gets each change once, in order.</param>
    Task WatchAsync(string prefix, long? after, Action<MapChange> tell, CancellationToken cancellationToken);

    /// <summary>Sets an item.</summary>
    /// <param name="item">The item: see <see cref="MapItem.Problem"/>.</param>
    /// <param name="condition">When to do it.</param>
    /// <param name="cancellationToken">Ends the call. The item may be set all the same.</param>
    Task<KeyValueResult> SetAsync(MapItem item, MapCondition condition, CancellationToken cancellationToken);

    /// <summary>Removes an item.</summary>
    /// <param name="version">Only if the item has this version; any if null.</param>
    /// <param name="cancellationToken">Ends the call. The item may be removed all the same.</param>
    Task<KeyValueResult> RemoveAsync(string key, long? version, CancellationToken cancellationToken);
}
