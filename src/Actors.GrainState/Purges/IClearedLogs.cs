using Actors.Protocol.Register;

namespace Actors.GrainState.Purges;

/// <summary>Gets the logs of cleared states that a pass of the sweep has seen. Two nodes may sweep at the same time.</summary>
internal interface IClearedLogs
{
    /// <summary>Takes the next logs. The pass waits for it.</summary>
    /// <param name="logs">As the stores showed them some time ago: each may have been written since.</param>
    /// <param name="isLast">Whether the pass has no more. It makes this call also without logs.</param>
    /// <param name="cancellationToken">Ends the pass.</param>
    Task TakeAsync(IReadOnlyList<ClearedLog> logs, bool isLast, CancellationToken cancellationToken);
}

/// <summary>The log of a state that ends with a tombstone.</summary>
/// <param name="Log">Its name.</param>
/// <param name="Slot">The slot of the tombstone.</param>
/// <param name="Record">The tombstone. It may be only a vote.</param>
internal sealed record ClearedLog(string Log, long Slot, Proposal Record);
