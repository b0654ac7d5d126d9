namespace Actors.Protocol.Log;

/// <summary>
/// The rules of a log over write-once registers, for one reader and writer. Slot i is one register; a writer that loses a slot tries the
/// next. Several slots may be under way at once, but a slot's turn comes only when all before it are decided. Calls drive the class, one at
/// a time: it has no clock, task or register, so the simulation runs this very class.
/// </summary>
/// <remarks>No writer proposes for a slot that is <see cref="Reach"/> or more beyond the first one that it does not know to be decided. So
/// if a slot is decided, all slots are that lie <see cref="Reach"/> or more below it, and gaps exist only near the end.</remarks>
/// <param name="next">The slot to begin with. All slots below are decided, and their effect is known.</param>
/// <param name="window">Recognises entries of the slots below <paramref name="next"/>.</param>
/// <param name="batchMax">The most entries to propose for a slot. Default: as many as a slot may have.</param>
internal sealed class LogReplica(long next, EntryWindow window, int batchMax = SlotBatch.CountMax)
{
    /// <summary>How many slots may be under way at once: 4.</summary>
    public const int Reach = 4;

    private readonly LinkedList<LogEntry> _waiting = [];
    private readonly Dictionary<long, SlotBatch> _underWay = [];
    private readonly SortedDictionary<long, SlotBatch> _ahead = [];

    // The entries that wait, with their places in the queue, and those under way, with null. No entry is proposed twice at a time.
    private readonly Dictionary<Guid, LinkedListNode<LogEntry>?> _wanted = [];

    // The entries under way that get no other slot.
    private readonly HashSet<Guid> _withdrawn = [];

    private int _forwarded;

    // All slots below it are decided, and those that the replica has not proposed for get no turn.
    private long _skipped;

    /// <summary>The first slot whose turn has not come. All below it are decided.</summary>
    public long Next { get; private set; } = next;

    /// <summary>Recognises the entries of the slots below <see cref="Next"/>.</summary>
    public EntryWindow Window => window;

    /// <summary>Whether this replica knows a decided slot above one that it does not know to be decided.</summary>
    public bool HasGap => _ahead.Count > 0;

    /// <summary>Whether it has proposed for a slot and does not know the outcome.</summary>
    public bool IsUnderWay(long slot) => _underWay.ContainsKey(slot);

    /// <summary>Whether entries of its own are waiting or under way.</summary>
    public bool IsProposing => _waiting.Count > 0 || _underWay.Count > 0 || _forwarded > 0;

    /// <summary>Whether entries wait, and none are under way: see <see cref="Gathering"/>.</summary>
    public bool IsBetweenSlots => _waiting.Count > 0 && _underWay.Count + _forwarded == 0;

    /// <summary>Whether the waiting entries fill a slot.</summary>
    public bool FillsASlot => _waiting.Count >= batchMax || WaitingSize > SlotBatch.SizeMax;

    /// <summary>The size that the waiting entries take in slots, in bytes.</summary>
    public long WaitingSize { get; private set; }

    /// <summary>Whether a batch has an entry that this replica does not wait for.</summary>
    public bool IsOfOthers(SlotBatch batch) => batch.Entries.Any(entry => !_wanted.ContainsKey(entry.Id.Value));

    /// <summary>Queues an entry, unless it is waiting or under way already. Entries keep the order of the calls, unless other writers win
    /// slots between them.</summary>
    public void Append(LogEntry entry)
    {
        _withdrawn.Remove(entry.Id.Value);
        if (!_wanted.TryAdd(entry.Id.Value, null))
            return;
        _wanted[entry.Id.Value] = _waiting.AddLast(entry);
        WaitingSize += SlotBatch.SizeOf(entry);
    }

    /// <summary>Withdraws an entry. One that is under way may still win its slot, but gets no other: there it would undo the calls that
    /// were confirmed after its own had failed.</summary>
    public void Withdraw(Guid id)
    {
        if (!_wanted.TryGetValue(id, out var node))
            return;
        if (node is null)
            _withdrawn.Add(id);
        else
            Drop(id);
    }

    /// <summary>
    /// The next proposal, with as many waiting entries as a slot takes. Null if no entry waits, or if those that wait do not fill
    /// a slot while others are under way: they travel together with what comes until then, because a decision costs the same
    /// however many entries it has.
    /// </summary>
    public SlotProposal? TakeProposal()
    {
        if (_waiting.Count == 0 || (_underWay.Count + _forwarded > 0 && !FillsASlot))
            return null;
        for (var slot = Math.Max(Next, _skipped); slot < Next + Reach; slot++)
            if (!_underWay.ContainsKey(slot) && !_ahead.ContainsKey(slot))
                return Propose(slot, TakeBatch());
        return null;
    }

    /// <summary>Waiting entries for another writer to propose, as many as a slot takes. Null if none wait, or if those that wait do not
    /// fill a slot while others are on their way. Call <see cref="OnForwarded"/> when the other writer is done or has failed.</summary>
    public SlotBatch? TakeForward()
    {
        if (_waiting.Count == 0 || _forwarded == Reach || (_underWay.Count + _forwarded > 0 && !FillsASlot))
            return null;
        _forwarded++;
        return TakeBatch();
    }

