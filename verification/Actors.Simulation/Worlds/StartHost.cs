using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Simulation.Worlds;

/// <summary>
/// What a node does around its <see cref="RollCall"/> and its <see cref="StartEngine"/>: asks the other nodes again and again, and gets
/// registers decided through its own proposer. Until both are content, the acceptors of the node answer nothing, or only on registers of
/// identity.
/// </summary>
internal sealed class StartHost
{
    private static readonly TimeSpan RollCallInterval = TimeSpan.FromMilliseconds(50),
        AskInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan MessageTimeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(3);

    private readonly World _world;
    private readonly SimulatedNode _node;
    private readonly NodeRules _rules;
    private readonly StartEngine? _engine;
    private int _asked;

    public StartHost(World world, SimulatedNode node, Guid? boot)
    {
        (_world, _node, _rules) = (world, node, node.Rules!);
        if (boot is null)
            return;
        var configuration = node.Present.Epoch > 0 ? ClusterConfiguration.Serving : null;
        _engine = new StartEngine(node.Name, boot.Value, node.Identity, node.Stores, Records, node.Gate, configuration);
    }

    // Longer than a round trip of this world.
    private TimeSpan AskTimeout => TimeSpan.FromMilliseconds(Math.Max(250, 4 * _world.Plan.Latency.TotalMilliseconds));

    private StartRecord? Opened => _node.Gate.NotVotingReason is null ? _engine?.Start : null;

    private NodeRecords Records => new(_node.Name, _node.Store.Read);

    private bool IsOver => _node.Starting != this;

    /// <summary>Whether a register is one of those that nodes decide before they serve.</summary>
    public static bool IsOfSetup(RegisterKey key) =>
        NodeKeys.AreOfIdentity(key) || key == NodeKeys.Configuration(ClusterConfiguration.Serving.Epoch);

    public void Begin()
    {
        CallRoll();
        if (_engine is not null)
            Ask();
    }

    /// <summary>Its acceptors have answered these.</summary>
    public void OnAnswered(IReadOnlyList<RegisterMessage> messages)
    {
        if (_engine is not null && messages.Any(message => !NodeKeys.AreOfIdentity(message.Key)))
            _world.Forgetting.OnVoted(_node, _engine.Start.Number, messages);
    }

    /// <summary>The node is about to be stopped: it has recorded what it knows of all stores.</summary>
    public void RecordStop()
    {
        if (_engine is null || _rules.NotVotingReason(_node.Acceptors!.NotVotingReason) is not null)
            return;
        _node.Acceptors.Compare();
        if (IsOver || _rules.NotVotingReason(_node.Acceptors.NotVotingReason) is not null)
            return;
        var record = new StopRecord(new Dictionary<string, IReadOnlyList<StoreMark>> { [StoreIds.Clustering] = _rules.Marks.All });
        var (key, proposal) = (
            NodeKeys.Stop(_node.Name, _engine.Start.Number),
            new Proposal(new ProposalId(_world.Plan.Stream($"stop {_node.Name}/{_node.Life}").NextGuid()), record.Encode())
        );
        _world.Monitor.OnProposed(key, proposal);
        // Whether it is decided is not waited for: the node is stopped in any case.
        _node.ForIdentity!.Propose(new Asked(_ => { }), key, proposal, Patience);
    }

    private void CallRoll()
    {
        if (_rules.RollCall.IsOver)
            return;
        foreach (var name in _rules.RollCall.Missing)
        {
            var request = _rules.Request(name);
            _world.Ask(_node, name, other => OnRollCall(name, request, other));
            _node.After(MessageTimeout, () => Note(call => call.OnSilence(name)));
        }
        _node.After(RollCallInterval, CallRoll);
    }

    // Called on the other node; returns what is done on this one when the answer arrives.
    private Action? OnRollCall(string name, AcceptorRequest request, SimulatedNode other)
    {
        if (_world.FingerprintOf(other) != _world.FingerprintOf(_node))
            return null;
        // The marks of another epoch may be those of stores that were lost.
        var present = other.Present;
        if (present.Epoch != request.Epoch)
            return () => _node.Hear(present);
        if (other.Acceptors!.Tell(request) is not { } answer)
            return null;
        var known = other.Known.Copy();
        return () =>
        {
            if (IsOver || present != _node.Present)
                return;
            _node.Known.Add(known);
            _rules.OnAnswer(name, request, answer);
            // Should the store fail, the acceptors have heard it all the same.
            _node.Acceptors!.Compare();
            if (!IsOver)
                Note(call => call.OnAnswer(name));
        };
    }

    private void Note(Action<RollCall> whatHappened)
    {
        if (_rules.RollCall.IsOver)
            return;
        whatHappened(_rules.RollCall);
        if (!_rules.RollCall.IsOver)
            return;
        _world.Trace?.Add(_world.Now, _node.Index, "has called the roll");
    }

