using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;
using Actors.Simulation.Checkers;
using Actors.Simulation.Worlds;

namespace Actors.Simulation.Termination;

/// <summary>Proposers that want different values at once, on a network without faults but with the worst timing: messages with a value take
/// three times as long as others, so each proposer's prepare overtakes the other's accept. They run the product's engines.</summary>
internal sealed class Duel
{
    private static readonly TimeSpan Light = TimeSpan.FromMilliseconds(20),
        Heavy = TimeSpan.FromMilliseconds(60);
    private static readonly TimeSpan Give = TimeSpan.FromSeconds(20);
    private static readonly RegisterKey Key = new("k");

    private readonly EventQueue _events = new();
    private readonly ProposerEngine[] _proposers;
    private readonly Dictionary<string, AcceptorState> _acceptors = [];
    private readonly TimeSpan?[] _timers;
    private int? _rounds;

    private Duel(int duellists, long seed, Pauses pauses)
    {
        var random = new SeededRandom(seed, "duel");
        var layout = new ClusterLayout(["n1", "n2", "n3"], 3);
        foreach (var node in layout.Nodes)
            _acceptors[node] = AcceptorState.Initial;
        _proposers = [.. layout.Nodes.Take(duellists).Select(NewProposer)];
        _timers = new TimeSpan?[duellists];
        for (var i = 0; i < duellists; i++)
            Begin(i, random.Between(TimeSpan.Zero, Light));

        ProposerEngine NewProposer(string node)
        {
            var luck = new Luck(new SeededRandom(seed, $"pauses of {node}"), pauses);
            return new ProposerEngine(layout, new ProposerIds(node, 1, luck), new ProposerOptions(), luck);
        }
    }

    /// <summary>Runs a duel.</summary>
    /// <param name="duellists">2 or 3.</param>
    /// <param name="seed">Determines when each proposer begins, within the time of one message, and its pauses.</param>
    /// <param name="pauses">How they pause after a lost round.</param>
    /// <param name="roundsMax">The number of rounds after which to stop.</param>
    /// <returns>How many classic rounds the first proposer to learn the value took; null if it took more than allowed.</returns>
    public static int? Run(int duellists, long seed, Pauses pauses, int roundsMax)
    {
        var duel = new Duel(duellists, seed, pauses);
        while (duel._rounds is null && duel._events.Step(Give)) { }
        return duel._rounds <= roundsMax ? duel._rounds : null;
    }

    private void Begin(int i, TimeSpan at) => _events.At(at, () =>
        {
            _proposers[i].Propose(new Duellist(this), Key, Name.Proposal(i + 1, new RegisterValue(default, "")), Give, _events.Now);
            Execute(i);
        });

    private void Execute(int i)
    {
        while (_proposers[i].TakeEffects() is { } effects)
        {
            foreach (var (caller, outcome) in effects.Completions)
                caller.Complete(outcome);
            foreach (var batch in effects.Batches)
                Send(i, batch);
        }
        if (_proposers[i].NextTimer is not { } due || due >= _timers[i])
            return;
        _timers[i] = due;
        _events.At(due, () =>
        {
            if (_timers[i] != due)
                return;
            _timers[i] = null;
            _proposers[i].OnTimer(_events.Now);
            Execute(i);
        });
    }

    private void Send(int i, Batch batch)
    {
        var local = batch.Node == $"n{i + 1}";
        var there =
            local ? TimeSpan.Zero
            : batch.Messages.Any(message => message.Message is Accept { Ballot.IsFast: false }) ? Heavy
            : Light;
        _events.After(there, () =>
        {
            var replies = batch.Messages.Select(message => Handle(batch.Node, message.Message)).ToArray();
            _events.After(local ? TimeSpan.Zero : Light, () =>
            {
                _proposers[i].OnReplies(batch, replies, default, _events.Now);
                Execute(i);
            });
        });
    }

    private AcceptorReply Handle(string acceptor, AcceptorMessage message)
    {
        var step = Acceptor.Handle(_acceptors[acceptor], message);
        _acceptors[acceptor] = step.Next ?? _acceptors[acceptor];
        return step.Reply;
    }

    private sealed class Duellist(Duel duel) : Caller
    {
        public override void Complete(Outcome outcome) => duel._rounds ??= outcome.Rounds;
    }

    /// <summary>Shortens the product's pauses, or removes them.</summary>
    private sealed class Luck(SeededRandom random, Pauses pauses) : Random
    {
        public override double NextDouble() =>
            pauses switch
            {
                Pauses.None => 0,
                Pauses.Short => random.NextDouble() / 10,
                _ => random.NextDouble(),
            };
    }
}

/// <summary>How a proposer pauses after a lost round.</summary>
internal enum Pauses
{
    /// <summary>No pause.</summary>
    None,

    /// <summary>Random pauses, a tenth as long as the product's.</summary>
    Short,

    /// <summary>Random pauses that grow from round to round, like the product's.</summary>
    Growing,
}
