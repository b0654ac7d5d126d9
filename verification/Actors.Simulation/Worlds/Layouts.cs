using Actors.Protocol.Node.Identity;

namespace Actors.Simulation.Worlds;

/// <summary>The nodes that a machine uses, and the number of acceptors for each purpose. As in the product, the two numbers
/// are independent.</summary>
/// <param name="Registers">For the registers of callers.</param>
/// <param name="Clustering">For the registers of identity and the membership table.</param>
internal sealed record Layouts(ClusterLayout Registers, ClusterLayout Clustering)
{
    public IReadOnlyList<string> Nodes => Registers.Nodes;

    /// <summary>A layout as it is in an epoch.</summary>
    public static ClusterLayout In(ClusterLayout layout, long epoch) =>
        layout.Epoch == epoch
            ? layout
            : new(layout.Nodes, layout.Quorums, epoch, zones: layout.Zones, colocates: layout.Colocates) { ZoneMax = layout.ZoneMax };
}
