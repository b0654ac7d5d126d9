using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Accepting;

/// <summary>
/// A node's store, and what its acceptors remember of it: the same as the store holds, and which of it is known to be chosen. Nothing is
/// adopted before it is stored, and everything is forgotten when storing fails.
/// </summary>
internal sealed class AcceptorMemory(IRegisterStore store)
{
    /// <summary>As much as it remembers, and as a look at a store may read at once.</summary>
    public const int BytesMax = 8 * 1024 * 1024;

    private const int UndecidedMax = 256,
        LargeBytesMin = 1024,
        InlineBytesMax = 4 * 1024,
        FloorsMax = 32 * 1024;

    /// <summary>Some of the registers with a vote for a large value and no known decision, as they are. The decision mostly follows at
    /// once, and reading the value back from <see cref="_recent"/> would copy it.</summary>
    private readonly Dictionary<RegisterKey, AcceptorState> _undecided = [];

    /// <summary>The stored floors of some logs, by their names. Each message about a slot asks for one.</summary>
    private readonly Dictionary<string, long> _floors = [];

    /// <summary>What <see cref="IsCached"/> has read since the last write, so that the answer does not read it again.</summary>
    private readonly Dictionary<RegisterKey, AcceptorState> _probed = [];

    private readonly RecentMap<AcceptorState> _recent = new(BytesMax, PaxosCodec.Write, PaxosCodec.ReadState);
    private readonly Dictionary<string, SlotKey> _raised = [];
    private bool _isUncertain,
        _isUnsynced;

    public IRegisterStore Store => store;

    /// <summary>Each write of registers or floors passes through these.</summary>
    public ChangeNotes Notes => field ??= new(this);

    public VoteJournal Journal { get; } = new();

    /// <summary>How often the store was read back. Writes that were not synced may have been lost each time.</summary>
    public int Reopened { get; private set; }

    /// <summary>Whether a write has failed. It may be on disk or not; only the disk can tell, so no reply may come from memory.</summary>
    public bool MustReopen => _isUncertain || store.Failure is not null;

    /// <summary>Nothing that is remembered counts any more before the store is read back.</summary>
    public void Doubt() => _isUncertain = true;

    /// <exception cref="StoreException">It cannot be read.</exception>
    public void Reopen()
    {
        Clear();
        Journal.End();
        Reopened++;
        store.Reopen();
        Notes.Load();
        _isUncertain = false;
    }

    /// <summary>What an acceptor holds. A slot that was forgotten must not look like one that was never heard of: it would be open for
    /// another value.</summary>
    /// <param name="expected">A proposal that it probably holds: see <see cref="WireReader.Expected"/>.</param>
    public AcceptorState Read(RegisterKey key, Proposal? expected = null) =>
        SlotKey.IsFloor(key) || NodeKeys.AreOfStore(key) || IsTrimmed(key)
            ? TrimmedSlot.State
            : Remembered(key, expected) ?? (_probed.Count > 0 && _probed.Remove(key, out var probed) ? probed : store.Read(key));

    /// <summary>Whether a slot above the floor of its log has a proposal. The store has each proposal that is remembered.</summary>
    public bool Holds(RegisterKey slot) => _undecided.ContainsKey(slot) || store.Holds(slot);

    /// <summary>Whether <see cref="Read"/> and a write would read no file.</summary>
    public bool IsCached(RegisterKey key)
    {
        if (SlotKey.TrySplit(key, out var log, out var slot) && FindFloor(log, isCacheOnly: true) is var floor && !(slot >= floor))
            return floor is not null;
        // A write of a state reads its row, whatever the acceptors remember.
        if (!PurgeList.Covers(key) && _recent.Has(key))
            return true;
        if (store.ReadCached(key) is not { } state)
            return false;
        _probed[key] = state;
        return true;
    }

    /// <summary>The floor of a log; null if only caches may answer, and lack it.</summary>
    public long? FindFloor(ReadOnlySpan<char> log, bool isCacheOnly)
    {
        if (_floors.GetAlternateLookup<ReadOnlySpan<char>>().TryGetValue(log, out var known))
            return known;
        if (_floors.Count >= FloorsMax)
            _floors.Clear();
        var first = new SlotKey(log.ToString(), 0);
        var stored = isCacheOnly ? store.ReadCached(first.FloorKey) : store.Read(first.FloorKey);
        return stored is null ? null : _floors[first.Log] = TrimmedSlot.FloorOf(stored);
    }

    /// <summary>Whether a register is a slot below the floor of its log.</summary>
    public bool IsTrimmed(RegisterKey key) => SlotKey.TrySplit(key, out var log, out var slot) && slot < FloorOf(log);

