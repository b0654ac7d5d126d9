using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Backups;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Simulation.Purges;
using Actors.Simulation.Worlds;
using Row = System.Collections.Generic.KeyValuePair<Actors.Protocol.Register.RegisterKey, Actors.Protocol.Register.AcceptorState>;

namespace Actors.Simulation.Sabotages;

/// <summary>An increment has only what its first source has noted.</summary>
internal sealed class NotesOfOneSource : ChainWorlds
{
    public override IEnumerable<string> Changed(IReadOnlyDictionary<string, List<string>> noted) => noted.Values.First();
}

/// <summary>A changed key is read only from the sources that have noted it.</summary>
internal sealed class ReadWhereNoted : ChainWorlds
{
    private IReadOnlyDictionary<string, List<string>>? _noted;

    public override IEnumerable<string> Changed(IReadOnlyDictionary<string, List<string>> noted) => base.Changed(_noted = noted);

    public override IReadOnlyDictionary<string, StorePage> OnPages(PageUse use, IReadOnlyDictionary<string, StorePage> pages) =>
        use is PageUse.Increment ? pages.ToDictionary(page => page.Key, page => Limit(page.Key, page.Value)) : pages;

    private StorePage Limit(string node, StorePage page)
    {
        var ofOthers = base.Changed(_noted!).Except(_noted![node]).ToHashSet();
        return page with { Registers = [.. page.Registers.Where(row => !ofOthers.Contains(row.Key.Value))] };
    }
}

/// <summary>An increment reads only what is noted, although its sources are others.</summary>
internal sealed class ForgetOpenRegisters : ChainWorlds
{
    public override ChainPosition OnParent(ChainPosition parent) => parent with { Open = [] };
}

/// <summary>A chain takes a base that is still being read for one without open registers.</summary>
internal sealed class OutrunTheBase : ChainWorlds
{
    public override ChainPosition OnParent(ChainPosition parent) => parent with { IsProvisional = false };
}

/// <summary>A node that cannot tell its changes is taken for one that has none.</summary>
internal sealed class SourceWithoutNotes(bool withCursor) : ChainWorlds
{
    public override bool IsSourceWithoutNotes(bool hasCursor) => hasCursor == withCursor;
}

/// <summary>An increment may be of an earlier generation than its parent.</summary>
internal sealed class CutBeforePurge() : ChainWorlds(purges: true)
{
    /// <summary>A quorum of five acceptors hardly ever lags for two cuts.</summary>
    public override void Prepare(WorldPlan plan)
    {
        plan.SetAcceptors(3);
        base.Prepare(plan);
    }

    public override ChainPosition OnParent(ChainPosition parent) => parent with { Generation = 0 };
}

/// <summary>The note of a batch is a write of its own, which a crash may prevent.</summary>
internal sealed class NoteAfterBatch : ChainWorlds
{
    public override IRegisterStore Open(SimulatedDisk disk) => new InTwo(disk);

    private sealed class InTwo(IRegisterStore store) : NotingStore(store)
    {
        public override void Write(IReadOnlyCollection<Row> batch, bool durable)
        {
            foreach (var part in batch.GroupBy(IsOfNotes))
                Store.Write([.. part], durable);
        }
    }
}

/// <summary>No note tells that a floor has risen.</summary>
internal sealed class TrimWithoutNote : ChainWorlds
{
    public override IEnumerable<string> Changed(IReadOnlyDictionary<string, List<string>> noted) =>
        base.Changed(noted).Where(key => !SlotKey.IsFloor(new(key)));
}

/// <summary>The note of a purge names no log.</summary>
internal sealed class PurgeWithoutNote() : ChainWorlds(purges: true)
{
    public override IRegisterStore Open(SimulatedDisk disk) => new Silent(disk);

    private sealed class Silent(IRegisterStore store) : NotingStore(store)
    {
        protected override Row OnPurge(Row row) => IsOfNotes(row) ? new(row.Key, ChangeNote.After(default, StoreId, [], new()).Note) : row;
    }
}

/// <summary>Passes on the calls of backups and purges too.</summary>
internal abstract class NotingStore(IRegisterStore store) : StoreWrapper(store), IRegisterStore
{
    bool IRegisterStore.CanPurge => true;

    public StorePage ReadPage(RegisterKey? after, int bytesMax) => Store.ReadPage(after, bytesMax);

    public IStoreView Freeze() => Store.Freeze();

    LastSlot? IRegisterStore.FindLastSlot(SlotKey floor) => Store.FindLastSlot(floor);

    void IRegisterStore.Purge(IReadOnlyList<string> logs, IReadOnlyCollection<Row> records) =>
        Store.Purge(logs, [.. records.Select(OnPurge)]);

    protected virtual Row OnPurge(Row row) => row;

    protected static bool IsOfNotes(Row row) => row.Key.Value.StartsWith(NodeKeys.OwnChanges.Value, StringComparison.Ordinal);
}

/// <summary>Mistakes that can only show in a chain of backups.</summary>
internal abstract class ChainWorlds(bool purges = false) : Boundary
{
    public override void Prepare(WorldPlan plan)
    {
        plan.IsFollowed = true;
        if (purges)
            plan.HavePurges();
        else
            plan.HaveWriters();
    }
}
