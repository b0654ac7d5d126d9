using System.Buffers;
using System.Runtime.InteropServices;
using System.Text;
using Actors.Protocol.Node;
using Actors.Protocol.Register;

namespace Actors.Storage.RocksDb;

/// <summary>Turns changes of registers and logs into one write. All changes of a state meet in its <see cref="StateRow"/>.</summary>
/// <remarks>It reads the rows that it rewrites, so its user holds <see cref="RegisterDatabase.Changing"/> until its disposal.</remarks>
/// <param name="buffers">Memory that the batches of one thread share.</param>
internal sealed class RegisterBatch(RegisterDatabase database, SlotSweep sweep, RegisterBatch.Buffers buffers) : IDisposable
{
    private readonly Dictionary<string, StateChange> _states = buffers.States;
    private readonly List<(SlotKey First, SlotKey Below)> _unswept = [];

    // The new floors of the logs without a row; in a fill, also the stored ones.
    private Dictionary<string, long>? _floors;

    // Only in a fill, whose keys ascend.
    private RecordCursor? _storedFloors,
        _storedRows;
    private bool _isWritten;

    /// <summary>The records so far. The caller may add those of another family.</summary>
    public WriteBatch Records { get; } = new();

    /// <summary>Whether this is a batch of <see cref="IRegisterStore.Fill"/>. Set it before the first change.</summary>
    public bool IsFill { get; set; }

    /// <summary>Raises the floor of a log, and deletes the slots below it. Call it before <see cref="Put"/>, once for a log.</summary>
    /// <exception cref="StoreException">The log cannot be read.</exception>
    public void Trim(SlotKey below)
    {
        // An heir gets most floors twice. Their own records are much smaller than the rows.
        if (IsFill && OwnFloorOf(below) >= below.Slot)
            return;
        if (database.HasRows && PurgeList.IsOfState(below.Log))
            ChangeOf(below.Log).Below = below.Slot;
        else if (TrimmedSlot.FloorOf(database.Read(below.FloorKey)) is var floor && floor < below.Slot)
        {
            (_floors ??= [])[below.Log] = below.Slot;
            PutOwn(below.FloorKey, TrimmedSlot.FloorState(below));
            DeleteOwn(below.Log, floor, below.Slot);
        }
    }

    /// <summary>Writes a register, unless this batch trims it.</summary>
    public void Put(RegisterKey key, AcceptorState state)
    {
        if (TryAddToRow(key, state))
            return;
        if (IsFill && SlotKey.TryParse(key, out var slot) && !(_floors ??= []).ContainsKey(slot.Log))
            _floors[slot.Log] = TrimmedSlot.FloorOf(database.Read(slot.FloorKey));
        if (_floors is null || !SlotKey.IsBelow(_floors, key))
            PutOwn(key, state);
    }

    /// <summary>Deletes a register or a floor.</summary>
    public void Delete(RegisterKey key)
    {
        if (SlotKey.IsFloor(key))
            sweep.Cancel(key.Value[KeySpace.LogFloor.Length..], Records);
        if (!TryAddToRow(key, null))
            DeleteOwn(key);
    }

    /// <summary>Deletes the floor of a log and all its slots, also any below the floor: without it, they would count again.</summary>
    /// <exception cref="StoreException">The log cannot be read.</exception>
    public void Purge(string log)
    {
        sweep.Cancel(log, Records);
        var first = new SlotKey(log, 0);
        var hasRow = database.TryLoadRow(log, buffers.Row);
        if (hasRow)
            DeleteRow(log);
        else if (database.HasAllRows && PurgeList.IsOfState(log))
            return;
        DeleteOwn(first.FloorKey);
        if (!hasRow || buffers.Row.OwnEnd > 0)
            foreach (var (slot, _) in database.ReadOwnSlots(first, int.MaxValue, decodes: false))
                DeleteOwn(new SlotKey(log, slot).Key);
    }

