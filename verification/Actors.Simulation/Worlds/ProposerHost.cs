using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;
using Actors.Simulation.Checkers;

namespace Actors.Simulation.Worlds;

/// <summary>Does what the product does around a <see cref="ProposerEngine"/>: calls it with the node's time, sends its batches with a
/// deadline, tells its callers, and keeps its timer. Lives until its node crashes.</summary>
internal sealed class ProposerHost
{
    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(1);

    private readonly World _world;
    private readonly Machine _node;
    private readonly ProposerEngine _engine;
    private ClusterLayout _layout,
        _bound;
    private TimeSpan? _timer;
    private int _suspects;

    /// <param name="world">Its world.</param>
    /// <param name="node">The machine that it runs on.</param>
    /// <param name="layout">The nodes and acceptors of its registers.</param>
    /// <param name="bound">The nodes and acceptors that its batches claim.</param>
    /// <param name="ids">Shared by all proposers of one start.</param>
    /// <param name="luck">The name of its random stream, which it does not share.</param>
    public ProposerHost(World world, Machine node, ClusterLayout layout, ClusterLayout bound, ProposerIds ids, string luck)
    {
        (_world, _node, _layout, _bound) = (world, node, layout, bound);
        var marks = (node as SimulatedNode)?.Rules!.Marks;
        Ids = ids;
        _engine = new ProposerEngine(Used, ids, world.Plan.Options, world.Plan.Stream($"proposer {luck}"), marks: marks);
        Known = (node as SimulatedNode)?.Known ?? new Knowledge(world.Plan.Nodes);
    }

    public Machine Node => _node;

    public ProposerIds Ids { get; }

    /// <summary>What its engine must remember of the stores. All proposers of a node share it.</summary>
    public Knowledge Known { get; }

    /// <summary>False once the node has crashed. Then nothing reaches this proposer any more.</summary>
    public bool Alive { get; set; } = true;

    public void Start(Call call) =>
        Run(now =>
        {
            if (call.Kind == CallKind.Wait)
                _engine.Wait(call, call.Key, now);
            else if (call.Own is { } own)
                _engine.Propose(call, call.Key, own, call.Timeout, now, call.Slot);
            else
                _engine.Read(call, call.Key, call.Timeout, now);
        });

    /// <inheritdoc cref="ProposerEngine.Move"/>
    /// <param name="next">The configuration to which it moves. Without <see cref="Changes"/>, nothing changes but the epoch.</param>
    /// <param name="marks">What is known of the stores in it.</param>
    public void Move(Configuration next, StoreMarks marks)
    {
        (_layout, _bound) = _world.Changes.Any
            ? (next.Layout, next.Layout)
            : (Layouts.In(_layout, next.Epoch), Layouts.In(_bound, next.Epoch));
        Run(now => _engine.Move(Used, marks, now));
    }

    public void Propose(Caller caller, RegisterKey key, Proposal proposal, TimeSpan timeout, SystemKey? slot = null) =>
        Run(now => _engine.Propose(caller, key, proposal, timeout, now, slot));

    public void Read(Caller caller, RegisterKey key, TimeSpan timeout) => Run(now => _engine.Read(caller, key, timeout, now));

    public void ReadLast(Caller caller, SlotKey log, TimeSpan timeout) => Run(now => _engine.ReadLast(caller, log, timeout, now));

    public void Trim(SlotKey below, int? recent) =>
        Run(recent is { } slots ? now => _engine.TrimRecent(below, slots, now) : now => _engine.Trim(below, now));

    public void Wait(Caller caller, RegisterKey key) => Run(now => _engine.Wait(caller, key, now));

    public void StopWaiting(Call call) => Run(_ => _engine.StopWaiting(call, call.Key));

    public void OnChosen(RegisterKey key, Proposal proposal) => Run(now => _engine.OnChosen(key, proposal, now));

    /// <summary>Time has passed, or the clock has jumped.</summary>
    public void OnTimer() => Run(now => _engine.OnTimer(now));

    public void OnReplies(Rpc rpc, AcceptorAnswer answer) =>
        _node.WhenAwake(() =>
        {
            if (!Alive)
                return;
            rpc.Over = true;
            var taken = answer
                .Replies.Select((reply, i) => _world.Boundary.OnReceive(_node.Name, rpc.Batch.Node, rpc.Batch.Messages[i], reply))
                .ToArray();
            if (_world.Find(rpc.Batch.Node) is { } store)
                Known.Add(store, answer.Mark.Sequence);
            // Before any vote of the answer counts.
            if (_node is SimulatedNode { Rules: { } rules, Acceptors: { } own } && rules.OnAnswer(rpc.Batch.Node, rpc.Request, answer))
                own.Compare();
            Run(now => _engine.OnReplies(rpc.Batch, taken, answer.Mark, now));
            if (_node is SimulatedNode node)
                foreach (var host in node.Hosts.ToList())
                    host.Run(now => host._engine.OnAlive(rpc.Batch.Node, now));
        });