    private void Ask()
    {
        var answers = new List<NodeIntroduction>();
        var round = ++_asked;
        string[] others = [.. _node.Layouts.Nodes.Where(name => name != _node.Name)];
        foreach (var name in others)
            _world.Ask(_node, name, other => Describe(other) is not { } answer ? null : () => OnAnswer(answer));
        _node.After(AskTimeout, End);

        void OnAnswer(NodeIntroduction answer)
        {
            if (IsOver || round != _asked)
                return;
            answers.Add(_world.Boundary.OnIntroduction(answer));
            if (answers.DistinctBy(one => one.Node).Count() == others.Length)
                End();
        }

        void End()
        {
            if (IsOver || round != _asked)
                return;
            _asked++;
            var step = _engine!.OnAnswers(answers);
            if (step is StartStep.Ask)
                _node.After(AskInterval, Ask);
            else
            {
                Recall(_engine.Stopped.Of(StoreIds.Clustering));
                if (!IsOver)
                    Take(step);
            }
        }
    }

    private void Recall(IReadOnlyList<StoreMark> recorded)
    {
        var known = new Knowledge(_world.Plan.Nodes);
        for (var i = 0; i < Math.Min(recorded.Count, _world.Nodes.Count); i++)
            known.Add(_world.Nodes[i], recorded[i].Sequence);
        _node.Known.Add(known);
        _rules.Marks.Note(_rules.Layout.Epoch, _world.Boundary.Recalls(recorded));
        _node.Acceptors!.Compare();
    }

    private NodeIntroduction? Describe(SimulatedNode other)
    {
        var records = new NodeRecords(other.Name, other.Store.Read);
        return !other.Up
            ? null
            : new(
                other.Name,
                other.Identity,
                records.IsBound,
                records.KnowsOpen(_node.Name, _engine!.Start),
                records.BindingOf(_node.Name),
                other.Starting!.Opened,
                records.StopOf(_node.Name, _engine.Start.Number - 1)
            );
    }

    private void Take(StartStep step)
    {
        _world.Boundary.OnStep(_node.Gate, step);
        switch (step)
        {
            case StartStep.Remember remember:
                // Should the store fail, the acceptors say so themselves; should it crash the node, the start is over.
                _node.Acceptors!.Look(default, new RegisterMessage(remember.Key, new Learn(remember.Value)));
                if (!IsOver)
                    Take(_engine!.OnRemembered());
                break;
            case StartStep.Ask:
                Ask();
                break;
            case StartStep.Note note:
                Note(note);
                break;
            case StartStep.Decide decide when decide.Key == NodeKeys.Configuration(1) && _world.Boundary.StaysInSetup:
                _node.Gate.Open();
                _world.Trace?.Add(_world.Now, _node.Index, "votes in epoch 0");
                break;
            case StartStep.Move:
                _node.After(TimeSpan.Zero, Move);
                break;
            case StartStep.Decide decide:
                _world.Monitor.OnProposed(decide.Key, decide.Proposal);
                Decide(decide);
                break;
            case StartStep.Stops stops:
                _node.Crash(stops.Reason);
                break;
            case StartStep.Refuses refuses:
                _world.Statistics.Refusals++;
                _world.Trace?.Add(_world.Now, _node.Index, $"does not vote: {refuses.Reason}");
                if (!_world.Boundary.StaysInSetup)
                    Take(_engine!.OnRefused());
                break;
            case StartStep.Proposes:
                break;
            default:
                _world.Trace?.Add(_world.Now, _node.Index, "votes");
                break;
        }
    }

    /// <summary>Tries until the disk has taken it.</summary>
    private void Move()
    {
        if (IsOver)
            return;
        _node.Hear(_world.Changes.Latest);
        if (IsOver)
            return;
        if (_node.Present == _world.Changes.Latest)
            Take(_engine!.OnMoved());
        else
            _node.After(RollCallInterval, Move);
    }

    private void Note(StartStep.Note note)
    {
        var noted = _node.Acceptors!.Note(note.Key, note.Value);
        if (IsOver)
            return;
        if (noted is null)
            _node.After(RollCallInterval, () => Note(note));
        else if (noted == false)
            Take(_engine!.OnStoreBehind("its store is behind"));
        else if (_world.Boundary.OnNoted(_node.Gate) is { Ticks: > 0 } pause)
            _node.After(pause, () => Take(_engine!.OnRemembered()));
        else
            Take(_engine!.OnRemembered());
    }

    private void Decide(StartStep.Decide decide)
    {
        if (IsOver)
            return;
        _node.ForIdentity!.Propose(
            new Asked(outcome =>
            {
                if (IsOver)
                    return;
                if (outcome.Proposal is not { } winner)
                {
                    Decide(decide);
                    return;
                }
                _world.Monitor.OnLearned(decide.Key, winner);
                Take(_engine!.OnDecided(_world.Boundary.OnDecided(decide, winner)));
            }),
            decide.Key,
            decide.Proposal,
            Patience
        );
    }
}
