using Actors.Protocol.Node.Admitting;

namespace Actors.Infrastructure;

/// <summary>Admits the calls of one flow, each with all its rounds and parts: a grain type's states, or a log's entries.</summary>
/// <param name="gate">The gate of the process; null for registers without admission control.</param>
/// <param name="subject">Names the flow in errors, as in "Log 'orders'".</param>
internal sealed class AdmissionLane(AdmissionGate? gate, CallTime time, string subject)
{
    public AdmissionFlow Flow { get; } = new();

    /// <summary>Makes a call when its turn has come.</summary>
    /// <param name="bytes">The size of what the call writes; 0 for a read.</param>
    /// <param name="call">Its token is cancelled by the caller, or when the time that the wait has left is over.</param>
    /// <param name="finishesWork">Whether the call goes first.</param>
    /// <exception cref="RegisterException">The call was not admitted, or its time is over.</exception>
    public Task RunAsync(int bytes, Func<CancellationToken, Task> call, bool finishesWork, CancellationToken cancellationToken = default) =>
        gate is null ? call(cancellationToken) : AdmitAsync(new(gate, Flow, bytes, time.WaitMax, finishesWork), call, cancellationToken);

    /// <inheritdoc cref="RunAsync(int, Func{CancellationToken, Task}, bool, CancellationToken)"/>
    public async Task<T> RunAsync<T>(int bytes, Func<CancellationToken, Task<T>> call, CancellationToken cancellationToken = default)
    {
        Task<T>? admitted = null;
        await RunAsync(bytes, token => admitted = call(token), finishesWork: false, cancellationToken).ConfigureAwait(false);
        return admitted!.Result;
    }

    /// <summary>The error of a call that was not admitted.</summary>
    public RegisterException Refusal(bool isOverloaded) =>
        isOverloaded
            ? UnknownOutcomeException.Overloaded(subject)
            : new NoQuorumException($"{subject}: too few nodes answer, so this attempt was not sent.", "Retry when more nodes are up.");

    private async Task AdmitAsync(AdmissionGate.Ticket ticket, Func<CancellationToken, Task> call, CancellationToken token)
    {
        using var place = ticket;
        if (!gate!.TryEnter(ticket) && await gate.WaitAsync(ticket, token).ConfigureAwait(false) is { } refusal)
            throw Refusal(refusal.IsOverloaded);
        try
        {
            // Each part of a large value has the timeout to itself.
            var isShort = time.LeftOf(ticket) < time.Timeout && ticket.Steps == 1;
            await (isShort ? WithinAsync(time.LeftOf(ticket), call, token) : call(token)).ConfigureAwait(false);
        }
        catch (Exception failure) when (failure is RegisterException or OperationCanceledException)
        {
            ticket.IsAnswered = false;
            if (failure is NoQuorumException)
                ticket.OnNoQuorum();
            throw;
        }
    }

    private async Task WithinAsync(TimeSpan left, Func<CancellationToken, Task> call, CancellationToken token)
    {
        using var deadline = new CancellationTokenSource(left, gate!.Time);
        using var link = token.Register(deadline.Cancel);
        try
        {
            await call(deadline.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException ended) when (deadline.IsCancellationRequested && !token.IsCancellationRequested)
        {
            throw new UnknownOutcomeException(
                $"{subject}: the call has waited for its turn, and then got no answer before its deadline.",
                "A write may still take effect.",
                ended
            );
        }
    }
}