    /// <summary>The last slot of a log about which its acceptors have anything to say; null if the store cannot tell.</summary>
    public LastSlot? ReadLast(ReadOnlySpan<char> log)
    {
        var floor = new SlotKey(log.ToString(), FloorOf(log));
        if (store.FindLastSlot(floor) is not { } found)
            return null;
        // Without the floor, a log of which this node has forgotten all that it held would look as if it were never written.
        if (found.Slot < floor.Slot)
            return floor.Slot > 0 ? new LastSlot(floor.Slot - 1, TrimmedSlot.State) : LastSlot.None;
        return Remembered(new SlotKey(floor.Log, found.Slot).Key) is { } state ? found with { State = state } : found;
    }

    /// <summary>Whether a state is one that is remembered, and perhaps not stored.</summary>
    public bool Remembers(RegisterKey key, AcceptorState state) => _recent.Get(key) == state;

    /// <summary>Remembers what is stored, or follows from what is.</summary>
    public void Adopt(IEnumerable<KeyValuePair<RegisterKey, AcceptorState>> registers)
    {
        foreach (var (key, state) in registers)
        {
            _undecided.Remove(key);
            // Under load, no hint follows a vote for the owner of a state, and the store caches its row.
            if (IsOwnersVote(key, state) && !_recent.Has(key))
                continue;
            _recent.Set(key, state);
            if (state is not { Chosen: null, ValueBytes: >= LargeBytesMin })
                continue;
            if (_undecided.Count == UndecidedMax)
                _undecided.Clear();
            _undecided.Add(key, state);
        }
    }

    /// <summary>Forgets all that may not be stored.</summary>
    public void Clear()
    {
        _recent.Clear();
        _probed.Clear();
        _floors.Clear();
        _undecided.Clear();
    }

    /// <summary>Forgets deleted registers. If it remembers one, it forgets all: that happens once in a cleanup, because no message is
    /// about them any more.</summary>
    public void Forget(IReadOnlyList<RegisterKey> keys)
    {
        if (keys.Any(SlotKey.IsFloor))
            _floors.Clear();
        if (keys.Any(key => _recent.Has(key) || _undecided.ContainsKey(key)))
            Clear();
    }

    /// <summary>Writes something. If that fails, the store is read back first.</summary>
    public void Keep(Action<IRegisterStore> write)
    {
        _probed.Clear();
        try
        {
            write(store);
        }
        catch (StoreException)
        {
            Doubt();
            throw;
        }
    }

    /// <summary>Stores changes of registers, and then forgets the slots of logs below the given ones, unless more is forgotten.</summary>
    /// <param name="isRepair">Whether a quorum has noted these decisions before. Further notes could overflow, and drop their readers.
    /// Floors need notes, except those of states, whose logs a reader takes as a whole.</param>
    public void Write(
        IReadOnlyCollection<KeyValuePair<RegisterKey, AcceptorState>> changes,
        bool durable,
        List<SlotKey> trims,
        bool isRepair = false
    )
    {
        _probed.Clear();
        _raised.Clear();
        foreach (var below in trims)
            if (below.Slot > (_raised.TryGetValue(below.Log, out var floor) ? floor.Slot : FloorOf(below.Log)))
                _raised[below.Log] = below;
        if (changes.Count + _raised.Count == 0)
            return;
        var rows = isRepair
            ? [.. changes, .. Notes.With([], durable, _raised.Values.Where(floor => !PurgeList.Covers(floor.Key)))]
            : Notes.With(changes, durable, _raised.Values);
        store.WriteAndTrim(rows, durable, _raised.Values);
        _isUnsynced = !durable || _raised.Count > 0;
        foreach (var (log, floor) in _raised)
            _floors[log] = floor.Slot;
    }

    /// <inheritdoc cref="IRegisterStore.Fill"/>
    public void Fill(IReadOnlyCollection<KeyValuePair<RegisterKey, AcceptorState>> batch, IReadOnlyCollection<SlotKey> floors)
    {
        Clear();
        _isUnsynced = true;
        Keep(_ => store.Fill(Notes.With(batch, durable: false, floors), floors));
    }

    /// <inheritdoc cref="IRegisterStore.Sync"/>
    public void Sync()
    {
        if (_isUnsynced)
            Keep(static store => store.Sync());
        _isUnsynced = false;
    }

    private static bool IsOwnersVote(RegisterKey key, AcceptorState state) =>
        state is { Chosen: null, ValueBytes: <= InlineBytesMax } && state.Accepted?.Ballot == Ballot.Owner && PurgeList.Covers(key);

    private AcceptorState? Remembered(RegisterKey key, Proposal? expected = null) =>
        _undecided.GetValueOrDefault(key) ?? _recent.Get(key, expected);

    private long FloorOf(ReadOnlySpan<char> log) => FindFloor(log, isCacheOnly: false)!.Value;
}
