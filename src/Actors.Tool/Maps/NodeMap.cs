using Actors.Log.KeyValues;
using Actors.Operations;

namespace Actors.Tool;

/// <summary>The map of an application, through any of its nodes.</summary>
/// <param name="cluster">The cluster. It is disposed of with this.</param>
internal sealed class NodeMap(IClusterAccess cluster) : IMapAccess
{
    public async Task<MapItem?> FindAsync(string key, CancellationToken cancellationToken) =>
        // In ordinal order, a key comes before all others that begin with it.
        (await cluster.CallAsync(MapOperations.List, new(key, Limit: 1), cancellationToken)).Items.FirstOrDefault(item => item.Key == key);

    public Task<MapList> ListAsync(string prefix, CancellationToken cancellationToken) =>
        cluster.CallAsync(MapOperations.List, new(prefix, int.MaxValue), cancellationToken);

    public async Task WatchAsync(string prefix, long? after, Action<MapChange> tell, CancellationToken cancellationToken)
    {
        while (true)
            await cluster.AskAsync(FollowAsync, cancellationToken);

        // If the node dies, another one goes on. What was told by then is never half of a transaction.
        async Task<bool> FollowAsync(OperatorClient node)
        {
            var (together, isHeard) = (new List<MapChange>(), false);
            try
            {
                await foreach (var change in node.WatchMapAsync(prefix, after, cancellationToken))
                {
                    isHeard = true;
                    if (change is null)
                        continue;
                    together.Add(change);
                    if (change.After is null)
                        continue;
                    after = change.After;
                    together.ForEach(tell);
                    together.Clear();
                }
            }
            catch (UnreachableException) when (isHeard)
            {
                // It counts as a new search for a node: a watch may outlive all of them.
            }
            return isHeard ? true : throw new UnreachableException("The node ends the watch.");
        }
    }

    public Task<KeyValueResult> SetAsync(MapItem item, MapCondition condition, CancellationToken cancellationToken)
    {
        var id = Guid.NewGuid();
        return cluster.AskAsync(node => node.SetAsync(item, condition, id, cancellationToken), cancellationToken);
    }

    public Task<KeyValueResult> RemoveAsync(string key, long? version, CancellationToken cancellationToken)
    {
        var id = Guid.NewGuid();
        return cluster.AskAsync(node => node.RemoveAsync(key, version, id, cancellationToken), cancellationToken);
    }

    public ValueTask DisposeAsync()
    {
        cluster.Dispose();
        return ValueTask.CompletedTask;
    }
}
