using Actors.Operations;
using Actors.Protocol.Node.Identity;
using Actors.Server.Clustering;
using Actors.Server.Transport;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Node.Start;

/// <summary>Finds the cluster that a node belongs to. The cluster may have changed its nodes since this node was configured, or since it
/// last ran.</summary>
internal sealed partial class ClusterSearch(MembershipSettings settings, KnownCluster cluster, MembershipStore store, VotingState voting)
{
    private readonly ILogger _logger = settings.Loggers.CreateLogger(LogCategories.Start);
    private readonly string _node = settings.Node;
    private readonly ClusterIdentity _configured = cluster.Identity;

    /// <summary>Finds the cluster's identity and configuration, and has the store note them.</summary>
    /// <exception cref="ClusteringException">The store belongs to another cluster, or this build cannot work in its format.</exception>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        cluster.Peers.JoinsAt = settings.Options.Join ? cluster.AddressOf(_node) : null;
        var found = await FindAsync(cancellationToken);
        cluster.Peers.JoinsAt = null;
        cluster.Adopt(found);
        if (NodeRecords.Claim(store.Opened, _node, found) is { } conflict)
            throw new ClusteringException(
                store.Others.Any(other => other.HasVoted) ? conflict : ShellText.Append(conflict, StoreOwner.NeverVoted)
            );
        if (found.HasFewAcceptors && cluster.Configuration.Members is null)
            LogFewAcceptors(_node, found.ClusterId, found.Acceptors, found.Nodes.Count, cluster.CommandOf("acceptors 5"));
        cluster.Reconfiguration.Begin(store.Opened);
        if (cluster.Configuration.IsOutdated)
            await new StartupQuorum(settings, cluster, voting.Waits).AwaitUpdatersAsync(cancellationToken);
    }

    /// <summary>A used store remembers the cluster's identity. For an unused store, the other nodes tell it.</summary>
    private async Task<ClusterIdentity> FindAsync(CancellationToken cancellationToken)
    {
        if (NodeRecords.ClusterOf(store.Opened, _node) is not { } own)
            return await new StartupQuorum(settings, cluster, voting.Waits).FindAsync(FindAmong, settings.Options.Join, cancellationToken);
        var found = _configured.Joined([new NodeIntroduction(_node, own, IsBound: false, KnowsOpen: false, Binding: null)]) ?? _configured;
        return found.Fingerprint != own.Fingerprint && await HasChangedNodesAsync(own, cancellationToken) ? own : found;
    }

    /// <summary>The cluster of a node with an unused store; null if the answers do not tell it yet.</summary>
    private ClusterIdentity? FindAmong(IReadOnlyList<NodeDescription> answers)
    {
        var known = answers.Where(answer => answer.IsBound && answer.Cluster.ClusterId == _configured.ClusterId).ToList();
        var latest = known.Where(answer => answer.Configuration?.Members is not null).MaxBy(answer => answer.Configuration!.Epoch);
        if (latest?.Configuration!.Members!.Nodes.ContainsKey(_node) == true)
        {
            cluster.Reconfiguration.OnConfiguration(latest.Configuration);
            return latest.Cluster;
        }
        if (settings.Options.Join && (latest is not null || !known.Any(answer => answer.Cluster.Nodes.Contains(_node))))
            return null;
        // Refuse before the store is bound to the wrong id. Otherwise the node would not start with the right id either.
        if (known is [] && answers.FirstOrDefault(answer => answer.IsBound) is { } other)
            throw new ClusteringException(_configured.Conflict(other.Cluster, $"node '{other.Node}'")!);
        return _configured.Joined([.. answers.Select(answer => answer.ToAnswer())]);
    }

    /// <summary>Whether the cluster of a store has changed its nodes. Then the decided nodes count, and not the configured
    /// list.</summary>
    private async Task<bool> HasChangedNodesAsync(ClusterIdentity own, CancellationToken cancellationToken)
    {
        if (own.ClusterId != _configured.ClusterId || own.Format != _configured.Format)
            return false;
        if (NodeRecords.ConfigurationOf(store.Opened).Members is not null)
            return true;
        // This node may have been down during the change.
        var answers = await cluster.Peers.DescribeAsync(null, cancellationToken);
        var latest = answers
            .Where(answer => answer.Cluster.Fingerprint == own.Fingerprint && answer.Configuration?.Members is not null)
            .MaxBy(answer => answer.Configuration!.Epoch);
        cluster.Reconfiguration.OnConfiguration(latest?.Configuration);
        return latest is not null;
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Node {Node}: cluster '{Cluster}' was set up with {Acceptors} acceptors of each membership version, so one of "
            + "its {Nodes} nodes may fail. To let two fail: {Command}"
    )]
    private partial void LogFewAcceptors(string node, string cluster, int acceptors, int nodes, string command);
}
