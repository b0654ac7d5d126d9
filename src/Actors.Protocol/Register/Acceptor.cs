namespace Actors.Protocol.Register;

/// <summary>
/// The acceptor's rules for one register (Lamport, <i>Paxos Made Simple</i>, section 2.2, P1a and phase 1b/2b; <i>Fast Paxos</i>,
/// section 3, for round 0).
/// </summary>
internal static class Acceptor
{
    /// <summary>A smaller value costs little beside its reply, and its reader need not wait for one certain acceptor.</summary>
    public const int DigestFrom = 256;

    /// <summary>Answers one message. Pure: nothing has changed until the caller stores the step's state.</summary>
    /// <exception cref="InvariantException">Two different values are called chosen, or were sent at one ballot.</exception>
    public static AcceptorStep Handle(AcceptorState state, AcceptorMessage message) =>
        message switch
        {
            Learn learn => OnLearn(state, learn.Proposal),
            Confirm confirm => OnConfirm(state, confirm.Id),
            Read { WithValue: false } when ValueDigest.Replaces(state.Held, DigestFrom) => Handle(ValueDigest.Of(state), new Read()),
            // A decision never changes, so it answers every message.
            _ when state.Chosen is { } chosen => Answer(new Chosen(chosen)),
            Prepare prepare => OnPrepare(state, prepare.Ballot),
            Accept { Ballot.IsFast: true } accept => OnFastAccept(state, accept.Proposal),
            // The owner has asked for no promises, so it does not know of this vote, which may be part of a fast quorum.
            Accept { Ballot.IsPrepared: false } accept when state.Accepted is { Ballot.IsFast: true } => Answer(
                new Nack(accept.Ballot, state.Promised, state.Accepted)
            ),
            Accept accept => OnAccept(state, accept.Ballot, accept.Proposal),
            Read => Answer(new Report(state.Promised, state.Accepted)),
            _ => throw new ArgumentException($"Unknown message {message.GetType().Name}.", nameof(message)),
        };

    private static AcceptorStep OnPrepare(AcceptorState state, Ballot ballot)
    {
        // Without this, two proposers could each believe that nothing below their ballot can still be chosen.
        if (ballot < state.Promised)
            return Answer(new Nack(ballot, state.Promised, state.Accepted));
        var promise = new Promise(ballot, state.Accepted);
        return ballot == state.Promised ? Answer(promise) : Store(state with { Promised = ballot }, promise);
    }

    private static AcceptorStep OnFastAccept(AcceptorState state, Proposal proposal)
    {
        var isKnown = state.Accepted is { Ballot.IsFast: true } pair && pair.Proposal == proposal;
        if (isKnown && !state.Accepted!.Inherited)
            return Answer(Accepted.Fast);
        // The proposer that holds a promise counts on this acceptor's report. A second value would make the fast quorums disagree. An
        // inherited pair is no vote yet, and becomes one only if nothing was promised.
        if (!state.Promised.IsFast || (state.Accepted is not null && !isKnown))
            return Answer(new Nack(Ballot.Fast, state.Promised, state.Accepted));
        return Store(state with { Accepted = new AcceptedPair(Ballot.Fast, proposal) }, Accepted.Fast);
    }

    private static AcceptorStep OnAccept(AcceptorState state, Ballot ballot, Proposal proposal)
    {
        // The proposer that got the promise has already picked its value from what was accepted until then.
        if (ballot < state.Promised)
            return Answer(new Nack(ballot, state.Promised, state.Accepted));
        if (state.Accepted is { } pair && pair.Ballot == ballot)
        {
            InvariantException.ThrowUnless(
                pair.Proposal == proposal,
                $"Ballot {ballot} carries {proposal.Id}, but it carried {pair.Proposal.Id} before: a ballot was used twice."
            );
            if (!pair.Inherited)
                return Answer(Accepted.At(ballot));
        }
        // Accepting implies a promise. Otherwise a lower ballot could be accepted afterwards and hide this one.
        return Store(state with { Promised = ballot, Accepted = new AcceptedPair(ballot, proposal) }, Accepted.At(ballot));
    }

    private static AcceptorStep OnLearn(AcceptorState state, Proposal proposal)
    {
        // A forgotten slot stays forgotten: taking the value back from a node that still has it would undo the trimming.
        if (state == TrimmedSlot.State)
            return Answer(Learned.Instance);
        if (state.Chosen is null)
            return new AcceptorStep(state with { Accepted = null, Chosen = proposal }, Learned.Instance, MustBeDurable: false);
        InvariantException.ThrowUnless(state.Chosen == proposal, $"{proposal.Id} is called chosen, but {state.Chosen.Id} was.");
        return Answer(Learned.Instance);
    }

    private static AcceptorStep OnConfirm(AcceptorState state, ProposalId id) =>
        // Without the comparison, an acceptor that holds another proposal would call that one chosen.
        state.Accepted?.Proposal
            is { } held
        && held.Id == id
            ? OnLearn(state, held)
            : Answer(Learned.Instance);

    private static AcceptorStep Answer(AcceptorReply reply) => new(null, reply, MustBeDurable: false);

    private static AcceptorStep Store(AcceptorState next, AcceptorReply reply) => new(next, reply, MustBeDurable: true);
}
