namespace Actors.Protocol.Register;

/// <summary>
/// One attempt to get one register decided: the fast round, then classic rounds until a quorum accepts (Lamport, <i>Paxos Made
/// Simple</i>, section 2.2, phases 1a and 2a; <i>Fast Paxos</i>, section 3). Without a proposal of its own it reads, and finishes
/// what others began only if it must. It is also the learner: it counts the acceptances of its own ballot.
/// </summary>
/// <remarks>Not thread-safe, and without clock or randomness: the caller says when replies are late and how long to wait after a lost
/// round.</remarks>
internal sealed class Proposer
{
    private readonly QuorumSystem _quorums;
    private readonly ProposerId _id;
    private readonly Proposal? _own;
    private readonly AcceptorReply?[] _replies;
    private Ballot _highest = Ballot.Fast;
    private Proposal? _candidate;

    /// <param name="quorums">The register's quorums.</param>
    /// <param name="id">This proposer and no other: see <see cref="ProposerId"/>.</param>
    /// <param name="own">What to propose, null to read.</param>
    public Proposer(QuorumSystem quorums, ProposerId id, Proposal? own)
    {
        _quorums = quorums;
        _id = id;
        _own = own;
        _replies = new AcceptorReply?[quorums.Acceptors];
    }

    /// <summary>A copy that can go another way, for a search over all ways.</summary>
    internal Proposer(Proposer other)
        : this(other._quorums, other._id, other._own)
    {
        other._replies.CopyTo(_replies, 0);
        Displaces = other.Displaces;
        (_highest, _candidate, Phase, Ballot) = (other._highest, other._candidate, other.Phase, other.Ballot);
    }

    /// <summary>What it remembers besides phase and ballot, so that a search over all ways recognises two that are alike.</summary>
    internal (Ballot Highest, Proposal? Candidate, IReadOnlyList<AcceptorReply?> Replies) Memory => (_highest, _candidate, _replies);

    /// <summary>Whether the proposal takes the place of a lone fast vote, which a classic round would otherwise complete.</summary>
    public bool Displaces { get; init; }

    /// <summary>What it is waiting for.</summary>
    public ProposerPhase Phase { get; private set; }

    /// <summary>The ballot of the present phase. It never changes between the two phases of a round.</summary>
    public Ballot Ballot { get; private set; }

    /// <summary>Starts: reads if there is nothing to propose, else tries the fast round, or a classic one if <paramref name="fast"/> is
    /// false because a fast quorum is known to be out of reach.</summary>
    public ProposerStep Begin(bool fast = true)
    {
        InvariantException.ThrowUnless(Phase == ProposerPhase.Idle, $"Proposer {_id} has begun already.");
        if (_own is null)
            return Enter(ProposerPhase.Reading, new Read());
        if (!fast)
            return BeginRound();
        _candidate = _own;
        return Enter(ProposerPhase.FastAccepting, new Accept(Ballot.Fast, _own));
    }

    /// <summary>Starts as the owner of a slot: a classic quorum decides, without a first phase. The caller must ensure that no other value
    /// is ever sent so: see <see cref="SystemKey"/>.</summary>
    public ProposerStep BeginAsOwner()
    {
        InvariantException.ThrowUnless(
            Phase == ProposerPhase.Idle && _own is not null && _quorums.AllowsOwners,
            $"Proposer {_id} cannot begin as an owner among {_quorums.Acceptors} acceptors."
        );
        (Ballot, _candidate) = (Ballot.Owner, _own);
        return Enter(ProposerPhase.Accepting, new Accept(Ballot, _own!));
    }

