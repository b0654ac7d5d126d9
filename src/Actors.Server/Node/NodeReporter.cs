using System.Collections.Concurrent;
using Actors.Protocol.Node.Identity;
using Actors.Server.Changes;
using Actors.Server.Membership;
using Actors.Server.Transport;

namespace Actors.Server.Node;

/// <summary>Describes this node to other nodes and to operators, and collects the descriptions of the other nodes.</summary>
internal sealed class NodeReporter(
    MembershipSettings settings,
    KnownCluster cluster,
    MembershipStore store,
    VotingState voting,
    MembershipPaxos paxos,
    ShutdownBarrier barrier,
    Heartbeats heartbeats,
    ClientWatch clients,
    ApplicationWait application,
    LastBackup backup
)
{
    private readonly ConcurrentDictionary<string, DateTimeOffset> _lastAlive = new();
    private readonly Lock _lock = new();
    private DateTimeOffset? _refusesSince = settings.Time.GetUtcNow();

    /// <summary>Tells of this node's scrubs.</summary>
    public Func<ScrubReport?> FindScrub { get; set; } = () => null;

    /// <summary>Tells of this node's probes.</summary>
    public Func<ProbeReport?> FindProbes { get; set; } = () => null;

    /// <summary>Tells of the acceptors of the application's registers; null while they do not run.</summary>
    public Func<NodeView?> FindAcceptors { get; set; } = () => null;

    /// <summary>The membership's store keeps voting beside a damaged, stale or full store of registers. A change of nodes must not count on
    /// such a node, because no heir can read its data.</summary>
    private string? NotVotingReason => paxos.NotVotingReason ?? cluster.Reconfiguration.Stores.Find(StoreIds.Registers)?.StoreProblem;

    /// <param name="asker">The starting node that asks about itself; null for any other caller.</param>
    /// <param name="start">The start that the asker tries.</param>
    /// <exception cref="InvalidOperationException">The store is not open.</exception>
    public NodeDescription Describe(string? asker, StartRecord? start) =>
        new(
            settings.Node,
            cluster.Identity,
            store.Opened.StoreId,
            paxos.Running?.Incarnation ?? 0,
            NotVotingReason,
            store.Records.IsBound,
            barrier.IsLeaving,
            barrier.IsRecording,
            asker is not null && start is not null && store.Records.KnowsOpen(asker, start),
            paxos.Versions?.Known.Version ?? 0,
            asker is null ? null : store.Records.BindingOf(asker)?.Ids,
            voting.Opened,
            asker is null || start is null ? null : store.Records.StopOf(asker, start.Number - 1)?.Marks,
            store.StoreGeneration is null,
            voting.Inheritance?.Progress,
            cluster.Configuration,
            cluster.Reconfiguration.Formats,
            voting.InheritedIn == cluster.Configuration.Epoch,
            asker is null ? FindDetails() with { Behind = settings.FindBehind(), AwaitsApplicationUntil = application.Until } : null,
            paxos.IsPaused,
            settings.Options.NamedZone,
            store.Names,
            cluster.Configuration.Epoch == 0 && store.Others is [_, ..] others && !others.Any(other => other.HasVoted)
        );

    /// <summary>The descriptions of this node, and of the other nodes that answer in time.</summary>
    public async Task<IReadOnlyList<NodeDescription>> DescribeAllAsync(CancellationToken cancellationToken) =>
        [Describe(null, null), .. await cluster.Peers.DescribeAsync(null, cancellationToken)];

    /// <summary>The status of all nodes, in the order of their names. Takes at most the message timeout.</summary>
    public async Task<IReadOnlyList<MembershipNodeStatus>> StatusAsync(CancellationToken cancellationToken)
    {
        NodeDescription[] answers = [Describe(null, null), .. await cluster.Peers.SurveyAsync(cancellationToken)];
        // A removed node is shown as long as it runs.
        var nodes = cluster.Nodes.Union(answers.Select(answer => answer.Node)).Order(StringComparer.Ordinal);
        var statuses = nodes.Select(node => StatusOf(node, answers.FirstOrDefault(answer => answer.Node == node))).ToList();
        backup.Repair(statuses);
        return statuses;
    }

    private MembershipNodeStatus StatusOf(string node, NodeDescription? answer)
    {
        var status = answer?.ToStatus(settings.Options.Join && paxos.Running is null ? null : cluster.Identity)
            ?? new MembershipNodeStatus(node, Answers: false, $"{cluster.Peers.SilenceOf(node, "The node")}.", null, null, null);
        return status with { Address = cluster.AddressOf(node)?.ToString(), LastAlive = LastAliveOf(node) };
    }

    private NodeDetails FindDetails()
    {
        var counts = cluster.Reconfiguration.Stores.Find(StoreIds.Registers)?.Metrics?.Counts;
        return new NodeDetails(
            NodeDetails.ThisVersion,
            voting.VotesSince,
            counts?.Decided,
            counts?.StoreBytes,
            NodeDetails.FreeAt(settings.Options.DataDirectory),
            cluster.Reconfiguration.Earlier,
            FindRefusesSince(),
            cluster.Reconfiguration.PresentSince,
            paxos.Running?.Layout.Quorums.Acceptors,
            // Without registers, a client has nothing to lose.
            store.Others.Count > 0
                ? clients.Report(voting.VotesSince)
                : null,
            backup.Shared,
            backup.IsMissing
        )
        {
            Jobs = settings.Scheduler.List() is [_, ..] jobs ? jobs : null,
            Scrub = FindScrub(),
            CanPurge = store.Others.FirstOrDefault(other => other.Name == StoreIds.Registers)?.CanPurge,
            Probes = FindProbes(),
            Acceptors = FindAcceptors() is { } view ? new(view.Problem, view.Incarnation, view.StoreId, view.DiskAlmostFull) : null,
        };
    }

    /// <summary>The node's start, if it has not voted since; otherwise the first request that found the node refusing.</summary>
    private DateTimeOffset? FindRefusesSince()
    {
        var (refuses, votesSince) = (NotVotingReason is not null, voting.VotesSince);
        lock (_lock)
            return _refusesSince =
                !refuses ? null
                : _refusesSince is null || _refusesSince < votesSince ? settings.Time.GetUtcNow()
                : _refusesSince;
    }

    /// <summary>The table drops dead silos. Then the last known time counts, or else the time of the first request.</summary>
    private DateTimeOffset LastAliveOf(string node) =>
        heartbeats.LastAliveOf(node) is { } alive ? _lastAlive[node] = alive : _lastAlive.GetOrAdd(node, settings.Time.GetUtcNow());
}
