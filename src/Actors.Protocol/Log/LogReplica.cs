namespace Actors.Protocol.Log;

/// <summary>
/// The rules of a log over write-once registers, for one reader and writer. Slot i is one register; a writer that loses a slot tries the
/// next. Several slots may be under way at once, but a slot's turn comes only when all before it are decided. Calls drive the class, one at
/// a time: it has no clock, task or register, so the simulation runs this very class.
/// </summary>
/// <remarks>A withdrawn entry takes effect before the entries that are queued later, or never: see <see cref="Withdraw"/>.
/// No writer proposes for a slot that is <see cref="Reach"/> or more beyond the first one that it does not know to be decided. So
/// if a slot is decided, all slots are that lie <see cref="Reach"/> or more below it, and gaps exist only near the end.</remarks>
/// <param name="next">The slot to begin with. All slots below are decided, and their effect is known.</param>
/// <param name="window">Recognises entries of the slots below <paramref name="next"/>.</param>
/// <param name="batchMax">The most entries to propose for a slot. Default: as many as a slot may have.</param>
internal sealed class LogReplica(long next, EntryWindow window, int batchMax = SlotBatch.CountMax)
{
    /// <summary>How many slots may be under way at once: 4.</summary>
    public const int Reach = 4;

    private readonly LinkedList<Wanted> _waiting = [];
    private readonly Dictionary<long, SlotBatch> _underWay = [];
    private readonly SortedDictionary<long, SlotBatch> _ahead = [];

    // The entries that wait, whose nodes are in the queue, and those under way. No entry is proposed twice at a time.
    private readonly Dictionary<Guid, LinkedListNode<Wanted>> _wanted = [];

    private int _forwarded;

    // How many entries are owed: see Wanted.IsOwed.
    private int _owed;

    // See FailedEntries.Floor.
    private long _floor;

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

    // All slots below it are decided.
    private long Known => Math.Max(Next, _skipped);

    /// <summary>Whether a batch has an entry that this replica does not wait for.</summary>
    public bool IsOfOthers(SlotBatch batch) => batch.Entries.Any(entry => !_wanted.ContainsKey(entry.Id.Value));

    /// <summary>Queues an entry, unless it is waiting or under way already. Entries keep the order of the calls, unless other writers win
    /// slots between them.</summary>
    public void Append(LogEntry entry)
    {
        if (!_wanted.TryGetValue(entry.Id.Value, out var node))
            Add(new Wanted(entry));
        else if (!node.Value.IsOwed)
            node.ValueRef.IsWithdrawn = false;
    }

    /// <summary>
    /// Withdraws an entry whose call has failed. One that is under way may still win its slot, but gets no other: there it would undo the
    /// calls that were confirmed since. One that was forwarded cannot be taken from the other writer. So it is sent until it is decided,
    /// and any later copy counts for nothing. In both cases, the entries that were not sent yet wait until they cannot overtake it.
    /// </summary>
    /// <returns>What other replicas of this process must <see cref="Follow"/>; null if nothing.</returns>
    public FailedEntries? Withdraw(Guid id)
    {
        var node = _wanted.GetValueOrDefault(id);
        // The entry may be decided already, above a gap.
        _floor = Math.Max(_floor, _ahead.Keys.LastOrDefault());
        if (node is { Value: { WasForwarded: true, IsWithdrawn: false } })
        {
            (node.ValueRef.IsWithdrawn, _owed) = (true, _owed + 1);
            return new(_floor, [node.Value.Entry]);
        }
        if (node is { Value.WasForwarded: false, List: not null })
            Drop(id);
        else if (node is { Value.WasForwarded: false })
            (node.ValueRef.IsWithdrawn, _floor) = (true, _underWay.Keys.Append(_floor).Max());
        return _floor > Known ? new(_floor, []) : null;
    }

    /// <summary>Lets the entries that were not sent yet wait for the failed calls of other replicas of this process.</summary>
    public void Follow(FailedEntries failed)
    {
        _floor = Math.Max(_floor, failed.Floor);
        foreach (var entry in failed.Forwarded.Reverse())
        {
            var node = _wanted.GetValueOrDefault(entry.Id.Value) ?? Add(new Wanted(entry));
            if (node.Value.IsOwed)
                continue;
            (node.Value, _owed) = (node.Value with { WasSent = true, WasForwarded = true, IsWithdrawn = true }, _owed + 1);
            if (node.List is null)
                continue;
            _waiting.Remove(node);
            _waiting.AddFirst(node);
        }
    }

