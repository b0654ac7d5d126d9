namespace Actors.Protocol.Register;

/// <summary>Picks the value of a classic round from a classic quorum of promises.</summary>
internal static class Recovery
{
    /// <summary>
    /// The proposal that phase 2 must send. If a proposal may have been chosen at a lower ballot, it is that one (Lamport, <i>Paxos Made
    /// Simple</i>, section 2.2, P2c; <i>Fast Paxos</i>, section 3, rule O4). Otherwise it is the most frequent one, or
    /// <paramref name="own"/> if nothing was accepted.
    /// </summary>
    /// <param name="quorums">The register's quorums.</param>
    /// <param name="promises">The accepted pairs of at least a classic quorum of acceptors; null for each that
    /// has accepted nothing.</param>
    /// <param name="own">The proposal of the proposer; null if it only reads.</param>
    /// <returns>Null only if nothing was accepted and <paramref name="own"/> is null.</returns>
    public static Proposal? Pick(QuorumSystem quorums, IReadOnlyCollection<AcceptedPair?> promises, Proposal? own)
    {
        InvariantException.ThrowUnless(
            promises.Count >= quorums.Classic,
            $"{promises.Count} promises are no classic quorum of {quorums.Acceptors} acceptors."
        );
        if (Leading(quorums, promises) is not { } leading)
            return own;
        return leading.Ballot.IsFast ? leading.Proposal : PickClassic(promises, leading);
    }

    /// <summary>Whether only one fast vote stands against a proposal, so that the proposer is free. Unless there is a single acceptor, a
    /// value that the fast round has chosen has two votes in every classic quorum.</summary>
    public static bool HasLoneRival(IReadOnlyCollection<AcceptedPair?> promises, Proposal? own) =>
        promises.Count > 1
        && promises.All(pair => pair is null or { Ballot.IsFast: true, Inherited: false })
        && promises.Count(pair => pair is not null && pair.Proposal != own) == 1;

    /// <summary>The one pair that may have been chosen, without <see cref="AcceptedPair.Inherited"/>; null if nothing was
    /// accepted.</summary>
    /// <param name="quorums">The register's quorums.</param>
    /// <param name="pairs">Those of at least a classic quorum.</param>
    public static AcceptedPair? Leading(QuorumSystem quorums, IReadOnlyCollection<AcceptedPair?> pairs)
    {
        AcceptedPair? highest = null;
        foreach (var pair in pairs)
            if (pair is not null && (highest is null || pair.Ballot > highest.Ballot))
                highest = pair;
        if (highest is null)
            return null;
        AcceptedPair?[] fast = highest.Ballot.IsPrepared ? [] : [.. pairs.Select(pair => pair is { Ballot.IsFast: true } ? pair : null)];
        var (best, most) = PickFast(quorums, fast);
        // The owner's value wins a tie, and no more. If three acceptors have become five, four of them may have chosen another value in the
        // fast round beside a single vote for the owner. If the owner's value was chosen instead, both heirs have it.
        return best is not null && most > pairs.Count(pair => pair?.Ballot == Ballot.Owner)
            ? new AcceptedPair(Ballot.Fast, best)
            : new AcceptedPair(highest.Ballot, highest.Proposal);
    }

    private static Proposal PickClassic(IReadOnlyCollection<AcceptedPair?> promises, AcceptedPair highest)
    {
        foreach (var pair in promises)
            InvariantException.ThrowUnless(
                pair?.Ballot != highest.Ballot || pair.Proposal == highest.Proposal,
                $"Ballot {highest.Ballot} carried both {highest.Proposal.Id} and {pair?.Proposal.Id}."
            );
        return highest.Proposal;
    }

    /// <summary>The proposal of the fast round that may have been chosen, or the most frequent one, and its votes.</summary>
    private static (Proposal? Best, int Votes) PickFast(QuorumSystem quorums, AcceptedPair?[] promises)
    {
        // Only the most frequent proposal can reach the threshold: if two could, their fast quorums would have to meet within the promises.
        // Below the threshold the proposer is free, and supporting the leading proposal ends the contest sooner.
        Proposal? best = null;
        var most = 0;
        foreach (var pair in promises)
        {
            if (pair is null)
                continue;
            var count = promises.Count(other => other?.Proposal == pair.Proposal);
            InvariantException.ThrowUnless(
                best is null || best == pair.Proposal || Math.Min(count, most) < quorums.FastRecovery(promises.Length),
                $"Both {best?.Id} and {pair.Proposal.Id} may have been chosen in the fast round."
            );
            if (count > most || (count == most && pair.Proposal.Id.CompareTo(best!.Id) < 0))
                (best, most) = (pair.Proposal, count);
        }
        return (best, most);
    }
}
