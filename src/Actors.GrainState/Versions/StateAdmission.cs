using System.Collections.Concurrent;
using Actors.Infrastructure;
using Actors.Protocol.Node.Admitting;

namespace Actors.GrainState.Versions;

/// <summary>Admits each read or write of a state as a whole, with all its parts. Each grain type is a flow.</summary>
/// <param name="gate">The gate of the silo.</param>
/// <param name="waitMax">How long a call may wait. Its timeout begins afterwards, with its first message.</param>
internal sealed class StateAdmission(AdmissionGate gate, TimeSpan waitMax)
{
    /// <summary>For so long after its read, the first write of an activation finishes started work.</summary>
    private static readonly TimeSpan StartedFor = TimeSpan.FromSeconds(5);

    private readonly ConcurrentDictionary<GrainType, AdmissionFlow> _flows = new();

    /// <summary>Waits for the turn of a call. Dispose of the ticket when the call ends.</summary>
    /// <param name="grain">The grain.</param>
    /// <param name="bytes">The size of the state that is written; otherwise 0.</param>
    /// <param name="writer">Where a writer stands, if it has read.</param>
    /// <exception cref="RegisterException">The call was not admitted.</exception>
    public async ValueTask<AdmissionGate.Ticket?> EnterAsync(GrainId grain, int bytes, StatePosition? writer)
    {
        var finishesWork = writer is { HasWritten: false } && writer.Life.Time.GetElapsedTime(writer.Since) < StartedFor;
        var ticket = new AdmissionGate.Ticket(gate, _flows.GetOrAdd(grain.Type, static _ => new()), bytes, waitMax, finishesWork);
        try
        {
            if (gate.TryEnter(ticket) || await gate.WaitAsync(ticket, CancellationToken.None).ConfigureAwait(false) is not { } refusal)
                return ticket;
            var subject = $"The state of grain {grain}";
            throw refusal.IsOverloaded
                ? UnknownOutcomeException.Overloaded(subject)
                : new NoQuorumException($"{subject}: too few nodes answer, so this attempt was not sent.", "Retry when more nodes are up.");
        }
        catch
        {
            ticket.Dispose();
            throw;
        }
    }
}
