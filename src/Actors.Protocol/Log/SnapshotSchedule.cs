namespace Actors.Protocol.Log;

/// <summary>
/// Tells after which slots a state machine takes a snapshot: after a number of slots, or earlier if they have many bytes. So a process that
/// starts has little to read after the snapshot. If a snapshot is larger than that, the next one waits until as much has followed.
/// Otherwise small changes would cause a large state to be written again and again.
/// </summary>
/// <remarks>
/// Snapshots are taken only at certain places, which depend on the log alone. So all processes find the same places, whichever snapshot
/// they began with. There they compare their states and choose the one that writes. Earlier releases take snapshots at the multiples of
/// <paramref name="slots"/>, which are places too.
/// </remarks>
/// <param name="slots">The number of slots between two snapshots.</param>
/// <param name="bytes">The number of bytes between two snapshots.</param>
/// <param name="next">The first slot after the snapshot that the process began with; 0 if there was none.</param>
/// <param name="size">The size of that snapshot; 0 if it is not known.</param>
internal sealed class SnapshotSchedule(int slots, long bytes, long next = 0, long size = 0)
{
    // Reading a slot takes time even if it is empty, so each counts for some bytes.
    private readonly long _slotBytesMin = (bytes + slots - 1) / slots;

    // The place of the last snapshot that this process began with or took part in.
    private long _known = next;

    // The snapshot under way: its place, and the bytes that were applied since the one before.
    private (long Next, long Since) _begun;

    private long _next = next,
        _size = size,
        _since,
        _sincePlace;

    /// <summary>Whether the process is at a place for a snapshot.</summary>
    public bool IsPlace { get; private set; }

    /// <summary>The bytes that all slots count for which this process has applied.</summary>
    public long Applied { get; private set; }

    /// <summary>Whether to take a snapshot of all slots so far, as far as the process knows. Call <see cref="Begin"/> then.</summary>
    public bool IsDue => IsPlace && _since >= Math.Max(bytes, _size);

    /// <summary>A slot was applied.</summary>
    public void OnApplied(AppliedSlot slot)
    {
        var length = slot.Entries.Sum(static applied => (long)SlotBatch.SizeOf(applied.Entry));
        _next = slot.Slot + 1;
        var counted = Math.Max(length, _slotBytesMin);
        (_since, Applied) = (_since + counted, Applied + counted);
        _sincePlace += length;
        IsPlace = _sincePlace >= bytes || _next % slots == 0;
        if (IsPlace)
            _sincePlace = 0;
    }

    /// <summary>The process begins to take a snapshot. Until it is done, it begins no other.</summary>
    public void Begin() => (_begun, _since) = ((_next, _since), 0);

    /// <summary>Decides whether to go on, once the process has looked for the latest complete snapshot.</summary>
    /// <param name="latest">The first slot after that snapshot.</param>
    /// <param name="latestSize">Its size; 0 if it is not known.</param>
    public bool GoesOn(long latest, long latestSize)
    {
        var (known, since) = (_known, _begun.Since);
        (_known, _size) = (_begun.Next, latestSize);
        // At this place or an earlier one, the states are still to be compared.
        if (latest >= _begun.Next)
            return true;
        // Another process has taken one that this process did not take part in. From now on, both count from the same place.
        if (latest > known)
            return false;
        if (since >= latestSize)
            return true;
        _since += since;
        return false;
    }
}
