using Actors.Operations;

namespace Actors.Tool;

/// <summary>In the middle of an upgrade, only the upgraded nodes know all that the next format waits for, and can hold it.</summary>
internal static class LatestNode
{
    private static readonly TimeSpan OthersMax = TimeSpan.FromSeconds(10);

    /// <summary>An upgraded node with its status; any node if none of those answers.</summary>
    /// <exception cref="UnreachableException">No node answers.</exception>
    public static async Task<(OperatorClient Node, ClusterStatus Status)> FindAsync(
        IClusterAccess cluster,
        CancellationToken cancellationToken
    )
    {
        var status = await cluster.AskAsync(node => node.GetStatusAsync(cancellationToken), cancellationToken);
        var nodes = await cluster.FindAsync(cancellationToken);
        if (!status.IsFromEarlierNode)
            return (nodes[0], status);
        using var late = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        late.CancelAfter(OthersMax);
        var others = nodes.Skip(1).Select(async node => (Node: node, Status: await node.GetStatusAsync(late.Token)));
        await foreach (var answer in Task.WhenEach(others))
            if (answer.IsCompletedSuccessfully && await answer is { Status.IsFromEarlierNode: false } found)
                return found;
        cancellationToken.ThrowIfCancellationRequested();
        return (nodes[0], status);
    }
}
