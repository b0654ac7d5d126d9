using Actors.Infrastructure;
using Actors.Protocol.Log;
using Actors.Protocol.Node.Admitting;

namespace Actors.Log;

/// <summary>Admits the application's appends to one log.</summary>
/// <param name="gate">The gate of the process; null to admit all at once.</param>
internal sealed class LogAdmission(AdmissionGate? gate, string log, CallTime time)
{
    private readonly AdmissionLane _lane = new(gate, time, $"Log '{log}'");

    /// <summary>Waits for the turn of an append.</summary>
    /// <param name="id">The caller's id; null if the append draws one in its turn. An id expires as the log moves on, so a caller's id
    /// cannot wait behind a long line.</param>
    /// <exception cref="RegisterException">The append was not admitted.</exception>
    public ValueTask<AdmissionTurn> EnterAsync(EntryId? id, int bytes, CancellationToken cancellationToken) =>
        id is not null && _lane.Flow.Waiting.Bytes is >= LogDriver.WaitingSizeMax and var waiting
            ? throw new LogFullException(log, waiting)
            : _lane.EnterAsync(bytes, CallPriority.Normal, cancellationToken);
}
