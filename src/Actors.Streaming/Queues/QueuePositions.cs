using Actors.Log;
using Actors.Protocol.Log;

namespace Actors.Streaming.Queues;

/// <summary>
/// The <see cref="EventPosition"/> of each slot of a queue. Subscribers may know tokens that were given after a backup, so positions leap
/// where the queue was restored (<see cref="RestoreHistory"/>). A position that was leapt over stands for the first slot behind the leap.
/// </summary>
internal sealed class QueuePositions
{
    /// <summary>The number of a restore grows by 2^20 a second. This leaves a queue 65,536 slots a second, and JSON can represent its
    /// positions.</summary>
    private const int NumbersPerSlot = 16;

    /// <summary>From each of these slots on, the slots are counted from another number. Both rise.</summary>
    private readonly List<(long Slot, long Counted)> _leaps = [(0, 0)];

    /// <summary>Reads them. They never change in a cluster.</summary>
    /// <exception cref="RegisterException">There was no answer.</exception>
    public static async Task<QueuePositions> ReadAsync(LogSlots queue, CancellationToken cancellationToken)
    {
        var positions = new QueuePositions();
        foreach (var (restore, end) in await queue.ReadRestoresAsync(cancellationToken).ConfigureAwait(false))
        {
            var counted = Math.Max(restore / NumbersPerSlot, EventPosition.SlotOf(positions.Of(end)));
            positions._leaps.RemoveAll(leap => leap.Slot > end);
            positions._leaps.Add((end, counted));
        }
        return positions;
    }

    /// <summary>The position of an entry.</summary>
    public long Of(long slot, int entry = 0)
    {
        var leap = _leaps.Count - 1;
        while (_leaps[leap].Slot > slot)
            leap--;
        return EventPosition.Of(_leaps[leap].Counted + slot - _leaps[leap].Slot, entry);
    }

    /// <summary>The slot of a position.</summary>
    public long SlotOf(long position)
    {
        var (counted, leap, end) = (EventPosition.SlotOf(position), _leaps.Count - 1, long.MaxValue);
        while (leap > 0 && _leaps[leap].Counted > counted)
            end = _leaps[leap--].Slot;
        return Math.Min(end, _leaps[leap].Slot + counted - _leaps[leap].Counted);
    }

    /// <summary>The first slot of which all entries are at the position or behind it.</summary>
    public long EndOf(long position) => SlotOf(position + SlotBatch.CountMax - 1);
}
