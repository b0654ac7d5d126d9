using Actors.Server.Clustering.Hosting;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Hosting;

/// <summary>What follows from <see cref="WriteOnceNodeOptions"/> for the parts of a silo.</summary>
internal sealed class NodeConfiguration(IOptions<WriteOnceNodeOptions> node)
    : IConfigureOptions<SiloOptions>,
        IConfigureOptions<ClusterMembershipOptions>,
        IConfigureOptions<WriteOnceClusteringOptions>,
        IConfigureOptions<WriteOnceOptions>
{
    public void Configure(SiloOptions options)
    {
        if (node.Value.Node.Length > 0)
            options.SiloName = node.Value.Node;
    }

    public void Configure(ClusterMembershipOptions options)
    {
        // No decision waits for the membership; this is for how soon a node that is back counts again.
        options.ProbeTimeout = TimeSpan.FromSeconds(2);
        options.NumMissedProbesLimit = 2;
        options.TableRefreshTimeout = TimeSpan.FromSeconds(5);
        // If all nodes are killed and come back under other addresses, no silo is left that declares the old ones dead: they must grow
        // stale.
        options.IAmAliveTablePublishTimeout = TimeSpan.FromSeconds(5);
        options.NumMissedTableIAmAliveLimit = 2;
    }

    public void Configure(WriteOnceClusteringOptions options)
    {
        foreach (var (name, address) in node.Value.Nodes)
            options.Nodes[name] = NodePorts.Parse(address).Transport;
        (options.Votes, options.IsSingleNode) = (node.Value.Votes, node.Value.Acceptors == 1);
        options.DataDirectory = NodeDirectory.ClusterOf(node.Value.DataDirectory);
        (options.ListenAddress, options.Zone) = (node.Value.ListenAddress, node.Value.Zone);
        (options.Join, options.Restore) = (node.Value.Join, node.Value.Restore);
        options.PortOffset = WriteOnceNodeOptions.PortsPerNode - 1;
        (options.Tls, options.Insecure) = (node.Value.Tls, node.Value.Insecure);
        options.ConnectTimeout = node.Value.ConnectTimeout ?? options.ConnectTimeout;
        (options.ConnectionsMax, options.StartTimeout) = (node.Value.ConnectionsMax, node.Value.StartTimeout);
    }

    public void Configure(WriteOnceOptions options)
    {
        (options.Votes, options.Acceptors, options.StartTimeout) = (node.Value.Votes, node.Value.Acceptors, node.Value.StartTimeout);
        (options.CompactWithin, options.DiskReserveBytes) = (node.Value.CompactWithin, node.Value.DiskReserveBytes);
        options.ScrubWithin = node.Value.ScrubWithin;
        options.HoldActivations &= node.Value.HoldActivations;
        (options.DeploymentTime, options.FormerServiceId) = (node.Value.DeploymentTime, node.Value.FormerServiceId);
        foreach (var name in node.Value.Nodes.Keys)
            options.Nodes.Add(name);
    }
}
