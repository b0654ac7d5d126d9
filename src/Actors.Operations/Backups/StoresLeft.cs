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
    /// <summary>The stores in a data directory.</summary>
    public const string Registers = "registers",
        Cluster = "cluster";

    public const int PageBytesMax = 256 * 1024;

    private readonly List<StoreSalvage> _stores = [];
    private readonly Dictionary<StoreSalvage, StoreOwner> _owners = [];

    /// <summary>The stores whose nodes cannot vote again, because this store or the membership's is damaged.</summary>
    private readonly HashSet<StoreSalvage> _damaged = [];

    /// <summary>Replacements for lost floors, by their keys.</summary>
    private readonly Dictionary<RegisterKey, SlotKey> _floors = [];
    private readonly StoreGeneration _generation;

    /// <summary>Opens them. Their nodes must not run.</summary>
    /// <param name="directories">The data directories of the nodes.</param>
    /// <exception cref="BackupException">A store cannot be used, or they are enough to go on without any loss.</exception>
    public StoresLeft(IEnumerable<string> directories)
    {
        try
        {
            foreach (var directory in directories)
                Open(directory);
            if (
                _stores.Exists(store =>
                    !store.MayHaveLost(NodeKeys.OwnRestore) && RestoreRecord.Of(store.Read) is { Stage: not RestoreStage.Open }
                )
            )
                throw new BackupException("A backup was being restored into this cluster. Restore it into a new one.");
            Owner = _owners.Values.MaxBy(owner => owner.Epoch) ?? throw new BackupException("The node has never voted: nothing is left.");
            if (FormatRange.Present.RefusalOfStored(Owner.Format) is { } refusal)
                throw new BackupException(refusal);
            _generation = StoreGeneration.LatestOf(ReadPages(null));
            Nodes = NodesOf(_stores);
            var whole = NodesOf(_stores.Where(store => _generation.Follows(StorePurges.GenerationOf(store.Read))));
            WithoutStates = [.. Nodes.Except(whole)];
            string[] intact = [.. whole.Except(NodesOf(_damaged))];
            if (Owner.ToLayout().Covers(intact.Except(NodesOf(_stores.Where(MayBeUnbound)))))
                throw new BackupException(
                    $"{string.Join(" and ", intact)} have everything. Start them, and replace the others with the command 'replace'."
                );
            ReplaceLostFloors();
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

    /// <inheritdoc cref="RecoveryLosses.Damaged"/>
    public IReadOnlyList<string> Damaged => NodesOf(_stores.Where(store => _damaged.Contains(store) || store.Losses.Count > 0));

    /// <summary>Where the stores have lost records. The list is complete once all pages are read.</summary>
    public IReadOnlyList<DamagedRange> DamagedRanges =>
        [.. from store in _owners from loss in store.Key.Losses select DamagedRange.Of(store.Value.Node, loss.Keys, loss.Cause)];

    /// <summary>The slot below which the log of a slot is forgotten.</summary>
    /// <exception cref="BackupException">A store is unreadable.</exception>
    public long FloorOf(SlotKey slot) =>
        _floors.TryGetValue(slot.FloorKey, out var floor)
            ? floor.Slot
            : Read(() =>
                _stores
                    .Where(store => _generation.Keeps(StorePurges.GenerationOf(store.Read), slot.Key))
                    .Max(store => TrimmedSlot.FloorOf(store.Read(slot.FloorKey)))
            );

    /// <summary>What is left, page by page.</summary>
    /// <exception cref="BackupException">A store is unreadable.</exception>
    public IEnumerable<StorePage> Read()
    {
        var floors = new Queue<SlotKey>(_floors.Values.OrderBy(floor => floor.FloorKey));
        RegisterKey? after = null;
        do
        {
            var page = Read(() => BackupPages.MergeRest(ReadPages(after)));
            var replaced = new List<KeyValuePair<RegisterKey, AcceptorState>>();
            while (floors.TryPeek(out var floor) && !(page.Upto?.CompareTo(floor.FloorKey) < 0))
                replaced.Add(new(floor.FloorKey, TrimmedSlot.FloorState(floors.Dequeue())));
            yield return replaced is []
                ? page
                : page with
                {
                    Registers = [.. replaced.UnionBy(page.Registers, row => row.Key).OrderBy(row => row.Key)],
                };
            after = page.Upto;
        } while (after is not null);
    }

    private void Open(string directory)
    {
        var store = new StoreSalvage(Path.Combine(directory, Registers));
        _stores.Add(store);
        var (second, isIntact) = ReadMembership(Path.Combine(directory, Cluster));
        if (store.IsDamaged || !isIntact)
            _damaged.Add(store);
        var owner = StoreOwner.Of(store.Read);
        if (store.MayHaveLost(NodeKeys.Owner))
            owner = new[] { owner, second }.OfType<StoreOwner>().MaxBy(each => each.Epoch)
                ?? throw new BackupException(
                    $"The stores in '{directory}' have lost the record of their node and cluster. Recover without this directory."
                );
        if (owner is not null)
            _owners.Add(store, owner);
    }

    /// <summary>The membership's store has a second record of the owner. A recovery needs nothing else from that store.</summary>
    private static (StoreOwner? Owner, bool IsIntact) ReadMembership(string directory)
    {
        if (!StoreDirectory.HasDatabase(directory))
            return (null, true);
        try
        {
            using var store = new StoreSalvage(directory);
            return (StoreOwner.Of(store.Read), !store.IsDamaged);
        }
        catch (StoreException exception)
        {
            return (null, !StoreAdvice.IsLoss(exception));
        }
    }

    /// <summary>A state whose floor is lost begins at its first surviving slot. Otherwise the recovery would fill every slot that was
    /// ever trimmed with a copy of the state.</summary>
    private void ReplaceLostFloors()
    {
        if (_stores.TrueForAll(store => store.Losses.Count == 0))
            return;
        string? log = null;
        foreach (var (key, _) in Read().SelectMany(page => page.Registers))
        {
            if (!PurgeList.Covers(key) || !SlotKey.TryParse(key, out var first) || first.Log == log)
                continue;
            log = first.Log;
            if (first.Slot > 0 && _stores.Exists(store => store.MayHaveLost(first.FloorKey)) && FloorOf(first) < first.Slot)
                _floors.TryAdd(first.FloorKey, first);
        }
    }

    private string[] NodesOf(IEnumerable<StoreSalvage> stores) =>
        [.. stores.Where(_owners.ContainsKey).Select(store => _owners[store].Node).Distinct().Order(StringComparer.Ordinal)];

    /// <summary>Whether a store is new and has never voted. It needs a quorum of the others to be bound.</summary>
    private static bool MayBeUnbound(StoreSalvage store) => !store.HasVoted && InheritanceRecord.Of(store.Read) is { Since: null };

    private StorePage[] ReadPages(RegisterKey? after) =>
        [.. _stores.Select(store => StoreGeneration.Of(store.Read).Mark(store.ReadPage(after, PageBytesMax)))];

    /// <summary>Reads a store, and reports its failure as a <see cref="BackupException"/>.</summary>
    public static T Read<T>(Func<T> read)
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
