using Actors.Infrastructure;
using Actors.Operations;
using Actors.Protocol.Node.Identity;
using Actors.Server.Node;
using Actors.Server.Transport;

namespace Actors.Server.Problems;

/// <summary>The problems that a status shows by itself, also of nodes whose silo does not run.</summary>
internal static class NodeProblems
{
    /// <param name="nodes">All nodes, also one that was removed and still runs.</param>
    /// <param name="down">The nodes of the layout that do not vote.</param>
    /// <param name="survey">The layouts.</param>
    /// <param name="probes">Why nodes that claim to vote are down.</param>
    /// <param name="outage">Has the advice for the other nodes that are down.</param>
    /// <param name="views">What the acceptors answer.</param>
    public static IReadOnlyList<ClusterProblem> Of(
        IEnumerable<NodeStatus> nodes,
        IReadOnlyCollection<string> down,
        ClusterSurvey survey,
        ProbeVerdict probes,
        Outage outage,
        IReadOnlyList<NodeView> views
    )
    {
        var now = DateTimeOffset.UtcNow;
        // A node that cannot sync still claims to vote. One that fails other probes keeps its open connections.
        var unable = views
            .Where(view => view is not { Answers: true, Problem: null })
            .Select(view => view.Node)
            .Union(from faulty in probes.Faulty where faulty.Value.Part == ProbeFault.Disk select faulty.Key);
        Finding?[] ofStorage =
        [
            survey.Registers.SpareWithout([.. unable]) < 0 ? outage.NoQuorum() : null,
            ClusterRoom.WhyNot(views) is { } full ? new(ProblemNames.WritesRefused, "the cluster", full, DiskReserve.Remedy) : null,
        ];
        Finding?[] ofCluster = [.. new ZoneProblems(survey, down).Find(), Fragile(survey), .. BackupProblems.Find(survey, now)];
        return
        [
            .. from finding in ofStorage.OfType<Finding>() select ProblemReport.ProblemOf(finding, now),
            .. from node in nodes
            where !node.Votes
            let finding = probes.Faulty.TryGetValue(node.Name, out var fault) ? Faulty(node, fault) : outage.NotVoting(node)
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
            (ofRegisters ? "To survive a zone, spread the nodes evenly over three zones, and run 'actors zones'. " : "")
                + $"To tolerate two nodes down, {(count == 4 ? "add a fifth node, and " : "")}run: actors acceptors 5",
            survey.Since
        );
    }
}
