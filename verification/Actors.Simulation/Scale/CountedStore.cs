using System.Buffers;
using Actors.Protocol.Node;
using Actors.Protocol.Register;
using Actors.Testing;

namespace Actors.Simulation.Scale;

/// <summary>A store in memory that counts the bytes of the registers that it writes.</summary>
internal sealed class CountedStore : IRegisterStore
{
    private readonly IRegisterStore _store = new MemoryDisk().Open();
    private readonly ArrayBufferWriter<byte> _row = new();

    /// <summary>The bytes of all written keys and states. A write that is not synced itself reaches the disk with the next one.</summary>
    public long Bytes { get; private set; }

    /// <summary>The keys of all rows.</summary>
    public IEnumerable<RegisterKey> Keys => _store.ReadPage(null, int.MaxValue).Registers.Select(row => row.Key);

    public Guid StoreId => _store.StoreId;

    public long Sequence => _store.Sequence;

    public AcceptorState Read(RegisterKey key) => _store.Read(key);

    LastSlot? IRegisterStore.FindLastSlot(SlotKey floor) => _store.FindLastSlot(floor);

    public void Write(IReadOnlyCollection<KeyValuePair<RegisterKey, AcceptorState>> batch, bool durable)
    {
        _row.ResetWrittenCount();
        foreach (var (key, state) in batch)
        {
            PaxosCodec.Write(_row, key);
            PaxosCodec.Write(_row, state);
        }
        Bytes += _row.WrittenCount;
        _store.Write(batch, durable);
    }

    public void Note(RegisterKey key, AcceptorState state) => _store.Note(key, state);

    public void Trim(SlotKey below) => _store.Trim(below);

    public void Reopen() => _store.Reopen();

    public long RaiseIncarnation() => _store.RaiseIncarnation();

    public void Dispose() => _store.Dispose();
}
