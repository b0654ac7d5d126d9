using Actors.Log.KeyValues;
using Actors.Operations;

namespace Actors.Client.Cluster;

/// <summary>The map in the memory of this process.</summary>
internal sealed class LocalMap(KeyValueMap map) : IMapAccess
{
    public async Task<MapItem?> FindAsync(string key, CancellationToken cancellationToken) =>
        await map.GetAsync(key, cancellationToken) is { } item ? MapItem.Of(new KeyValueEntry(key, item)) : null;

    public async Task<MapList> ListAsync(string prefix, CancellationToken cancellationToken) =>
        MapList.Of(await map.ListPageAsync(prefix, limit: int.MaxValue, cancellationToken: cancellationToken));

    public async Task WatchAsync(string prefix, long? after, Action<MapChange> tell, CancellationToken cancellationToken)
    {
        await foreach (var change in map.WatchAsync(prefix, after, cancellationToken))
            tell(MapChange.Of(change));
    }

    public Task<KeyValueResult> SetAsync(MapItem item, MapCondition condition, CancellationToken cancellationToken) =>
        map.SetAsync(
            item.Key,
            item.ToBytes(),
            item.ContentType ?? "",
            condition,
            item.ExpiresAfter is { } seconds ? TimeSpan.FromSeconds(seconds) : null,
            id: null,
            cancellationToken
        );

    public Task<KeyValueResult> RemoveAsync(string key, long? version, CancellationToken cancellationToken) =>
        map.RemoveAsync(key, version, cancellationToken: cancellationToken);

    public ValueTask DisposeAsync() => map.DisposeAsync();
}
