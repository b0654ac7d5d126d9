using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Register;
using Actors.Testing;

namespace Actors.Simulation.Repairs;

/// <summary>The product's acceptors on a disk that loses its unsynced writes in a crash.</summary>
internal sealed class RepairNode
{
    public RepairNode() => Start(epoch: 1);

    public MemoryDisk Disk { get; } = new();

    public IRegisterStore Store { get; private set; } = null!;

    public AcceptorEngine Acceptors { get; private set; } = null!;

    public void Restart(bool isGraceful)
    {
        if (isGraceful)
            Acceptors.Repairs.Stop();
        Start(Acceptors.Epoch);
    }

    public long FloorOf(string log) => TrimmedSlot.FloorOf(Store.Read(new SlotKey(log, 0).FloorKey));

    private void Start(long epoch)
    {
        Store = Disk.Open();
        Acceptors = new(Store, new(Store.RaiseIncarnation(), Store.Sequence), epoch);
        Acceptors.Repairs.Journal.BytesMax = 1000;
    }
}
