using Actors.Protocol.Node.Backups;

namespace Actors.Operations;

/// <summary>A node that makes backups of its cluster, and restores them into it.</summary>
internal interface IBackupNode
{
    /// <summary>Begins a backup.</summary>
    /// <exception cref="BackupException">The cluster refuses.</exception>
    /// <exception cref="UnreachableException">The node does not answer.</exception>
    Task<BackupHeader> BeginBackupAsync(CancellationToken cancellationToken);

    /// <summary>Begins the next backup of a chain, which is then read and ended like a single one.</summary>
    /// <inheritdoc cref="BeginBackupAsync" path="/exception"/>
    Task<BegunCut> BeginCutAsync(CutRequest request, CancellationToken cancellationToken);

    /// <summary>Where a chain stands after a backup whose last page was read; null if the cluster has dropped the backup.</summary>
    /// <inheritdoc cref="BeginBackupAsync" path="/exception"/>
    Task<ChainPosition?> FindPositionAsync(Guid backup, CancellationToken cancellationToken);

    /// <summary>Reads the page after a key.</summary>
    /// <returns>The page in the form of <see cref="Protocol.Node.PageCodec"/>; null if the cluster has dropped the backup.</returns>
    /// <inheritdoc cref="BeginBackupAsync" path="/exception"/>
    Task<byte[]?> ReadBackupAsync(Guid backup, string? after, CancellationToken cancellationToken);

    /// <summary>Tells the node that the backup is whole and stored: the cluster counts it, and drops it. Nothing happens if the node has
    /// dropped the backup.</summary>
    /// <inheritdoc cref="BeginBackupAsync" path="/exception"/>
    Task EndBackupAsync(Guid backup, CancellationToken cancellationToken);

    /// <summary>Prepares the cluster, which must be new, for a backup.</summary>
    /// <param name="backup">The id of the backup.</param>
    /// <param name="format">The format in which it is written.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    /// <inheritdoc cref="BeginBackupAsync" path="/exception"/>
    Task<BegunRestore> BeginRestoreAsync(Guid backup, int format, bool isDrill, CancellationToken cancellationToken);

    /// <summary>Restores the next page.</summary>
    /// <inheritdoc cref="BeginBackupAsync" path="/exception"/>
    Task RestoreAsync(Guid restore, ReadOnlyMemory<byte> page, CancellationToken cancellationToken);

    /// <summary>Has each node compare a page with its store, after all pages are restored.</summary>
    /// <inheritdoc cref="BeginBackupAsync" path="/exception"/>
    Task VerifyRestoredAsync(Guid restore, ReadOnlyMemory<byte> page, CancellationToken cancellationToken);

    /// <summary>All pages are restored: registers answer.</summary>
    /// <inheritdoc cref="BeginBackupAsync" path="/exception"/>
    Task EndRestoreAsync(Guid restore, CancellationToken cancellationToken);
}

/// <summary>An attempt to restore a backup.</summary>
/// <param name="Id">Its id.</param>
/// <param name="IsWhole">Whether the nodes have all pages from an earlier attempt. Then only the end is missing.</param>
internal sealed record BegunRestore(Guid Id, bool IsWhole);
