using Actors.Infrastructure;
using Actors.Protocol.Register;

namespace Actors.Log;

/// <summary>The winners of the latest slots, for replicas that forward their entries to this node. Not thread-safe.</summary>
internal sealed class LatestSlots
{
    private const int SlotsMax = 256;

    /// <summary>Half of what a direct connection carries at a time.</summary>
    private const int BytesMax = 1024 * 1024;

    private readonly SortedList<long, Proposal> _winners = [];
    private long _bytes;

    public void Add(long slot, Proposal winner)
    {
        if (_winners.TryAdd(slot, winner))
            _bytes += winner.Value.Bytes.Length;
        for (; _winners.Count > SlotsMax || _bytes > BytesMax; _winners.RemoveAt(0))
            _bytes -= _winners.GetValueAtIndex(0).Value.Bytes.Length;
    }

    /// <summary>Successive slots up to <paramref name="end"/>, none before <paramref name="from"/>.</summary>
    public DecidedSlots Below(long end, long from)
    {
        var first = end;
        while (first > from && _winners.ContainsKey(first - 1))
            first--;
        return new DecidedSlots(first, [.. Enumerable.Range(0, (int)(end - first)).Select(i => _winners[first + i])]);
    }
}
