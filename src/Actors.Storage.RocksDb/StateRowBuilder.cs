using System.Buffers;
using Actors.Protocol.Register;

namespace Actors.Storage.RocksDb;

/// <summary>Makes the next version of a <see cref="StateRow"/>. One object serves one row after the other.</summary>
internal sealed class StateRowBuilder
{
    /// <summary>Two versions, and an expiry note after each.</summary>
    public const int InlineMax = 4;

    /// <summary>Each write of a row repeats the version before. For larger values, that costs more than a deletion.</summary>
    public const int ValueBytesMax = 4 * 1024;

    /// <summary>So many further slots get their own records before the row must change again.</summary>
    private const int OwnReserve = 16;

    private readonly ArrayBufferWriter<byte> _states = new(),
        _record = new();
    private readonly List<(long Slot, Range State)> _inline = [];

    /// <inheritdoc cref="StateRow.Floor"/>
    public long Floor { get; private set; }

    /// <inheritdoc cref="StateRow.OwnEnd"/>
    public long OwnEnd { get; private set; }

    /// <inheritdoc cref="StateRow.IsBusy"/>
    public bool IsBusy { get; private set; }

    /// <summary>Whether the row differs from the stored one.</summary>
    public bool IsChanged { get; private set; }

    /// <summary>Whether an inline slot has left the row. The files then hold a value that a compaction must erase.</summary>
    public bool HasDropped { get; private set; }

    /// <summary>Whether the row has neither a floor nor an inline slot.</summary>
    public bool IsEmpty => Floor == 0 && _inline.Count == 0;

    /// <summary>Whether the record of the floor says all that the row does.</summary>
    public bool HasOnlyFloor => Floor > 0 && !IsBusy && OwnEnd == 0 && _inline.Count == 0;

    /// <summary>Begins a row that is not stored yet.</summary>
    public void Begin(long floor = 0, long ownEnd = 0)
    {
        (Floor, OwnEnd, IsBusy, IsChanged, HasDropped) = (floor, ownEnd, false, floor + ownEnd > 0, false);
        _inline.Clear();
        _states.ResetWrittenCount();
    }

    /// <summary>Begins with a stored row.</summary>
    /// <exception cref="InvalidDataException">The row is damaged.</exception>
    public void Load(StateRow row)
    {
        Begin(row.Floor, row.OwnEnd);
        (IsBusy, IsChanged) = (row.IsBusy, false);
        while (row.TryRead(out var slot, out var state))
        {
            _inline.Add((slot, _states.WrittenCount..(_states.WrittenCount + state.Length)));
            _states.Write(state);
        }
    }

    /// <summary>Sets the floor, and drops the inline slots below it.</summary>
    public void SetFloor(long floor, bool isBusy = false)
    {
        (Floor, IsBusy, IsChanged) = (floor, isBusy, true);
        while (_inline is [var (slot, _), ..] && slot < floor)
            Remove(slot);
    }

    /// <summary>Stores a slot inline; false if the caller must give the slot its own record.</summary>
    public bool TryPut(long slot, AcceptorState state)
    {
        var index = IndexOf(slot);
        var isInline = index < _inline.Count && _inline[index].Slot == slot;
        if (state.ValueBytes > ValueBytesMax || !(isInline || (slot >= OwnEnd && _inline.Count < InlineMax)))
        {
            Remove(slot);
            if (slot >= OwnEnd)
                (OwnEnd, IsChanged) = (slot + 1 + OwnReserve, true);
            return false;
        }
        var start = _states.WrittenCount;
        PaxosCodec.Write(_states, state);
        if (isInline)
            _inline.RemoveAt(index);
        _inline.Insert(index, (slot, start.._states.WrittenCount));
        return IsChanged = true;
    }

    /// <summary>Drops a slot; false if it is not inline.</summary>
    public bool Remove(long slot)
    {
        if (IndexOf(slot) is var index && (index == _inline.Count || _inline[index].Slot != slot))
            return false;
        _inline.RemoveAt(index);
        return IsChanged = HasDropped = true;
    }

    /// <summary>The record of the row, valid until the next call.</summary>
    public ReadOnlySpan<byte> Seal(ReadOnlySpan<byte> key)
    {
        SealedRecord.Begin(_record);
        _record.WriteNumber(Floor);
        _record.WriteNumber(OwnEnd);
        _record.WriteByte(Convert.ToByte(IsBusy));
        foreach (var (slot, state) in _inline)
        {
            _record.WriteNumber(slot);
            _record.WriteBytes(_states.WrittenSpan[state]);
        }
        return SealedRecord.Seal(key, _record);
    }

    /// <summary>The place of the first inline slot that is not below the given one.</summary>
    private int IndexOf(long slot)
    {
        var index = 0;
        while (index < _inline.Count && _inline[index].Slot < slot)
            index++;
        return index;
    }
}
