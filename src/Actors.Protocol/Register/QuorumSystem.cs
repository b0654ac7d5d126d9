namespace Actors.Protocol.Register;

/// <summary>The sizes of quorums. Any two classic quorums intersect, and so do any two fast quorums and a classic one (Lamport, <i>Fast
/// Paxos</i>, section 3: the "quorum requirement").</summary>
internal sealed record QuorumSystem
{
    private QuorumSystem(int acceptors, int classic, int fast, int? remaining = null) =>
        (Acceptors, Classic, Fast, Remaining, AllowsOwners) = (acceptors, classic, fast, remaining, acceptors == 3 && remaining is null);

    /// <summary>N, the number of acceptors of a register.</summary>
    public int Acceptors { get; }

    /// <summary>The size of a classic quorum: N/2 + 1.</summary>
    public int Classic { get; }

    /// <summary>The size of a fast quorum: ceil(3N/4). All of 3, 4 of 5.</summary>
    public int Fast { get; }

    /// <summary>How many of the acceptors remain after the present epoch, if some are about to leave: see <see cref="Narrowing"/>. Null
    /// otherwise.</summary>
    public int? Remaining { get; }

    /// <summary>Whether a classic quorum may decide at <see cref="Ballot.Owner"/>. Only among three does that help, and does a single vote
    /// for the owner prove that the fast round has chosen nothing.</summary>
    public bool AllowsOwners { get; init; }

    /// <summary>The quorums of <paramref name="acceptors"/> acceptors: at least 1, in practice 1, 3 or 5.</summary>
    public static QuorumSystem Of(int acceptors)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(acceptors, 1);
        var quorums = new QuorumSystem(acceptors, acceptors / 2 + 1, (3 * acceptors + 3) / 4);
        InvariantException.ThrowUnless(
            2 * quorums.Classic > acceptors && 2 * quorums.Fast + quorums.Classic > 2 * acceptors,
            $"Quorums of {quorums.Classic} and {quorums.Fast} among {acceptors} acceptors need not meet."
        );
        return quorums;
    }

    /// <summary>
    /// The quorums while <paramref name="acceptors"/> acceptors still vote and only <paramref name="remaining"/> of them will: 4 of 5
    /// before 2 of 3. Any quorum of those that remain meets each of these. There is no fast round, because the remaining acceptors could
    /// not tell its votes from those that were given before.
    /// </summary>
    public static QuorumSystem Narrowing(int acceptors, int remaining) =>
        new(acceptors, acceptors - Of(remaining).Classic + 1, acceptors + 1, remaining);

    /// <summary>Any sizes, unchecked, for the simulation, which shows what goes wrong.</summary>
    internal static QuorumSystem Unchecked(int acceptors, int classic, int fast) => new(acceptors, classic, fast);

    /// <summary>The size of the quorum that chooses a value at <paramref name="ballot"/>.</summary>
    public int SizeAt(Ballot ballot) => ballot.IsFast ? Fast : Classic;

    /// <summary>If a value of the fast round may have been chosen, at least so many of <paramref name="reports"/> acceptors report it: all
    /// acceptors that did not report may have accepted it, too.</summary>
    public int FastRecovery(int reports) => Fast - (Acceptors - reports);
}
