namespace Actors.Protocol.Register;

/// <summary>What a new acceptor of a register takes over from the old acceptors: everything that a proposer could have relied on.</summary>
/// <remarks>
/// The new acceptor begins with the greatest promise, so a ballot that was stopped before stays stopped. It begins with the one value that
/// may have been chosen, so every later quorum sees that value. It has not voted for anything: see <see cref="AcceptedPair.Inherited"/>.
/// </remarks>
internal static class Inheritance
{
    /// <summary>Makes the first state of the new acceptor. Only a forged message can cause contradictions among the sources. They are no
    /// errors here, because every proposer finds the same ones.</summary>
    /// <param name="quorums">The quorums of the register.</param>
    /// <param name="sources">
    /// What the old acceptors hold, without the replaced one: at least a classic quorum. <see cref="AcceptorState.Initial"/> for one that
    /// has no record. No source answers in the old epoch any more, but some may have voted in the new one since.
    /// </param>
    /// <exception cref="InvariantException">There are too few sources: a chosen value could be missed.</exception>
    public static AcceptorState Merge(QuorumSystem quorums, IReadOnlyCollection<AcceptorState> sources)
    {
        InvariantException.ThrowUnless(
            sources.Count >= quorums.Classic,
            $"{sources.Count} old acceptors are no classic quorum of {quorums.Acceptors}."
        );
        var promised = Ballot.Fast;
        foreach (var source in sources)
        {
            if (source.Chosen is { } chosen)
                return AcceptorState.Initial with { Chosen = chosen };
            promised = Ballot.Max(promised, source.Promised);
        }
        if (Recovery.Leading(quorums, [.. sources.Select(source => source.Accepted)]) is not { } vote)
            return new AcceptorState(promised, null, null);
        return sources.Count(source => source.Accepted == vote) >= quorums.SizeAt(vote.Ballot)
            ? AcceptorState.Initial with
            {
                Chosen = vote.Proposal,
            }
            : new AcceptorState(Ballot.Max(promised, vote.Ballot), vote with { Inherited = true }, null);
    }

    /// <summary>What an acceptor holds that has voted all the time and inherits too, because other acceptors of the register are about to
    /// leave.</summary>
    /// <param name="own">What it holds now.</param>
    /// <param name="inherited">What it inherits. It was a source itself, so its own vote at a higher, prepared ballot is one that it has
    /// given since. An earlier vote becomes evidence: fewer votes will be a quorum, and what was not chosen must not become so.</param>
    public static AcceptorState Join(AcceptorState own, AcceptorState inherited) =>
        own.Chosen is not null ? own
        : inherited.Chosen is not null ? inherited
        : new AcceptorState(
            Ballot.Max(own.Promised, inherited.Promised),
            own.Accepted is { } vote && (inherited.Accepted is not { } pair || (vote.Ballot.IsPrepared && vote.Ballot > pair.Ballot))
                ? vote
                : inherited.Accepted,
            null
        );
}
