using Actors.Log;
using Actors.Protocol.Log;
using Actors.Protocol.Register;
using Orleans.Serialization;

namespace Actors.Streaming.Queues;

/// <summary>Reads a queue's log at any place, one read at a time. To recognise repeated entries, it goes back only as far as the entries
/// are old, which is seldom more than a few slots. So it can serve subscriptions that lag at different places.</summary>
/// <param name="log">The slots.</param>
/// <param name="queue">Knows their positions.</param>
internal sealed class QueueReader(LogSlots log, QueueLog queue)
{
    /// <summary>How many slots are read at a time: up to 4 MiB.</summary>
    public const int BlockMax = 64;

    private LogReplica? _replica;

    /// <summary>Where the replica began, and from where on it has had no trimmed slot.</summary>
    private long _first,
        _known;

    /// <summary>Reads some slots, in order.</summary>
    /// <param name="from">The first slot to read.</param>
    /// <param name="end">The slot to stop at. All slots before it are decided.</param>
    public async Task<SlotsRead> ReadAsync(long from, long end, CancellationToken cancellationToken)
    {
        var next = Math.Clamp(end, from, from + BlockMax);
        var block = await ReadRangeAsync(from, next, cancellationToken).ConfigureAwait(false);
        var earliest = block.SelectMany(static batch => batch?.Entries ?? []).Select(EarliestOf).Append(from).Min();
        var first = Math.Max(earliest, Math.Max(0, from - QueueLog.Window));
        if (_replica?.Next != from || first < _first)
            (_replica, _first, _known) = (new(first, new EntryWindow(QueueLog.Window)), first, first);
        while (_replica.Next < from)
            Apply(await ReadRangeAsync(_replica.Next, Math.Min(from, _replica.Next + BlockMax), cancellationToken).ConfigureAwait(false));
        var slots = Apply(block);
        // Only what all subscriptions have is trimmed. Another agent has delivered it.
        return _known > from || slots.Any(slot => slot.Slot - QueueLog.Window < _known && slot.Fresh.Any(entry => entry.Id.Since < _known))
            ? await JumpAsync(from, end, cancellationToken).ConfigureAwait(false)
            : new(slots, next);
    }

    /// <summary>Reads the events of some slots, beginning with the slot of a position.</summary>
    /// <param name="from">The first position that is needed.</param>
    /// <param name="end">A later position, before which all slots are decided.</param>
    /// <param name="serializer">Reads the events.</param>
    /// <returns>The events, the position behind all that was read, and whether it has jumped there because the slots are gone.</returns>
    public async Task<(IReadOnlyList<EventBatch> Events, long Next, bool AreTrimmed)> ReadEventsAsync(
        long from,
        long end,
        Serializer serializer,
        CancellationToken cancellationToken
    )
    {
        var read = await ReadAsync(queue.Positions.SlotOf(from), queue.Positions.EndOf(end), cancellationToken).ConfigureAwait(false);
        return ([.. queue.EventsIn(read.Slots, serializer)], queue.Positions.Of(read.Next), read.AreTrimmed);
    }

    /// <summary>The first slot that may hold an entry. Events that are sent again have an id that is not random, and each sender names its
    /// own slot with it.</summary>
    public static long EarliestOf(LogEntry entry) => entry.Id.Value.Variant == 0 ? 0 : entry.Id.Since;

    /// <returns>Null for a slot that was trimmed.</returns>
    private async Task<SlotBatch?[]> ReadRangeAsync(long from, long end, CancellationToken cancellationToken)
    {
        var slots = Enumerable.Range(0, (int)(end - from)).Select(i => from + i);
        return
        [
            .. (await log.ReadAsync(slots, cancellationToken).ConfigureAwait(false)).Select(winner =>
                winner is null ? throw new UnknownOutcomeException($"Queue '{log.Name}': a slot below {end} is not decided.")
                : winner == TrimmedSlot.Proposal ? null
                : SlotBatch.Decode(winner.Value)
            ),
        ];
    }

    /// <returns>The slots with entries.</returns>
    private List<AppliedSlot> Apply(SlotBatch?[] batches)
    {
        var slots = new List<AppliedSlot>();
        foreach (var batch in batches)
        {
            if (batch is null)
                _known = _replica!.Next + 1;
            _replica!.OnDecided(_replica.Next, batch ?? SlotBatch.Empty);
            if (_replica.TakeApplied() is { } slot && slot.Fresh.Any())
                slots.Add(slot);
        }
        return slots;
    }

    /// <summary>Goes to the first slot from which all entries can be judged. An erasure leaves no window before the kept events.</summary>
    private async Task<SlotsRead> JumpAsync(long from, long end, CancellationToken cancellationToken)
    {
        var (low, high) = (Math.Max(0, from - QueueLog.Window), end);
        while (low < high)
        {
            var middle = low + ((high - low) / 2);
            var isTrimmed = await log.ReadAsync(middle, cancellationToken).ConfigureAwait(false) == TrimmedSlot.Proposal;
            (low, high) = isTrimmed ? (middle + 1, high) : (low, middle);
        }
        var readable = await queue.Tail.FindReadableAsync(low, end, cancellationToken).ConfigureAwait(false);
        return new([], Math.Clamp(readable, from + 1, end)) { AreTrimmed = true };
    }
}

/// <summary>What a read of a log has found.</summary>
/// <param name="Slots">The slots with entries.</param>
/// <param name="Next">The first slot that was not read.</param>
internal readonly record struct SlotsRead(IReadOnlyList<AppliedSlot> Slots, long Next)
{
    /// <summary>Whether the read has jumped to <see cref="Next"/>, because the slots before are gone.</summary>
    public bool AreTrimmed { get; init; }
}
