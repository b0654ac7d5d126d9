using Actors.GrainState.Versions;
using Actors.Protocol.Node;
using Actors.Protocol.Register;

namespace Actors.Server.Sweeps;

/// <summary>What all stores together hold of the log of a state. It is only a hint: a row may be a vote that is never chosen.</summary>
/// <param name="first">The lowest slot that any store holds.</param>
internal sealed class HeldLog(SlotKey first)
{
    public string Name => first.Log;

    /// <summary>The lowest slot that any store holds.</summary>
    public long First => first.Slot;

    /// <summary>The first slot that its last version needs.</summary>
    public long Needed { get; private set; }

    /// <summary>Whether a store holds a slot before that one.</summary>
    public bool HasOldSlots => First < Needed;

    /// <summary>Null unless it ends with a tombstone.</summary>
    public ClearedLog? Cleared { get; private set; }

    /// <summary>Null unless it ends with parts, or with an undecided vote that follows parts or is its only row.</summary>
    public ClearedLog? Undecided { get; private set; }

    /// <summary>About how many bytes its rows have.</summary>
    public long Bytes { get; private set; }

    /// <summary>Takes the next row.</summary>
    public void Add(SlotKey slot, AcceptorState row)
    {
        Bytes += PageCodec.SizeOf(new(slot.Key, row));
        var isOpen = row.Chosen is null && (slot.Slot == 0 || Undecided is not null);
        if (row.Held is { } held)
            Undecided = StateRecord.IsState(held) && (isOpen || StateRecord.IsPart(held, out _)) ? new(Name, slot.Slot, held) : null;
        // A write that has reached too few nodes must not hide the tombstone before it permanently.
        if (row.Held is not { } record || !StateRecord.IsRecord(record) || (row.Chosen is null && Cleared is not null))
            return;
        Cleared = StateRecord.IsState(record) ? null : new(Name, slot.Slot, record);
        if (!StateRecord.IsPart(record, out _))
            Needed = StateRecord.FirstSlotOf(record.Value, slot.Slot);
    }
}

/// <summary>The log of a state that ends with a tombstone, or with a failed first write.</summary>
/// <param name="Log">Its name.</param>
/// <param name="Slot">The slot of that record.</param>
/// <param name="Record">The tombstone, which may be only a vote; or the value of the failed write.</param>
internal sealed record ClearedLog(string Log, long Slot, Proposal Record);
