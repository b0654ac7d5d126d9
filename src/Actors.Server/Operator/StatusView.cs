using Actors.Operations;
using Actors.Protocol.Node.Identity;
using Actors.Server.Problems;
using Actors.Server.Repairs;
using Actors.Server.Transport;

namespace Actors.Server.Operator;

/// <summary>Puts together what a node has heard of all nodes, over two paths. <see cref="ClusterProblems"/> adds the problems
/// that silos tell.</summary>
internal static class StatusView
{
    /// <param name="clusterId">The id of the cluster.</param>
    /// <param name="layout">The nodes and acceptors of the registers.</param>
    /// <param name="views">What the acceptors answer over the path of decisions: a node that does not answer there does not vote.</param>
    /// <param name="statuses">What the nodes answer over the cluster transport, where one can say why it does not vote.</param>
    /// <param name="guests">The names of the silos that are no nodes.</param>
    /// <param name="configured">The addresses of nodes as this process is configured with them, for those that it cannot ask.</param>
    public static ClusterStatus Of(
        string clusterId,
        ClusterLayout layout,
        IReadOnlyList<NodeView> views,
        IReadOnlyList<MembershipNodeStatus> statuses,
        IReadOnlyList<string> guests,
        IReadOnlyDictionary<string, string>? configured = null
    )
    {
        var (quorums, shown) = (layout.Quorums, statuses.ToDictionary(node => node.Node));
        // If no silo serves here yet, the other path is the only one.
        if (views.All(view => !view.Answers))
            views =
            [
                .. views.Select(view =>
                    shown.GetValueOrDefault(view.Node) is { } node ? view with { Answers = node.Answers, Problem = node.Problem } : view
                ),
            ];
        // A node that was removed votes no more, and runs until it is stopped.
        var removed = shown.Values.ExceptBy(views.Select(view => view.Node), node => node.Node);
        var epoch = shown.Values.Max(node => node.Epoch) ?? 0;
        var survey = new ClusterSurvey(layout, shown);
        // A store of the membership that refuses is missing elsewhere.
        string[] missing = [.. views.Where(view => view is not { Answers: true, Problem: null }).Select(view => view.Node)];
        var nodes = views
            .Concat(removed.Select(node => new NodeView(node.Node, Answers: false, node.Problem, null, null)))
            .OrderBy(view => view.Node, StringComparer.Ordinal)
            .Select(view => Placed(Of(view, shown.GetValueOrDefault(view.Node), configured?.GetValueOrDefault(view.Node)), survey))
            .ToList();
        var probes = new ProbeVerdict(
            nodes.Where(node => node.Votes).ToDictionary(node => node.Name, node => shown.GetValueOrDefault(node.Name)?.Details)
        );
        nodes = nodes.ConvertAll(node =>
            probes.Faulty.TryGetValue(node.Name, out var fault)
                ? node with
                {
                    State = NodeState.Refusing,
                    Problem = fault.Detail,
                    VotesSince = null,
                }
                : node
        );
        string[] down = [.. survey.Layout.Nodes.Except(from node in nodes where node.Votes select node.Name)];
        var survival = survey.SurvivalWithout([.. down.Union(probes.Unknown)]);
        string[] earlier = [.. shown.Values.SelectMany(node => node.Details?.Earlier ?? []).Distinct().Order(StringComparer.Ordinal)];
        string[] earlierGuests = [.. earlier.Except(layout.Nodes)];
        var outage = new Outage(nodes, survey);
        return new()
        {
            Problems = NodeProblems.Of(nodes, down, survey, probes, outage, views),
            Version = NodeDetails.ThisVersion,
            ClusterId = clusterId,
            Acceptors = quorums.Acceptors,
            ClassicQuorum = quorums.Classic,
            FastQuorum = quorums.Fast,
            Epoch = epoch,
            Settled =
                quorums.Remaining is null
                && shown.Values.All(node => node.Configuration?.Members?.PlannedZones is null)
                && views.All(view =>
                    shown.GetValueOrDefault(view.Node) is { Problem: null, HasInherited: true } node && node.Epoch == epoch
                ),
            Format = shown.Values.Max(node => node.Format) ?? FormatRange.Present.Min,
            Decides = survey.Registers.SpareWithout(missing) >= 0,
            Survives = new()
            {
                Nodes = survival.Nodes,
                Zones = survival.Zones,
                AnyZone = survival.AnyZone,
            },
            LastBackup = survey.Backups.ToStatus(),
            Nodes = nodes.ConvertAll(outage.Shown),
            Guests = guests,
            EarlierGuests = earlierGuests,
            EarlierClients = ClientReport.NamesOf(shown.Values.Select(node => node.Details?.Clients), earlierGuests.Length > 0),
            AwaitsApplicationUntil = shown
                .Values.Where(node => node.Format < node.Formats?.Max)
                .Min(node => node.Details?.AwaitsApplicationUntil),
            BeganWithThisRelease =
                earlier is [] && shown.Values.Any(node => node.Configuration?.SetUpWith > FormatRange.LastRelease.Format),
        };
    }

