namespace Actors.Protocol.Register;

/// <summary>A round and the proposer that owns it, totally ordered (Lamport, <i>Paxos Made Simple</i>, section 2.2: "proposal numbers").
/// Round 0 is the fast round: it has no owner, and every acceptor starts as if it had promised it.</summary>
public readonly record struct Ballot : IComparable<Ballot>
{
    /// <summary>The ballot of the fast round (Lamport, <i>Fast Paxos</i>, section 3), the lowest of all.</summary>
    public static readonly Ballot Fast;

    /// <summary>The ballot of a slot's owner (see <see cref="SystemKey"/>): above the fast round, and below those of all proposers, whose
    /// names sort after this one. Like the fast round, it has no first phase.</summary>
    internal static readonly Ballot Owner = new(1, new ProposerId("(owner)", 1, 1));

    /// <summary>
    /// The greatest round that a proposer uses, or that is accepted from one: 2^48. Rounds rise one at a time, so only a malicious sender
    /// comes near it, and there is always room to count further. Acceptors may still hold greater rounds that earlier versions let in.
    /// </summary>
    public const long RoundMax = 1L << 48;

    /// <summary>A classic ballot.</summary>
    /// <param name="round">1 or more: round 0 is <see cref="Fast"/>.</param>
    /// <param name="proposer">The only proposer that may use it.</param>
    public Ballot(long round, ProposerId proposer)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(round, 1);
        ArgumentException.ThrowIfNullOrEmpty(proposer.Node, nameof(proposer));
        Round = round;
        Proposer = proposer;
    }

    /// <summary>0 for the fast round, at least 1 for a classic one.</summary>
    public long Round { get; }

    /// <summary>The owner; the default value in the fast round.</summary>
    public ProposerId Proposer { get; }

    /// <summary>Whether this is the ballot of the fast round.</summary>
    public bool IsFast => Round == 0;

    /// <summary>Whether a quorum has promised it before it carries a value. Only then does that value override those of lower
    /// ballots.</summary>
    internal bool IsPrepared => this > Owner;

    /// <inheritdoc/>
    public int CompareTo(Ballot other)
    {
        var byRound = Round.CompareTo(other.Round);
        return byRound != 0 ? byRound : Proposer.CompareTo(other.Proposer);
    }

    /// <summary>Whether the left ballot is lower: by its round, then by its proposer.</summary>
    public static bool operator <(Ballot left, Ballot right) => left.CompareTo(right) < 0;

    /// <summary>Whether the left ballot is higher.</summary>
    public static bool operator >(Ballot left, Ballot right) => left.CompareTo(right) > 0;

    /// <summary>Whether the left ballot is lower or equal.</summary>
    public static bool operator <=(Ballot left, Ballot right) => left.CompareTo(right) <= 0;

    /// <summary>Whether the left ballot is higher or equal.</summary>
    public static bool operator >=(Ballot left, Ballot right) => left.CompareTo(right) >= 0;

    /// <summary>The greater of two ballots.</summary>
    public static Ballot Max(Ballot left, Ballot right) => left >= right ? left : right;

    /// <inheritdoc/>
    public override string ToString() => IsFast ? "fast" : $"{Round}@{Proposer}";
}
