using Actors.Infrastructure;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;

namespace Actors.GrainState.Tests;

/// <summary>The real proposers and acceptors without threads or a clock. All that is under way travels in one step, through the codec, so
/// round trips, messages and bytes are exact.</summary>
internal sealed class LockstepNodes
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    private readonly Lock _lock = new();
    private readonly ClusterLayout _layout;
    private readonly IRegisterStore[] _stores;
    private readonly List<Silo> _silos = [];
    private readonly List<(int Node, RegisterMessage Message)> _sent = [];
    private AcceptorEngine[] _acceptors = [];
    private TimeSpan _now;
    private int _starts;

    public LockstepNodes(int nodes = 3, int acceptors = 3, bool colocates = false)
    {
        _layout = new ClusterLayout(
            Enumerable.Range(1, nodes).Select(number => $"n{number}"),
            acceptors,
            format: FormatRange.Present.Max,
            colocates: colocates
        );
        _stores = [.. _layout.Nodes.Select(_ => new MemoryDisk().Open())];
        Restart();
    }

    /// <summary>A node that answers nothing; null for none.</summary>
    public string? Down { get; set; }

    /// <summary>Whether it refuses connections, or is only silent.</summary>
    public bool Refuses { get; set; } = true;

    /// <summary>Whether acceptors never hear of decisions.</summary>
    public bool LosesDecisions { get; set; }

    /// <summary>The slots of all logs on each node.</summary>
    public IEnumerable<int> Slots => _stores.Select(store => RowsOf(store).Count(row => SlotKey.TryParse(row.Key, out _)));

    /// <summary>The keys of the rows on all nodes.</summary>
    public IEnumerable<string> Keys => _stores.SelectMany(RowsOf).Select(row => row.Key.Value);

    /// <summary>All messages that were sent so far, also to a node that was down.</summary>
    public IReadOnlyList<(int Node, RegisterMessage Message)> Sent => [.. _sent];

    /// <summary>The generation of each node that is up.</summary>
    public IReadOnlyDictionary<string, long?> Generations =>
        _layout
            .Nodes.Zip(_acceptors)
            .ToDictionary(each => each.First, each => each.First == Down ? null : (long?)each.Second.Purges.Generation);

    /// <summary>Messages arrive once more.</summary>
    public void Repeat(IEnumerable<(int Node, RegisterMessage Message)> messages)
    {
        foreach (var (node, message) in messages)
            _acceptors[node].Process([message], default);
    }

    /// <summary>Pauses a process at the first accepts of its call. They reach all nodes but one, and their replies are lost.</summary>
    /// <returns>Lets it go on. Then that node gets its messages.</returns>
    public Action Pause(ILogRegisters process, string late)
    {
        var silo = (Silo)process;
        _silos.Remove(silo);
        var effects = silo.Engine.TakeEffects()!;
        for (; !effects.Batches.Any(batch => batch.Messages.Any(sent => sent.Message is Accept)); effects = silo.Engine.TakeEffects()!)
        {
            foreach (var batch in effects.Batches)
                Deliver(silo, batch, new Cost());
            foreach (var (caller, outcome) in effects.Completions)
                caller.Complete(outcome);
        }
        var batches = effects.Batches.ToLookup(batch => batch.Node == late);
        foreach (var batch in batches[false])
            _acceptors[batch.NodeIndex].Process(batch.Messages, default);
        return () =>
        {
            _silos.Add(silo);
            Deliver(silo, batches[true].Single(), new Cost());
            foreach (var batch in batches[false])
                silo.Engine.OnFailure(batch, _now);
        };
    }

    /// <summary>All processes forget what they have in memory.</summary>
    public void Restart() =>
        _acceptors = [.. _stores.Select(store => new AcceptorEngine(store, new(store.RaiseIncarnation(), store.Sequence)))];

    /// <summary>The registers of a process that has just started: a node, or a guest if no node has its name.</summary>
    public ILogRegisters Start(string name)
    {
        var ids = new ProposerIds(name, ++_starts, Random.Shared);
        _silos.Add(new Silo(this, name, new ProposerEngine(_layout, ids, new ProposerOptions(), new Random(1))));
        return _silos[^1];
    }

    /// <summary>Runs a call to its end, and then all that it has left under way.</summary>
    /// <returns>The round trips and the time until its end; the rest includes what follows it.</returns>
    public async Task<Cost> RunAsync(Func<Task> begin)
    {
        var (cost, before, began) = (new Cost(), _stores.Select(RowsOf).ToArray(), _now);
        // Without the context of the test, callers go on at once when they are told.
        await Task.Run(() =>
        {
            var call = begin();
            while (!call.IsCompleted)
                if (Step(cost, () => call.IsCompleted))
                    cost.Waited = _now - began;
                else
                    Tick();
            var trips = cost.Trips;
            while (Step(cost, () => false) || Tick()) { }
            cost.Trips = trips;
            return call;
        });
        cost.Rows = _stores.Select((store, node) => RowsOf(store).Except(before[node]).Count()).Sum();
        return cost;
    }

    private static IReadOnlyList<KeyValuePair<RegisterKey, AcceptorState>> RowsOf(IRegisterStore store) =>
        store.ReadPage(null, int.MaxValue).Registers;

    private bool Step(Cost cost, Func<bool> isOver)
    {
        lock (_lock)
        {
            var sent = new List<(Silo From, Batch Batch)>();
            var hasTold = false;
            foreach (var silo in _silos)
                while (silo.Engine.TakeEffects() is { } effects)
                {
                    sent.AddRange(effects.Batches.Select(batch => (silo, batch)));
                    Assert.Empty(effects.Failures);
                    hasTold |= effects.Completions.Count > 0;
                    foreach (var (caller, outcome) in effects.Completions)
                        caller.Complete(outcome);
                }
            if (sent.Count > 0 && !isOver())
                cost.Trips++;
            foreach (var (from, batch) in sent)
                Deliver(from, batch, cost);
            return hasTold || sent.Count > 0;
        }
    }

    private bool Tick()
    {
        lock (_lock)
        {
            if (_silos.Min(silo => silo.Engine.NextTimer) is not { } due)
                return false;
            _now = due > _now ? due : _now;
            foreach (var silo in _silos)
                silo.Engine.OnTimer(_now);
            return true;
        }
    }

    private void Deliver(Silo from, Batch batch, Cost cost)
    {
        cost.Messages += batch.Messages.Count;
        _sent.AddRange(batch.Messages.Select(message => (batch.NodeIndex, message)));
        if (batch.Node == Down)
        {
            if (Refuses)
                from.Engine.OnFailure(batch, _now);
            return;
        }
        RegisterMessage[] messages =
        [
            .. batch.Messages.Select(each => LosesDecisions && each.Message is Learn ? each with { Message = new Read() } : each),
        ];
        var request = BatchCodec.Encode(new AcceptorRequest(from.Name, default, messages), _layout);
        var result = _acceptors[batch.NodeIndex].Process(BatchCodec.DecodeRequest(request, _layout).Messages, default);
        var answer = BatchCodec.Encode(new AcceptorAnswer(result.Mark, [], result.Replies));
        cost.Messages += result.Replies.Count;
        if (batch.Node != from.Name)
            cost.Bytes += request.Length + answer.Length;
        from.Engine.OnReplies(batch, BatchCodec.DecodeAnswer(answer).Replies, result.Mark, _now);
    }

    /// <summary>What a call has cost.</summary>
    internal sealed record Cost
    {
        public int Trips { get; set; }

        /// <summary>How long it has waited for timeouts.</summary>
        public TimeSpan Waited { get; set; }

        /// <summary>Messages and replies, also those of a node to itself.</summary>
        public int Messages { get; set; }

        /// <summary>The bytes between processes.</summary>
        public int Bytes { get; set; }

        /// <summary>The rows that it has written, on all nodes.</summary>
        public int Rows { get; set; }
    }

    private sealed class Silo(LockstepNodes nodes, string name, ProposerEngine engine) : ILogRegisters
    {
        public string Name => name;
        public ProposerEngine Engine => engine;

        bool ILogRegisters.ReadsLast => true;

        Task<Outcome> ILogRegisters.ReadLastAsync(SlotKey log, CancellationToken cancellationToken) =>
            CallAsync(caller => engine.ReadLast(caller, log, Timeout, nodes._now));

        public Task<Outcome> ProposeSystemAsync(SystemKey key, Proposal proposal, CancellationToken cancellationToken) =>
            CallAsync(caller => engine.Propose(caller, key.Key, proposal, Timeout, nodes._now, key));

        public Task<Outcome> ReadAsync(RegisterKey key, CancellationToken cancellationToken) =>
            CallAsync(caller => engine.Read(caller, key, Timeout, nodes._now));

        public void TrimSoon(SlotKey below) => CallAsync(_ => engine.Trim(below, nodes._now));

        void ILogRegisters.TrimRecent(SlotKey below, int slots) => CallAsync(_ => engine.TrimRecent(below, slots, nodes._now));

        public Task<Outcome> ProposeAsync(RegisterKey key, Proposal proposal, CancellationToken cancellationToken) =>
            throw new NotSupportedException();

        public Task<Proposal> WaitAsync(RegisterKey key, CancellationToken cancellationToken) => throw new NotSupportedException();

        public Task<int> TrimAsync(SlotKey below, CancellationToken cancellationToken)
        {
            TrimSoon(below);
            return Task.FromResult(0);
        }

        private Task<Outcome> CallAsync(Action<Caller> call)
        {
            var caller = new TaskCaller();
            lock (nodes._lock)
                call(caller);
            return caller.Source.Task;
        }
    }

    private sealed class TaskCaller : Caller
    {
        public TaskCompletionSource<Outcome> Source { get; } = new();

        public override void Complete(Outcome outcome) => Source.SetResult(outcome);
    }
}
