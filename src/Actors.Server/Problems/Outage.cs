using Actors.Infrastructure;
using Actors.Operations;

namespace Actors.Server.Problems;

/// <summary>Finds the next step for nodes that do not vote, from the state of all nodes. A step that gives up data comes last.</summary>
internal sealed class Outage
{
    private const string Restore = "Run: actors restore BACKUP";

    private readonly ClusterSurvey _survey;
    private readonly Dictionary<string, NodeFault> _faults;

    /// <summary>The nodes of the layout that do not vote.</summary>
    private readonly string[] _down;

    /// <summary>Whether too few stores are left to fill the lost ones.</summary>
    private readonly bool _isMajorityLost;

    public Outage(IEnumerable<NodeStatus> nodes, ClusterSurvey survey)
    {
        _survey = survey;
        _faults = nodes
            .Where(node => !node.Votes)
            .ToDictionary(node => node.Name, node => NodeFault.Of(node, survey.Statuses.GetValueOrDefault(node.Name)?.IsFresh == true));
        _down = [.. survey.Layout.Nodes.Where(_faults.ContainsKey)];
        // The new store of a replaced node is no source until it has everything.
        var unfilled = Down(FaultKind.Inherits).Intersect(survey.Configuration?.Replaced ?? []);
        _isMajorityLost = Lost is not [] && !survey.Layout.Covers(survey.Layout.Nodes.Except(Lost).Except(unfilled));
    }

    private string[] Lost => Array.FindAll(_down, node => _faults[node].IsLoss);

    /// <summary>The problem of a cluster without a quorum.</summary>
    public Finding NoQuorum()
    {
        var (layout, lost) = (_survey.Layout, Lost);
        var losses = lost is [] ? "" : $" {Amounts.OfNames(lost)} {(lost is [_] ? "has lost its store" : "have lost their stores")}.";
        return new(
            ProblemNames.NoQuorum,
            "the cluster",
            $"Reads and writes fail. A register needs {layout.Quorums.Classic} of its {layout.Quorums.Acceptors} nodes, and "
                + $"{layout.Nodes.Count - _down.Length} of {layout.Nodes.Count} nodes can vote.{losses}",
            _isMajorityLost ? Recovery()
                : Down(FaultKind.AwaitsBackup) is not [] && Down(FaultKind.Silent) is [] ? Restore
                : $"{Revival()} Only if a majority of the disks is lost, see \"A majority is lost\" in docs/recovery.md.",
            _down.Select(SinceOf).Max()
        );
    }

    /// <summary>The problem of a node that does not vote.</summary>
    public Finding NotVoting(NodeStatus node) =>
        new(ProblemNames.NodeNotVoting, node.Name, _faults[node.Name].Detail, RemedyOf(node), SinceOf(node.Name));

    /// <summary>A node with its cause, and without the copies of any node's own advice in other texts.</summary>
    public NodeStatus Shown(NodeStatus node)
    {
        var fault = _faults.GetValueOrDefault(node.Name);
        return node with
        {
            Cause = fault?.Detail ?? node.Cause,
            Sync = node.Sync is { Detail: { } detail } sync
                ? sync with
                {
                    Detail = fault is null ? NodeFault.WithoutAdvice(detail) : "The node does not vote.",
                }
                : node.Sync,
            BackgroundJobs = node.BackgroundJobs?.Select(WithoutAdvice).ToList(),
        };
    }

    private static BackgroundJobStatus WithoutAdvice(BackgroundJobStatus job) =>
        job.LastError is { } error ? job with { LastError = NodeFault.WithoutAdvice(error) } : job;

    private static string Start(IReadOnlyList<string> silent) => $"Start {Amounts.OfNames(silent)}, or repair the network.";

