namespace Actors.Infrastructure;

/// <summary>An admitted call of an <see cref="AdmissionLane"/>. Report the call's failure, and dispose of the turn in any case.</summary>
/// <param name="ticket">Null for a call that needs no admission.</param>
/// <param name="deadline">Null unless the wait has shortened the call's time.</param>
internal readonly struct AdmissionTurn(AdmissionGate.Ticket? ticket, AdmissionTurn.Deadline? deadline, CancellationToken caller)
    : IDisposable
{
    /// <summary>Cancelled by the caller, or when the time that the wait has left is over.</summary>
    public CancellationToken Token => deadline?.Token ?? caller;

    /// <exception cref="UnknownOutcomeException">The deadline has cancelled the call.</exception>
    public void OnFailure(Exception failure)
    {
        if (ticket is null || failure is not (RegisterException or OperationCanceledException))
            return;
        ticket.IsAnswered = false;
        if (failure is NoQuorumException)
            ticket.OnNoQuorum();
        if (failure is OperationCanceledException && deadline is { IsCancellationRequested: true } && !caller.IsCancellationRequested)
            throw new UnknownOutcomeException(
                $"{deadline.Subject}: the call has waited for its turn, and then got no answer before its deadline.",
                "A write may still take effect.",
                failure
            );
    }

    public void Dispose()
    {
        deadline?.Dispose();
        ticket?.Dispose();
    }

    internal sealed class Deadline : CancellationTokenSource
    {
        private readonly CancellationTokenRegistration _link;

        public Deadline(string subject, TimeSpan left, TimeProvider time, CancellationToken caller)
            : base(left, time) => (Subject, _link) = (subject, caller.Register(Cancel));

        public string Subject { get; }

        protected override void Dispose(bool disposing)
        {
            _link.Dispose();
            base.Dispose(disposing);
        }
    }
}
