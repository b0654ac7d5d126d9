using System.Buffers;
using Actors.Protocol.Register;

namespace Actors.Storage.RocksDb;

/// <summary>Records in the order of their keys.</summary>
internal interface IRecordIterator
{
    /// <summary>Whether it is at a record.</summary>
    bool IsValid { get; }

    /// <summary>The present key, until the next move.</summary>
    ReadOnlySpan<byte> Key { get; }

    /// <summary>The present record, until the next move.</summary>
    ReadOnlySpan<byte> Value { get; }

    /// <summary>Goes to the first key that is not before this one.</summary>
    void Seek(ReadOnlySpan<byte> key);

    void Next();
}

/// <summary>Goes through the registers of a range in the order of their keys. It shows the inline slots of each <see cref="StateRow"/> as
/// registers, and no row itself. Other registers may have names between those slots.</summary>
internal sealed class RegisterIterator
{
    private readonly IRecordIterator _records;
    private readonly byte[] _first;
    private readonly byte[]? _end;
    private readonly Func<RegisterKey, long> _floorInRow;
    private readonly Action<byte[], InvalidDataException> _onDamage;
    private readonly List<(byte[] Key, Range State)> _inline = [];
    private readonly ArrayBufferWriter<byte> _states = new();
    private bool _isInline,
        _isBegun;

    /// <param name="records">The records of one moment.</param>
    /// <param name="first">The first key.</param>
    /// <param name="end">The key at which the records end; null for none.</param>
    /// <param name="floorInRow">Reads a <see cref="StateRow.BusyFloor"/> by its key, at that moment or a later one.</param>
    /// <param name="onDamage">Gets the key of a damaged row. Unless it throws, the row is skipped.</param>
    public RegisterIterator(
        IRecordIterator records,
        byte[] first,
        byte[]? end,
        Func<RegisterKey, long> floorInRow,
        Action<byte[], InvalidDataException> onDamage
    )
    {
        (_records, _first, _end, _floorInRow, _onDamage) = (records, first, end, floorInRow, onDamage);
        // The range may begin among the slots of a row that sorts before it.
        for (var slash = 0; slash < first.Length - 1 && first.AsSpan().StartsWith("log/"u8); slash++)
        {
            if (first[slash] != '/' || first[slash + 1] > '9')
                continue;
            byte[] row = [.. first.AsSpan(0, slash), .. StateRow.Suffix];
            if (row.SequenceCompareTo(first) >= 0)
                continue;
            records.Seek(row);
            if (records.IsValid && records.Key.SequenceEqual(row))
                Unpack();
        }
        records.Seek(first);
    }

    /// <summary>The present key, until the next move.</summary>
    public ReadOnlySpan<byte> Key => _isInline ? _inline[0].Key : _records.Key;

    /// <summary>The present state in the form of <see cref="PaxosCodec"/>, until the next move.</summary>
    /// <exception cref="InvalidDataException">The record is damaged.</exception>
    public ReadOnlySpan<byte> State =>
        _isInline ? _states.WrittenSpan[_inline[0].State] : SealedRecord.Unseal(_records.Key, _records.Value);

    /// <summary>Goes to the next register, or to the first one; false at the end of the records.</summary>
    public bool MoveNext()
    {
        if (_isInline)
            _inline.RemoveAt(0);
        else if (_isBegun)
            _records.Next();
        _isBegun = true;
        for (; _records.IsValid && Order() <= 0; _records.Next())
            if (StateRow.IsKey(_records.Key))
                Unpack();
            else if (StateRow.IsBusyFloor(_records.Key, _records.Value))
                ReadFloor();
            // Only a damaged store shows a slot twice: it has lost the deletion of the older record.
            else if (Order() < 0)
                return !(_isInline = false);
        return _isInline = _inline.Count > 0;
    }

    /// <summary>Compares the present record with the next inline slot.</summary>
    private int Order() => _inline.Count == 0 ? -1 : _records.Key.SequenceCompareTo(_inline[0].Key);

    /// <summary>Floors sort before all rows, so no inline slot waits.</summary>
    private void ReadFloor()
    {
        var key = _records.Key.ToArray();
        if (_floorInRow(RegisterKey.FromUtf8(key)) is not (> 0 and var floor))
            return;
        _states.ResetWrittenCount();
        PaxosCodec.Write(_states, TrimmedSlot.FloorState(floor));
        _inline.Add((key, .._states.WrittenCount));
    }

    private void Unpack()
    {
        if (_inline.Count == 0)
            _states.ResetWrittenCount();
        try
        {
            var row = new StateRow(_records.Key, _records.Value);
            while (row.TryRead(out var slot, out var state))
            {
                byte[] key = [.. _records.Key[..^StateRow.Suffix.Length], .. "/0000000000000000"u8];
                SlotKey.Renumber(key, slot);
                if (key.SequenceCompareTo(_first) < 0 || (_end is not null && key.SequenceCompareTo(_end) >= 0))
                    continue;
                _inline.Add((key, _states.WrittenCount..(_states.WrittenCount + state.Length)));
                _states.Write(state);
            }
            _inline.Sort(static (left, right) => left.Key.SequenceCompareTo(right.Key));
        }
        catch (InvalidDataException damage)
        {
            _onDamage(_records.Key.ToArray(), damage);
        }
    }
}
