using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Actors.ClusterClient.Relay;
using Actors.Infrastructure;
using Actors.Protocol.Register;
using Actors.Runtime;
using Actors.Server.Relay;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Server.Tests;

/// <summary>Three real relays and their real clients, on registers in memory, with a clock that stands until a test moves it.</summary>
internal sealed class RelayWorld : IDisposable
{
    private readonly ConcurrentDictionary<RegisterKey, Proposal> _decided = [];
    private readonly ConcurrentBag<Client> _clients = [];

    public RelayWorld()
    {
        Nodes = [new(this, "n1"), new(this, "n2"), new(this, "n3")];
        Writer.Fault = async (call, next) =>
        {
            var outcome = await next();
            if (call.Kind == RegisterCallKind.Propose)
                Decide(call.Key, outcome.Proposal!);
            return outcome;
        };
    }

    public FakeTimeProvider Time { get; } = new();

    public Node[] Nodes { get; }

    /// <summary>For a writer that needs no relay.</summary>
    public MemoryRegisters Writer { get; } = new();

    public static Proposal Value(int bytes = 1) => new(ProposalId.New(), new RegisterValue(new byte[bytes], "application/octet-stream"));

    /// <summary>Waits while the clock runs. It may outrun the threads, so any timeout may strike meanwhile.</summary>
    public Task PassUntilAsync(Func<bool> condition, [CallerArgumentExpression(nameof(condition))] string what = "") =>
        Eventually.IsAsync(
            () =>
            {
                Time.Advance(TimeSpan.FromMilliseconds(200));
                return condition();
            },
            what
        );

    public Client Connect()
    {
        var client = new Client(this);
        _clients.Add(client);
        return client;
    }

    /// <returns>The winner.</returns>
    public Proposal Decide(RegisterKey key, Proposal proposal)
    {
        var winner = _decided.GetOrAdd(key, proposal);
        foreach (var node in Nodes.Where(node => node.GetsHints))
            node.Decided.Add(key, winner);
        return winner;
    }

    public bool IsDecided(RegisterKey key) => _decided.ContainsKey(key);

    public void Dispose()
    {
        foreach (var client in _clients)
            client.Listener.Stop(() => new OperationCanceledException());
    }

    private Outcome Read(RegisterKey key, SharedDecisions reader)
    {
        if (!_decided.TryGetValue(key, out var winner))
            return new Outcome(OutcomeKind.Undecided, null, 3, 0);
        reader.Add(key, winner);
        return new Outcome(OutcomeKind.Decided, winner, 3, 0);
    }

    /// <summary>Its reads end at once, so no check of it is late by the clock.</summary>
    internal sealed class Node : IRegisters
    {
        private readonly ConcurrentDictionary<RegisterKey, TaskCompletionSource<Proposal>> _learned = [];
        private readonly RelayWorld _world;

        public Node(RelayWorld world, string name)
        {
            (_world, Name, Decided) = (world, name, new SharedDecisions((key, winner) => Of(key).TrySetResult(winner)));
            Relay = new DecisionRelay(
                new RelaySource(this, Decided, () => Task.FromResult(Votes), world.Time),
                world.Time,
                NullLogger.Instance
            );
        }

        public string Name { get; }

        public SharedDecisions Decided { get; }

        public DecisionRelay Relay { get; }

        public bool GetsHints { get; set; } = true;

        public bool HasQuorum { get; set; } = true;

        public bool Votes { get; set; } = true;

        /// <summary>What happens on the way between a client and the node.</summary>
        public Func<Func<Task<RelayAnswer>>, Task<RelayAnswer>> Way { get; set; } = ask => ask();

        /// <summary>Each answer waits for it, also one to a request that the node holds already.</summary>
        public Task WayBack { get; set; } = Task.CompletedTask;

        public Task<Outcome> ReadAsync(RegisterKey key, CancellationToken cancellationToken = default) =>
            Task.FromResult(HasQuorum ? _world.Read(key, Decided) : new Outcome(OutcomeKind.NoQuorum, null, 1, 0));

        public Task<Proposal> WaitAsync(RegisterKey key, CancellationToken cancellationToken = default) =>
            Of(key).Task.WaitAsync(cancellationToken);

        public Task<Outcome> ProposeAsync(RegisterKey key, Proposal proposal, CancellationToken cancellationToken = default) =>
            throw new NotSupportedException();

        private TaskCompletionSource<Proposal> Of(RegisterKey key) =>
            _learned.GetOrAdd(key, _ => new(TaskCreationOptions.RunContinuationsAsynchronously));
    }