    /// <summary>
    /// Starts the next classic round, above every ballot seen: after a lost round, or at any time when replies are late. What was
    /// sent before may still be accepted; that is harmless.
    /// </summary>
    /// <exception cref="InvariantException">An acceptor has promised the last round that there is.</exception>
    public ProposerStep BeginRound()
    {
        if (Phase == ProposerPhase.Done)
            return ProposerStep.Wait;
        var last = Math.Max(_highest.Round, Ballot.Round);
        // A round that overflowed would be below all promises, and no ballot at all.
        InvariantException.ThrowUnless(
            last < Ballot.RoundMax,
            $"No round is left above {last}, which an acceptor has promised: rounds end at {Ballot.RoundMax}, and only a malicious sender "
                + $"goes there."
        );
        Ballot = new Ballot(last + 1, _id);
        return Enter(ProposerPhase.Preparing, new Prepare(Ballot));
    }

    /// <summary>Goes on because replies are late, or because the pause after a lost round is over: with the next classic round, or with the
    /// same question if it reads and too few have answered. In a classic round all acceptors write, which makes a busy cluster
    /// busier.</summary>
    /// <exception cref="InvariantException">See <see cref="BeginRound"/>.</exception>
    public ProposerStep GoOn() =>
        Phase == ProposerPhase.Reading && Count<Report>() < _quorums.Classic ? Enter(ProposerPhase.Reading, new Read()) : BeginRound();

