using Actors.Protocol.Node.Admitting;
using Actors.Protocol.Register;

namespace Actors.Infrastructure;

/// <summary>Admits the application's calls on its own registers, which are one flow. Slots of logs pass: states and entries are
/// admitted as a whole, each by its <see cref="AdmissionLane"/>, and a lease must not wait behind the application.</summary>
/// <param name="call">Proposes, or reads if there is no proposal, within a time.</param>
/// <param name="isKnown">Whether the process can answer from memory.</param>
internal sealed class RegisterAdmission(
    AdmissionGate gate,
    CallTime time,
    Func<RegisterKey, Proposal?, TimeSpan, CancellationToken, Task<Outcome>> call,
    Predicate<RegisterKey> isKnown
)
{
    private readonly AdmissionFlow _flow = new();

    public Task<Outcome> CallAsync(RegisterKey key, Proposal? own, CancellationToken cancellationToken)
    {
        if (KeySpace.KindOfAny(key) != KeyKind.Free)
            return call(key, own, time.Timeout, cancellationToken);
        var ticket = new AdmissionGate.Ticket(gate, _flow, own?.Value.Bytes.Length ?? 0, time.WaitMax) { IsAnswered = false };
        var ended = AdmitAsync(ticket, key, own, cancellationToken);
        // Only a call that has queued goes on without the token.
        return ticket.Turn is null ? ended : ended.WaitAsync(cancellationToken);
    }

    private async Task<Outcome> AdmitAsync(AdmissionGate.Ticket ticket, RegisterKey key, Proposal? own, CancellationToken cancellationToken)
    {
        using var leaves = ticket;
        var left = time.Timeout;
        if (!gate.TryEnter(ticket) && !isKnown(key))
        {
            if (await gate.WaitAsync(ticket, cancellationToken).ConfigureAwait(false) is { } refusal)
                return refusal;
            left = time.LeftOf(ticket);
            // The proposer works on for a caller that gives up, so under load the call keeps its place in the window.
            cancellationToken = CancellationToken.None;
        }
        var outcome = await call(key, own, left, cancellationToken).ConfigureAwait(false);
        ticket.IsAnswered = outcome is { Kind: OutcomeKind.Decided or OutcomeKind.Undecided, Answered: > 0 };
        if (outcome.Kind == OutcomeKind.NoQuorum)
            ticket.OnNoQuorum(outcome.Missing);
        return outcome;
    }
}
