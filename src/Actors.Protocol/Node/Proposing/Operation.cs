using System.Numerics;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Proposing;

/// <summary>One proposer at work on one register, for all callers of this node that want the same.</summary>
internal sealed class Operation(RegisterKey key, Proposal? own, Proposer proposer, int[] acceptors, List<Waiter> waiters)
    : Question(acceptors)
{
    private uint _answered,
        _replied;
    private bool _isContested,
        _isTrimmed,
        _hasVote;

    public RegisterKey Key => key;

    /// <summary>The proposal; null for a read.</summary>
    public Proposal? Own => own;
    public Proposer Proposer => proposer;
    public List<Waiter> Waiters => waiters;

    /// <summary>The generation that its messages name: see <see cref="PurgeList"/>.</summary>
    public long Generation { get; init; }

    /// <summary>The same, if its callers have named it. Otherwise it begins again whenever the nodes are in a later one.</summary>
    public long? Bound { get; init; }

    /// <summary>Whether its accepts trim the log: see <see cref="Accept.Trims"/>.</summary>
    public bool Trims { get; init; }

    /// <inheritdoc cref="SystemKey.IsAwaited"/>
    public bool IsAwaited { get; init; }

    /// <summary>Whether it ends because an acceptor is in a later generation.</summary>
    public bool IsRefused { get; private set; }

    /// <summary>Whether it ends without a winner, because an acceptor refuses it or has trimmed the version that it writes.</summary>
    public bool IsOvertaken => IsRefused || _isTrimmed;

    /// <inheritdoc cref="Register.Outcome.WentOn"/>
    public bool WentOn { get; set; }

    /// <summary>Whether an acceptor may have voted at its request.</summary>
    public bool MayHaveVotes => WentOn || _hasVote || (Latest is Accept && LacksReply) || AwaitsVotes;

    /// <summary>Whether only replies that are under way can tell a writer that its proposal has no vote. One reply does not: the other
    /// acceptors may have voted before the purge or the trim.</summary>
    public bool MayProveNoVotes => Bound is not null && AwaitsVotes && !(WentOn || _hasVote || LacksReply);

    private bool AwaitsVotes => Latest is Accept && (SentTo & ~_replied) != 0;

    /// <summary>The classic rounds begun so far.</summary>
    public int Rounds { get; set; }

    /// <summary>How often it has asked again. Only a read does.</summary>
    public int Repeats { get; set; }

    /// <summary>The message of the present phase. Only replies to it are awaited.</summary>
    public AcceptorMessage? Latest { get; private set; }

    /// <summary>For a read that asks only one acceptor for a large value; otherwise null.</summary>
    public DigestRead? Digests { get; set; }

    /// <summary>Whether the outcome is also right for another caller: see <see cref="ProposerEngine"/>.</summary>
    public bool Admits(Proposal? other, long? bound) => !Done && bound == Bound && (own is not null || (other is null && !HasLeft));

    /// <summary>The winner that it has found; null before, and if there is none.</summary>
    public Proposal? Decided { get; set; }

    /// <summary>An acceptor whose vote had not come when it was decided, and the hint that queues for it.</summary>
    public (int Acceptor, Learn Hint)? Straggler { get; set; }

    /// <summary>Why it has ended without an outcome; null if it has one.</summary>
    public InvariantException? Failure { get; set; }

    /// <summary>How many different acceptors have answered any message.</summary>
    public int Answered => BitOperations.PopCount(_answered);

    public void NoteReply(int acceptor, AcceptorMessage message, AcceptorReply reply)
    {
        if (Awaits(message))
            _replied |= 1u << acceptor;
        _hasVote |= reply is Accepted || (reply is Chosen chosen && chosen.Proposal.Id == own?.Id);
        // An acceptor that lags behind is as good as silent.
        if (reply is OtherGeneration other)
        {
            IsRefused |= other.Generation > Generation;
            return;
        }
        _answered |= 1u << acceptor;
        _isTrimmed |= Bound is not null && (reply as Chosen)?.Proposal == TrimmedSlot.Proposal;
        var accepted = (reply as Nack)?.Pair ?? (reply as Promise)?.Accepted;
        _isContested |= accepted is not null && accepted.Proposal != own;
    }

    public bool HasAnswered(int acceptor) => (_answered & (1u << acceptor)) != 0;

    /// <summary>Replaces the latest message. Copies of the earlier one that still queue become stale.</summary>
    public void Begin(AcceptorMessage message)
    {
        WentOn |= Latest is Accept;
        (Latest, _replied) = (message, 0);
        OnNextMessage();
    }

    public override bool Awaits(AcceptorMessage message) =>
        !Done && (ReferenceEquals(Latest, message) || (Latest is Read && ReferenceEquals(Digests?.OfDigest, message)));

    public Outcome Outcome(OutcomeKind kind, Proposal? proposal) =>
        new(kind, proposal, Answered, Rounds)
        {
            IsContested = _isContested,
            WentOn = IsOvertaken ? MayHaveVotes : WentOn,
            Generation = Generation,
            IsRefused = IsRefused,
        };
}
