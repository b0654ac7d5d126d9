namespace Actors.Protocol.Node.Identity;

/// <summary>What a peer reports about itself to a starting node.</summary>
/// <param name="Node">The name of the peer.</param>
/// <param name="Cluster">The cluster that the peer is configured for.</param>
/// <param name="IsBound">Whether the peer's stores are bound. If so, the cluster exists.</param>
/// <param name="KnowsOpen">Whether the peer knows that another process has proposed to open the start number that the starting node
/// tries.</param>
/// <param name="Binding">The stores that are bound to the starting node; null if the peer knows of none.</param>
/// <param name="Opened">The start under which the peer votes; null while it does not vote.</param>
/// <param name="Stop">The latest stop record of the starting node; null if the peer does not know it.</param>
internal sealed record NodeIntroduction(
    string Node,
    ClusterIdentity Cluster,
    bool IsBound,
    bool KnowsOpen,
    StoreIds? Binding,
    StartRecord? Opened = null,
    StopRecord? Stop = null
);
