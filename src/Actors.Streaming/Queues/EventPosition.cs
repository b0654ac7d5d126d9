using Actors.Protocol.Log;
using Orleans.Providers.Streams.Common;

namespace Actors.Streaming.Queues;

/// <summary>
/// Positions in a queue's log: a slot and the place of an entry in it, as one number. A token of an event is the position of its entry and
/// the event's place in that entry. A token with a place below 0 stands for the whole entry. In a restored cluster, a slot counts as a
/// later one: use <see cref="QueuePositions"/> to get from a slot of the log to its position, and back.
/// </summary>
internal static class EventPosition
{
    /// <summary>The place in the token of an entry that was delivered in its turn. All subscriptions got the events before it.</summary>
    public const int InTurn = -1;

    /// <summary>The place in the token of an entry that was delivered to a subscription which reads old events once more.</summary>
    public const int Again = -2;

    /// <summary>The position of an entry.</summary>
    public static long Of(long slot, int entry = 0) => (slot * SlotBatch.CountMax) + entry;

    /// <summary>The slot of a position.</summary>
    public static long SlotOf(long position) => position / SlotBatch.CountMax;

    /// <summary>The place of a position's entry in its slot.</summary>
    public static int EntryOf(long position) => (int)(position % SlotBatch.CountMax);

    public static EventSequenceTokenV2 Token(long position, int place) => new(position, place);
}
