using Actors.Protocol.Node.Admitting;
using Actors.Protocol.Register;

namespace Actors.Infrastructure;

/// <summary>Admits the application's calls on its own registers, which are one flow. Slots of logs pass: a grain's state is admitted as a
/// whole, any other log has at most four slots under way, and a lease must not wait behind the application.</summary>
/// <param name="gate">The gate of the process.</param>
/// <param name="timeout">The timeout of calls.</param>
/// <param name="isDefault">Whether the wait is extra. A configured timeout includes it.</param>
/// <param name="call">Proposes, or reads if there is no proposal, within a time.</param>
/// <param name="isKnown">Whether the process can answer from memory.</param>
internal sealed class RegisterAdmission(
    AdmissionGate gate,
    TimeSpan timeout,
    bool isDefault,
    Func<RegisterKey, Proposal?, TimeSpan, CancellationToken, Task<Outcome>> call,
    Predicate<RegisterKey> isKnown
)
{
    private readonly AdmissionFlow _flow = new();

    /// <summary>An admitted call must have time left to finish.</summary>
    private readonly TimeSpan _waitMax = isDefault
        ? AdmissionGate.CallMax - timeout
        : timeout - TimeSpan.FromSeconds(Math.Min(2, timeout.TotalSeconds / 2));

    public Task<Outcome> CallAsync(RegisterKey key, Proposal? own, CancellationToken cancellationToken)
    {
        if (KeySpace.KindOfAny(key) != KeyKind.Free)
            return call(key, own, timeout, cancellationToken);
        return AdmitAsync(key, own, cancellationToken).WaitAsync(cancellationToken);
    }

    private async Task<Outcome> AdmitAsync(RegisterKey key, Proposal? own, CancellationToken cancellationToken)
    {
        using var ticket = new AdmissionGate.Ticket(gate, _flow, own?.Value.Bytes.Length ?? 0, _waitMax) { IsAnswered = false };
        var left = timeout;
        if (!gate.TryEnter(ticket) && !isKnown(key))
        {
            if (await gate.WaitAsync(ticket, cancellationToken).ConfigureAwait(false) is { } refusal)
                return refusal;
            if (!isDefault)
                left -= ticket.AdmittedAt - ticket.ArrivedAt;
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
