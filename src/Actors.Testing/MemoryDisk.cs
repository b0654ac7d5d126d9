using System.Collections.Concurrent;
using System.Text;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Backups;
using Actors.Protocol.Register;

namespace Actors.Testing;

/// <summary>
/// The disk of a node that runs in a test. It outlives the node, and fails on demand. When the node is started again, it loses all unsynced
/// writes, as after a power loss.
/// <code>
/// var disks = nodes.ToDictionary(node => node, _ => new MemoryDisk());
/// silo.AddWriteOnce(node => disks[node].Open(), options => ...);
/// </code>
/// </summary>
public sealed class MemoryDisk
{
    private readonly ConcurrentDictionary<RegisterKey, AcceptorState> _durable = new();

    /// <summary>For each log, the last slot that has ever had a proposal. A store that has lost it looks at all registers.</summary>
    private readonly ConcurrentDictionary<string, long> _lastSlots = new();
    private long _incarnation,
        _sequence;
    private volatile bool _failsWrites,
        _failsAfterWrites;

    /// <inheritdoc cref="IRegisterStore.StoreId"/>
    public Guid StoreId { get; } = Guid.NewGuid();

    /// <inheritdoc cref="IRegisterStore.Sequence"/>
    public long Sequence => Volatile.Read(ref _sequence);

    /// <summary>Whether every write fails before anything reaches the disk. Default: false.</summary>
    public bool FailsWrites
    {
        get => _failsWrites;
        set => _failsWrites = value;
    }

    /// <summary>Whether every write reaches the disk, and then reports that it failed. Default: false.</summary>
    public bool FailsAfterWrites
    {
        get => _failsAfterWrites;
        set => _failsAfterWrites = value;
    }

    /// <summary>The state that would survive a power loss now.</summary>
    public IReadOnlyDictionary<RegisterKey, AcceptorState> Durable => _durable;

    /// <summary>Opens the store of a node. Only one may be open at a time.</summary>
    public IRegisterStore Open() => new Store(this);

    /// <summary>Restores a backup: earlier values of <see cref="Durable"/> and <see cref="Sequence"/>.</summary>
    public void Restore(IReadOnlyDictionary<RegisterKey, AcceptorState> durable, long sequence)
    {
        _durable.Clear();
        foreach (var (key, state) in durable)
            _durable[key] = Noted(key, state);
        Volatile.Write(ref _sequence, sequence);
    }

    private AcceptorState Noted(RegisterKey key, AcceptorState state)
    {
        if (state.Held is not null && SlotKey.TryParse(key, out var slot))
            _lastSlots.AddOrUpdate(slot.Log, slot.Slot, (_, last) => Math.Max(last, slot.Slot));
        return state;
    }

    private sealed class Store(MemoryDisk disk) : IRegisterStore, IStoreView
    {
        private const int FewSlots = 64;

        private readonly Dictionary<RegisterKey, AcceptorState> _unsynced = [];
        private ConcurrentDictionary<RegisterKey, AcceptorState> _view = new(disk._durable);

        public IStoreView Freeze() => new Store(disk) { _view = new(_view) };

        public Guid StoreId => disk.StoreId;

        public long Sequence => disk.Sequence;

        public AcceptorState Read(RegisterKey key) => _view.GetValueOrDefault(key, AcceptorState.Initial);

        AcceptorState IStoreView.Read(RegisterKey key) => Read(key);

        LastSlot? IRegisterStore.FindLastSlot(SlotKey floor)
        {
            var last = disk._lastSlots.GetValueOrDefault(floor.Log, -1);
            if (last >= floor.Slot && !Holds(new SlotKey(floor.Log, last).Key))
                last = SlotsOf(floor.Log).Where(slot => Holds(slot.Key)).Max(slot => (long?)slot.Slot) ?? -1;
            return last < floor.Slot ? LastSlot.None : new(last, Read(new SlotKey(floor.Log, last).Key));
        }

