using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Testing;

namespace Actors.Simulation.Repairs;

/// <summary>The product's acceptors on a disk that loses its unsynced writes in a crash.</summary>
internal sealed class RepairNode
{
    public RepairNode(string name, long epoch, Guid stamp)
    {
        Name = name;
        Start(epoch);
        Acceptors.OpenNotes().Bookmark("backups", stamp);
    }

    public string Name { get; }

    /// <summary>How the present epoch began; null in the first epoch.</summary>
    public Succession? Succession { get; private set; }

    public InheritanceRecord? Inherited => InheritanceRecord.Of(Store.Read);

    /// <summary>A new store answers nothing until it has inherited everything.</summary>
    public bool IsBound => Succession?.IsNew(Name) != true || Inherited is { IsWhole: true };

    public MemoryDisk Disk { get; } = new();

    public IRegisterStore Store { get; private set; } = null!;

    public AcceptorEngine Acceptors { get; private set; } = null!;

    public void Restart(bool isGraceful)
    {
        if (isGraceful)
            Acceptors.Repairs.Stop();
        Start(Acceptors.Epoch);
    }

    public void Move(Succession succession) =>
        Acceptors.Move(Name, (Succession = succession).Present, succession.AwaitedBy(Name, Inherited));

    public Dictionary<RegisterKey, AcceptorState> Rows() => Store.ReadPage(null, int.MaxValue).Registers.ToDictionary();

    /// <summary>Whether a slot belongs to a state of which the store has any version.</summary>
    public bool HasVersion(RegisterKey slot) =>
        PurgeList.LogOf(slot) is { } log && Store.FindLastSlot(new(log, FloorOf(log))) != LastSlot.None;

    public long FloorOf(string log) => TrimmedSlot.FloorOf(Store.Read(new SlotKey(log, 0).FloorKey));

    private void Start(long epoch)
    {
        Store = Disk.Open();
        Acceptors = new(Store, new(Store.RaiseIncarnation(), Store.Sequence), epoch, Succession?.AwaitedBy(Name, Inherited));
        Acceptors.Repairs.Journal.BytesMax = 1000;
    }
}
