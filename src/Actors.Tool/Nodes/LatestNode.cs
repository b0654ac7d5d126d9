using Actors.Operations;

namespace Actors.Tool;

/// <summary>Finds the node that knows the most. In the middle of an upgrade, only the upgraded nodes understand all reports, and can hold
/// the next format. A node that is cut off sees no quorum, although the other nodes have one.</summary>
internal static class LatestNode
{
    /// <summary>In an outage, the other nodes may all hang.</summary>
    private static readonly TimeSpan GreetingMax = TimeSpan.FromSeconds(3);

    /// <summary>A node with its status: one with a quorum, and then an upgraded one, if such a node answers.</summary>
    /// <exception cref="UnreachableException">No node answers.</exception>
    public static async Task<(OperatorClient Node, ClusterStatus Status)> FindAsync(
        IClusterAccess cluster,
        CancellationToken cancellationToken
    )
    {
        var status = await cluster.AskAsync(node => node.GetStatusAsync(cancellationToken), cancellationToken);
        var nodes = await cluster.FindAsync(cancellationToken);
        var best = (Node: nodes[0], Status: status);
        if (IsBest(status))
            return best;
        using var found = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        await foreach (var asked in Task.WhenEach(nodes.Skip(1).Select(node => AskAsync(node, found.Token))))
        {
            if (asked.IsCompletedSuccessfully && await asked is var other && RankOf(other.Status).CompareTo(RankOf(best.Status)) > 0)
                best = other;
            if (IsBest(best.Status))
                break;
        }
        await found.CancelAsync();
        cancellationToken.ThrowIfCancellationRequested();
        return best;
    }

    private static bool IsBest(ClusterStatus status) => RankOf(status) == (true, true);

    private static (bool, bool) RankOf(ClusterStatus status) => (status.Decides, !status.IsFromEarlierNode);

    private static async Task<(OperatorClient Node, ClusterStatus Status)> AskAsync(OperatorClient node, CancellationToken token)
    {
        using var late = CancellationTokenSource.CreateLinkedTokenSource(token);
        late.CancelAfter(GreetingMax);
        await node.GreetAsync(late.Token);
        return (node, await node.GetStatusAsync(token));
    }
}