    /// <summary>The registers of a guest. They count what travels.</summary>
    internal sealed class Client : ILogRegisters
    {
        private readonly RelayWorld _world;
        private readonly SharedDecisions _known;
        private readonly ConcurrentDictionary<string, Node> _asked = [];
        private int _requests,
            _copies,
            _reads,
            _looks,
            _pauses;

        public Client(RelayWorld world)
        {
            (_world, _known) = (world, new SharedDecisions((key, winner) => Listener!.OnDecided(key, winner)));
            var nodes = new RelayNodes(route => Task.FromResult<RelayNode?>(Greet(world.Nodes[route % 3])), world.Time);
            Listener = new RelayListener(
                nodes,
                _known,
                LookAsync,
                () => Listener!.Stop(() => new NodeStoppedException("c")),
                world.Time,
                NullLogger.Instance
            );
        }

        public RelayListener Listener { get; }

        /// <summary>Whether a wait that looks by itself finds its decision. If not, only a relay can tell it.</summary>
        public bool CanLook { get; set; }

        public int Requests => Volatile.Read(ref _requests);

        /// <summary>How many values have arrived. A read brings one from each acceptor.</summary>
        public int Copies => Volatile.Read(ref _copies);

        public int Reads => Volatile.Read(ref _reads);

        /// <summary>How many waits look by themselves at present.</summary>
        public int Looks => Volatile.Read(ref _looks);

        /// <summary>How often a follower has paused before a poll.</summary>
        public int Pauses => Volatile.Read(ref _pauses);

        /// <summary>Waits until a node holds a request of a session with the register, while the clock stands.</summary>
        public async Task<Node> ListensAsync(RegisterKey key)
        {
            await Eventually.IsAsync(() => _asked.ContainsKey(key.Value) && Requests > 1);
            return _asked[key.Value];
        }

        public bool IsRelayed(SlotKey slot) => Listener.IsRelayed(slot);

        public bool HasArrived(SlotKey slot) => _known.Knows(slot.Key);

        public Task GatherAsync(CancellationToken cancellationToken)
        {
            var pause = Listener.GatherAsync(cancellationToken);
            Interlocked.Increment(ref _pauses);
            return pause;
        }

        public Task<Proposal> WaitAsync(RegisterKey key, CancellationToken cancellationToken = default) =>
            _known.Find(key) is { } known ? Task.FromResult(known) : Listener.WaitAsync(key, cancellationToken);

        public Task<Outcome> ReadAsync(RegisterKey key, CancellationToken cancellationToken = default)
        {
            if (_known.Find(key) is { } known)
                return Task.FromResult(new Outcome(OutcomeKind.Decided, known, 0, 0));
            var outcome = _world.Read(key, _known);
            Interlocked.Increment(ref _reads);
            Interlocked.Add(ref _copies, outcome.Proposal is null ? 0 : 3);
            return Task.FromResult(outcome);
        }

        public Task<Outcome> ProposeSystemAsync(SystemKey key, Proposal proposal, CancellationToken cancellationToken = default) =>
            ProposeAsync(key.Key, proposal, cancellationToken);

        public Task<Outcome> ProposeAsync(RegisterKey key, Proposal proposal, CancellationToken cancellationToken = default)
        {
            _world.Decide(key, proposal);
            return Task.FromResult(_world.Read(key, _known));
        }

        public Task<int> TrimAsync(SlotKey below, CancellationToken cancellationToken = default) => throw new NotSupportedException();

        private RelayNode Greet(Node node) => new(node.Name, request => AskAsync(node, request));

        private async Task<RelayAnswer> AskAsync(Node node, RelayRequest request)
        {
            var call = node.Way(() => node.Relay.AskAsync(request));
            Interlocked.Increment(ref _requests);
            foreach (var key in request.Added)
                _asked[key] = node;
            var answer = await call;
            await node.WayBack;
            Interlocked.Add(ref _copies, answer.News.Count(decision => decision.Winner is not null));
            return answer;
        }

        private async Task<Proposal> LookAsync(RegisterKey key, CancellationToken cancellationToken)
        {
            Interlocked.Increment(ref _looks);
            try
            {
                while (!CanLook || !_world._decided.ContainsKey(key))
                    await Task.Delay(TimeSpan.FromSeconds(1), _world.Time, cancellationToken);
                return _world._decided[key];
            }
            finally
            {
                Interlocked.Decrement(ref _looks);
            }
        }
    }
}
