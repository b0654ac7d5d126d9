using Actors.Protocol.Register;

namespace Actors.Operations;

/// <summary>The acceptors of a register.</summary>
/// <param name="Key">The register.</param>
/// <param name="Acceptors">What each of them holds.</param>
internal sealed record AcceptorsStatus(string Key, IReadOnlyList<AcceptorStatus> Acceptors);

/// <summary>What one acceptor of a register holds.</summary>
/// <param name="Node">Its node.</param>
/// <param name="Answered">Whether it answered; if not, the rest is unknown.</param>
/// <param name="Promised">The acceptor refuses every ballot below this one; null once it knows the chosen proposal.</param>
/// <param name="Accepted">The ballot and the proposal that it accepted last; null if there is none, or once it knows the chosen
/// proposal.</param>
/// <param name="Chosen">The id of the chosen proposal, if the acceptor knows it. It then answers every ballot with it.</param>
internal sealed record AcceptorStatus(string Node, bool Answered, BallotStatus? Promised, AcceptedStatus? Accepted, Guid? Chosen)
{
    /// <summary>Why the acceptor did not answer; null if it did.</summary>
    public string? Reason { get; init; }

    public static AcceptorStatus Of(AcceptorView view) =>
        view.State switch
        {
            null => new(view.Node, false, null, null, null) { Reason = view.Reason },
            { Chosen: { } chosen } => new(view.Node, true, null, null, chosen.Id.Value),
            var state => new(
                view.Node,
                true,
                BallotStatus.Of(state.Promised),
                state.Accepted is { } pair ? AcceptedStatus.Of(pair) : null,
                null
            ),
        };
}

/// <summary>What an acceptor has accepted.</summary>
/// <param name="Ballot">The ballot it was accepted at.</param>
/// <param name="Proposal">The id of the proposal.</param>
internal sealed record AcceptedStatus(BallotStatus Ballot, Guid Proposal)
{
    public static AcceptedStatus Of(AcceptedPair pair) => new(BallotStatus.Of(pair.Ballot), pair.Proposal.Id.Value);

    public override string ToString() => $"{Proposal} at {Ballot}";
}

/// <summary>A ballot: a round and the proposer it belongs to.</summary>
/// <param name="Round">The round; 0 for the fast round, which has no proposer.</param>
/// <param name="Proposer">Node, incarnation and sequence, as in n1/1.7; null in the fast round.</param>
internal sealed record BallotStatus(long Round, string? Proposer)
{
    public static BallotStatus Of(Ballot ballot) => new(ballot.Round, ballot.IsFast ? null : ballot.Proposer.ToString());

    public override string ToString() => Proposer is null ? "fast" : $"{Round}@{Proposer}";
}