    /// <summary>Takes the reply of acceptor number <paramref name="acceptor"/> (0 to N-1). Replies may be late, doubled or out of
    /// order.</summary>
    /// <exception cref="InvariantException">What the acceptors say cannot be true, or no round is left: see
    /// <see cref="BeginRound"/>.</exception>
    public ProposerStep Handle(int acceptor, AcceptorReply reply)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual((uint)acceptor, (uint)_quorums.Acceptors, nameof(acceptor));
        if (Phase == ProposerPhase.Done)
            return ProposerStep.Wait;
        if (reply is Chosen chosen)
            return Decide(chosen.Proposal);
        // Only the first reply of each acceptor to the present message counts: an older ballot's would count twice or for the wrong value.
        if (!Answers(reply) || _replies[acceptor] is not null)
            return ProposerStep.Wait;
        _replies[acceptor] = reply;
        return Phase switch
        {
            ProposerPhase.Reading => OnReport(),
            ProposerPhase.Preparing => OnPrepareReply(reply),
            _ => OnAcceptReply(reply),
        };
    }

    /// <summary>Whether an acceptor is known to have accepted the decision at the ballot that decided. From then on it holds that proposal,
    /// because no later ballot carries another one.</summary>
    public bool HasVoted(int acceptor) => IsVoteForDecision(_replies[acceptor]);

    /// <summary>The same for a reply that may have come after the decision.</summary>
    public bool IsVoteForDecision(AcceptorReply? reply) =>
        reply is Accepted accepted
            ? accepted.Ballot == Ballot && Count<Accepted>() >= _quorums.SizeAt(Ballot)
            : reply is Report && PairOf(reply) is { } pair && HasQuorum(pair);

    /// <summary>Whether it reads, and a classic quorum has shown votes of the fast round. Alone, they prove nothing.</summary>
    public bool SeesFastVotes =>
        Phase == ProposerPhase.Reading && _replies.Count(reply => reply is Report { Accepted.Ballot.IsFast: true }) >= _quorums.Classic;

    internal bool Answers(AcceptorReply reply) =>
        reply switch
        {
            Report => Phase == ProposerPhase.Reading,
            // It names no ballot. In these phases nothing was sent before, so it can only answer the present message.
            NotReady => Phase is ProposerPhase.Reading or ProposerPhase.FastAccepting,
            Promise promise => Phase == ProposerPhase.Preparing && promise.Ballot == Ballot,
            Accepted accepted => Phase is ProposerPhase.FastAccepting or ProposerPhase.Accepting && accepted.Ballot == Ballot,
            Nack nack => Phase is ProposerPhase.FastAccepting or ProposerPhase.Preparing or ProposerPhase.Accepting
                && nack.Ballot == Ballot,
            _ => false,
        };

    private ProposerStep OnReport()
    {
        // A minority that has accepted nothing proves nothing; a classic quorum that has accepted nothing shows that no quorum had.
        if (_replies.Count(reply => reply is Report { Accepted: null }) >= _quorums.Classic)
            return EndUndecided();
        if (FindChosen() is { } chosen)
            return Decide(chosen);
        return Count<Report>() + Count<NotReady>() == _quorums.Acceptors ? BeginRound() : ProposerStep.Wait;
    }

    private ProposerStep OnPrepareReply(AcceptorReply reply)
    {
        if (reply is Nack)
            return OnRefusal(reply);
        if (Count<Promise>() < _quorums.Classic)
            return ProposerStep.Wait;
        var promises = _replies.OfType<Promise>().Select(promise => promise.Accepted).ToList();
        _candidate = Displaces && Recovery.HasLoneRival(promises, _own) ? _own : Recovery.Pick(_quorums, promises, _own);
        if (_candidate is null)
            return EndUndecided();
        // The ballot stays what was promised: an acceptor could accept one that no quorum has promised, although a higher
        // round has begun.
        return Enter(ProposerPhase.Accepting, new Accept(Ballot, _candidate));
    }

    private ProposerStep OnAcceptReply(AcceptorReply reply)
    {
        if (reply is Nack or NotReady)
            return OnRefusal(reply);
        return Count<Accepted>() >= _quorums.SizeAt(Ballot) ? Decide(_candidate!) : ProposerStep.Wait;
    }

    private ProposerStep OnRefusal(AcceptorReply reply)
    {
        if (reply is Nack nack)
            _highest = Ballot.Max(_highest, nack.Promised);
        // An owner gives up its ballot at the first refusal, because the third acceptor may be down.
        var needed = Ballot.IsPrepared ? _quorums.Classic : _quorums.Fast;
        if (FindChosen() is { } chosen)
            return Decide(chosen);
        if (Count<Nack>() + Count<NotReady>() <= _quorums.Acceptors - needed)
            return ProposerStep.Wait;
        // A collision is settled at once; a lost classic round means that another proposer is at work.
        if (!Ballot.IsPrepared)
            return BeginRound();
        Phase = ProposerPhase.Lost;
        return new ProposerStep(RoundLost: true);
    }

    /// <summary>A value that a whole quorum is seen to have accepted at one ballot, of any proposer.</summary>
    private Proposal? FindChosen()
    {
        foreach (var reply in _replies)
            if (PairOf(reply) is { } pair && HasQuorum(pair))
                return pair.Proposal;
        return null;
    }

    private bool HasQuorum(AcceptedPair pair) => _replies.Count(reply => PairOf(reply) == pair) >= _quorums.SizeAt(pair.Ballot);

    /// <summary>What an acceptor has voted for. An inherited pair is no vote: counted, it could complete a quorum that a promise has
    /// stopped.</summary>
    private AcceptedPair? PairOf(AcceptorReply? reply) =>
        reply switch
        {
            Report { Accepted: { Inherited: false } pair } => pair,
            Nack { Pair: { Inherited: false } pair } => pair,
            Accepted accepted => new AcceptedPair(accepted.Ballot, _candidate!),
            _ => null,
        };

    private int Count<TReply>()
        where TReply : AcceptorReply
    {
        var count = 0;
        foreach (var reply in _replies)
            if (reply is TReply)
                count++;
        return count;
    }

    private ProposerStep Enter(ProposerPhase phase, AcceptorMessage message)
    {
        Phase = phase;
        Array.Clear(_replies);
        return new ProposerStep(Send: message);
    }

    private ProposerStep EndUndecided()
    {
        // With a proposal of its own there is always something to propose.
        InvariantException.ThrowUnless(_own is null, $"Proposer {_id} has a proposal but found nothing to propose.");
        Phase = ProposerPhase.Done;
        return new ProposerStep(Undecided: true);
    }

    private ProposerStep Decide(Proposal proposal)
    {
        Phase = ProposerPhase.Done;
        return new ProposerStep(Decided: proposal);
    }
}