    /// <summary>
    /// The next proposal, with as many waiting entries as a slot takes. Null if no entry waits, or if those that wait do not fill
    /// a slot while others are under way: they travel together with what comes until then, because a decision costs the same
    /// however many entries it has.
    /// </summary>
    public SlotProposal? TakeProposal()
    {
        if (!IsDue())
            return TakeFiller();
        return FreeSlot() is { } slot ? Propose(slot, TakeBatch(isForwarded: false)) : null;
    }

    /// <summary>An empty batch for a slot that must be decided before the waiting entries can be sent; null if there is none.</summary>
    public SlotProposal? TakeFiller() =>
        _forwarded == 0 && _waiting.First is { Value.WasSent: false } && FreeSlot() is { } slot && slot < _floor
            ? Propose(slot, SlotBatch.Empty)
            : null;

    /// <summary>Waiting entries for another writer to propose, as many as a slot takes. Null if none wait, or if those that wait do not
    /// fill a slot while others are on their way. Call <see cref="OnForwarded"/> when the other writer is done or has failed.</summary>
    public SlotBatch? TakeForward()
    {
        if (_forwarded == Reach || !IsDue())
            return null;
        _forwarded++;
        return TakeBatch(isForwarded: true);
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
        var owed = _owed;
        foreach (var entry in winner.Entries)
            Drop(entry.Id.Value);
        // A later entry could still win a gap below the slot.
        if (_owed < owed)
            _floor = Math.Max(_floor, slot);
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

    private long? FreeSlot()
    {
        for (var slot = Known; slot < Next + Reach; slot++)
            if (!_underWay.ContainsKey(slot) && !_ahead.ContainsKey(slot))
                return slot;
        return null;
    }

    private bool IsDue() => _waiting.First is { } first && MaySend(first.Value) && (_underWay.Count + _forwarded == 0 || FillsASlot);

    /// <summary>An entry that was sent before is not of a later call than the failed ones. Such entries are first in the queue.</summary>
    private bool MaySend(Wanted wanted) => wanted.WasSent || (_owed == 0 && Known >= _floor);

    private SlotBatch TakeBatch(bool isForwarded)
    {
        var (entries, size) = (new List<LogEntry>(Math.Min(batchMax, _waiting.Count)), 0);
        while (_waiting.First is { } first && entries.Count < batchMax && MaySend(first.Value))
        {
            ref var wanted = ref first.ValueRef;
            if ((size += SlotBatch.SizeOf(wanted.Entry)) > SlotBatch.SizeMax)
                break;
            entries.Add(wanted.Entry);
            (wanted.WasSent, wanted.WasForwarded) = (true, wanted.WasForwarded || isForwarded);
            _waiting.RemoveFirst();
            WaitingSize -= SlotBatch.SizeOf(wanted.Entry);
        }
        return new SlotBatch(entries);
    }

    /// <summary>Puts back the entries that are still under way. Of the withdrawn ones, only those that are owed.</summary>
    private void PutBack(SlotBatch own)
    {
        foreach (var entry in own.Entries.Reverse())
        {
            if (_wanted.GetValueOrDefault(entry.Id.Value) is not { List: null } node)
                continue;
            if (node.Value is { IsWithdrawn: true, IsOwed: false })
            {
                Drop(entry.Id.Value);
                continue;
            }
            _waiting.AddFirst(node);
            WaitingSize += SlotBatch.SizeOf(node.Value.Entry);
        }
    }

    private LinkedListNode<Wanted> Add(Wanted wanted)
    {
        WaitingSize += SlotBatch.SizeOf(wanted.Entry);
        return _wanted[wanted.Entry.Id.Value] = _waiting.AddLast(wanted);
    }

    private void Drop(Guid id)
    {
        if (!_wanted.Remove(id, out var node))
            return;
        if (node.Value.IsOwed)
            _owed--;
        if (node.List is null)
            return;
        _waiting.Remove(node);
        WaitingSize -= SlotBatch.SizeOf(node.Value.Entry);
    }

    private record struct Wanted(LogEntry Entry)
    {
        /// <summary>Whether it was ever proposed or forwarded.</summary>
        public bool WasSent { get; set; }

        public bool WasForwarded { get; set; }

        public bool IsWithdrawn { get; set; }

        /// <summary>Whether its call has failed while another writer may append it.</summary>
        public readonly bool IsOwed => WasForwarded && IsWithdrawn;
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
