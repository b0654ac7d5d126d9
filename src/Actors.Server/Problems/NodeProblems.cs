using Actors.Infrastructure;
using Actors.Operations;
using Actors.Protocol.Node.Identity;
using Actors.Server.Transport;

namespace Actors.Server.Problems;

/// <summary>The problems that a status shows by itself, also of nodes whose silo does not run.</summary>
internal static class NodeProblems
{
    /// <param name="nodes">All nodes, also one that was removed and still runs.</param>
    /// <param name="layout">The nodes and acceptors of the registers.</param>
    /// <param name="statuses">What the nodes answer over the cluster transport, by name.</param>
    public static IReadOnlyList<ClusterProblem> Of(
        IEnumerable<NodeStatus> nodes,
        ClusterLayout layout,
        IReadOnlyDictionary<string, MembershipNodeStatus> statuses
    )
    {
        var now = DateTimeOffset.UtcNow;
        return
        [
            .. from node in nodes
            where !node.Votes
            select ProblemReport.ProblemOf(NotVoting(node, statuses.GetValueOrDefault(node.Name)), now, node.Name),
            .. Fragile(layout, statuses.Values) is { } fragile ? new[] { ProblemReport.ProblemOf(fragile, now) } : [],
        ];
    }

    private static Finding NotVoting(NodeStatus node, MembershipNodeStatus? status) =>
        new(
            ProblemNames.NodeNotVoting,
            node.Name,
            node.Inherits is { } inherits ? $"It {inherits}".TrimEnd('.') + '.' : node.Problem ?? "It does not answer.",
            node.Inherits is not null ? "Wait until it has everything, and stop no other node meanwhile."
                : node.Answers ? "If that lasts, see \"A node does not vote\" in docs/recovery.md."
                : $"Start it, or check the network. If its disk is lost, start it on an empty one, then run 'actors replace {node.Name}'.",
            status?.Details?.RefusesSince ?? status?.LastAlive
        );

    /// <summary>A layout that tolerates no failure, or fewer than it seems. The membership has acceptors of its own, and some clusters
    /// were set up with three of them beside five of the registers.</summary>
    private static Finding? Fragile(ClusterLayout layout, IEnumerable<MembershipNodeStatus> statuses)
    {
        var details = statuses.Select(status => status.Details).OfType<NodeDetails>().ToList();
        var (count, ofRegisters) = (layout.Nodes.Count, layout.Quorums.Acceptors == 3);
        if (layout.Nodes is [var only])
            return new(
                ProblemNames.SingleNode,
                only,
                $"This node is the whole cluster. {SingleNode.Limits}",
                SingleNode.Growth,
                details.Min(node => node.EpochSince)
            );
        if (count <= 3 || !(ofRegisters || details.Any(node => node.MembershipAcceptors == 3)))
            return null;
        return new(
            ProblemNames.LayoutFragile,
            $"{count} nodes with 3 acceptors",
            ofRegisters
                ? "One node may be down, as in a cluster of three. Any two nodes down stop nearly everything, because each log needs "
                    + "registers on both of them."
                : "Each version of the membership has 3 acceptors. With two nodes down, silos may be unable to join or leave.",
            count == 4 ? "To tolerate two, add a fifth node, and run 'actors acceptors 5'." : "To tolerate two, run 'actors acceptors 5'.",
            details.Min(node => node.EpochSince)
        );
    }
}
