using Actors.Operations;

namespace Actors.Pages.Cluster;

/// <summary>Tells how the cluster is, through whichever node of this process runs.</summary>
internal interface IClusterStatus
{
    /// <summary>The nodes and the problems. It answers also if no node runs.</summary>
    Task<ClusterStatus> GetAsync(CancellationToken cancellationToken);
}