    /// <summary>The other node has refused to answer, or the deadline has passed.</summary>
    public void OnFailure(Rpc rpc) =>
        _node.WhenAwake(() =>
        {
            if (!Alive || rpc.Over)
                return;
            rpc.Over = true;
            var guesses = rpc
                .Batch.Messages.Select(message => _world.Boundary.OnSilence(_node.Name, rpc.Batch.Node, message) ?? new Learned())
                .ToArray();
            if (guesses.Any(guess => guess is not Learned))
                Run(now => _engine.OnReplies(rpc.Batch, guesses, default, now));
            else
                Run(now => _engine.OnFailure(rpc.Batch, now));
        });

    private ClusterLayout Used => _world.Boundary.ProposesIn(_layout);

    private void Run(Action<TimeSpan> call)
    {
        if (!Alive)
            return;
        try
        {
            call(_node.Now);
        }
        catch (InvariantException exception)
        {
            _world.Report("Invariant", exception.Message);
            _node.Crash("stops: an invariant is broken");
            return;
        }
        while (_engine.TakeEffects() is { } effects)
            Execute(effects);
        PlanTimer();
    }

    private void Execute(Effects effects)
    {
        foreach (var (node, suspected) in effects.Suspicions)
            OnSuspicion(node, suspected);
        foreach (var (caller, outcome) in effects.Completions)
            caller.Complete(_world.Boundary.OnOutcome(outcome, _layout.Quorums));
        foreach (var (caller, exception) in effects.Failures)
        {
            _world.Report("Invariant", exception.Message);
            caller.Fail(exception);
        }
        foreach (var batch in effects.Batches)
            Send(batch);
    }

    private void OnSuspicion(string node, bool suspected)
    {
        _world.Trace?.Add(_world.Now, _node.Index, $"{(suspected ? "suspects" : "trusts")} {node}");
        _suspects += suspected ? 1 : -1;
        if (suspected)
            _world.Statistics.Suspicions++;
    }

    private void Send(Batch batch)
    {
        RegisterMessage[] messages = [.. batch.Messages.Select(message => _world.Boundary.OnSend(_node.Name, message))];
        var request = new AcceptorRequest(_node.Name, batch.Seen, _world.Boundary.Tells(_node, batch.Heard), messages)
        {
            Epoch = batch.Epoch,
        };
        if (_world.Plan.Encoded)
            request = BatchCodec.DecodeRequest(BatchCodec.Encode(request, _bound, confirmedFrom: 0), _bound);
        foreach (var (key, message, generation) in messages)
            if (message is Learn learn)
                _world.Purges?.Ledger.OnLearned(key, generation, learn.Proposal);
        var rpc = new Rpc(this, batch, request, Known.Copy(), _world.FingerprintOf(_node));
        foreach (var (message, envelope) in rpc.Messages.Zip(batch.Envelopes))
        {
            _world.Monitor.OnSent(envelope.Operation, message);
            _world.Trace?.Add(_world.Now, _node.Index, $"{message.Key} → {batch.Node} {Name.Of(message)}");
        }
        _world.Boundary.OnLeaving(batch);
        if (_world.Find(batch.Node) is { } to)
            _world.Send(_node, to, () => to.Receive(rpc), batch.Bytes);
        _node.After(Deadline + batch.Travel, () => OnFailure(rpc));
        if (_suspects > 0)
            CountSuspects(batch);
    }

    private void CountSuspects(Batch batch)
    {
        if (_engine.Suspects(batch.Node))
            _world.Statistics.Probes++;
        foreach (var envelope in batch.Envelopes)
            for (var i = 0; i < envelope.Operation?.Acceptors.Length; i++)
            {
                var suspect = _layout.Nodes[envelope.Operation.Acceptors[i]];
                if (suspect == batch.Node || !_engine.Suspects(suspect))
                    continue;
                _world.Statistics.WithoutSuspect++;
                if (_world.Boundary.OnSuspect(envelope.Message) is { } guess)
                    Pretend(batch, envelope with { Acceptor = i }, guess);
            }
    }

    // Counts an acceptor that was not asked as if it had answered.
    private void Pretend(Batch batch, Envelope envelope, AcceptorReply guess) => _node.After(TimeSpan.Zero, () =>
        {
            if (Alive)
                Run(now => _engine.OnReplies(new Batch(batch.Peer, [envelope], now), [guess], default, now));
        });

    private void PlanTimer()
    {
        if (_engine.NextTimer is not { } due || due >= _timer)
            return;
        _timer = due;
        _node.After(due - _node.Now, () =>
        {
            if (_timer != due)
                return;
            _timer = null;
            OnTimer();
        });
    }
}
