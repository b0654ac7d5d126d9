namespace Actors.Protocol.Register;

/// <summary>All that an acceptor remembers of one register. The node makes it durable before any reply leaves.</summary>
/// <param name="Promised">No ballot below this one is accepted any more.</param>
/// <param name="Accepted">The accepted pair, null if nothing was accepted.</param>
/// <param name="Chosen">The value of the register; null until this acceptor learns it.</param>
public sealed record AcceptorState(Ballot Promised, AcceptedPair? Accepted, Proposal? Chosen)
{
    /// <summary>A register that is new to this acceptor: it is open for the fast round.</summary>
    public static readonly AcceptorState Initial = new(Ballot.Fast, null, null);

    /// <summary>The proposal that it has, chosen or only accepted; null if it has none.</summary>
    internal Proposal? Held => Chosen ?? Accepted?.Proposal;

    /// <summary>The length of the value that it has; 0 if it has none.</summary>
    internal int ValueBytes => Held?.Value.Bytes.Length ?? 0;
}

/// <summary>The highest-numbered proposal that an acceptor has accepted, with its ballot.</summary>
/// <param name="Ballot">The ballot at which it was accepted.</param>
/// <param name="Proposal">What was accepted.</param>
/// <param name="Inherited">
/// Whether a new acceptor has copied the pair from the old acceptors: see <see cref="Inheritance"/>. Such a pair is evidence of what may
/// have been chosen, never a vote: others may have refused the ballot before the copy was made. A vote of the acceptor itself replaces it.
/// </param>
public sealed record AcceptedPair(Ballot Ballot, Proposal Proposal, bool Inherited = false);

/// <summary>The acceptor's answer to one message. The caller stores <see cref="Next"/>, then adopts it, then sends <see cref="Reply"/>. If
/// storing fails, it sends nothing.</summary>
/// <param name="Next">The state to store; null if nothing changed.</param>
/// <param name="Reply">The reply. It becomes true only once <see cref="Next"/> is stored.</param>
/// <param name="MustBeDurable">Whether <see cref="Next"/> must survive a power loss before the reply leaves. False only for what
/// can be learned again.</param>
internal readonly record struct AcceptorStep(AcceptorState? Next, AcceptorReply Reply, bool MustBeDurable);
