using System.Diagnostics;
using System.Text;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Backups;
using Actors.Protocol.Register;

namespace Actors.Storage.RocksDb;

/// <content>Reads registers, from their own records or from the <see cref="StateRow"/> of their log.</content>
internal sealed partial class RegisterDatabase
{
    /// <inheritdoc cref="IRegisterStore.Read"/>
    internal AcceptorState Read(RegisterKey key, Snapshot? frozen = null)
    {
        if (frozen is null && ReadCached(key) is { } cached)
            return cached;
        var began = Stopwatch.GetTimestamp();
        var state = Read(key, frozen, isCacheOnly: false)!;
        if (frozen is null)
            Latency.Observe(Stopwatch.GetElapsedTime(began));
        return state;
    }

    /// <inheritdoc cref="IRegisterStore.ReadCached"/>
    internal AcceptorState? ReadCached(RegisterKey key) => Read(key, null, isCacheOnly: true);

    /// <inheritdoc cref="IRegisterStore.Holds"/>
    internal bool Holds(RegisterKey key) => HoldsInline(key) || Read(key).Held is not null;

    /// <summary>The record under the key of a register, whatever a row says.</summary>
    /// <exception cref="StoreException">The record cannot be read.</exception>
    internal AcceptorState ReadOwn(RegisterKey key) => ReadOwn(key, null, isCacheOnly: false)!;

    /// <inheritdoc cref="IRegisterStore.FindLastSlot"/>
    internal LastSlot FindLastSlot(SlotKey floor)
    {
        if (FindLastSlot(floor, isCacheOnly: true) is { } cached)
            return cached;
        var began = Stopwatch.GetTimestamp();
        var found = FindLastSlot(floor, isCacheOnly: false)!;
        Latency.Observe(Stopwatch.GetElapsedTime(began));
        return found;
    }

    /// <returns>Null if only the cache may answer, and lacks a block.</returns>
    internal LastSlot? FindLastSlot(SlotKey floor, bool isCacheOnly)
    {
        if (!PurgeList.IsOfState(floor.Log))
            return FindLastOwn(floor, isCacheOnly);
        var hasAllRows = HasAllRows;
        if (TryFindInRow(floor, isCacheOnly, out var last))
            return last;
        if (hasAllRows)
            return LastSlot.None;
        // The conversion may move the slots into a row between two reads, so the row has the last word.
        var own = FindLastOwn(floor, isCacheOnly);
        return TryFindInRow(floor, isCacheOnly, out last) ? last : own;
    }

    /// <summary>Begins the next version of a log's row with the stored one; false if there is none.</summary>
    /// <exception cref="StoreException">The row cannot be read.</exception>
    internal bool TryLoadRow(string log, StateRowBuilder next)
    {
        var name = StateRow.KeyOf(log, stackalloc byte[StateRow.KeyBytesMax]);
        TryGetRow(name, null, isCacheOnly: false, out var found);
        using var record = found;
        try
        {
            if (record.Exists)
                next.Load(new(name, record.Bytes));
            return record.Exists;
        }
        catch (InvalidDataException damage)
        {
            throw FailDamaged(name, damage);
        }
    }

    /// <inheritdoc cref="IRegisterStore.ReadPage"/>
    /// <param name="after">The key.</param>
    /// <param name="bytesMax">The approximate size of the page.</param>
    /// <param name="frozen">The frozen state to read; null for the present one.</param>
    /// <param name="end">The key before which the page ends; null for none.</param>
    internal StorePage ReadPage(RegisterKey? after, int bytesMax, Snapshot? frozen = null, byte[]? end = null)
    {
        var (page, bytes, hasMore) = (new List<KeyValuePair<RegisterKey, AcceptorState>>(), 0, false);
        var total = Scan(after, Add, frozen, end);
        return new StorePage(page, hasMore ? page[^1].Key : null, total);

        bool Add(ReadOnlySpan<byte> key, ReadOnlySpan<byte> state)
        {
            if (bytes >= bytesMax && page.Count > 0)
                return !(hasMore = true);
            page.Add(new(RegisterKey.FromUtf8(key), RegisterRecord.ReadState(state)));
            bytes += key.Length + SealedRecord.HeaderBytes + state.Length;
            return true;
        }
    }

    /// <inheritdoc cref="IStoreView.Scan"/>
    internal long Scan(RegisterKey? after, RowVisitor visit, Snapshot? frozen, byte[]? end = null)
    {
        using var records = _database.Iterate(_database.Registers, frozen, end: end);
        // The next possible key.
        var registers = new RegisterIterator(
            records,
            Encoding.UTF8.GetBytes($"{after?.Value}\0"),
            end,
            floor => TrimmedSlot.FloorOf(Read(floor, frozen)),
            (key, damage) => throw FailDamaged(key, damage)
        );
        try
        {
            while (registers.MoveNext() && visit(registers.Key, registers.State)) { }
        }
        catch (InvalidDataException damage)
        {
            throw FailDamaged(registers.Key, damage);
        }
        RequireReadable(records);
        return _database.EstimatedCount;
    }

    /// <returns>Null if only the cache may answer, and lacks a block.</returns>
    private AcceptorState? Read(RegisterKey key, Snapshot? frozen, bool isCacheOnly)
    {
        if (!PurgeList.TrySplitState(key, out _, out _))
            return ReadOwn(key, frozen, isCacheOnly);
        var hasAllRows = HasAllRows && frozen is null;
        if (TryReadInRow(key, frozen, isCacheOnly, out var state))
            return state;
        if (hasAllRows)
            return AcceptorState.Initial;
        // As in the search for the last slot.
        var own = ReadOwn(key, frozen, isCacheOnly);
        return TryReadInRow(key, frozen, isCacheOnly, out state) ? state : own;
    }

