using Actors.Protocol.Node;

namespace Actors.Operations;

/// <summary>A backup that is read once, forwards: a file, or a chain of files.</summary>
internal interface IBackupPages : IDisposable
{
    /// <summary>What is backed up.</summary>
    BackupHeader Header { get; }

    /// <summary>How large the backup is up to here.</summary>
    long Bytes { get; }

    /// <summary>Reads the next page.</summary>
    /// <exception cref="BackupException">The backup ends before it, or is damaged.</exception>
    Task<StorePage> ReadAsync(CancellationToken cancellationToken);
}

/// <summary>A full backup that can be opened.</summary>
internal interface IBackup
{
    /// <summary>Its size; null if it is a pipe, which can be read only once.</summary>
    long? Size { get; }

    /// <exception cref="BackupException">It is no full backup, or damaged.</exception>
    Task<IBackupPages> OpenAsync(CancellationToken cancellationToken);

    /// <summary>Reads all of it and its checksums.</summary>
    /// <returns>About how many registers it has.</returns>
    /// <exception cref="BackupException">It is no backup, not whole, or damaged.</exception>
    Task<long> VerifyAsync(IProgress<BackupProgress>? progress, CancellationToken cancellationToken);
}

/// <summary>The backup in a stream, from its present position. The stream is not disposed of.</summary>
internal sealed class StreamedBackup(Stream stream) : IBackup
{
    private readonly long _begin = stream.CanSeek ? stream.Position : 0;

    public long? Size => stream.CanSeek ? stream.Length - _begin : null;

    public async Task<IBackupPages> OpenAsync(CancellationToken cancellationToken) =>
        (await BackupFile.OpenAsync(Rewound(), cancellationToken)).RequireFull();

    public async Task<long> VerifyAsync(IProgress<BackupProgress>? progress, CancellationToken cancellationToken) =>
        (await BackupFiles.VerifyAsync(Rewound(), progress, cancellationToken)).Registers;

    private Stream Rewound()
    {
        if (stream.CanSeek)
            stream.Position = _begin;
        return stream;
    }
}