    /// <param name="view">The answer of its acceptors.</param>
    /// <param name="status">Its answer over the cluster transport, which needs no silo; null if no node could ask.</param>
    /// <param name="configured">Its address in the configuration of this process; null if that has none.</param>
    internal static NodeStatus Of(NodeView view, MembershipNodeStatus? status, string? configured)
    {
        var problem =
            status is { Answers: true } ? ProblemOf(view, status)
            : view.Answers ? view.Problem
            : status?.Problem ?? view.Problem;
        var answers = view.Answers || status is { Answers: true };
        return new()
        {
            Name = view.Node,
            Address = configured ?? status?.Address,
            State =
                !answers ? NodeState.Silent
                : problem is null ? NodeState.Voting
                : NodeState.Refusing,
            Answers = answers,
            Problem = problem,
            Incarnation = view.Incarnation,
            StoreId = view.StoreId,
            Inherits = status?.Inherits,
            LatestFormat = status?.Formats?.Max,
            VotesSince = problem is null ? status?.Details?.VotesSince : null,
            Decided = status?.Details?.Decided,
            StoreBytes = status?.Details?.StoreBytes,
            VerifiedAt = status?.Details?.Scrub?.VerifiedAt,
            BackgroundJobs = status?.Details?.Jobs,
            FreeBytes = status?.Details?.FreeBytes,
            Version = status?.Details?.Version,
        };
    }

    private static NodeStatus Placed(NodeStatus node, ClusterSurvey survey) =>
        node with
        {
            Sync = SyncOf(node, survey),
            Zone = survey.Layout.ZoneOf(node.Name),
            PlannedZone = survey.PlannedZones?.GetValueOrDefault(node.Name),
            Share = survey.ShareByNode.TryGetValue(node.Name, out var share) ? Math.Round(share, 3) : null,
        };

    /// <summary>A node that was cut off has an old report, and a restarted node has none. So all nodes must agree.</summary>
    private static NodeSync? SyncOf(NodeStatus node, ClusterSurvey survey)
    {
        var reports = survey.Layout.Nodes.Select(BehindAt).OfType<IReadOnlyDictionary<string, NodeSync>>().ToList();
        if (reports is [] || survey.Layout.IndexOf(node.Name) < 0)
            return null;
        return reports.Find(report => report.ContainsKey(node.Name))?[node.Name]
            ?? (node.Votes && BehindAt(node.Name) is not null ? new() { InSync = true, WritesBehind = 0 } : SyncHealth.NotCompared);

        IReadOnlyDictionary<string, NodeSync>? BehindAt(string name) => survey.Statuses.GetValueOrDefault(name)?.Details?.Behind;
    }

    /// <summary>A node has two stores, and votes with both: for the registers and for the membership.</summary>
    private static string? ProblemOf(NodeView view, MembershipNodeStatus status) =>
        !view.Answers
            ? status.Problem
                ?? (
                    status.Stores?.Contains(StoreIds.Registers) == false
                        ? $"The node runs without the store '{StoreIds.Registers}'. Start it with {StoreKinds.Remedy}."
                        : $"The node is up, but its silo does not answer: {view.Problem}"
                )
            : view.Problem ?? (status.Problem is { } refusal ? $"The node's membership store: {refusal}" : null);
}
