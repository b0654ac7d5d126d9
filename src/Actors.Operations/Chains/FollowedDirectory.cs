namespace Actors.Operations;

/// <summary>A directory of chains, which one follower holds at a time.</summary>
internal sealed class FollowedDirectory : IDisposable
{
    /// <summary>So a node that was down at the end of a chain still hears of it.</summary>
    private const int EndedMax = 8;

    private readonly FileStream _lock;
    private readonly List<(ChainFolder Folder, DateTimeOffset LastAt)> _retired = [];
    private readonly List<Guid> _ended = [];

    /// <exception cref="BackupException">Another follower holds it, or it cannot be written.</exception>
    public FollowedDirectory(string path)
    {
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
            ChainFolder.CreateDirectory(path);
            _lock = new(name, options);
        }
        catch (IOException exception) when (Storage.RocksDb.StoreDirectory.IsHeld(exception))
        {
            throw new BackupException($"Another follower writes to '{path}'. Stop it, or name another directory.", exception);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new BackupException($"'{path}' cannot be written: {exception.Message}", exception);
        }
    }

    /// <inheritdoc cref="CutRequest.Ended"/>
    public IReadOnlyList<Guid> Ended => _ended;

    /// <summary>A chain gets no more files. One whose base is unfinished has no use.</summary>
    public void Retire(BackupChain chain)
    {
        if (chain.Files is [var first, ..])
            _ended.Add(first.Link!.Chain);
        if (_ended.Count > EndedMax)
            _ended.RemoveAt(0);
        if (chain.IsUnfinished)
            chain.Folder.Delete();
        else
            _retired.Add((chain.Folder, chain.LastAt));
    }

    /// <summary>Deletes the retired chains that have ended before a time.</summary>
    public IEnumerable<ChainFolder> Prune(DateTimeOffset before)
    {
        foreach (var chain in _retired.FindAll(chain => chain.LastAt < before))
        {
            chain.Folder.Delete();
            _retired.Remove(chain);
            yield return chain.Folder;
        }
    }

    public void Dispose() => _lock.Dispose();
}
