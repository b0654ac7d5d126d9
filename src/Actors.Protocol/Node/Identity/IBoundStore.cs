namespace Actors.Protocol.Node.Identity;

/// <summary>A store with which a node votes, in addition to its clustering store. Clustering binds every such store that is registered as a
/// service of the silo: if another store appears under the same name, the node does not vote.</summary>
internal interface IBoundStore
{
    /// <summary>The name of the store within the node: the same at every start, and not <see cref="StoreIds.Clustering"/>.</summary>
    string Name { get; }

    /// <summary>The directory of the store's files; null if it is unknown.</summary>
    string? Directory => null;

    /// <summary>Opens the store unless it is open, and returns its id.</summary>
    /// <exception cref="StoreException">The store cannot be opened: the node does not start.</exception>
    Guid Open();

    /// <summary>Whether the store has ever voted on a register. Read after <see cref="Open"/> and before the node votes with it.</summary>
    bool HasVoted => true;

    /// <summary>How far the store has inherited; null if it never has.</summary>
    /// <exception cref="StoreException">The store cannot be read.</exception>
    InheritanceRecord? Inherited => null;

    /// <summary>Whether the store accepts a backup: it holds no decision yet, or a restore is in progress.</summary>
    /// <exception cref="StoreException">The store cannot be read.</exception>
    bool TakesBackup => false;

    /// <summary>See <see cref="IRegisterStore.CanPurge"/>; null until the store is open.</summary>
    bool? CanPurge => null;
}
