using System.Globalization;
using Actors.Protocol.Node;
using Actors.Protocol.Register;

namespace Actors.Storage.RocksDb;

/// <content>Finds and deletes the slots that have their own records. Other registers may have names between the slots of a log.</content>
internal sealed partial class RegisterDatabase
{
    /// <summary>A slot of this size is probably a part of a larger value, and so not the last one.</summary>
    private const int PartBytesMin = RegisterValue.PartBytes;

    /// <summary>Deletes the stored slots of a log in a range, each by its own key, because other registers may have names between them. It
    /// skips the others: otherwise each node of a large cluster would write a deletion for each slot of every node.</summary>
    internal void Delete(WriteBatch batch, SlotKey first, SlotKey below)
    {
        var key = Utf8(first);
        for (var slot = first.Slot; slot < below.Slot; slot++)
        {
            SlotKey.Renumber(key, slot);
            if (_database.MayHave(key))
                batch.Delete(key);
        }
    }

    /// <summary>The keys of the stored slots of a log in a range; null if the range has more than so many rows.</summary>
    /// <exception cref="StoreException">The slots cannot be read.</exception>
    internal List<byte[]>? FindSlots(SlotKey first, SlotKey below, int most)
    {
        var (from, slots) = (Utf8(first), new List<byte[]>());
        using var records = _database.Iterate(_database.Registers, first: from, end: Utf8(below));
        for (records.Seek(from); records.IsValid && most-- > 0; records.Next())
            if (SlotOf(records.Key, from) is not null)
                slots.Add(records.Key.ToArray());
        RequireReadable(records);
        return records.IsValid ? null : slots;
    }

    /// <summary>The last slots of a log that have their own records, in descending order.</summary>
    /// <param name="first">The first slot to look at.</param>
    /// <param name="most">How many.</param>
    /// <param name="decodes">Whether the caller needs their states.</param>
    /// <exception cref="StoreException">The slots cannot be read.</exception>
    internal List<(long Slot, AcceptorState State)> ReadOwnSlots(SlotKey first, int most, bool decodes)
    {
        var (from, last, slots) = (Utf8(first), Utf8(new SlotKey(first.Log, SlotKey.SlotMax)), new List<(long, AcceptorState)>());
        using var records = _database.Iterate(_database.Registers, first: from, end: [.. last, 0]);
        for (records.SeekBack(last); records.IsValid && slots.Count < most; records.Previous())
            if (SlotOf(records.Key, from) is { } slot)
                slots.Add((slot, decodes ? Decode(records.Key, records.Value) : AcceptorState.Initial));
        RequireReadable(records);
        return slots;
    }

    /// <summary>Deletes existing slots of a log below one, from a key on. It searches for existing slots, because slot numbers may have
    /// large gaps. It does not delete a range of keys, because other registers may have names between them.</summary>
    /// <param name="from">The key at which to begin.</param>
    /// <param name="below">The slot.</param>
    /// <param name="most">How many registers to read.</param>
    /// <returns>The key at which to continue, null if there is nothing left; and how many slots were deleted.</returns>
    /// <exception cref="StoreException">The slots cannot be read.</exception>
    internal (byte[]? Next, int Deleted) DeleteSlots(byte[] from, SlotKey below, int most)
    {
        var end = Utf8(below);
        using var writes = new WriteBatch();
        using var records = _database.Iterate(_database.Registers, end: end);
        var looked = 0;
        for (records.Seek(from); looked < most && records.IsValid; records.Next(), looked++)
            if (SlotOf(records.Key, end) is not null)
                writes.Delete(records.Key);
        RequireReadable(records);
        var next = records.IsValid ? records.Key.ToArray() : null;
        if (writes.Count > 0)
            Write(writes, durable: false);
        return (next, writes.Count);
    }

    /// <summary>The slots that are still to be deleted: for each log, from the first one to its floor.</summary>
    /// <exception cref="StoreException">A record is damaged.</exception>
    internal List<(SlotKey First, SlotKey Below)> ReadUnswept()
    {
        var ranges = new List<(SlotKey, SlotKey)>();
        using var marks = _database.Iterate(Meta);
        for (marks.Seek(SweepMark.Prefix); marks.IsValid && marks.Key.StartsWith(SweepMark.Prefix); marks.Next())
        {
            var first = SweepMark.FromRecord(marks.Key, marks.Value, _directory.Path);
            if (TrimmedSlot.FloorOf(Read(first.FloorKey)) is > 0 and var floor)
                ranges.Add((first, new SlotKey(first.Log, floor)));
        }
        RequireReadable(marks);
        return ranges;
    }

    /// <summary>Frees the space of deleted slots. This may take long; reads and writes go on meanwhile.</summary>
    internal void Compact(SlotKey first, SlotKey below) => _database.CompactRange(Utf8(first), Utf8(below));

    /// <summary>The last slot with a proposal among the records of a log, from one slot on; null if only the cache may answer, and lacks a
    /// block.</summary>
    /// <remarks>Most logs have a single slot, so it looks forward first. A search from the end also reads the blocks of the logs on either
    /// side, in each level.</remarks>
    private LastSlot? FindLastOwn(SlotKey floor, bool isCacheOnly)
    {
        var (first, last) = (Utf8(floor), Utf8(new SlotKey(floor.Log, SlotKey.SlotMax)));
        using var records = _database.Iterate(_database.Registers, first: first, end: [.. last, 0], isCacheOnly: isCacheOnly);
        LastSlot? found = null;
        records.Seek(first);
        if (records.IsValid && records.Value.Length < PartBytesMin)
        {
            found = HeldAt(records, first);
            records.Next();
        }
        if (records.IsValid)
            for (records.SeekBack(last); records.IsValid && (found = HeldAt(records, first)) is null; )
                records.Previous();
        if (isCacheOnly && records.FindError() is not null)
            return null;
        RequireReadable(records);
        return found ?? LastSlot.None;
    }

    private LastSlot? HeldAt(RecordIterator records, byte[] log) =>
        SlotOf(records.Key, log) is { } slot && Decode(records.Key, records.Value) is { Held: not null } state ? new(slot, state) : null;

    /// <summary>The slot that a key names; null if it is none of the log of another slot's key.</summary>
    private static long? SlotOf(ReadOnlySpan<byte> key, ReadOnlySpan<byte> log) =>
        SlotKey.AreOfOneLog(key, log) && !key[^SlotKey.Digits..].ContainsAnyExceptInRange((byte)'0', (byte)'9')
            ? long.Parse(key[^SlotKey.Digits..], CultureInfo.InvariantCulture)
            : null;
}
