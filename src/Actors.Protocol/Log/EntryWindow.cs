namespace Actors.Protocol.Log;

/// <summary>
/// Recognises entries that were decided more than once, in bounded memory: it remembers the ids of the latest slots. What a decided entry
/// counts for depends on these slots alone, so all readers of a log judge alike, wherever they began. An entry whose id is older than the
/// window is refused, so it never counts twice.
/// </summary>
/// <param name="slots">How many slots it covers. Part of the log's format: all readers use the same number, permanently. Default:
/// <see cref="DefaultSlots"/>.</param>
internal sealed class EntryWindow(int slots = EntryWindow.DefaultSlots)
{
    /// <summary>4096 slots of at most 256 ids each: at most 1,048,576 ids.</summary>
    public const int DefaultSlots = 4096;

    private readonly Dictionary<Guid, (long First, long Last)> _known = [];
    private readonly Queue<(Guid Id, long Slot)> _order = new();

    /// <summary>Restores a window from its <see cref="Remembered"/> entries.</summary>
    public EntryWindow(IEnumerable<RememberedEntry> remembered, int slots = DefaultSlots)
        : this(slots)
    {
        foreach (var (id, first, last) in remembered)
            Remember(id, first, last);
    }

    /// <summary>Called with each id that the window forgets.</summary>
    public Action<Guid>? Forgets { get; set; }

    /// <summary>How many slots it covers.</summary>
    public int Slots => slots;

    /// <summary>All ids that the window recognises, in the order in which it forgets them.</summary>
    public IReadOnlyList<RememberedEntry> Remembered =>
        [.. _order.Where(IsLatest).Select(occurrence => new RememberedEntry(occurrence.Id, _known[occurrence.Id].First, occurrence.Slot))];

    /// <summary>Whether an entry counts for nothing in a slot, because its id is older than the window.</summary>
    public bool HasExpired(EntryId id, long slot) => id.Since < slot - slots;

    /// <summary>Judges an entry of a slot. Call it in the order of the slots.</summary>
    public AppliedEntry Admit(LogEntry entry, long slot)
    {
        ForgetBefore(slot - slots);
        // An earlier attempt may be in a forgotten slot. Counting this one could count the entry twice.
        if (HasExpired(entry.Id, slot))
            return new AppliedEntry(entry, Admission.Expired, slot);
        var repeated = _known.TryGetValue(entry.Id.Value, out var known);
        var first = repeated ? known.First : slot;
        Remember(entry.Id.Value, first, slot);
        return new AppliedEntry(entry, repeated ? Admission.Repeated : Admission.Fresh, first);
    }

    private void Remember(Guid id, long first, long last)
    {
        _known[id] = (first, last);
        _order.Enqueue((id, last));
    }

    private void ForgetBefore(long slot)
    {
        while (_order.TryPeek(out var oldest) && oldest.Slot < slot)
        {
            _order.Dequeue();
            if (!IsLatest(oldest))
                continue;
            _known.Remove(oldest.Id);
            Forgets?.Invoke(oldest.Id);
        }
    }

    // An id that was decided again has a later place in the queue, and is forgotten there.
    private bool IsLatest((Guid Id, long Slot) occurrence) =>
        _known.TryGetValue(occurrence.Id, out var known) && known.Last == occurrence.Slot;
}

/// <summary>What a decided entry counts for.</summary>
internal enum Admission
{
    /// <summary>It is in the log at this slot.</summary>
    Fresh,

    /// <summary>It is in the log at an earlier slot: a retry, which counts for nothing.</summary>
    Repeated,

    /// <summary>It was decided so long after its first attempt that the slots of earlier attempts may be forgotten. It counts for nothing,
    /// because it may be in the log already.</summary>
    Expired,
}

/// <summary>An id that <see cref="EntryWindow"/> recognises.</summary>
/// <param name="Id">The value of the id.</param>
/// <param name="First">The slot where the entry is in the log.</param>
/// <param name="Last">The last slot that held it. The window forgets the id once it no longer covers this slot.</param>
internal readonly record struct RememberedEntry(Guid Id, long First, long Last);
