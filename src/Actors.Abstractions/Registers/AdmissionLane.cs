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
    /// <exception cref="RegisterException">The call was not admitted, or its time is over.</exception>
    public async Task RunAsync(
        int bytes,
        Func<CancellationToken, Task> call,
        CallPriority priority,
        CancellationToken cancellationToken = default
    )
    {
        using var turn = await EnterAsync(bytes, priority, cancellationToken).ConfigureAwait(false);
        try
        {
            await call(turn.Token).ConfigureAwait(false);
        }
        catch (Exception failure)
        {
            turn.OnFailure(failure);
            throw;
        }
    }

    /// <inheritdoc cref="RunAsync(int, Func{CancellationToken, Task}, CallPriority, CancellationToken)"/>
    public async Task<T> RunAsync<T>(int bytes, Func<CancellationToken, Task<T>> call, CancellationToken cancellationToken = default)
    {
        Task<T>? admitted = null;
        await RunAsync(bytes, token => admitted = call(token), CallPriority.Normal, cancellationToken).ConfigureAwait(false);
        return admitted!.Result;
    }

    /// <summary>Waits for the turn of a call. Appends make the call themselves: they are so cheap that each further await shows.</summary>
    /// <exception cref="RegisterException">The call was not admitted.</exception>
    public ValueTask<AdmissionTurn> EnterAsync(int bytes, CallPriority priority, CancellationToken cancellationToken)
    {
        if (gate is null)
            return new(new AdmissionTurn(null, null, cancellationToken));
        var ticket = new AdmissionGate.Ticket(gate, Flow, bytes, time.WaitMax, priority);
        return gate.TryEnter(ticket) ? new(new AdmissionTurn(ticket, null, cancellationToken)) : WaitAsync(ticket, cancellationToken);
    }

    /// <inheritdoc cref="AdmissionFlow.OnLastingOverload"/>
    public void OnLastingOverload() => gate?.OnLastingOverload(Flow);

    /// <summary>The error of a call that was not admitted.</summary>
    public RegisterException Refusal(bool isOverloaded) =>
        isOverloaded
            ? UnknownOutcomeException.Overloaded(subject)
            : new NoQuorumException($"{subject}: too few nodes answer, so this attempt was not sent.", "Retry when more nodes are up.");

    private async ValueTask<AdmissionTurn> WaitAsync(AdmissionGate.Ticket ticket, CancellationToken token)
    {
        try
        {
            if (await gate!.WaitAsync(ticket, token).ConfigureAwait(false) is { } refusal)
                throw Refusal(refusal.IsOverloaded);
            // Each part of a large value has the timeout to itself.
            var isShort = time.LeftOf(ticket) < time.Timeout && ticket.Steps == 1;
            return new(ticket, isShort ? new(subject, time.LeftOf(ticket), gate.Time, token) : null, token);
        }
        catch
        {
            ticket.Dispose();
            throw;
        }
    }
}
