using Actors.Storage.RocksDb;

namespace Actors.Operations;

/// <summary>A directory of chains, which one follower holds at a time.</summary>
internal sealed class FollowedDirectory : IDisposable
{
    /// <summary>So a node that was down at the end of a chain still hears of it.</summary>
    private const int EndedMax = 8;

    private readonly FileStream _lock;
    private readonly string _path;
    private Guid[] _abandoned = [];

    /// <exception cref="BackupException">Another follower holds it, or it cannot be written.</exception>
    public FollowedDirectory(string path)
    {
        _path = path;
        var name = Path.Combine(path, "follow.lock");
        var options = new FileStreamOptions
        {
            Mode = FileMode.OpenOrCreate,
            Access = FileAccess.ReadWrite,
            Share = FileShare.None,
        };
        if (!OperatingSystem.IsWindows())
            options.UnixCreateMode = WholeFile.OwnerOnly;
        try
        {
            PrivateDirectory.Create(path);
            _lock = new(name, options);
        }
        catch (IOException exception) when (Storage.RocksDb.StoreDirectory.IsHeld(exception))
        {
            throw new BackupException($"Another follower writes to '{path}'. Stop it, or name another directory.", exception);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new BackupException($"'{path}' cannot be written: {FileRights.Explain(exception)}", exception);
        }
    }

    /// <summary>All chains, in the order in which they began.</summary>
    public List<BackupChain> Chains { get; } = [];

    /// <summary>A sentence for each chain that the last <see cref="Prune"/> has kept beyond the window.</summary>
    public IReadOnlyList<string> Kept { get; private set; } = [];

    /// <summary>Whether a write has failed for lack of room: ENOSPC, EDQUOT, or one of Windows' two codes.</summary>
    public static bool IsFull(Exception exception) =>
        exception.GetBaseException() is IOException { HResult: var code }
        && (
            OperatingSystem.IsWindows()
                ? (uint)code is 0x80070027 or 0x80070070
                : code == 28 || code == (OperatingSystem.IsLinux() ? 122 : 69)
        );

    /// <inheritdoc cref="CutRequest.Ended"/>
    public IReadOnlyList<Guid> EndedBeside(BackupChain? current) =>
        [
            .. Chains
                .Where(chain => chain != current && !chain.IsUnfinished)
                .Select(chain => chain.Last?.Link!.Chain)
                .OfType<Guid>()
                .TakeLast(EndedMax),
            .. _abandoned,
        ];

    /// <summary>Deletes a chain whose base will not be finished.</summary>
    public void Abandon(BackupChain chain)
    {
        if (chain.Last is { } last)
            _abandoned = [.. _abandoned.TakeLast(EndedMax - 1), last.Link!.Chain];
        Delete(chain);
    }

    /// <summary>Applies the <see cref="Retention"/>, and publishes it. A full volume gives up one more chain at a time.</summary>
    /// <param name="current">The chain that the follower extends.</param>
    /// <param name="keep">Null to delete nothing.</param>
    public void Prune(BackupChain current, TimeSpan? keep, DateTimeOffset now, bool needsRoom, Action<ChainFolder> onDeleted)
    {
        // An operator has deleted these.
        Chains.RemoveAll(chain => chain != current && !Directory.Exists(chain.Folder.Path));
        var catalog = new BackupCatalog(_path, Chains, [], now);
        if (current.Timeline is not { } own)
            return;
        var retention = keep is null ? null : Retention.Of(catalog, own, keep.Value);
        Kept =
        [
            .. from kept in retention?.Kept ?? []
            where kept.Chain != current
            select RetentionFile.Describe(catalog, kept.Chain, kept.Reason),
        ];
        var expired =
            needsRoom && retention is { Expired: [] }
                ? Retention.Of(catalog, own, keep!.Value, needsRoom).Expired.Take(1)
                : retention?.Expired;
        foreach (var chain in expired ?? [])
        {
            Delete(chain);
            onDeleted(chain.Folder);
        }
        RetentionFile.Write(catalog, own, retention);
    }

    private void Delete(BackupChain chain)
    {
        chain.Folder.Delete();
        Chains.Remove(chain);
    }

    public void Dispose() => _lock.Dispose();
}
