namespace Actors.Protocol.Node.Identity;

/// <summary>A store with which a node votes, besides that of its clustering. Clustering binds each one that is a service of the silo: if
/// another store appears under the same name, the node does not vote.</summary>
internal interface IBoundStore
{
    /// <summary>Its name among the stores of the node: the same at every start, and not <see cref="StoreIds.Clustering"/>.</summary>
    string Name { get; }

    /// <summary>Where its files are; null if that is not known.</summary>
    string? Directory => null;

    /// <summary>Opens the store unless it is open, and returns its id.</summary>
    /// <exception cref="StoreException">It cannot be opened: the node does not start.</exception>
    Guid Open();

    /// <summary>Whether it has ever voted on a register. Asked after <see cref="Open"/> and before the node votes with it.</summary>
    bool HasVoted => true;

    /// <summary>Whether a backup can be restored into it, or is being restored: nothing else was decided there.</summary>
    /// <exception cref="StoreException">It cannot be read.</exception>
    bool TakesBackup => false;
}
