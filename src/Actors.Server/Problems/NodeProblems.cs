using Actors.Infrastructure;
using Actors.Operations;
using Actors.Protocol.Node.Identity;
using Actors.Server.Transport;
using Actors.Storage.RocksDb;

namespace Actors.Server.Problems;

/// <summary>The problems that a status shows by itself, also of nodes whose silo does not run.</summary>
internal static class NodeProblems
{
    /// <param name="nodes">All nodes, also one that was removed and still runs.</param>
    /// <param name="down">The nodes of the layout that do not vote.</param>
    /// <param name="survey">The layouts.</param>
    /// <param name="probes">Why nodes that claim to vote are down.</param>
    public static IReadOnlyList<ClusterProblem> Of(
        IEnumerable<NodeStatus> nodes,
        IReadOnlyCollection<string> down,
        ClusterSurvey survey,
        ProbeVerdict probes
    )
    {
        var now = DateTimeOffset.UtcNow;
        Finding?[] ofCluster = [.. new ZoneProblems(survey, down).Find(), Fragile(survey), .. BackupProblems.Find(survey, now)];
        return
        [
            .. from node in nodes
            where !node.Votes
            let finding = probes.Faulty.TryGetValue(node.Name, out var fault)
                ? Faulty(node, fault)
                : NotVoting(node, survey.Statuses.GetValueOrDefault(node.Name))
            select ProblemReport.ProblemOf(finding, now, node.Name),
            .. from finding in ofCluster.OfType<Finding>() select ProblemReport.ProblemOf(finding, now),
        ];
    }

    private static Finding Faulty(NodeStatus node, ProbeFault fault) =>
        new(
            fault.Part == ProbeFault.Disk ? ProblemNames.NodeNotVoting : ProblemNames.NodeUnreachable,
            node.Name,
            fault.Detail,
            fault.Remedy,
            fault.Since
        );

    private static Finding NotVoting(NodeStatus node, MembershipNodeStatus? status) =>
        new(
            ProblemNames.NodeNotVoting,
            node.Name,
            node.Inherits is { } inherits ? $"The node {inherits}".TrimEnd('.') + '.' : node.Problem ?? "The node does not answer.",
            node.Inherits is not null ? "Wait until the node has copied all its data, and stop no other node meanwhile."
                : StoreAdvice.ReportsDamage(node.Problem) ? "See \"A store is damaged\" in docs/recovery.md."
                : node.Answers ? "If that lasts, see \"A node does not vote\" in docs/recovery.md."
                : "Start the node, or check the network. If its disk is lost, start it on an empty disk, then run 'actors replace "
                    + $"{node.Name}'.",
            status?.Details?.RefusesSince ?? status?.LastAlive
        );

    /// <summary>A layout that tolerates no failure, or fewer than it seems. The membership has acceptors of its own, and some clusters
    /// were set up with three of them beside five of the registers. Three acceptors are enough for a cluster with zones.</summary>
    private static Finding? Fragile(ClusterSurvey survey)
    {
        var (count, ofRegisters) = (survey.Layout.Nodes.Count, survey.Layout.Quorums.Acceptors == 3);
        if (survey.Layout.Nodes is [var only])
            return new(
                ProblemNames.SingleNode,
                only,
                $"This node is the whole cluster. {SingleNode.Limits}",
                SingleNode.Growth,
                survey.Since
            );
        if (count <= 3 || (ofRegisters ? survey.FinalZones.Count > 0 : survey.Membership.Layout.Quorums.Acceptors > 3))
            return null;
        return new(
            ProblemNames.LayoutFragile,
            $"{count} nodes with 3 acceptors",
            ofRegisters
                ? "One node may be down, as in a cluster of three. Any two nodes down stop nearly everything, because each log needs "
                    + "registers on both of them."
                : "Each version of the membership has 3 acceptors. With two nodes down, silos may be unable to join or leave.",
            (count == 4 ? "To tolerate two, add a fifth node, and run 'actors acceptors 5'." : "To tolerate two, run 'actors acceptors 5'.")
                + (ofRegisters ? " To survive a zone, spread the nodes evenly over three zones, and run 'actors zones'." : ""),
            survey.Since
        );
    }
}
