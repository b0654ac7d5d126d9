namespace Actors.Protocol.Register;

/// <summary>What an acceptor answers. Each names the ballot that it answers to, so that a late reply is never taken for another
/// one's.</summary>
internal abstract record AcceptorReply
{
    private protected AcceptorReply() { }
}

/// <summary>Phase 1b: nothing below <paramref name="Ballot"/> will be accepted; <paramref name="Accepted"/> is what was, null if
/// nothing.</summary>
internal sealed record Promise(Ballot Ballot, AcceptedPair? Accepted) : AcceptorReply;

/// <summary>Phase 2b: accepted at <paramref name="Ballot"/>.</summary>
internal sealed record Accepted(Ballot Ballot) : AcceptorReply
{
    /// <summary>The answer in every fast round.</summary>
    internal static readonly Accepted Fast = new(Ballot.Fast);

    private static readonly Accepted Owner = new(Ballot.Owner);

    /// <summary>The answer at a ballot. Most are at one of two, and share their objects.</summary>
    internal static Accepted At(Ballot ballot) =>
        ballot.IsFast ? Fast
        : ballot == Ballot.Owner ? Owner
        : new(ballot);
}

/// <summary>
/// Refusal of the message at <paramref name="Ballot"/>: <paramref name="Promised"/> is higher, or the fast round was taken by the
/// accepted pair <paramref name="Pair"/>.
/// </summary>
internal sealed record Nack(Ballot Ballot, Ballot Promised, AcceptedPair? Pair) : AcceptorReply;

/// <summary>Answer to <see cref="Read"/>: the present promise and accepted pair.</summary>
internal sealed record Report(Ballot Promised, AcceptedPair? Accepted) : AcceptorReply;

/// <summary>Answer to <see cref="ReadLast"/>: the node has accepted, learned and forgotten nothing in any later slot.</summary>
/// <param name="Slot">The slot; -1 if that is true of all slots.</param>
/// <param name="State">What it holds there; <see cref="TrimmedSlot.State"/> if it has forgotten the slot.</param>
internal sealed record LastSlot(long Slot, AcceptorState State) : AcceptorReply
{
    /// <summary>Of a log in which the node holds nothing.</summary>
    public static readonly LastSlot None = new(-1, AcceptorState.Initial);
}

/// <summary>The register is decided, and this is its value: the answer to everything once an acceptor knows it.</summary>
internal sealed record Chosen(Proposal Proposal) : AcceptorReply;

/// <summary>Answer to <see cref="Learn"/> and <see cref="Trim"/>.</summary>
internal sealed record Learned : AcceptorReply
{
    internal static readonly Learned Instance = new();
}

/// <summary>The acceptor has done nothing, because it may have another life of the log than the message means: see
/// <see cref="PurgeList"/>. Also the answer to <see cref="ReadGeneration"/>.</summary>
/// <param name="Generation">The last generation whose list its store has applied.</param>
internal sealed record OtherGeneration(long Generation) : AcceptorReply;

/// <summary>The acceptor has yet to inherit the register, and says nothing about it until then. To the proposer it is as if the node were
/// silent, but that there is nothing to wait for.</summary>
internal sealed record NotReady : AcceptorReply;
