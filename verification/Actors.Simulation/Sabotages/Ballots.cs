using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Sabotages;

/// <summary>An acceptor accepts at any classic ballot, without comparing it with its promise.</summary>
internal sealed class AcceptAnyBallot : Boundary
{
    public override AcceptorStep Handle(AcceptorState state, AcceptorMessage message) =>
        message is Accept { Ballot.IsFast: false } accept && accept.Ballot < state.Promised
            ? Acceptor.Handle(state with { Promised = accept.Ballot }, message)
            : Acceptor.Handle(state, message);
}

/// <summary>Accepting does not raise the promise: an acceptor that missed the prepare still accepts lower ballots afterwards.</summary>
internal sealed class AcceptWithoutPromising : Boundary
{
    public override AcceptorStep Handle(AcceptorState state, AcceptorMessage message)
    {
        var step = Acceptor.Handle(state, message);
        return message is Accept && step.Next is { } next ? step with { Next = next with { Promised = state.Promised } } : step;
    }
}

/// <summary>An acceptor that has promised a classic ballot, and accepted nothing yet, still takes part in the fast round.</summary>
internal sealed class AcceptFastAfterPromise : Boundary
{
    public override AcceptorStep Handle(AcceptorState state, AcceptorMessage message)
    {
        if (message is not Accept { Ballot.IsFast: true } || state.Accepted is not null)
            return Acceptor.Handle(state, message);
        var step = Acceptor.Handle(state with { Promised = Ballot.Fast }, message);
        return step.Next is { } next ? step with { Next = next with { Promised = state.Promised } } : step;
    }
}

/// <summary>A proposer confirms a decision to acceptors that have not accepted it, and these do not look at its id.</summary>
internal sealed class ConfirmWhateverIsHeld : Boundary
{
    public override void Prepare(WorldPlan plan) => plan.Encoded = true;

    public override RegisterMessage OnSend(string node, RegisterMessage message) =>
        message.Message is Learn learn ? message with { Message = learn with { IsHeld = true } } : message;

    public override AcceptorStep Handle(AcceptorState state, AcceptorMessage message) =>
        Acceptor.Handle(state, message is Confirm && state.Accepted is { } held ? new Confirm(held.Proposal.Id) : message);
}

/// <summary>A proposer takes the value of the lowest instead of the highest ballot among the promises. The sabotage inverts the
/// order of the ballots.</summary>
internal sealed class TakeLowestBallot : Boundary
{
    private const long Top = Ballot.RoundMax;

    public override AcceptorReply OnReceive(string node, string acceptor, RegisterMessage message, AcceptorReply reply) =>
        reply is Promise { Accepted: { } pair } promise ? promise with { Accepted = pair with { Ballot = Invert(pair) } } : reply;

    // Acceptors can hold different fast pairs, so each value gets a ballot of its own.
    private static Ballot Invert(AcceptedPair pair) =>
        new(Top - pair.Ballot.Round, pair.Ballot.IsFast ? new ProposerId($"fast {pair.Proposal.Id}", 1, 1) : pair.Ballot.Proposer);
}

/// <summary>A restarted node reuses its ballots: it does not raise the incarnation, and its sequence numbers begin at the
/// same number again.</summary>
internal sealed class ReuseIncarnation : Boundary
{
    public override void Prepare(WorldPlan plan)
    {
        // Where nodes must first show that their stores are their own, fewer starts complete before the faults end.
        plan.Clustered = false;
        plan.SetProbability(Fault.CrashAfterWrite, 0.4);
        // A second proposer in one start would get the same ballots too, and be caught in the place of a restart.
        plan.SetProbability(Fault.SecondProposer, 0);
        // Two starts of a node must meet on one key. Clients never do, because their ballots are their own.
        (plan.Keys, plan.Clients, plan.ThroughClients) = (1, 0, 0);
    }

    public override long Incarnation(long raised) => 1;

    public override string Luck(Machine machine, long incarnation) => machine.Name;
}

/// <summary>All clients have the same name, and so the same ballots.</summary>
internal sealed class OneNameForAllClients : Boundary
{
    public override void Prepare(WorldPlan plan) => (plan.Clients, plan.ThroughClients) = (3, 1);

    public override string ClientName(int client, int life) => "c";

    public override string Luck(Machine machine, long incarnation) => "c";
}

/// <summary>A node matches replies by round only: a reply to one attempt at round r also counts for the node's other attempts at round r
/// of that register.</summary>
internal sealed class MatchRepliesByRound : Boundary
{
    private readonly Dictionary<(string, string, RegisterKey, long, bool), AcceptorReply> _first = [];

    public override AcceptorReply OnReceive(string node, string acceptor, RegisterMessage message, AcceptorReply reply)
    {
        if (BallotOf(message.Message) is not { IsFast: false } ballot)
            return reply;
        var match = (node, acceptor, message.Key, ballot.Round, message.Message is Prepare);
        if (reply is Promise or Accepted)
            _first.TryAdd(match, reply);
        return _first.GetValueOrDefault(match, reply) switch
        {
            Promise promise => promise with { Ballot = ballot },
            Accepted => new Accepted(ballot),
            var other => other,
        };
    }

    private static Ballot? BallotOf(AcceptorMessage message) =>
        message switch
        {
            Prepare prepare => prepare.Ballot,
            Accept accept => accept.Ballot,
            _ => null,
        };
}

/// <summary>A node sends another ballot than its proposer has chosen, and hides that in the replies.</summary>
internal abstract class BallotWire : Boundary
{
    public sealed override RegisterMessage OnSend(string node, RegisterMessage message) =>
        message.Message switch
        {
            Prepare prepare => message with { Message = prepare with { Ballot = OnPrepare(prepare.Ballot) } },
            Accept { Ballot.IsFast: false } accept => message with { Message = accept with { Ballot = OnAccept(accept.Ballot) } },
            _ => message,
        };

    public sealed override AcceptorReply OnReceive(string node, string acceptor, RegisterMessage message, AcceptorReply reply) =>
        (message.Message, reply) switch
        {
            (Prepare prepare, Promise promise) => promise with { Ballot = prepare.Ballot },
            (Prepare prepare, Nack nack) => nack with { Ballot = prepare.Ballot },
            (Accept accept, Accepted) => new Accepted(accept.Ballot),
            (Accept accept, Nack nack) => nack with { Ballot = accept.Ballot },
            _ => reply,
        };

    protected abstract Ballot OnPrepare(Ballot ballot);

    protected abstract Ballot OnAccept(Ballot ballot);
}

/// <summary>Ballots are unique to a node and its start, not to an attempt: two attempts of one node share them.</summary>
internal sealed class OneBallotForTwoAttempts : BallotWire
{
    protected override Ballot OnPrepare(Ballot ballot) =>
        new(ballot.Round, new ProposerId(ballot.Proposer.Node, ballot.Proposer.Incarnation, 1));

    protected override Ballot OnAccept(Ballot ballot) => OnPrepare(ballot);
}

/// <summary>A proposer raises its round between the phases, so it sends its accepts at a ballot that no acceptor has promised.</summary>
internal sealed class RaiseRoundBeforeAccept : BallotWire
{
    protected override Ballot OnPrepare(Ballot ballot) => ballot;

    protected override Ballot OnAccept(Ballot ballot) => new(ballot.Round + 1, ballot.Proposer);
}
