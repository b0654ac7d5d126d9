using System.Collections.Immutable;
using System.Globalization;
using Actors.Explorer.Worlds;
using Actors.Protocol.Register;
using Actors.Schedules;

namespace Actors.Explorer.Rules.Paxos;

/// <summary>Steps 6 and 7: the product's own <see cref="Proposer"/> and <see cref="Acceptor"/>, two of one and three of the
/// other.</summary>
public sealed class PaxosRounds : Algorithm
{
    private const int Callers = 2,
        Acceptors = 3,
        EndlessAfter = 3;

    private readonly QuorumSystem _quorums;
    private readonly bool _fast,
        _forgetful,
        _crashLate;
    private readonly int _rounds,
        _proposing,
        _recovering;

    private PaxosRounds(
        QuorumSystem quorums,
        bool fast,
        int rounds,
        int proposing = Callers,
        int recovering = Callers,
        bool forgetful = false,
        bool crashLate = false
    )
    {
        (_quorums, _fast, _rounds, _proposing, _recovering, _forgetful, _crashLate) = (
            quorums,
            fast,
            rounds,
            proposing,
            recovering,
            forgetful,
            crashLate
        );
        Lanes =
        [
            .. CallerLanes.All.Select((lane, node) => node < proposing ? lane : lane with { Kind = LaneKind.Bystander }),
            .. Enumerable.Range(1, Acceptors).Select(number => new Lane($"Acceptor {number}", $"a{number}", LaneKind.Voter, Alike: true)),
        ];
    }

    /// <inheritdoc/>
    public override IReadOnlyList<Lane> Lanes { get; }

    /// <inheritdoc/>
    public override bool IsOpenEnded => true;

    /// <summary>Classic rounds only.</summary>
    /// <param name="rounds">How many each proposer may begin.</param>
    public static PaxosRounds Classic(int rounds) => new(QuorumSystem.Of(Acceptors), false, rounds);

    /// <summary>The fast round first.</summary>
    /// <param name="rounds">How many classic rounds each proposer may begin after it.</param>
    /// <param name="proposing">1 if only the customer proposes.</param>
    /// <param name="recovering">1 if only the customer may begin a classic round.</param>
    public static PaxosRounds Fast(int rounds, int proposing = Callers, int recovering = Callers) =>
        new(QuorumSystem.Of(Acceptors), true, rounds, proposing, recovering);

    /// <summary>A mistake: two of three are taken for enough in the fast round.</summary>
    public static PaxosRounds FastWithTwo(int rounds) => new(QuorumSystem.Unchecked(Acceptors, 2, 2), true, rounds);

    /// <summary>A mistake: acceptors keep nothing on disk, so that a crash makes them forget.</summary>
    /// <param name="rounds">How many each proposer may begin.</param>
    /// <param name="crashLate">Whether they crash only once a node knows the outcome.</param>
    public static PaxosRounds Forgetful(int rounds, bool crashLate = false) =>
        new(QuorumSystem.Of(Acceptors), false, rounds, forgetful: true, crashLate: crashLate);

    /// <inheritdoc/>
    public override Reaction Begin(int node)
    {
        if (node >= Callers)
            return new Reaction(new AcceptorNode(AcceptorState.Initial), "");
        var rounds = node < Math.Min(_proposing, _recovering) ? _rounds : 0;
        var proposer = SmallProposer.New(_quorums, new ProposerId(Lanes[node].Name, 1, 1), Words.ProposalOf(node), rounds);
        if (!_fast || node >= _proposing)
            return new Reaction(new ProposerNode(proposer), "");
        var (next, message) = proposer.BeginFast();
        return new Reaction(new ProposerNode(next), "", ToAll(message));
    }

    /// <inheritdoc/>
    public override string? Action(ImmutableArray<LocalState> nodes, int node) =>
        nodes[node] is ProposerNode { Puzzle: null, Proposer.NextRound: { } round }
            ? string.Create(CultureInfo.InvariantCulture, $"begin round {round}")
            : null;

    /// <inheritdoc/>
    public override Reaction Act(ImmutableArray<LocalState> nodes, int node)
    {
        var (next, message) = ((ProposerNode)nodes[node]).Proposer.BeginRound();
        return new Reaction(new ProposerNode(next), $"begins round {Words.Of(next.Ballot)} and asks for promises", ToAll(message));
    }

