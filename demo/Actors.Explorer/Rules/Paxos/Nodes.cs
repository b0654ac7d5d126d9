using Actors.Explorer.Worlds;
using Actors.Protocol.Register;
using Actors.Schedules;

namespace Actors.Explorer.Rules.Paxos;

/// <summary>What the product's acceptor remembers.</summary>
internal sealed record AcceptorNode(AcceptorState State) : LocalState
{
    public override string Holds =>
        (State.Promised.IsFast, State.Accepted) switch
        {
            (true, null) => "empty",
            (false, null) => $"≥ {Words.Of(State.Promised)}",
            (true, { } pair) => $"{Words.Of(pair.Proposal)} (fast)",
            (false, { } pair) => $"≥ {Words.Of(State.Promised)}: {Words.Of(pair.Proposal)} ({Words.Of(pair.Ballot)})",
        };

    public override string? Value => State.Accepted is { } pair ? Words.Of(pair.Proposal) : null;

    internal override void Write(StateWriter writer) => writer.Add(State);
}

/// <summary>What the product's proposer remembers.</summary>
/// <param name="Proposer">The proposer.</param>
/// <param name="Puzzle">What it cannot tell, when the quorums are too small for it to tell.</param>
internal sealed record ProposerNode(SmallProposer Proposer, string? Puzzle = null) : LocalState
{
    private const int FirstAcceptor = 2;

    public override string Holds =>
        Decided is not null ? $"knows: {Decided}"
        : Puzzle is not null ? "cannot tell"
        : Proposer.Phase switch
        {
            ProposerPhase.Idle => Proposer.RoundsLeft > 0 ? "waits" : "does not ask",
            ProposerPhase.FastAccepting => "fast round",
            ProposerPhase.Preparing => $"prepares {Words.Of(Proposer.Ballot)}",
            ProposerPhase.Accepting => $"asks in {Words.Of(Proposer.Ballot)}",
            _ => $"lost {Words.Of(Proposer.Ballot)}",
        };

    public override string? Decided { get; } = Proposer.Decided is { } decided ? Words.Of(decided) : null;

    public override string? Stuck => Puzzle;

    internal override void Write(StateWriter writer)
    {
        Proposer.Write(writer);
        writer.Add(Puzzle is not null);
    }

    internal override void WriteAbout(StateWriter writer, int node)
    {
        // One that cannot tell no longer looks at the replies.
        if (node >= FirstAcceptor && Puzzle is null)
            Proposer.WriteReply(writer, node - FirstAcceptor);
    }
}
