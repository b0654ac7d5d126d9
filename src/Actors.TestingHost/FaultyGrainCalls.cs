using Actors.Protocol.Register;

namespace Actors.Testing;

/// <summary>Puts the fault of a silo before <see cref="IWriteOnceGrain"/>, which calls its node directly.</summary>
internal sealed class FaultyGrainCalls(FaultyCalls calls) : IIncomingGrainCallFilter
{
    public Task Invoke(IIncomingGrainCallContext context) =>
        calls.HasFault && context.InterfaceMethod.DeclaringType == typeof(IWriteOnceGrain) ? InvokeFaultyAsync(context) : context.Invoke();

    private async Task InvokeFaultyAsync(IIncomingGrainCallContext context)
    {
        var key = new RegisterKey(context.TargetId.Key.ToString()!);
        var call = context.MethodName switch
        {
            nameof(IWriteOnceGrain.ProposeAsync) => new RegisterCall(
                RegisterCallKind.Propose,
                key,
                (Proposal?)context.Request.GetArgument(0)
            ),
            nameof(IWriteOnceGrain.ReadAsync) => new RegisterCall(RegisterCallKind.Read, key),
            _ => new RegisterCall(RegisterCallKind.Wait, key),
        };
        var outcome = await calls.CallAsync(call, AnswerAsync, CancellationToken.None);
        if (call.Kind is not RegisterCallKind.Wait)
            context.Result = outcome;
        else if ((context.Result = outcome.Proposal) is null)
            // The caller asks again at once.
            await Task.Delay(FaultyCalls.Pause);

        async Task<Outcome> AnswerAsync()
        {
            await context.Invoke();
            return context.Result switch
            {
                Outcome answer => answer,
                Proposal winner => new(OutcomeKind.Decided, winner, 1, 0),
                _ => new(OutcomeKind.Undecided, null, 1, 0),
            };
        }
    }
}