    /// <summary>Gives a state its row, unless it has one.</summary>
    public void Convert(string log) => ChangeOf(log);

    /// <summary>Writes all changes.</summary>
    /// <exception cref="StoreException">A row cannot be read.</exception>
    /// <exception cref="IOException">It is unknown what is on disk.</exception>
    public void Write(bool durable)
    {
        foreach (var (log, change) in _states)
            Rewrite(log, change, buffers.Row);
        if (_unswept.Count > 0)
            sweep.Write(_unswept, Records, durable);
        else if (IsFill)
            database.WriteUnlogged(Records);
        else if (Records.Count > 0 || durable)
            database.Write(Records, durable);
        _isWritten = true;
    }

    public void Dispose()
    {
        database.Rows.EndWrite(_isWritten);
        _states.Clear();
        _storedFloors?.Dispose();
        _storedRows?.Dispose();
        Records.Dispose();
    }

    /// <summary>The floor in its own record, whatever a row says.</summary>
    private long OwnFloorOf(SlotKey log)
    {
        if (!IsFill)
            return TrimmedSlot.FloorOf(database.ReadOwn(log.FloorKey));
        var name = RegisterRecord.Key(log.FloorKey, stackalloc byte[RegisterKey.MaxBytes]);
        return (_storedFloors ??= new(database)).TryFind(name) ? TrimmedSlot.FloorOf(database.Decode(name, _storedFloors.Record)) : 0;
    }

    private bool MayHaveRow(string log) =>
        !IsFill || (_storedRows ??= new(database)).TryFind(StateRow.KeyOf(log, stackalloc byte[StateRow.KeyBytesMax]));

    private bool TryAddToRow(RegisterKey key, AcceptorState? state)
    {
        if (!database.HasRows || !PurgeList.TrySplitState(key, out var log, out var slot))
            return false;
        var change = ChangeOf(log);
        change.Registers.Add((key, slot, state));
        change.LastSlot = Math.Max(change.LastSlot, slot ?? 0);
        return true;
    }

    private StateChange ChangeOf(ReadOnlySpan<char> log) =>
        CollectionsMarshal.GetValueRefOrAddDefault(_states.GetAlternateLookup<ReadOnlySpan<char>>(), log, out _) ??= new();

    private void Rewrite(string log, StateChange change, StateRowBuilder row)
    {
        var hasRow = MayHaveRow(log) && database.TryLoadRow(log, row);
        if (!hasRow)
            BeginRow(log, row);
        var (floor, wasBusy, below) = (row.Floor, row.IsBusy, change.Below > row.Floor ? change.Below : 0);
        if (below > 0)
        {
            row.SetFloor(below, isBusy: change.LastSlot > below);
            DeleteOwn(log, floor, Math.Min(below, row.OwnEnd));
        }
        foreach (var (key, slot, state) in change.Registers)
            if (slot is null)
                row.SetFloor(TrimmedSlot.FloorOf(state ?? AcceptorState.Initial));
            else if (state is null && !row.Remove(slot.Value))
                DeleteOwn(key);
            else if (state is not null && slot >= (IsFill ? row.Floor : below) && !row.TryPut(slot.Value, state))
                PutOwn(key, state);
        if (row.IsBusy ? !wasBusy : wasBusy || row.Floor != floor)
            WriteFloor(log, row);
        if (!hasRow && DefersRow(row, wasBare: floor > 0))
            return;
        // The row has the name of its grain, so it leaves with the last slot.
        if (row.IsEmpty && change.Registers.Exists(each => each.State is null) && !HasOtherSlots(log, change))
            DeleteRow(log);
        else if (row.IsChanged)
            PutRow(log, row);
    }

    /// <summary>Whether a state without a row stays so. Keeps the count of <see cref="RegisterDatabase.BareFloors"/>.</summary>
    private bool DefersRow(StateRowBuilder row, bool wasBare)
    {
        var isBare = IsFill && database.BareFloors is not null && row.HasOnlyFloor;
        database.BareFloors += (isBare ? 1 : 0) - (wasBare ? 1 : 0);
        return isBare;
    }

