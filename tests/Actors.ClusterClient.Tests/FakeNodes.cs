using System.Reflection;
using Actors.ClusterClient.Relay;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.ClusterClient.Tests;

/// <summary>Three nodes that a client reaches by routes, each in front of acceptors that keep everything in memory.</summary>
internal sealed class FakeNodes
{
    private readonly Dictionary<string, Dictionary<RegisterKey, AcceptorState>> _acceptors = new()
    {
        ["n1"] = [],
        ["n2"] = [],
        ["n3"] = [],
    };
    private readonly Dictionary<string, long> _writes = new()
    {
        ["n1"] = 0,
        ["n2"] = 0,
        ["n3"] = 0,
    };
    private readonly List<(string Node, string Endpoint, AcceptorRequest Request)> _batches = [];
    private readonly Lock _lock = new();
    private int _setup;
    private long _epoch;

    /// <summary>Which node a route leads to.</summary>
    public Func<long, string> NodeOf { get; set; } = route => $"n{(route % 3) + 1}";

    /// <summary>The format that the nodes work in.</summary>
    public int Format { get; set; } = FormatRange.Present.Max;

    /// <summary>Nodes that are gone. A call to them fails at once.</summary>
    public HashSet<string> Gone { get; } = [];

    /// <summary>Nodes whose gateway answers nothing, while the other nodes reach them.</summary>
    public HashSet<string> Silent { get; } = [];

    /// <summary>How many batches got no answer, because their gateway was <see cref="Silent"/>.</summary>
    public int Unanswered { get; private set; }

    /// <summary>Nodes that have not heard of any <see cref="Move"/>.</summary>
    public HashSet<string> Behind { get; } = [];

    public Func<Task> HandshakeDelay { get; set; } = () => Task.CompletedTask;

    public Func<Task> BatchDelay { get; set; } = () => Task.CompletedTask;

    /// <summary>What a node that is asked to wait answers with.</summary>
    public Func<Task<Proposal?>> Waits { get; set; } = () => new TaskCompletionSource<Proposal?>().Task;

    /// <summary>What a node answers to a request for its relay. By default it has none, so clients wait by themselves.</summary>
    public Func<RelayRequest, Task<RelayAnswer>> Relays { get; set; } =
        _ => Task.FromException<RelayAnswer>(new SiloUnavailableException());

    /// <summary>All batches so far: the node that was asked, the one that the batch came in at, and what it said.</summary>
    public IReadOnlyList<(string Node, string Endpoint, AcceptorRequest Request)> Batches
    {
        get
        {
            lock (_lock)
                return [.. _batches];
        }
    }

    public IGrainFactory Client =>
        Fake<IGrainFactory>(
            (method, arguments) =>
                method.GetGenericArguments()[0] == typeof(IWriteOnceGrain)
                    ? Fake<IWriteOnceGrain>((_, _) => Waits())
                    : Endpoint((long)arguments[0]!)
        );

    public void ForgetBatches()
    {
        lock (_lock)
            _batches.Clear();
    }

    public AcceptorState StateOf(string node, RegisterKey key) => _acceptors[node].GetValueOrDefault(key, AcceptorState.Initial);

    /// <summary>All nodes begin again with empty stores, under the same names.</summary>
    public void SetUpAnew()
    {
        lock (_lock)
        {
            _setup++;
            foreach (var node in _acceptors.Keys)
            {
                _acceptors[node].Clear();
                _writes[node] = 0;
            }
        }
    }

    /// <summary>All nodes move to the next configuration of their cluster.</summary>
    public void Move()
    {
        lock (_lock)
            _epoch++;
    }

    private long EpochOf(string node) => Behind.Contains(node) ? 0 : _epoch;

    private string FingerprintOf(string node) => $"cluster {_setup}{(EpochOf(node) is > 0 and var epoch ? $"@{epoch}" : "")}";

    private IClientEndpointGrain Endpoint(long route) =>
        Fake<IClientEndpointGrain>(
            (method, arguments) =>
            {
                if (method.Name == nameof(IClientEndpointGrain.RelayAsync))
                    return Relays((RelayRequest)arguments[1]!);
                var endpoint = NodeOf(route);
                lock (_lock)
                {
                    if (method.Name == nameof(IClientEndpointGrain.HandshakeAsync))
                        return Gone.Contains(endpoint) ? Task.FromException<Handshake>(Unavailable(endpoint))
                            : Silent.Contains(endpoint) ? new TaskCompletionSource<Handshake>().Task
                            : DelayAsync(HandshakeDelay, HandshakeOf(endpoint));
                    var (fingerprint, to) = ((string)arguments[0]!, (string)arguments[1]!);
                    if (Gone.Contains(endpoint) || Gone.Contains(to))
                        return Task.FromException<BatchAnswer>(Unavailable(to));
                    if (Silent.Contains(endpoint))
                    {
                        Unanswered++;
                        return new TaskCompletionSource<BatchAnswer>().Task;
                    }
                    if (fingerprint != FingerprintOf(endpoint))
                        return Task.FromResult(default(BatchAnswer));
                    if (Behind.Contains(endpoint) || Behind.Contains(to))
                        return Task.FromException<BatchAnswer>(Unavailable(to));
                    return DelayAsync(BatchDelay, new BatchAnswer(Process(to, endpoint, (byte[])arguments[2]!), to != endpoint));
                }
            }
        );

    private Handshake HandshakeOf(string node) => new(node, FingerprintOf(node), [.. _acceptors.Keys], 3, EpochOf(node), Format);

    private static async Task<T> DelayAsync<T>(Func<Task> delay, T answer)
    {
        await delay().ConfigureAwait(false);
        return answer;
    }

    private byte[] Process(string node, string endpoint, byte[] batch)
    {
        var request = BatchCodec.DecodeRequest(batch, new ClusterLayout(_acceptors.Keys, 3, _epoch));
        _batches.Add((node, endpoint, request));
        var replies = new List<AcceptorReply>();
        foreach (var (key, message, _) in request.Messages)
        {
            var step = Acceptor.Handle(StateOf(node, key), message);
            if (step.Next is { } next)
                _acceptors[node][key] = next;
            if (step.MustBeDurable)
                _writes[node]++;
            replies.Add(step.Reply);
        }
        return BatchCodec.Encode(new AcceptorAnswer(new StoreMark(1, _writes[node]), [], replies));
    }

    private static SiloUnavailableException Unavailable(string node) => new($"{node} is gone");

    private static T Fake<T>(Func<MethodInfo, object?[], object?> handler)
        where T : class
    {
        var fake = DispatchProxy.Create<T, Proxy>();
        ((Proxy)(object)fake).Handler = handler;
        return fake;
    }
}
