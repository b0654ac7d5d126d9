using Actors.Protocol.Log;
using Actors.Protocol.Register;

namespace Actors.Log;

/// <summary>What a <see cref="LogDriver"/> has proposed for undecided slots, and the last slot that it has won. Not thread-safe.</summary>
/// <param name="log">The name of the log.</param>
/// <param name="role">What the driver does.</param>
internal sealed class OwnProposals(string log, LogRole role)
{
    /// <summary>The silo that delivers a queue waits for each slot. If this driver follows the queue, it belongs to that silo.</summary>
    private readonly bool _isAwaited = role != LogRole.Replica && log.StartsWith(RestoreHistory.Queues, StringComparison.Ordinal);

    private readonly Dictionary<long, (SystemKey Key, Proposal Proposal, SlotBatch Batch)> _open = [];
    private SystemKey? _won;

    /// <returns>The key to propose under, which owns the slot if the driver has won the one before.</returns>
    public SystemKey Add(SlotProposal wanted, Proposal encoded)
    {
        var key = new SystemKey(new SlotKey(log, wanted.Slot), _won) { IsShared = true, IsAwaited = _isAwaited };
        _open[wanted.Slot] = (key, encoded, wanted.Batch);
        return key;
    }

    /// <summary>A slot is decided. The follower or a reader may learn of a win before the proposal is answered.</summary>
    /// <param name="winner">Its decision.</param>
    /// <param name="won">The driver's batch, if that has won. It need not be decoded.</param>
    /// <returns>Whether the driver had an open proposal for the slot.</returns>
    public bool Close(long slot, Proposal winner, out SlotBatch? won)
    {
        won = null;
        if (!_open.Remove(slot, out var own))
            return false;
        if (own.Proposal == winner)
            (_won, won) = (own.Key, own.Batch);
        return true;
    }
}
