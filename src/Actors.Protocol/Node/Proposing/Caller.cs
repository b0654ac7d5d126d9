using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Proposing;

/// <summary>A caller that waits for an operation. <see cref="ProposerEngine"/> hands it back once, with the outcome.</summary>
internal abstract class Caller
{
    /// <summary>Tells the caller the outcome. The host of the engine calls this, never the engine itself.</summary>
    public abstract void Complete(Outcome outcome);

    /// <summary>Tells the caller that the acceptors contradict each other about the register. By default, this is an
    /// unknown outcome.</summary>
    public virtual void Fail(InvariantException exception) => Complete(new Outcome(OutcomeKind.Unknown, null, 0, 0));
}

/// <summary>A caller of an operation, with the time at which it joined and its deadline.</summary>
internal readonly record struct Waiter(Caller Caller, TimeSpan Since, TimeSpan Deadline)
{
    /// <summary>When to look next whether its time is over. Each waiter, also one that joins late, gets the same time to find a quorum.
    /// Later checks follow, because a quorum may be lost again.</summary>
    public TimeSpan NextCheck(TimeSpan noQuorumAfter, TimeSpan now)
    {
        var check = Since + noQuorumAfter;
        if (check <= now)
            check = now + noQuorumAfter / 8;
        return check < Deadline ? check : Deadline;
    }
}
