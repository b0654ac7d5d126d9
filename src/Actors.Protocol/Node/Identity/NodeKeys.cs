using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Identity;

/// <summary>The keys of identity registers, and of local records, which exist only in a node's own store.</summary>
internal static class NodeKeys
{
    private const string Node = KeySpace.Node,
        Cluster = KeySpace.Cluster;

    /// <summary>The ids of a node's stores, bound at its first start.</summary>
    public static RegisterKey Stores(string node) => new($"{Node}{node}/stores");

    /// <summary>The id of a store that <see cref="Stores"/> does not name: bound at the first start of the node with it.</summary>
    public static RegisterKey AddedStore(string node, string store) => new($"{Stores(node)}/{store}");

    /// <summary>The first epoch in which such a store may vote: see <see cref="StoreHistory.Since"/>. Decided once the store has passed its
    /// check, before it is bound.</summary>
    public static RegisterKey Since(string node, string store) => new($"{Node}{node}/since/{store}");

    /// <summary>The random id of the one process that may start under a number.</summary>
    public static RegisterKey Start(string node, long number) => new($"{Node}{node}/start/{number}");

    /// <summary>
    /// Decides whether the process that holds a start number may vote under it. The value is that process's id, or
    /// <see cref="StartRecord.VoidOf"/> if a later process voided the number first.
    /// </summary>
    public static RegisterKey Open(string node, long number) => new($"{Start(node, number)}/open");

    /// <summary>The marks that the node knew when it stopped after the start with this number: see <see cref="StopRecord"/>.</summary>
    public static RegisterKey Stop(string node, long number) => new($"{Node}{node}/stop/{number}");

    /// <summary>A local record: the last start that was registered with this store.</summary>
    public static RegisterKey OwnStart(string node) => new($"{Node}{node}/start");

    /// <summary>The <see cref="ClusterIdentity"/>, on which all nodes of a cluster must agree.</summary>
    public static RegisterKey Layout(string clusterId) => new($"{Cluster}{clusterId}/layout");

    /// <summary>The id of this register's winning proposal distinguishes a cluster from a new one with the same names.</summary>
    public static RegisterKey Setup { get; } = new($"{Cluster}setup");

    /// <summary>A local record: all stores that the node has voted with, if it has more than <see cref="Stores"/> names.</summary>
    public static RegisterKey OwnStores(string node) => new($"{Node}{node}/own-stores");

    /// <summary>A local record: the cluster in which the store was first used.</summary>
    public static RegisterKey OwnCluster(string node) => new($"{Node}{node}/cluster");

    /// <summary>A local record: the generation of the last silo that started on this store.</summary>
    public static RegisterKey OwnGeneration(string node) => new($"{Node}{node}/generation");

    /// <summary>
    /// A local record of each store: see <see cref="StoreOwner"/>. The key names no node, because another node that opens the store must
    /// find it. No acceptor votes on it: the registers of an application may have any name.
    /// </summary>
    public static RegisterKey Owner { get; } = new($"{Node}/owner");

    /// <summary>The <see cref="ClusterConfiguration"/> of an epoch above 0. The acceptors of the previous epoch decide it.</summary>
    public static RegisterKey Configuration(long epoch) => new($"{KeySpace.Config}{epoch}");

    /// <summary>Decided once an heir that keeps its stores has inherited its additional registers of an epoch.</summary>
    public static RegisterKey Inherited(long epoch, string node) => new($"{KeySpace.Config}{epoch}/{node}");

    /// <summary>A local record of each store: the latest configuration that its node has learned.</summary>
    public static RegisterKey OwnConfiguration { get; } = new($"{Node}/configuration");

    /// <summary>A local record of each store: see <see cref="InheritanceRecord"/>.</summary>
    public static RegisterKey OwnInheritance { get; } = new($"{Node}/inheritance");

    /// <summary>A local record of each store: see <see cref="CleanupRecord"/>.</summary>
    public static RegisterKey OwnCleanup { get; } = new($"{Node}/cleanup");

    /// <summary>A local record of each store: see <see cref="RestoreRecord"/>.</summary>
    public static RegisterKey OwnRestore { get; } = new($"{Node}/restore");

    /// <summary>A local record of each store: the last generation whose <see cref="PurgeList"/> it has applied.</summary>
    public static RegisterKey OwnPurges { get; } = new($"{Node}/purges");

    /// <summary>A local record of each store: the readers of its notes of changes, whose keys begin with this one.</summary>
    public static RegisterKey OwnChanges { get; } = new($"{Node}/changes");

    /// <summary>A local record of a stopped store: its journal of votes, whose keys begin with this one.</summary>
    public static RegisterKey OwnJournal { get; } = new($"{Node}/journal");

    /// <summary>A local record of the clustering's store: the time of the cluster's last backup.</summary>
    public static RegisterKey OwnBackup { get; } = new($"{Node}/backup");

    /// <summary>A local record: the store took part in the setup of the cluster, so its vote on its own binding counts.</summary>
    public static RegisterKey Founder(string node) => new($"{Node}{node}/founder");

    /// <summary>
    /// Whether a key belongs to a local record. No acceptor votes on such a key, and no other node inherits it.
    /// </summary>
    public static bool IsOwn(RegisterKey key)
    {
        if (!key.Value.StartsWith(Node, StringComparison.Ordinal))
            return false;
        var parts = key.Value[Node.Length..].Split('/');
        return parts is ["", _] or [_, "start" or "own-stores" or "cluster" or "generation" or "founder"];
    }

    /// <summary>Whether a key belongs to a local record that each store has. Such a key names no node.</summary>
    public static bool AreOfStore(RegisterKey key) => key.Value.StartsWith($"{Node}/", StringComparison.Ordinal);

    /// <summary>Whether a key belongs to the identity of one node.</summary>
    public static bool AreOf(string node, RegisterKey key) => key.Value.StartsWith($"{Node}{node}/", StringComparison.Ordinal);

    /// <summary>Whether a node may vote on a key before its stores are verified. Without such keys, no cluster could start.</summary>
    public static bool AreOfIdentity(RegisterKey key) =>
        key.Value.StartsWith(Node, StringComparison.Ordinal) || key.Value.StartsWith(Cluster, StringComparison.Ordinal);
}