    /// <inheritdoc/>
    public override Reaction Receive(ImmutableArray<LocalState> nodes, int node, Message message) =>
        (nodes[node], message.Payload) switch
        {
            (AcceptorNode acceptor, ToAcceptor request) => Answer(acceptor, message.From, request.Message),
            (ProposerNode { Decided: null, Puzzle: null } proposer, ToProposer reply) => Hear(
                proposer,
                message.From - Callers,
                reply.Reply
            ),
            (var state, _) => new(state, "knows already"),
        };

    /// <summary>Replies to what a proposer has given up, and replies to one that knows. Ballots only grow, so they stay so.</summary>
    public override bool IsInert(ImmutableArray<LocalState> nodes, Message message) =>
        nodes[message.To] is ProposerNode proposer
        && (proposer.Puzzle is not null || !proposer.Proposer.IsAnsweredBy(((ToProposer)message.Payload).Reply));

    /// <inheritdoc/>
    public override bool MayCrash(ImmutableArray<LocalState> nodes, int node) =>
        base.MayCrash(nodes, node) && (!_crashLate || nodes.Any(state => state.Decided is not null));

    /// <inheritdoc/>
    public override LocalState AfterCrash(LocalState state, int node) => _forgetful ? new AcceptorNode(AcceptorState.Initial) : state;

    /// <inheritdoc/>
    public override Verdict Hopeless(World world) =>
        world.Nodes.OfType<ProposerNode>().FirstOrDefault(proposer => proposer.Puzzle is not null) is { } puzzled
            ? new Verdict(VerdictKind.KnowledgeLost, $"The answer is lost. {puzzled.Puzzle}")
            : Undecided(world);

    /// <inheritdoc/>
    public override Verdict Undecided(World world)
    {
        var rounds = world.Nodes.OfType<ProposerNode>().Max(proposer => proposer.Proposer.Ballot.Round);
        return rounds < EndlessAfter
            ? base.Undecided(world)
            : new Verdict(
                VerdictKind.Endless,
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"Undecided in round {rounds}, although every node follows the rules. Each round "
                        + $"was overtaken by the next, and the next can be overtaken too."
                )
            );
    }

    private static Reaction Answer(AcceptorNode acceptor, int from, AcceptorMessage message)
    {
        var step = Acceptor.Handle(acceptor.State, message);
        var note = step.Reply switch
        {
            Promise { Accepted: null } promise => $"promises {Words.Of(promise.Ballot)}: it will accept nothing older",
            Promise promise => $"promises {Words.Of(promise.Ballot)}, and tells that it accepted {Words.Of(promise.Accepted!.Proposal)}",
            Accepted => $"accepts {Words.Of(((Accept)message).Proposal)}",
            Nack { Promised.IsFast: true } nack => $"refuses: it has accepted {Words.Of(nack.Pair!.Proposal)}",
            Nack nack => $"refuses: it has promised {Words.Of(nack.Promised)}",
            _ => "answers",
        };
        return new Reaction(new AcceptorNode(step.Next ?? acceptor.State), note, [(from, new ToProposer(step.Reply))]);
    }

    private static Reaction Hear(ProposerNode state, int acceptor, AcceptorReply reply)
    {
        SmallProposer next;
        ProposerStep step;
        try
        {
            (next, step) = state.Proposer.Handle(acceptor, reply);
        }
        catch (InvariantException)
        {
            return new Reaction(state with { Puzzle = Puzzle }, "cannot tell which value was chosen");
        }
        var node = new ProposerNode(next);
        if (node.Decided is { } decided)
            return new Reaction(node, $"hears enough of them and concludes: {decided}");
        var collided = state.Proposer.Phase == ProposerPhase.FastAccepting && next.Phase == ProposerPhase.Preparing;
        return step.Send switch
        {
            Prepare prepare => new Reaction(
                node,
                $"sees that the fast round collided, and begins round {Words.Of(prepare.Ballot)}",
                ToAll(prepare)
            ),
            Accept accept => new Reaction(
                node,
                $"has a majority of promises, and asks to accept {Words.Of(accept.Proposal)}",
                ToAll(accept)
            ),
            _ when collided => new Reaction(node, "sees that the fast round collided"),
            _ => new Reaction(node, step.RoundLost ? "has lost this round" : "notes it"),
        };
    }

    private const string Puzzle =
        "The two acceptors that answered hold different values. Either value may have been "
        + "chosen together with the silent third. If two of three are enough, "
        + "no rule can pick the right one.";

    private static IReadOnlyList<(int To, Payload Payload)> ToAll(AcceptorMessage message) =>
        [.. Enumerable.Range(Callers, Acceptors).Select(acceptor => (acceptor, (Payload)new ToAcceptor(message)))];
}
