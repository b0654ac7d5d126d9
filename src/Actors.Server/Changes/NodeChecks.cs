using Actors.ClusterClient.Direct;
using Actors.Protocol.Node.Identity;
using Actors.Server.Transport;

namespace Actors.Server.Changes;

/// <summary>Checks that the nodes are as a <see cref="NodeChange"/> needs them. Each refusal says what to do.</summary>
/// <param name="members">The present nodes.</param>
/// <param name="nodes">How those are that answer.</param>
/// <param name="othersMayBeDown">Whether to go on although another node does not vote.</param>
/// <param name="peers">Knows why a node does not answer.</param>
internal sealed class NodeChecks(ClusterMembers members, IReadOnlyList<NodeDescription> nodes, bool othersMayBeDown, PeerClient peers)
{
    private readonly StoreKinds _kinds = new(
        nodes
            .Where(node => members.Nodes.ContainsKey(node.Node) && node.Stores is not null)
            .Where(node => node.NotVotingReason is null || node.IsPaused)
            .ToDictionary(node => node.Node, node => node.Stores!)
    );

    /// <summary>Why the stores of a node cannot take the place of lost ones; null if they can.</summary>
    public string? ProblemOfReplacement(string node)
    {
        var found = nodes.FirstOrDefault(description => description.Node == node);
        if (found is null)
            return $"{peers.SilenceOf(node)}. Start it with an empty data directory first; then retry.";
        if (found.NotVotingReason is null)
            return $"{node} votes: its stores are not lost.";
        return found.IsFresh
            ? ProblemOfHeir(found)
            : $"The stores of {node} are not new. If the node is starting or waits for other nodes, keep its data and wait. Only if its "
                + "stores are damaged, incomplete or outdated, stop the node, move its data directory aside, start the node, and retry. "
                + $"{node} does not vote: {found.NotVotingReason}";
    }

    /// <summary>Why a node cannot be added to a cluster that works in a format; null if it can.</summary>
    public string? ProblemOfNewcomer(string node, NodeAddress address, NodeDescription? newcomer, int format)
    {
        if (newcomer is null)
            return $"{peers.SilenceOf(node, $"{node} at {address}")}. Start it with an empty data directory and --join first; then retry.";
        if (newcomer.Cluster.ClusterId != nodes[0].Cluster.ClusterId)
            return $"{node} is configured for the cluster '{newcomer.Cluster.ClusterId}', and this is '{nodes[0].Cluster.ClusterId}'.";
        if (!newcomer.IsFresh)
            return $"The stores of {node} were used before. Stop it, delete its data directory, start it with --join, and retry.";
        if (members.Zones is not null && newcomer.Zone is null)
            return $"{node} names no zone, and this cluster has zones: "
                + $"{string.Join(", ", members.Zones.Values.Distinct().Order(StringComparer.Ordinal))}. Start it with Zone or --zone, "
                + "and retry.";
        return newcomer.IsTooOld ? FormatRange.TooOld(node) : newcomer.Formats!.RefusalOfStored(format) ?? ProblemOfHeir(newcomer);
    }

    /// <summary>Why the removal of a node could never settle; null if it can.</summary>
    public string? ProblemOfHeirs(string node) =>
        members.SilentHeirsOf(node, Silent([])) is [_, ..] silent
            ? $"{DoNotVote(silent)} The nodes of zone {members.ZoneOf(node)} inherit what {node} holds, so bring them back "
                + "or replace them first."
            : null;

    /// <summary>Why a move to zones cannot begin; null if all nodes vote.</summary>
    public string? ProblemOfMove() =>
        Silent([]) is [_, ..] silent ? $"{DoNotVote(silent)} A move to zones needs all nodes." : _kinds.ProblemOfOthers([]);

    /// <summary>Whether a node answers, and votes.</summary>
    public bool Votes(string node) => !Silent([]).Contains(node);

    /// <summary>Whether the stores of a node count as lost: it has new ones, or it is silent and the operator accepts that.</summary>
    public bool IsLost(string node) => ProblemOfReplacement(node) is null || (othersMayBeDown && nodes.All(other => other.Node != node));

    /// <summary>Why nodes that a change does not concern stop it; null if they vote with all stores, or may be down.</summary>
    public string? ProblemOfOthers(string[] except) =>
        othersMayBeDown ? null
        : Silent(except) is [_, ..] silent
            ? $"{DoNotVote(silent)} Bring all nodes back first: nodes inherit from each other during the change, and if the disk of "
                + "another one is lost too, what only the lost stores held is lost permanently."
        : _kinds.ProblemOfOthers(except);

    /// <summary>An heir must apply its sources' purges, or it retries without end. One node that cannot purge prevents them.</summary>
    private string? ProblemOfHeir(NodeDescription heir) =>
        heir.Details?.CanPurge is false && Others([heir.Node]).All(other => other.Details?.CanPurge is true)
            ? $"The store of {heir.Node} cannot purge cleared states, which this cluster does, so the node could not inherit. "
                + $"Start {heir.Node} with an empty RocksDbRegisterStore, and retry."
            : _kinds.ProblemOfHeir(heir.Node, heir.Stores);

    /// <summary>The nodes that do not vote, or that other nodes cannot reach.</summary>
    private List<string> Silent(string[] except) => [.. members.Nodes.Keys.Except(except).Except(ProbeVerdict.SoundAmong(Others(except)))];

    private IEnumerable<NodeDescription> Others(string[] except) =>
        nodes.Where(node => members.Nodes.ContainsKey(node.Node)).ExceptBy(except, node => node.Node);

    private static string DoNotVote(List<string> silent) => $"{string.Join(", ", silent)} {(silent.Count == 1 ? "does" : "do")} not vote.";
}
