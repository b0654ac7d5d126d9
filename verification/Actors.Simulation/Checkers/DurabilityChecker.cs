using Actors.Protocol.Register;

namespace Actors.Simulation.Checkers;

/// <summary>No answer rests on state that a power loss could still undo. Decisions are exempt, because they can be learned again.</summary>
internal static class DurabilityChecker
{
    /// <summary>An acceptor is about to answer <paramref name="message"/> with <paramref name="reply"/>; <paramref name="durable"/> is the
    /// state that a power loss would leave.</summary>
    public static string? OnReply(RegisterKey key, AcceptorMessage message, AcceptorReply reply, AcceptorState durable)
    {
        if (durable.Chosen is not null)
            return null;
        var holds = reply switch
        {
            Promise promise => durable.Promised >= promise.Ballot && Holds(durable, promise.Accepted),
            Accepted accepted => durable.Accepted is { } pair
                && durable.Promised >= accepted.Ballot
                // Before acceptors leave, a store inherits while it votes. So a vote may become evidence while its reply is on the way: in
                // the fast round, in which no vote counts then, perhaps evidence for another value.
                && (
                    pair.Ballot > accepted.Ballot
                    || Replaces(pair, accepted.Ballot)
                    || (pair.Ballot == accepted.Ballot && (pair.Inherited || pair.Proposal == ((Accept)message).Proposal))
                ),
            Nack nack => durable.Promised >= nack.Promised && Holds(durable, nack.Pair),
            Report report => durable.Promised >= report.Promised && Holds(durable, report.Accepted),
            _ => true,
        };
        return holds
            ? null
            : $"{key}: '{Name.Of(reply)}' was answered, but the disk has: promised {durable.Promised}, {Name.Of(durable.Accepted)}";
    }

    private static bool Holds(AcceptorState durable, AcceptedPair? pair) =>
        pair is null || (durable.Accepted is { } held && (held.Ballot >= pair.Ballot || Replaces(held, pair.Ballot)));

    /// <summary>Evidence of the fast round may take the place of a vote for the owner.</summary>
    private static bool Replaces(AcceptedPair held, Ballot ballot) => held.Inherited && ballot == Ballot.Owner;
}
