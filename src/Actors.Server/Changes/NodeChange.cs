using Actors.ClusterClient.Direct;
using Actors.Protocol.Node.Identity;
using Actors.Server.Clustering;
using Actors.Server.Membership;
using Actors.Server.Transport;

namespace Actors.Server.Changes;

/// <summary>Has the cluster change one of its nodes: gets the next configuration decided, unless the present one is not settled or a node
/// is not as it must be.</summary>
/// <param name="reconfiguration">The configuration that this node is in.</param>
/// <param name="registers">The registers of the clustering.</param>
/// <param name="members">The present nodes.</param>
/// <param name="nodes">How those are that answer.</param>
/// <param name="othersMayBeDown">Whether to go on although another node does not vote.</param>
/// <param name="statusCommand">The command that shows the cluster, for messages.</param>
/// <param name="peers">Knows why a node does not answer.</param>
internal sealed class NodeChange(
    Reconfiguration reconfiguration,
    RetryingRegisters registers,
    ClusterMembers members,
    IReadOnlyList<NodeDescription> nodes,
    bool othersMayBeDown,
    string statusCommand,
    PeerClient peers
)
{
    private readonly ClusterConfiguration _present = reconfiguration.Present;
    private readonly NodeChecks _checks = new(members, nodes, othersMayBeDown, peers);

    private bool IsSingleNode => members.Nodes.Count == 1;

    /// <summary>Has the new stores of a node count in the place of those that it has lost.</summary>
    /// <param name="node">Its name.</param>
    /// <param name="address">Where its cluster transport is from now on; null if that does not change.</param>
    /// <returns>Why that is not done, with what to do; null if it is decided, by this call or before.</returns>
    /// <exception cref="ClusteringException">No quorum answers.</exception>
    public async Task<string?> ReplaceAsync(string node, NodeAddress? address, CancellationToken cancellationToken)
    {
        if (!members.Nodes.ContainsKey(node))
            return Unknown(node);
        if (IsSingleNode)
            return $"{node} is a cluster of one, so it has no node to inherit from. If its data is lost, restore a backup.";
        var heirs = await FindHeirsAsync([node], cancellationToken);
        var elsewhere = address?.ToString() is { } asked && asked != members.Nodes[node] ? asked : null;
        if (heirs.Contains(node))
            return elsewhere is null ? null : Unsettled(heirs);
        // It was replaced together with another node of its zone, which left its address as it was.
        if (elsewhere is not null && _present.GenerationOf(node) > 0 && _checks.Votes(node))
            return Unsettled(await FindHeirsAsync([], cancellationToken))
                ?? await DecideAsync(
                    _present.Moving(members, node, elsewhere),
                    next => next.Members?.Nodes.GetValueOrDefault(node) == elsewhere,
                    cancellationToken
                );
        var lost = _present.ReplacedWith(node, heirs.Where(_checks.IsLost));
        return Unsettled(heirs.Except(lost))
            ?? _checks.ProblemOfReplacement(node)
            ?? _checks.ProblemOfOthers(members.NodesInZoneOf(node))
            ?? await DecideAsync(
                elsewhere is null ? _present.Replacing([node, .. lost]) : _present.Replacing(members, node, elsewhere, lost),
                next => next.Replaced.Contains(node),
                cancellationToken
            );
    }

    /// <summary>Has a node vote that is none of the cluster yet.</summary>
    /// <param name="node">Its name.</param>
    /// <param name="address">Where its cluster transport is.</param>
    /// <param name="newcomer">How it is; null if it does not answer there.</param>
    /// <inheritdoc cref="ReplaceAsync" path="/returns|/exception"/>
    public async Task<string?> AddAsync(string node, NodeAddress address, NodeDescription? newcomer, CancellationToken cancellationToken)
    {
        if (members.Nodes.ContainsKey(node))
            return null;
        if (IsSingleNode)
            return SingleNode.Growth;
        return await FindOtherChangeAsync(cancellationToken)
            ?? _checks.ProblemOfNewcomer(node, address, newcomer, _present.Format)
            ?? _checks.ProblemOfOthers([node])
            ?? await DecideAsync(
                _present.Adding(members, node, address.ToString(), members.Zones is null ? null : newcomer!.Zone),
                next => next.Members?.Nodes.ContainsKey(node) == true,
                cancellationToken
            );
    }

    /// <summary>Has a node vote no more. It may be down.</summary>
    /// <inheritdoc cref="ReplaceAsync" path="/returns|/exception"/>
    public async Task<string?> RemoveAsync(string node, CancellationToken cancellationToken)
    {
        if (!members.Nodes.ContainsKey(node))
            return _present.Before?.Nodes.ContainsKey(node) == true ? null : Unknown(node);
        if (IsSingleNode)
            return $"{node} is the only node of the cluster.";
        return await FindOtherChangeAsync(cancellationToken)
            ?? members.Without(node).Problem()
            ?? _checks.ProblemOfHeirs(node)
            ?? _checks.ProblemOfOthers([node])
            ?? await DecideAsync(
                _present.Removing(members, node),
                next => next.Members?.Nodes.ContainsKey(node) == false,
                cancellationToken
            );
    }

    /// <summary>Has another number of nodes keep each register.</summary>
    /// <inheritdoc cref="ReplaceAsync" path="/returns|/exception"/>
    public async Task<string?> SetAcceptorsAsync(int acceptors, CancellationToken cancellationToken)
    {
        if (IsSingleNode)
            return acceptors == 1 ? null : SingleNode.Growth;
        if (acceptors is not (3 or 5))
            return $"A register has 3 or 5 acceptors, not {acceptors}.";
        if (members.Remaining == acceptors || (members.Remaining is null && members.Acceptors.Values.All(present => present == acceptors)))
            return null;
        return await FindOtherChangeAsync(cancellationToken)
            ?? (
                acceptors > members.Nodes.Count
                    ? $"{acceptors} acceptors need {acceptors} nodes, and there are {members.Nodes.Count}. Add nodes first."
                    : members.With(acceptors).Problem()
            )
            ?? _checks.ProblemOfOthers([])
            ?? await DecideAsync(
                _present.With(members, acceptors),
                next => next.Members is { } decided && (decided.Remaining ?? decided.Acceptors.Values.Max()) == acceptors,
                cancellationToken
            );
    }

    /// <summary>Begins a move to other zones. <see cref="AutomaticChanges"/> takes its steps.</summary>
    /// <param name="asked">The nodes that get another zone; null or empty for those that the nodes' settings name.</param>
    /// <inheritdoc cref="ReplaceAsync" path="/returns|/exception"/>
    public async Task<string?> SetZonesAsync(IReadOnlyDictionary<string, string>? asked, CancellationToken cancellationToken)
    {
        if (IsSingleNode)
            return SingleNode.Growth;
        var named = asked is { Count: > 0 } ? asked : NodeDescription.ZonesOf(nodes.Where(node => members.Nodes.ContainsKey(node.Node)));
        var zones = members.FinalZones.ToDictionary();
        foreach (var (node, zone) in named)
        {
            if (!members.Nodes.ContainsKey(node))
                return Unknown(node);
            if (ClusterLayout.ProblemOf(zone?.Trim() ?? "", "zone") is { } problem)
                return problem;
            zones[node] = ZoneRules.Normalize(zone)!;
        }
        if (named.Count > 0 && IsAsked(members) && (asked is { Count: > 0 } || _checks.ProblemOfMove() is null))
            return null;
        return await FindOtherChangeAsync(cancellationToken)
            ?? _checks.ProblemOfMove()
            ?? (
                named.Count == 0
                    ? "No node has a zone in its settings. Set Zone or --zone on each, or name the zones, as in n1=a n2=b n3=c."
                    : null
            )
            ?? members.ProblemOf(zones)
            ?? await DecideAsync(
                _present.Planning(members, zones),
                next => next.Members is { } decided && IsAsked(decided),
                cancellationToken
            );

        bool IsAsked(ClusterMembers decided) => (decided with { Zones = decided.FinalZones }).HasZones(zones);
    }

    private string Unknown(string node) => $"There is no node '{node}'. The nodes are {string.Join(", ", members.Nodes.Keys)}.";

    private Task<List<string>> FindHeirsAsync(string[] replaced, CancellationToken cancellationToken) =>
        reconfiguration.FindUnfinishedHeirsAsync(_present, registers, replaced, cancellationToken);

    private async Task<string?> FindOtherChangeAsync(CancellationToken cancellationToken) =>
        Unsettled(await FindHeirsAsync([], cancellationToken))
        ?? (
            members.Remaining is { } remaining
                ? $"Another change is under way: each register is about to have {remaining} acceptors. That waits until all nodes vote."
            : members.PlannedZones is not null
                ? "Another change is under way: the nodes move to their zones. Each step waits until all nodes vote."
            : null
        );

    private string? Unsettled(IEnumerable<string> heirs) =>
        heirs.FirstOrDefault() is not { } heir
            ? null
            : $"Another change is under way: {heir} has not inherited everything yet. Retry once the status shows that it has: "
                + statusCommand;

    private async Task<string?> DecideAsync(
        ClusterConfiguration next,
        Predicate<ClusterConfiguration> isAsked,
        CancellationToken cancellationToken
    )
    {
        var decided = ClusterConfiguration.Decode(
            (await registers.ProposeAsync(NodeKeys.Configuration(next.Epoch), next.Proposal, cancellationToken)).Value
        );
        // What the caller asks this node next is answered in that configuration.
        await reconfiguration.MoveToAsync(decided, cancellationToken);
        return isAsked(decided) ? null : $"Another change was decided first. Retry once the status shows that it is done: {statusCommand}";
    }
}
