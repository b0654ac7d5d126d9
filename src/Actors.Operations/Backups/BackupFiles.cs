namespace Actors.Operations;

/// <summary>What can be done with backups, and for them, without a cluster.</summary>
public static class BackupFiles
{
    /// <summary>Reads the whole backup and its checksums.</summary>
    /// <param name="backup">The backup, from its begin.</param>
    /// <param name="progress">Told how far it is; null if it does not matter.</param>
    /// <param name="cancellationToken">Ends the call.</param>
    /// <exception cref="BackupException">It is no backup, not whole, or damaged.</exception>
    public static async Task<BackupSummary> VerifyAsync(
        Stream backup,
        IProgress<BackupProgress>? progress = null,
        CancellationToken cancellationToken = default
    )
    {
        ArgumentNullException.ThrowIfNull(backup);
        return await VerifyAsync(await BackupFile.OpenAsync(backup, cancellationToken), progress, cancellationToken);
    }

    /// <summary>The same for a path.</summary>
    internal static async Task<BackupSummary> VerifyAsync(string path, IProgress<BackupProgress>? progress, CancellationToken token)
    {
        using var file = await BackupFile.OpenAsync(path, token);
        return await VerifyAsync(file, progress, token);
    }

    private static async Task<BackupSummary> VerifyAsync(
        BackupFile file,
        IProgress<BackupProgress>? progress,
        CancellationToken cancellationToken
    )
    {
        var read = new Written(file);
        while (!read.IsWhole)
        {
            read = read.And(await read.File.ReadAsync(cancellationToken));
            progress?.Report(read.Progress(total: null));
        }
        if (file.Link is not null)
            await file.ReadEndAsync(cancellationToken);
        return read.Summary;
    }

    /// <summary>Writes a backup of what is left of a cluster that has lost a majority of its nodes for good.</summary>
    /// <remarks>Damaged parts of a store are skipped: check <see cref="RecoveryLosses.DamagedRanges"/>.</remarks>
    /// <param name="backup">Gets the backup. Restore it into a new cluster.</param>
    /// <param name="directories">The data directories of the nodes that are left. The nodes must not run.</param>
    /// <param name="progress">Told how far it is; null if it does not matter.</param>
    /// <param name="cancellationToken">Ends the call. Then there is no backup.</param>
    /// <returns>What the backup has, and what may be missing.</returns>
    /// <exception cref="BackupException">The directories cannot be used, or their nodes are enough to go on without any loss.</exception>
    public static Task<Recovery> RecoverAsync(
        Stream backup,
        IReadOnlyList<string> directories,
        IProgress<BackupProgress>? progress = null,
        CancellationToken cancellationToken = default
    )
    {
        ArgumentNullException.ThrowIfNull(backup);
        ArgumentNullException.ThrowIfNull(directories);
        return new RecoverJob(directories, progress, TimeProvider.System).WriteAsync(backup, cancellationToken);
    }
}