    private string RemedyOf(NodeStatus node)
    {
        var (name, fault, silent) = (node.Name, _faults[node.Name], Down(FaultKind.Silent));
        return fault.Kind switch
        {
            _ when _isMajorityLost && (fault.IsLoss || fault.Kind is FaultKind.Inherits or FaultKind.Starting) =>
                "No node can be replaced without a majority. Keep the data directory, and follow the advice of no-quorum.",
            FaultKind.Silent when Hinder(name) is [] =>
                $"{Start([name])} Only if its disk is lost, start {name} with an empty data directory, and run: actors replace {name}",
            FaultKind.Silent => Start([name]),
            FaultKind.Starting or FaultKind.Inherits when silent is not [] => $"The node may wait for other nodes. {Start(silent)}",
            FaultKind.Inherits => "Wait until the node has copied all its data, and stop no other node meanwhile.",
            FaultKind.AwaitsBackup => Restore,
            FaultKind.LacksStore => $"Start {name} with AddWriteOnce or UseWriteOnce, and with its own data directory.",
            FaultKind.Disk => "Check the node's disk, and stop no other node meanwhile. The node resumes by itself.",
            _ when fault.IsLoss => Replacement(node, fault.Kind),
            _ => "If that lasts, see \"A node does not vote\" in docs/recovery.md.",
        };
    }

    private string Replacement(NodeStatus node, FaultKind kind)
    {
        var (name, hinder) = (node.Name, Hinder(node.Name));
        if (hinder.Except(Lost).Union(Down(FaultKind.Inherits)).ToList() is [_, ..] awaited)
            return $"Keep the data directory. {name} cannot be replaced before the problem of {Amounts.OfNames(awaited)} is resolved.";
        // The nodes that vote hold everything, and the other lost nodes can never come back.
        var replace = $"actors replace {name}{(hinder is [] ? "" : " --others-may-be-down")}";
        var rebuild = $"stop {name}, move its data directory aside, start {name}, and run: {replace}";
        return kind switch
        {
            FaultKind.Empty => $"If you still have the disk of {name}, start the node with that disk. Otherwise run: "
                + $"{replace}{(node.Address is { } address ? $" --node {ShellText.Quote(address)}" : "")}",
            FaultKind.WrongStore => $"Start {name} with the store that it last used. If that store is lost, {rebuild}",
            _ => $"Rebuild the node from the others: {rebuild}",
        };
    }

    private string Revival() =>
        Down(FaultKind.Silent) is [_, ..] silent ? Start(silent)
        : Down(FaultKind.Other, FaultKind.Disk, FaultKind.LacksStore) is [_, ..] refusing
            ? $"Resolve the problem of {Amounts.OfNames(refusing)}, listed below."
        : "Wait until the nodes have started, and have copied their data.";

    private string Recovery()
    {
        var findable = Down(FaultKind.Empty, FaultKind.WrongStore);
        var first = findable is []
            ? "Too few stores are intact:"
            : $"If you still have the last disk of {string.Join(" or ", findable)}, start that node with that disk. Otherwise";
        string[] left = [.. _survey.Layout.Nodes.Except(Down(FaultKind.Empty))];
        return left is []
            ? $"{first} start a new cluster with the option Restore, and run: actors restore BACKUP"
            : $"{first} stop all nodes, read \"A majority is lost\" in docs/recovery.md, and save what is left on {Amounts.OfNames(left)} "
                + "for a restore into a new cluster: "
                + $"actors recover FILE {string.Join(' ', left.Select(node => $"--from DATA_OF_{node}"))} --accept-data-loss";
    }

    /// <summary>The nodes whose absence makes the cluster refuse to replace a node. Those of its own zone may be down.</summary>
    private string[] Hinder(string node) =>
        Array.FindAll(_down, other => other != node && !(_survey.Layout.ZoneOf(node) is { } zone && zone == _survey.Layout.ZoneOf(other)));

    private string[] Down(params FaultKind[] kinds) => Array.FindAll(_down, node => kinds.Contains(_faults[node].Kind));

    private DateTimeOffset? SinceOf(string node) =>
        _survey.Statuses.GetValueOrDefault(node) is { } status ? status.Details?.RefusesSince ?? status.LastAlive : null;
}