    private AcceptorState? ReadOwn(RegisterKey key, Snapshot? frozen, bool isCacheOnly)
    {
        var name = RegisterRecord.Key(key, stackalloc byte[RegisterKey.MaxBytes]);
        if (!TryGet(name, frozen, isCacheOnly, out var record))
            return null;
        using (record)
            return record.Exists ? Decode(name, record.Bytes) : AcceptorState.Initial;
    }

    /// <returns>False if the log has no row. The state is null if only the cache may answer, and lacks a block.</returns>
    private bool TryReadInRow(RegisterKey key, Snapshot? frozen, bool isCacheOnly, out AcceptorState? state)
    {
        state = null;
        PurgeList.TrySplitState(key, out var log, out var wanted);
        var name = StateRow.KeyOf(log, stackalloc byte[StateRow.KeyBytesMax]);
        if (!TryGetRow(name, frozen, isCacheOnly, out var record))
            return true;
        using (record)
            try
            {
                if (!record.Exists)
                    return false;
                var row = new StateRow(name, record.Bytes);
                while (row.TryRead(out var slot, out var inline))
                    if (slot == wanted)
                        state = RegisterRecord.ReadState(inline);
                state ??=
                    wanted < row.OwnEnd ? ReadOwn(key, frozen, isCacheOnly)
                    : wanted is null && row.Floor > 0 ? TrimmedSlot.FloorState(row.Floor)
                    : AcceptorState.Initial;
                return true;
            }
            catch (InvalidDataException damage)
            {
                throw FailDamaged(name, damage);
            }
    }

    /// <summary>Whether a cached row shows a proposal for a slot. Decodes no value.</summary>
    private bool HoldsInline(RegisterKey key)
    {
        if (!PurgeList.TrySplitState(key, out var log, out var wanted))
            return false;
        var name = StateRow.KeyOf(log, stackalloc byte[StateRow.KeyBytesMax]);
        if (!Rows.TryFind(name, out var record, out _) || record.IsEmpty)
            return false;
        try
        {
            for (var row = new StateRow(name, record); row.TryRead(out var slot, out var inline); )
                if (slot == wanted)
                    return !PaxosCodec.HeldIn(inline).IsEmpty;
            return false;
        }
        catch (InvalidDataException damage)
        {
            throw FailDamaged(name, damage);
        }
    }

    /// <returns>False if the log has no row. The slot is null if only the cache may answer, and lacks a block.</returns>
    private bool TryFindInRow(SlotKey floor, bool isCacheOnly, out LastSlot? last)
    {
        last = null;
        var name = StateRow.KeyOf(floor.Log, stackalloc byte[StateRow.KeyBytesMax]);
        if (!TryGetRow(name, null, isCacheOnly, out var record))
            return true;
        using (record)
            try
            {
                if (!record.Exists)
                    return false;
                var row = new StateRow(name, record.Bytes);
                last = LastSlot.None;
                while (row.TryRead(out var slot, out var inline))
                    if (slot >= floor.Slot && !PaxosCodec.HeldIn(inline).IsEmpty)
                        last = new(slot, RegisterRecord.ReadState(inline));
                if (row.OwnEnd > Math.Max(floor.Slot, last.Slot + 1) && FindLastOwn(floor, isCacheOnly) is var own)
                    last = own?.Slot < last.Slot ? last : own;
                return true;
            }
            catch (InvalidDataException damage)
            {
                throw FailDamaged(name, damage);
            }
    }

    /// <inheritdoc cref="TryGet" path="/returns"/>
    private bool TryGetRow(scoped ReadOnlySpan<byte> key, Snapshot? frozen, bool isCacheOnly, out PinnedRecord record)
    {
        record = default;
        if (!HasRows || frozen is not null)
            return !HasRows || TryGet(key, frozen, isCacheOnly, out record);
        if (Rows.TryFind(key, out var copy, out var missedAt))
        {
            record = new(copy);
            return true;
        }
        if (!TryGet(key, null, isCacheOnly, out record))
            return false;
        // The cache would take an empty record, which is damaged, for an absent row.
        if (!record.Exists || !record.Bytes.IsEmpty)
            Rows.Keep(key, record.Bytes, missedAt);
        return true;
    }

    /// <returns>False if only the cache may answer, and lacks a block.</returns>
    private bool TryGet(scoped ReadOnlySpan<byte> key, Snapshot? frozen, bool isCacheOnly, out PinnedRecord record)
    {
        Interlocked.Increment(ref _gets);
        if (isCacheOnly)
            return _database.TryGetCached(key, out record);
        record = Get(key, _database.Registers, frozen);
        return true;
    }

    /// <exception cref="StoreException">The record is damaged.</exception>
    internal AcceptorState Decode(ReadOnlySpan<byte> key, ReadOnlySpan<byte> record)
    {
        try
        {
            return RegisterRecord.ReadState(SealedRecord.Unseal(key, record));
        }
        catch (InvalidDataException damage)
        {
            throw FailDamaged(key, damage);
        }
    }

    /// <summary>Ends all use of the database, and leaves a <see cref="DamageMark"/>. The first slot of its log stands for a row.</summary>
    private StoreException FailDamaged(ReadOnlySpan<byte> key, InvalidDataException damage)
    {
        var register = StateRow.IsKey(key) ? StateRow.LogOf(key).Key.Value : Encoding.UTF8.GetString(key);
        var failure = StoreAdvice.Failure(
            $"Register '{register}' is damaged in the store at '{_directory.Path}': {damage.Message} Nothing may be answered for it.",
            StoreAdvice.Damaged,
            damage
        );
        DamageMark.Write(_directory, register);
        Fail(failure);
        return failure;
    }
}