    private void PutRow(string log, StateRowBuilder row)
    {
        var name = StateRow.KeyOf(log, stackalloc byte[StateRow.KeyBytesMax]);
        var record = row.Seal(name);
        Records.Put(name, record);
        if (row.HasDropped)
            Records.NoteDeletion(name);
        database.CountRowWrite();
        if (IsFill)
            database.Rows.Forget(name);
        else
            database.Rows.Stage(name, record);
    }

    private void DeleteRow(string log)
    {
        var name = StateRow.KeyOf(log, stackalloc byte[StateRow.KeyBytesMax]);
        Records.Delete(name);
        database.CountRowWrite();
        database.Rows.Forget(name);
    }

    /// <summary>Begins a row with what the log has from before the rows. A few small slots move into it.</summary>
    private void BeginRow(string log, StateRowBuilder row)
    {
        row.Begin();
        if (database.HasAllRows)
            return;
        var first = new SlotKey(log, 0);
        var floor = OwnFloorOf(first);
        var slots = database.BareFloors is null ? database.ReadOwnSlots(first, StateRowBuilder.InlineMax + 1, decodes: true) : [];
        if (slots.Count > StateRowBuilder.InlineMax || slots.Exists(each => each.State.ValueBytes > StateRowBuilder.ValueBytesMax))
        {
            row.Begin(floor, ownEnd: slots[0].Slot + 1);
            return;
        }
        row.Begin(floor);
        foreach (var (slot, state) in slots)
            if (slot < floor || row.TryPut(slot, state))
                DeleteOwn(new SlotKey(log, slot).Key);
    }

    /// <summary>Whether a log has slots in their own records that a change does not delete.</summary>
    private bool HasOtherSlots(string log, StateChange change) =>
        buffers.Row.OwnEnd > 0
        && database
            .ReadOwnSlots(new(log, 0), change.Registers.Count + 1, decodes: false)
            .Exists(stored => !change.Registers.Exists(each => each.Slot == stored.Slot));

    private void WriteFloor(string log, StateRowBuilder row)
    {
        var key = new SlotKey(log, 0).FloorKey;
        if (row.Floor > 0)
            PutOwn(key, row.IsBusy ? StateRow.BusyFloor : TrimmedSlot.FloorState(row.Floor));
        else
            DeleteOwn(key);
    }

    private void PutOwn(RegisterKey key, AcceptorState state)
    {
        var name = RegisterRecord.Key(key, stackalloc byte[RegisterKey.MaxBytes]);
        Records.Put(name, RegisterRecord.Write(name, state, buffers.Record));
    }

    private void DeleteOwn(RegisterKey key) => Records.Delete(Encoding.UTF8.GetBytes(key.Value));

    private void DeleteOwn(string log, long first, long below)
    {
        if (first < below && !sweep.TryDeleteAtOnce(new(log, first), new(log, below), Records))
            _unswept.Add((new(log, first), new(log, below)));
    }

    internal sealed record Buffers
    {
        public StateRowBuilder Row { get; } = new();

        public ArrayBufferWriter<byte> Record { get; } = new(512);

        /// <summary>Empty between two batches.</summary>
        public Dictionary<string, StateChange> States { get; } = [];
    }

    internal sealed class StateChange
    {
        /// <summary>The floor that a trim asks for; 0 for none.</summary>
        public long Below { get; set; }

        /// <summary>The last slot among <see cref="Registers"/>. A trim below an earlier slot rides on its write.</summary>
        public long LastSlot { get; set; }

        /// <summary>The floor has no slot, and a deletion has no state.</summary>
        public List<(RegisterKey Key, long? Slot, AcceptorState? State)> Registers { get; } = new(1);
    }
}
