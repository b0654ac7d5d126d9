using Actors.Protocol.Node;
using Actors.Protocol.Node.Backups;
using Actors.Protocol.Register;

namespace Actors.Runtime.Metrics;

/// <summary>Measures the synced writes of a store.</summary>
internal sealed class MeasuredStore(IRegisterStore store, TimeProvider time, Action<TimeSpan> onWritten) : IRegisterStore
{
    public Guid StoreId => store.StoreId;

    public long Sequence => store.Sequence;

    public Exception? Failure => store.Failure;

    public long? SizeBytes => store.SizeBytes;

    public AcceptorState Read(RegisterKey key) => store.Read(key);

    public StorePage ReadPage(RegisterKey? after, int bytesMax) => store.ReadPage(after, bytesMax);

    StorePage IRegisterStore.ReadPageBefore(byte[] end, RegisterKey? after, int bytesMax) => store.ReadPageBefore(end, after, bytesMax);

    public double? CompareRanges(string first, string middle, string end) => store.CompareRanges(first, middle, end);

    public IStoreView Freeze() => store.Freeze();

    LastSlot? IRegisterStore.FindLastSlot(SlotKey floor) => store.FindLastSlot(floor);

    bool IRegisterStore.Holds(RegisterKey key) => store.Holds(key);

    bool IRegisterStore.ReadsSlowly => store.ReadsSlowly;

    AcceptorState? IRegisterStore.ReadCached(RegisterKey key) => store.ReadCached(key);

    bool IRegisterStore.HasCachedLastSlot(SlotKey floor) => store.HasCachedLastSlot(floor);

    public void Write(IReadOnlyCollection<KeyValuePair<RegisterKey, AcceptorState>> batch, bool durable)
    {
        var started = time.GetTimestamp();
        store.Write(batch, durable);
        OnWritten(started, durable);
    }

    void IRegisterStore.WriteAndTrim(
        IReadOnlyCollection<KeyValuePair<RegisterKey, AcceptorState>> batch,
        bool durable,
        IReadOnlyCollection<SlotKey> floors
    )
    {
        var started = time.GetTimestamp();
        store.WriteAndTrim(batch, durable, floors);
        OnWritten(started, durable);
    }

    private void OnWritten(long started, bool durable)
    {
        if (durable)
            onWritten(time.GetElapsedTime(started));
    }

    public void Note(RegisterKey key, AcceptorState state) => store.Note(key, state);

    void IRegisterStore.Sync() => store.Sync();

    public void Trim(SlotKey below) => store.Trim(below);

    void IRegisterStore.Fill(IReadOnlyCollection<KeyValuePair<RegisterKey, AcceptorState>> batch, IReadOnlyCollection<SlotKey> floors) =>
        store.Fill(batch, floors);

    void IRegisterStore.EndFill() => store.EndFill();

    void IRegisterStore.UseRows() => store.UseRows();

    bool IRegisterStore.CanPurge => store.CanPurge;

    void IRegisterStore.Purge(IReadOnlyList<string> logs, IReadOnlyCollection<KeyValuePair<RegisterKey, AcceptorState>> records) =>
        store.Purge(logs, records);

    void IRegisterStore.Delete(IReadOnlyList<RegisterKey> keys, KeyValuePair<RegisterKey, AcceptorState> record) =>
        store.Delete(keys, record);

    public void Reopen() => store.Reopen();

    public long RaiseIncarnation() => store.RaiseIncarnation();

    public void Dispose() => store.Dispose();
}
