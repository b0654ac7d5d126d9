namespace Actors.Protocol.Register;

/// <summary>What a proposer can ask an acceptor to do.</summary>
internal abstract record AcceptorMessage
{
    private protected AcceptorMessage() { }
}

/// <summary>Phase 1a: promise to accept nothing below <paramref name="Ballot"/>, and report what was accepted.</summary>
internal sealed record Prepare(Ballot Ballot) : AcceptorMessage;

/// <summary>Phase 2a: accept <paramref name="Proposal"/> at <paramref name="Ballot"/>.
/// <see cref="Protocol.Register.Ballot.Fast"/> has no phase 1.</summary>
internal sealed record Accept(Ballot Ballot, Proposal Proposal) : AcceptorMessage
{
    /// <summary>Whether a <see cref="Trim"/> rides on it: the slot before is a decided version of a state, without parts. An acceptor that
    /// holds that slot forgets all earlier ones.</summary>
    public bool Trims { get; init; }
}

/// <summary>A hint that <paramref name="Proposal"/> is chosen. It need not be durable, because it can always be learned again.</summary>
internal sealed record Learn(Proposal Proposal) : AcceptorMessage
{
    /// <summary>Whether the acceptor holds the proposal already: see <see cref="Proposer.HasVoted"/>. Then <see cref="Confirm"/> says the
    /// same without the value.</summary>
    public bool IsHeld { get; set; }
}

/// <summary>A hint that the proposal is chosen that the acceptor has accepted. It does nothing if that has another id.</summary>
internal sealed record Confirm(ProposalId Id) : AcceptorMessage;

/// <summary>Forget, permanently, all slots of a log below the one that receives this. The sender must know that they are decided and that
/// their effect is kept elsewhere. Acceptors cannot check that.</summary>
internal sealed record Trim : AcceptorMessage;

/// <summary>Report what you hold, without a promise.</summary>
/// <param name="WithValue">False if the <see cref="ValueDigest"/> of a large value suffices. That needs format 16.</param>
internal sealed record Read(bool WithValue = true) : AcceptorMessage;

/// <summary>Report your generation, if you can purge: see <see cref="PurgeList"/>.</summary>
internal sealed record ReadGeneration : AcceptorMessage;

/// <summary>Report the last slot that you hold of the log of the slot that receives this, without a promise. It goes to the nodes that are
/// acceptors of any slot.</summary>
/// <param name="WithValue">Whether the reply has the value, or only its <see cref="ValueDigest"/>.</param>
internal sealed record ReadLast(bool WithValue) : AcceptorMessage;