    /// <summary>Another writer is done with these entries, or has failed. Those that are not decided go back to the front of the
    /// queue.</summary>
    public void OnForwarded(SlotBatch batch)
    {
        _forwarded--;
        PutBack(batch);
    }

    /// <summary>For a writer that reads nothing: moves on to a slot without the winners below it. Call <see cref="TakeApplied"/>
    /// next.</summary>
    /// <param name="end">All slots below it are decided.</param>
    /// <param name="appended">Forwarded entries that are in these slots.</param>
    /// <returns>These entries, each judged as if it were in the last slot. So one that may have expired counts as expired.</returns>
    public IReadOnlyList<AppliedEntry> Skip(long end, SlotBatch appended)
    {
        _skipped = Math.Max(_skipped, end);
        foreach (var entry in appended.Entries)
            Drop(entry.Id.Value);
        return
        [
            .. appended.Entries.Select(entry => new AppliedEntry(
                entry,
                window.HasExpired(entry.Id, end - 1) ? Admission.Expired : Admission.Fresh,
                end - 1
            )),
        ];
    }

    /// <summary>An empty batch for the first undecided slot, if that holds up later ones and is not under way; otherwise null.</summary>
    public SlotProposal? FillGap() => HasGap && !_underWay.ContainsKey(Next) ? Propose(Next, SlotBatch.Empty) : null;

    /// <summary>A slot is decided. Entries of this replica that another batch has displaced go back to the front of the queue.</summary>
    public void OnDecided(long slot, SlotBatch winner)
    {
        // An applied slot holds nothing up, and completes no entry that was queued since.
        if (slot < Next)
            return;
        foreach (var entry in winner.Entries)
            Drop(entry.Id.Value);
        if (_underWay.Remove(slot, out var own))
            PutBack(own);
        _ahead.TryAdd(slot, winner);
    }

    /// <summary>The next slot whose turn has come, to be applied now; null if that slot is not known to be decided.</summary>
    public AppliedSlot? TakeApplied()
    {
        // An own proposal is never skipped: its entries would neither get their turn nor wait again.
        if (Next < _skipped)
            Next = _underWay.Keys.Concat(_ahead.Keys).Append(_skipped).Min();
        if (!_ahead.Remove(Next, out var batch))
            return null;
        var slot = Next++;
        return new AppliedSlot(slot, [.. batch.Entries.Select(entry => window.Admit(entry, slot))]);
    }

    private SlotProposal Propose(long slot, SlotBatch batch)
    {
        _underWay.Add(slot, batch);
        return new SlotProposal(slot, batch);
    }

    private SlotBatch TakeBatch()
    {
        var (entries, size) = (new List<LogEntry>(Math.Min(batchMax, _waiting.Count)), 0);
        while (_waiting.First is { } first && entries.Count < batchMax && (size += SlotBatch.SizeOf(first.Value)) <= SlotBatch.SizeMax)
        {
            entries.Add(first.Value);
            _wanted[first.Value.Id.Value] = null;
            _waiting.RemoveFirst();
            WaitingSize -= SlotBatch.SizeOf(first.Value);
        }
        return new SlotBatch(entries);
    }

    /// <summary>Puts back the entries that are not decided, withdrawn or waiting again.</summary>
    private void PutBack(SlotBatch own)
    {
        foreach (var entry in own.Entries.Reverse())
        {
            if (_withdrawn.Contains(entry.Id.Value))
                Drop(entry.Id.Value);
            if (!_wanted.TryGetValue(entry.Id.Value, out var node) || node is not null)
                continue;
            _wanted[entry.Id.Value] = _waiting.AddFirst(entry);
            WaitingSize += SlotBatch.SizeOf(entry);
        }
    }

    private void Drop(Guid id)
    {
        _withdrawn.Remove(id);
        if (!_wanted.Remove(id, out var node) || node is null)
            return;
        _waiting.Remove(node);
        WaitingSize -= SlotBatch.SizeOf(node.Value);
    }
}

/// <summary>A slot whose turn has come: it and all slots before it are decided.</summary>
/// <param name="Entries">All its entries, also those that count for nothing.</param>
internal sealed record AppliedSlot(long Slot, IReadOnlyList<AppliedEntry> Entries)
{
    /// <summary>The entries that are in the log at this slot.</summary>
    public IEnumerable<LogEntry> Fresh => Entries.Where(applied => applied.Admission == Admission.Fresh).Select(applied => applied.Entry);
}

/// <summary>An entry of a slot whose turn has come.</summary>
/// <param name="Admission">What it counts for.</param>
/// <param name="FirstSlot">The slot where it is in the log: this one, or an earlier one if it is repeated.</param>
internal readonly record struct AppliedEntry(LogEntry Entry, Admission Admission, long FirstSlot);

/// <summary>What to propose for a slot, repeatedly, until the slot is decided with this batch or another one.</summary>
internal sealed record SlotProposal(long Slot, SlotBatch Batch);
