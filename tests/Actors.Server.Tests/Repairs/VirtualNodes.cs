using System.Collections.Concurrent;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Runtime;
using Actors.Server.Background;
using Actors.Server.Hosting;
using Actors.Server.Repairs;
using Actors.Server.Transport;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using Orleans.Configuration;

namespace Actors.Server.Tests;

/// <summary>Three nodes with their schedulers and repairs: in virtual time, without Orleans, and with the default options.</summary>
internal sealed class VirtualNodes : IAsyncDisposable
{
    public static readonly ClusterLayout Layout = new(["n1", "n2", "n3"], 3);

    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(100);

    private readonly ConcurrentDictionary<string, VirtualNode> _running = new();
    private readonly ConcurrentDictionary<(string Node, string Store), MemoryDisk> _disks = new();

    public VirtualNodes()
    {
        foreach (var node in Layout.Nodes)
            Start(node);
    }

    public FakeTimeProvider Time { get; } = new();

    /// <summary>Whether the schedulers see saturated acceptors.</summary>
    public bool IsSaturated { get; set; }

    public VirtualNode this[string node] => _running.GetValueOrDefault(node) ?? throw new HttpRequestException("Connection refused");

    public MemoryDisk DiskOf(string node, string store = StoreIds.Registers) => _disks.GetOrAdd((node, store), _ => new());

    public void Start(string node) => _running[node] = new(node, this);

    public ValueTask StopAsync(string node) => _running.TryRemove(node, out var running) ? running.DisposeAsync() : default;

    public Task AdvanceAsync(TimeSpan time)
    {
        var began = Time.GetTimestamp();
        return AdvanceUntilAsync($"{time} has passed", () => Time.GetElapsedTime(began) >= time);
    }

    /// <summary>The clock waits for the acceptors, which have real threads.</summary>
    public Task AdvanceUntilAsync(string what, Func<bool> holds) => Eventually.IsAsync(what, async () =>
        {
            for (var tick = 0; tick < 100 && !holds(); tick++)
            {
                await Task.WhenAll(_running.Values.SelectMany(node => node.Stores).Select(store => store.DoAsync(_ => { })))
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                Time.Advance(Tick);
            }
            return holds();
        });

    public async ValueTask DisposeAsync()
    {
        foreach (var node in Layout.Nodes)
            await StopAsync(node);
    }
}

/// <summary>One of the <see cref="VirtualNodes"/>, from its start to its stop.</summary>
internal sealed class VirtualNode : IRepairHost, IAsyncDisposable
{
    private readonly VirtualNodes _nodes;
    private readonly Dictionary<string, PaxosNode> _stores = [];
    private readonly RepairCalls _calls;
    private readonly CancellationTokenSource _stopping = new();
    private readonly Task _repairing;

    public VirtualNode(string name, VirtualNodes nodes)
    {
        (Name, _nodes) = (name, nodes);
        var (options, time) = (new WriteOnceOptions(), nodes.Time);
        foreach (var store in (string[])[StoreIds.Registers, StoreIds.Clustering])
            _stores[store] = PaxosNode.Start(
                new(
                    name,
                    VirtualNodes.Layout,
                    new Transport(nodes, store),
                    options.Proposer,
                    options.OperationTimeout,
                    options.MessageTimeout,
                    time
                ),
                nodes.DiskOf(name, store).Open(),
                NullLogger.Instance
            );
        Health = new(Options.Create(new SiloOptions { SiloName = name }), time, NullLogger<SyncHealth>.Instance);
        _calls = new(this, Health, time);
        var scheduler = new Scheduler(time) { Budget = { BusyTime = () => nodes.IsSaturated ? time.GetElapsedTime(0) : TimeSpan.Zero } };
        var host = new JobHost(Options.Create(new HostOptions()), NullLoggerFactory.Instance);
        _repairing = Task.Run(() =>
            new ClusterRepair(_calls, Health, scheduler, host, Options.Create(options), time).RunAsync(_stopping.Token)
        );
    }

    public string Name { get; }

    public string? AlmostFull => null;

    public SyncHealth Health { get; }

    public IEnumerable<PaxosNode> Stores => _stores.Values;

    public PaxosNode StoreOf(string store = StoreIds.Registers) => _stores[store];

    public Task<byte[]> SendAsync(string other, RepairCall call, CancellationToken cancellationToken) =>
        _nodes[other]._calls.AnswerAsync(call);

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await _repairing;
        foreach (var store in Stores)
            store.Dispose();
        Health.Dispose();
    }

    private sealed class Transport(VirtualNodes nodes, string store) : IAcceptorTransport
    {
        public async Task<AcceptorAnswer> SendAsync(string node, AcceptorRequest request, CancellationToken cancellationToken) =>
            await nodes[node].StoreOf(store).ProcessAsync(request);
    }
}
