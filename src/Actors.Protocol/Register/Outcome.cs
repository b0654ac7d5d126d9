namespace Actors.Protocol.Register;

/// <summary>The result of an operation.</summary>
/// <param name="Kind">How the operation ended.</param>
/// <param name="Proposal">The register's value; null unless decided.</param>
/// <param name="Answered">How many acceptors answered the operation.</param>
/// <param name="Rounds">The classic rounds that it began: 0 if the fast round or a read was enough.</param>
public sealed record Outcome(OutcomeKind Kind, Proposal? Proposal, int Answered, int Rounds)
{
    /// <summary>How many acceptors have to answer, and which are silent, in a sentence; null if that is not known, or enough
    /// answered.</summary>
    public string? Missing { get; init; }

    /// <summary>Whether an acceptor was seen to have accepted another proposal than the caller's. Known only where the proposer
    /// runs.</summary>
    internal bool IsContested { get; init; }

    /// <summary>Whether nothing was proposed, because the disks of too many nodes are almost full.</summary>
    internal bool LacksRoom { get; init; }

    /// <summary>Whether admission control has shed the call, which has sent nothing. The kind is "unknown", because an earlier attempt
    /// under the same id may still win.</summary>
    internal bool IsOverloaded { get; init; }

    /// <summary>Whether a round that was given up may have got votes. It may have won unseen.</summary>
    internal bool WentOn { get; init; }

    /// <summary>For a read of the last slot of a log: that slot if the outcome is decided. If it is unknown, a slot at which to look first.
    /// -1 for none.</summary>
    internal long Slot { get; init; } = -1;

    /// <summary>The generation in which the nodes were asked: see <see cref="PurgeList"/>. 0 for a register that is never purged.</summary>
    internal long Generation { get; init; }

    /// <summary>Whether the outcome is unknown because the log may have been purged since that generation.</summary>
    internal bool IsRefused { get; init; }

    /// <summary>A read of the last slot has found out nothing.</summary>
    internal static Outcome NoLastSlot { get; } = new(OutcomeKind.Unknown, null, 0, 0);
}

/// <summary>How an operation ended.</summary>
public enum OutcomeKind
{
    /// <summary>The register has its value, which the outcome contains.</summary>
    Decided,

    /// <summary>The register was undecided at some moment since the operation began. For reads only.</summary>
    Undecided,

    /// <summary>Too few acceptors answered. The proposal may still win.</summary>
    NoQuorum,

    /// <summary>The deadline passed before the outcome was known. The proposal may still win.</summary>
    Unknown,
}
