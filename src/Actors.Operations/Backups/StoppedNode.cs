using System.IO.Hashing;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Backups;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Storage.RocksDb;

namespace Actors.Operations;

/// <summary>The data directory of a stopped single node, as a backup. Unlike a backup of the running node, it has the writes of the
/// shutdown. Its stores do not change, and its node cannot start until this is disposed of.</summary>
internal sealed class StoppedNode : IBackup, IDisposable
{
    private readonly string _directory;
    private readonly StoreSalvage _store;
    private ClusterLayout _layout = null!;
    private BackupHeader _header = null!;

    private StoppedNode(string directory) =>
        (_directory, _store) = (directory, new(Path.Combine(directory, StoresLeft.Registers), isReadOnly: true));

    /// <inheritdoc/>
    public long? Size { get; private set; }

    /// <summary>Whether the node is a restore drill that has not been promoted.</summary>
    public bool IsDrill { get; private set; }

    /// <summary>The ClusterId with which the node has run; null if the directory has lost that record.</summary>
    public string? ClusterId { get; private set; }

    private long Registers { get; set; }

    /// <summary>Whether a path is the data directory of a node.</summary>
    public static bool IsAt(string path) => StoreDirectory.HasDatabase(Path.Combine(path, StoresLeft.Registers));

    /// <summary>The file in a data directory that keeps its node from starting after a move.</summary>
    public static string MarkOf(string directory) => Path.Combine(directory, "moved");

    /// <summary>Opens a directory, and reads all its registers and checksums once.</summary>
    /// <exception cref="BackupException">The directory is in use, damaged, or not that of a single node.</exception>
    public static async Task<StoppedNode> OpenAsync(
        string directory,
        IProgress<BackupProgress>? progress,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        if (!IsAt(directory))
            throw new BackupException($"'{directory}' is not the data directory of a node, or you may not read it. {AdviceOn(directory)}");
        var node = StoresLeft.Read(() => new StoppedNode(directory));
        try
        {
            node._layout = StoresLeft.Read(node.RequireSingle);
            node.ClusterId = StoresLeft.Read(node.ReadClusterId);
            await node.ScanAsync(progress, time, cancellationToken);
            return node;
        }
        catch
        {
            node.Dispose();
            throw;
        }
    }

    /// <inheritdoc/>
    public Task<IBackupPages> OpenAsync(CancellationToken cancellationToken) => Task.FromResult<IBackupPages>(new Pages(this));

    /// <summary>The opening has verified the store.</summary>
    public Task<long> VerifyAsync(IProgress<BackupProgress>? progress, CancellationToken cancellationToken) => Task.FromResult(Registers);

    /// <summary>Keeps the node from taking writes that the new cluster would never get. False if the directory is not writable.</summary>
    public bool TryMarkAsMoved()
    {
        try
        {
            File.WriteAllText(MarkOf(_directory), "'actors move' has copied this directory into another cluster.\n");
            return true;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    public void Dispose() => _store.Dispose();

    private ClusterLayout RequireSingle()
    {
        RequireIntact();
        var owner = StoreOwner.Of(_store.Read) ?? throw new BackupException($"The node of '{_directory}' has never stored anything.");
        if (FormatRange.Present.RefusalOfStored(owner.Format) is { } refusal)
            throw new BackupException(refusal);
        if (owner.Nodes.Count > 1)
            throw new BackupException(
                $"'{_directory}' belongs to {owner.Node}, one of {owner.Nodes.Count} nodes, and may lack writes that the other nodes have. "
                    + "Only a single node can be moved. Change a larger cluster with 'actors add' and 'actors remove'."
            );
        return RestoreRecord.Of(_store.Read) is { Stage: not RestoreStage.Open }
            ? throw new BackupException($"'{_directory}' has only a part of a backup. Restore that backup into the new cluster instead.")
            : owner.ToLayout();
    }

    /// <summary>A move needs nothing else from the membership's store, so its loss is no obstacle.</summary>
    private string? ReadClusterId()
    {
        var directory = Path.Combine(_directory, StoresLeft.Cluster);
        if (!StoreDirectory.HasDatabase(directory))
            return null;
        try
        {
            using var store = new StoreSalvage(directory, isReadOnly: true);
            var bound = store.Read(NodeKeys.OwnCluster(_layout.Nodes[0])).Chosen;
            return bound is null ? null : ClusterIdentity.Decode(bound.Value).ClusterId;
        }
        catch (StoreException exception) when (StoreAdvice.IsLoss(exception))
        {
            return null;
        }
    }

    /// <summary>The id is a hash of the data. So an interrupted move can be repeated, unless the node has run meanwhile.</summary>
    private async Task ScanAsync(IProgress<BackupProgress>? progress, TimeProvider time, CancellationToken cancellationToken)
    {
        var (pages, hash) = (new Pages(this), new XxHash128());
        for (StorePage? page = null; page is not { Upto: null }; )
        {
            page = await pages.ReadAsync(cancellationToken);
            hash.Append(PageCodec.Encode(new StorePage(page.Registers, null)));
            Registers += page.Registers.Count;
            progress?.Report(new() { Registers = Registers, Bytes = pages.Bytes });
        }
        var id = new Guid(hash.GetCurrentHash());
        (_header, Size) = (new(id, time.GetUtcNow(), _layout.Nodes, 1, _layout.Epoch, _layout.Format), pages.Bytes);
        IsDrill = await Timeline.ReadAsync(key => Task.FromResult(StoresLeft.Read(() => _store.Read(key).Held))) is { IsDrill: true };
    }

    private StorePage ReadPage(RegisterKey? after)
    {
        var page = StoresLeft.Read(() => _store.ReadPage(after, StoresLeft.PageBytesMax));
        // The store skips a damaged record, and only notes the loss.
        RequireIntact();
        return BackupPages.Merge(_layout, new Dictionary<string, StorePage> { [_layout.Nodes[0]] = page });
    }

    private void RequireIntact()
    {
        if (_store.IsDamaged || _store.Losses.Count > 0)
            throw new BackupException(
                $"The store in '{_directory}' is damaged, so a move could lose data. Restore a backup, or salvage the store with "
                    + "'actors recover'."
            );
    }

    private static string AdviceOn(string path) =>
        (Directory.Exists(path) ? Directory.GetDirectories(path, "*", new EnumerationOptions()) : [])
            .Append(Path.GetDirectoryName(Path.TrimEndingDirectorySeparator(path)) ?? "")
            .Where(near => near.Length > 0 && IsAt(near))
            .ToList()
            is [var only]
            ? $"Do you mean '{only}'?"
            : $"Name the directory that has the folder '{StoresLeft.Registers}'. A single node logs that path at its start.";

    private sealed class Pages(StoppedNode node) : IBackupPages
    {
        private RegisterKey? _after;

        public BackupHeader Header => node._header;

        public long Bytes { get; private set; }

        public Task<StorePage> ReadAsync(CancellationToken cancellationToken)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var page = node.ReadPage(_after);
            (_after, Bytes) = (page.Upto, Bytes + page.Registers.Sum(PageCodec.SizeOf));
            return Task.FromResult(page);
        }

        public void Dispose() { }
    }
}
