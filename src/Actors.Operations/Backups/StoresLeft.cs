using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Backups;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Storage.RocksDb;

namespace Actors.Operations;

/// <summary>The stores that are left of a cluster that has lost a majority of its nodes for good.</summary>
internal sealed class StoresLeft : IDisposable
{
    /// <summary>The part of a data directory that keeps the registers of the application.</summary>
    private const string Registers = "registers";

    private const int PageBytesMax = 256 * 1024;

    private readonly List<RocksDbRegisterStore> _stores = [];
    private readonly StoreGeneration _generation;

    /// <summary>Opens them. Their nodes must not run.</summary>
    /// <param name="directories">The data directories of the nodes.</param>
    /// <exception cref="BackupException">A store cannot be used, or they are enough to go on without any loss.</exception>
    public StoresLeft(IEnumerable<string> directories)
    {
        try
        {
            foreach (var directory in directories)
                _stores.Add(RocksDbRegisterStore.OpenExisting(Path.Combine(directory, Registers)));
            if (_stores.Exists(store => RestoreRecord.Of(store.Read) is { Stage: not RestoreStage.Open }))
                throw new BackupException("A backup was being restored into this cluster. Restore it into a new one.");
            Owner = OwnersOf(_stores).MaxBy(owner => owner.Epoch)
                ?? throw new BackupException("The node has never voted: nothing is left.");
            if (FormatRange.Present.Refusal(Owner.Format ?? FormatRange.First) is { } refusal)
                throw new BackupException(refusal);
            _generation = StoreGeneration.LatestOf(ReadPages(null));
            Nodes = NodesOf(_stores);
            var whole = NodesOf(_stores.Where(store => _generation.Follows(StorePurges.GenerationOf(store.Read))));
            WithoutStates = [.. Nodes.Except(whole)];
            if (Owner.ToLayout().Covers(whole.Except(NodesOf(_stores.Where(MayBeUnbound)))))
                throw new BackupException(
                    $"{string.Join(" and ", whole)} have everything. Start them, and replace the others with the command 'replace'."
                );
        }
        catch (StoreException exception)
        {
            Dispose();
            throw new BackupException(exception.Message, exception);
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    /// <summary>The latest layout that any of the stores knows.</summary>
    public StoreOwner Owner { get; }

    /// <summary>Their nodes.</summary>
    public IReadOnlyList<string> Nodes { get; }

    /// <inheritdoc cref="RecoveryLosses.WithoutStates"/>
    public IReadOnlyList<string> WithoutStates { get; }

    /// <summary>The slot below which the log of a slot is forgotten.</summary>
    /// <exception cref="BackupException">A store is damaged or unreadable.</exception>
    public long FloorOf(SlotKey slot) =>
        Read(() =>
            _stores
                .Where(store => _generation.Keeps(StorePurges.GenerationOf(store.Read), slot.Key))
                .Max(store => TrimmedSlot.FloorOf(store.Read(slot.FloorKey)))
        );

    /// <summary>What is left, page by page.</summary>
    /// <exception cref="BackupException">A store is damaged or unreadable.</exception>
    public IEnumerable<StorePage> Read()
    {
        RegisterKey? after = null;
        do
        {
            var page = Read(() => BackupPages.MergeRest(ReadPages(after)));
            yield return page;
            after = page.Upto;
        } while (after is not null);
    }

    private static IEnumerable<StoreOwner> OwnersOf(IEnumerable<RocksDbRegisterStore> stores) =>
        stores.Select(store => StoreOwner.Of(store.Read)).OfType<StoreOwner>();

    private static string[] NodesOf(IEnumerable<RocksDbRegisterStore> stores) =>
        [.. OwnersOf(stores).Select(owner => owner.Node).Distinct().Order(StringComparer.Ordinal)];

    /// <summary>Whether a store is new and has never voted. It needs a quorum of the others to be bound.</summary>
    private static bool MayBeUnbound(RocksDbRegisterStore store) =>
        store.Sequence == 0 && InheritanceRecord.Of(store.Read) is { Since: null };

    private StorePage[] ReadPages(RegisterKey? after) => [.. _stores.Select(store => StoreGeneration.ReadPage(store, after, PageBytesMax))];

    private static T Read<T>(Func<T> read)
    {
        try
        {
            return read();
        }
        catch (StoreException exception)
        {
            throw new BackupException(exception.Message, exception);
        }
    }

    public void Dispose()
    {
        foreach (var store in _stores)
            store.Dispose();
    }
}
