using Actors.ClusterClient.Direct;
using Actors.Operations;
using Actors.Protocol.Node.Identity;
using Actors.Runtime;
using Actors.Server.Changes;
using Actors.Server.Transport;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Node;

/// <summary>The cluster as one node knows it: its identity, its present configuration, and the addresses of its nodes.</summary>
internal sealed class KnownCluster
{
    private readonly MembershipSettings _settings;

    public KnownCluster(MembershipSettings settings)
    {
        _settings = settings;
        var (node, options, time) = (settings.Node, settings.Options, settings.Time);
        Identity = ClusterIdentity.New(settings.ClusterId, options.Nodes.Keys);
        Peers = new PeerClient(
            node,
            Identity,
            options.Nodes.ToDictionary(other => other.Key, other => NodeAddress.Parse(other.Value)),
            options.ConnectTimeout,
            options.MessageTimeout,
            time,
            settings.Certificates,
            settings.Resolver
        )
        {
            OnConfiguration = told => Reconfiguration!.OnConfiguration(told),
        };
        Reconfiguration = new Reconfiguration(node, Peers, Memory, settings.Loggers.CreateLogger<Reconfiguration>(), time);
        Removal = new Removal(node, () => Identity, Reconfiguration, settings.Loggers.CreateLogger<Reconfiguration>(), time);
    }

    /// <summary>The identity of the cluster. Until <see cref="Adopt"/>, the identity that a new cluster would have.</summary>
    public ClusterIdentity Identity { get; private set; }

    /// <summary>Calls the other nodes.</summary>
    public PeerClient Peers { get; }

    /// <summary>Keeps the node's stores in the latest configuration.</summary>
    public Reconfiguration Reconfiguration { get; }

    /// <summary>Follows the removal of this node.</summary>
    public Removal Removal { get; }

    /// <summary>How far the removal of this node is, for operators; null unless it is removed.</summary>
    public string? RemovalNote => Removal.Describe(() => CommandOf("status"));

    /// <summary>The marks of the register stores of all nodes. An orderly stop records them for the next start.</summary>
    public StoreMemory Memory { get; } = new();

    /// <summary>The configuration that the node's stores are in.</summary>
    public ClusterConfiguration Configuration => Reconfiguration.Present;

    /// <summary>The layout of the membership's registers in that configuration.</summary>
    public ClusterLayout Layout => Configuration.LayoutOf(StoreIds.Clustering, Identity.ToLayout());

    /// <summary>The names of the nodes that vote at present, in ordinal order.</summary>
    public IReadOnlyList<string> Nodes => Layout.Nodes;

    /// <summary>The present nodes, in the form in which a change decides them.</summary>
    public ClusterMembers Members =>
        Configuration.Members?.Including(Reconfiguration.Stores.Acceptors)
        ?? new ClusterMembers(
            Nodes.ToDictionary(node => node, node => Peers.AddressOf(node)?.ToString() ?? ""),
            Reconfiguration.Stores.Acceptors
        );

    /// <summary>The name under which this node's stores are bound: see <see cref="ClusterConfiguration.BoundNameOf"/>.</summary>
    public string BoundName => Configuration.BoundNameOf(_settings.Node);

    /// <summary>Takes the identity that the start has found.</summary>
    public void Adopt(ClusterIdentity found) => (Identity, Peers.Fingerprint) = (found, found.Fingerprint);

    /// <summary>Whether a node of the cluster has this name.</summary>
    public bool Knows(string node) => Peers.AddressOf(node) is not null;

    /// <summary>The address of a node in the form that operators configure; null if it is not known.</summary>
    public NodeAddress? AddressOf(string node) =>
        Peers.AddressOf(node) is { } transport ? _settings.Options.ToNodeAddress(transport) : null;

    /// <summary>A command line of the operators' tool, for the end of a message.</summary>
    /// <param name="command">The command and its quoted arguments, as in "replace n2".</param>
    /// <param name="at">The node to ask; null for this node.</param>
    public string CommandOf(string command, string? at = null) =>
        $"actors {command}{(AddressOf(at ?? _settings.Node) is { } address ? $" --node {ShellText.Quote($"{address}")}" : "")}";
}