        public StorePage ReadPage(RegisterKey? after, int bytesMax)
        {
            var first = after is { } key ? Encoding.UTF8.GetBytes(key.Value) : null;
            var (page, bytes) = (new List<KeyValuePair<RegisterKey, AcceptorState>>(), 0);
            foreach (
                var (name, register) in _view
                    .Select(register => (Name: Encoding.UTF8.GetBytes(register.Key.Value), Register: register))
                    .Where(each => first is null || each.Name.AsSpan().SequenceCompareTo(first) > 0)
                    .OrderBy(each => each.Name, Comparer<byte[]>.Create((one, other) => one.AsSpan().SequenceCompareTo(other)))
            )
            {
                if (bytes >= bytesMax && page.Count > 0)
                    return new StorePage(page, page[^1].Key);
                page.Add(register);
                bytes += name.Length + ((register.Value.Chosen ?? register.Value.Accepted?.Proposal)?.Value.Bytes.Length ?? 0);
            }
            return new StorePage(page, null);
        }

        public void Write(IReadOnlyCollection<KeyValuePair<RegisterKey, AcceptorState>> batch, bool durable)
        {
            if (disk.FailsWrites)
                throw new StoreException("The disk does not write.");
            foreach (var (key, state) in batch)
                _view[key] = _unsynced[key] = disk.Noted(key, state);
            if (durable)
            {
                Sync();
                Interlocked.Increment(ref disk._sequence);
            }
            if (disk.FailsAfterWrites)
                throw new StoreException("The disk lost power after the write.");
        }

        public void Note(RegisterKey key, AcceptorState state)
        {
            _view[key] = _unsynced[key] = disk.Noted(key, state);
            Sync();
        }

        public void Trim(SlotKey below)
        {
            var first = TrimmedSlot.FloorOf(Read(below.FloorKey));
            Note(below.FloorKey, TrimmedSlot.FloorState(below));
            // Each write of a grain's state trims, so a look at all registers would make a test with many grains slow.
            var slots = below.Slot - first is >= 0 and <= FewSlots and var count
                ? Enumerable.Range(0, (int)count).Select(i => new SlotKey(below.Log, first + i))
                : SlotsOf(below.Log).Where(slot => slot.Slot < below.Slot);
            foreach (var key in slots.Select(slot => slot.Key))
                Delete(key);
        }

        bool IRegisterStore.CanPurge => true;

        void IRegisterStore.Purge(IReadOnlyList<string> logs, IReadOnlyCollection<KeyValuePair<RegisterKey, AcceptorState>> records)
        {
            if (disk.FailsWrites)
                throw new StoreException("The disk does not write.");
            Sync();
            var purged = logs.ToHashSet();
            var slots = _view.Keys.Where(key => SlotKey.TryParse(key, out var slot) && purged.Contains(slot.Log));
            foreach (var key in slots.Concat(logs.Select(log => new SlotKey(log, 0).FloorKey)))
                Delete(key);
            foreach (var log in logs)
                disk._lastSlots.TryRemove(log, out _);
            Write(records, durable: true);
        }

        void IRegisterStore.Delete(IReadOnlyList<RegisterKey> keys, KeyValuePair<RegisterKey, AcceptorState> record)
        {
            if (disk.FailsWrites)
                throw new StoreException("The disk does not write.");
            // The deletions are durable at once, so the record must be too.
            Note(record.Key, record.Value);
            foreach (var key in keys)
                Delete(key);
            Write([record], durable: false);
        }

        public void Reopen()
        {
            _unsynced.Clear();
            _view = new(disk._durable);
        }

        public long RaiseIncarnation() => Interlocked.Increment(ref disk._incarnation);

        public void Dispose() { }

        private void Delete(RegisterKey key)
        {
            _view.TryRemove(key, out _);
            disk._durable.TryRemove(key, out _);
        }

        private bool Holds(RegisterKey key) => Read(key).Held is not null;

        private IEnumerable<SlotKey> SlotsOf(string log) =>
            _view.Keys.Select(key => SlotKey.TryParse(key, out var slot) ? slot : default).Where(slot => slot.Log == log);

        private void Sync()
        {
            foreach (var (key, state) in _unsynced)
                disk._durable[key] = state;
            _unsynced.Clear();
        }
    }
}
