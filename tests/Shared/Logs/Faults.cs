using Actors.Protocol.Register;

namespace Actors.Testing;

/// <summary>Faults that only some proposals meet.</summary>
internal static class Faults
{
    /// <summary>The fault for proposals only.</summary>
    public static RegisterFault OfProposals(this RegisterFault fault) => fault.When(call => call.Kind == RegisterCallKind.Propose);

    /// <summary>Proposals are answered with something else than their outcome, if that is not null. Without a quorum they do not arrive,
    /// otherwise they do.</summary>
    public static RegisterFault Instead(Func<RegisterKey, Outcome?> answer) =>
        new RegisterFault(
            async (call, next) =>
            {
                if (answer(call.Key) is not { } instead)
                    return await next();
                if (instead.Kind != OutcomeKind.NoQuorum)
                    await next();
                return instead;
            }
        ).OfProposals();
}
