using Actors.Operations;
using Actors.Pages.Cluster;
using Actors.Protocol.Node.Identity;
using Actors.Server.Clustering;
using Actors.Server.Diagnostics;
using Actors.Server.Node;
using Actors.Server.Operator;
using Actors.Server.Problems;
using Actors.Server.Transport;
using Actors.Silo.Configuration;

namespace Actors.Silo.Nodes;

/// <summary>
/// How all nodes are as they show themselves over the cluster transport, asked for through a node of this process. It needs no silo at
/// either end, so a node that has none yet, or whose silo the others have given up, can say what is wrong.
/// </summary>
internal sealed class LocalStatus(LocalNodes nodes, IClusterInspector inspector, IClusterFigures figures, SiloSettings settings)
    : IClusterStatus
{
    /// <summary>The cluster with its problems. If no node of this process runs, these are only the nodes.</summary>
    public Task<ClusterStatus> GetAsync(CancellationToken cancellationToken) =>
        nodes.All.Select(node => node.Problems).OfType<ClusterProblems>().MaxBy(node => node.IsMember) is { } problems
            ? problems.CompleteAsync(AskNodesAsync(cancellationToken), cancellationToken)
            : AskNodesAsync(cancellationToken);

    /// <summary>One for each node; none if no node of this process runs.</summary>
    public async Task<IReadOnlyList<MembershipNodeStatus>> AskAsync(CancellationToken cancellationToken)
    {
        foreach (var node in nodes.All)
        {
            if (node.Cluster is not { } cluster)
                continue;
            try
            {
                return await cluster.Reporter.StatusAsync(cancellationToken);
            }
            catch (InvalidOperationException)
            {
                // It opens its store, or was stopped meanwhile.
            }
        }
        return [];
    }

    /// <summary>The nodes that vote at present, and how many of them keep each register.</summary>
    public ClusterLayout Layout
    {
        get
        {
            var configured = new ClusterLayout(settings.Nodes.Select(node => node.Name), settings.Acceptors);
            var cluster = nodes.All.Select(node => node.Cluster).OfType<MembershipHost>().FirstOrDefault();
            return cluster?.Configuration.LayoutOf(StoreIds.Registers, configured) ?? configured;
        }
    }

    /// <summary>A node of this process, for what operators have the cluster do.</summary>
    /// <exception cref="ClusteringException">None runs.</exception>
    public ClusterOperator Operator =>
        nodes.All.Select(node => node.Operator).OfType<ClusterOperator>().FirstOrDefault()
        ?? throw new ClusteringException("No node of this process runs. Ask another node.");

    private async Task<ClusterStatus> AskNodesAsync(CancellationToken cancellationToken)
    {
        var (asked, views) = (AskAsync(cancellationToken), inspector.GetNodesAsync(cancellationToken));
        var configured = settings.Nodes.ToDictionary(node => node.Name, node => node.Ports.Base.ToString());
        return StatusView.Of(SiloClustering.Cluster, Layout, await views, await asked, figures.Guests, configured);
    }
}
