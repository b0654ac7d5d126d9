using Actors.Protocol.Node.Identity;
using Actors.Server.Transport;

namespace Actors.Server.Problems;

/// <summary>The layouts of a cluster, in the latest configuration that its nodes have told of.</summary>
internal sealed class ClusterSurvey
{
    /// <param name="layout">The layout of the registers at the node that asks.</param>
    /// <param name="statuses">What the nodes answer over the cluster transport, by name.</param>
    public ClusterSurvey(ClusterLayout layout, IReadOnlyDictionary<string, MembershipNodeStatus> statuses)
    {
        Statuses = statuses;
        // A node that does not vote may be of another cluster.
        Configuration = statuses
            .Values.Where(node => node.Problem is null || node.Epoch == layout.Epoch)
            .Select(node => node.Configuration)
            .MaxBy(configuration => configuration?.Epoch);
        var acceptors = statuses.Values.Min(node => node.Details?.MembershipAcceptors) ?? layout.Quorums.Acceptors;
        Registers = ServingOf(StoreIds.Registers, layout);
        Membership = ServingOf(StoreIds.Clustering, new ClusterLayout(layout.Nodes, Math.Min(acceptors, layout.Nodes.Count)));
        ShareByNode = Shares.ByNode(Layout);
    }

    /// <summary>What the nodes answer over the cluster transport, by name.</summary>
    public IReadOnlyDictionary<string, MembershipNodeStatus> Statuses { get; }

    /// <summary>Null if no node has told of it.</summary>
    public ClusterConfiguration? Configuration { get; }

    /// <summary>The store of the application's registers.</summary>
    public ServingLayout Registers { get; }

    /// <summary>The store of the membership. It has acceptors of its own.</summary>
    public ServingLayout Membership { get; }

    /// <summary>The nodes, their decided zones, and the acceptors of the registers.</summary>
    public ClusterLayout Layout => Registers.Layout;

    /// <inheritdoc cref="Shares.ByNode"/>
    public IReadOnlyDictionary<string, double> ShareByNode { get; }

    /// <inheritdoc cref="ClusterMembers.PlannedZones"/>
    public IReadOnlyDictionary<string, string>? PlannedZones => Configuration?.Members?.PlannedZones;

    /// <summary>The zones after a move that is under way, or else the present ones.</summary>
    public IReadOnlyDictionary<string, string> FinalZones => PlannedZones ?? Layout.Zones;

    /// <summary>The zones in the settings of the nodes that answer and name one.</summary>
    public IReadOnlyDictionary<string, string> NamedZones =>
        Statuses
            .Values.Where(node => node.Zone is not null && Layout.IndexOf(node.Node) >= 0)
            .ToDictionary(node => node.Node, node => node.Zone!);

    /// <summary>What the nodes know of backups.</summary>
    public BackupRecord Backups => BackupRecord.Merge([.. BackupRecord.AllOf(Statuses.Values)], DateTimeOffset.UtcNow);

    /// <summary>Since when the nodes are in this configuration; null if none tells.</summary>
    public DateTimeOffset? Since => Statuses.Values.Min(node => node.Details?.EpochSince);

    /// <summary>A node that has not moved yet fails with the zone that it moves to. One whose setting differs counts in both zones, since
    /// either may be true.</summary>
    /// <param name="down">The nodes that do not vote.</param>
    public Survival SurvivalWithout(IReadOnlyCollection<string> down) =>
        Survival.Of([Registers, Membership], down, FinalZones.Concat(NamedZones).ToLookup(node => node.Value, node => node.Key));

    private ServingLayout ServingOf(string store, ClusterLayout first) =>
        Configuration?.SuccessionOf(store, first) is { } succession
            ? ServingLayout.Of(
                succession,
                from node in Statuses.Values
                where node.Answers && !(node.HasInherited && node.Epoch == Configuration.Epoch)
                select node.Node
            )
            : new(first);
}
