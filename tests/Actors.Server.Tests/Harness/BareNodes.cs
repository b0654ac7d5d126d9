using Actors.ClusterClient.Direct;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Runtime;
using Actors.Server.Clustering.Hosting;
using Actors.Server.Hosting;
using Actors.Server.Membership;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Tests;

/// <summary>Nodes without silos in this process, each with a directory that outlives it.</summary>
internal sealed class BareNodes : IAsyncDisposable
{
    /// <summary>An <see cref="OperationTimeout"/> for tests in which calls have to end without an outcome.</summary>
    public static TimeSpan Short { get; } = TimeSpan.FromSeconds(4);

    private readonly string _root = Directory.CreateTempSubdirectory("clustering-").FullName;
    private readonly Dictionary<string, SiloStart> _running = [];
    private readonly Dictionary<string, string> _addresses;

    public BareNodes(int nodes = 3)
    {
        Names = [.. Enumerable.Range(1, nodes).Select(number => $"n{number}")];
        _addresses = Names.ToDictionary(name => name, _ => $"127.0.0.1:{FreePorts.One()}");
    }

    public IReadOnlyList<string> Names { get; private set; }

    /// <summary>What the nodes log that are made from now on.</summary>
    public LogLines Log { get; set; } = new();

    /// <summary>The cluster id of the nodes that are made from now on.</summary>
    public string ClusterId { get; set; } = "test";

    /// <summary>The clock of the nodes that are made from now on.</summary>
    public TimeProvider Time { get; set; } = TimeProvider.System;

    /// <summary>The formats that the nodes read that are made from now on: those of another build.</summary>
    public FormatRange Formats { get; set; } = FormatRange.Present;

    /// <summary>How long calls try through the nodes that are made from now on: long enough for a busy machine.</summary>
    public TimeSpan OperationTimeout { get; set; } = TimeSpan.FromSeconds(30);

    /// <summary>How long the nodes that are made from now on wait for an answer. Changes and heartbeats ask each node only once.</summary>
    public TimeSpan MessageTimeout { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>What is put between the nodes that are made from now on and their way to the others.</summary>
    public Func<IAcceptorTransport, IAcceptorTransport> WrapTransport { get; set; } = way => way;

    public static Task<BareNodes> StartAsync(int nodes = 3) => StartAsync(new BareNodes(nodes));

    /// <summary>Starts a set in which calls soon end without an outcome.</summary>
    public static Task<BareNodes> StartImpatientAsync() => StartAsync(new BareNodes { OperationTimeout = Short });

    private static async Task<BareNodes> StartAsync(BareNodes set)
    {
        await set.StartAllAsync();
        return set;
    }

    /// <summary>Nodes that are made from now on are configured with one more.</summary>
    public string Extend()
    {
        var name = $"n{Names.Count + 1}";
        _addresses.Add(name, $"127.0.0.1:{FreePorts.One()}");
        Names = [.. Names, name];
        return name;
    }

    /// <summary>Nodes that are made from now on are configured with another address of a node.</summary>
    public void Relocate(string name) => _addresses[name] = $"127.0.0.1:{FreePorts.One()}";

    /// <summary>No node proposes before all listen, so all take part in the setup of a new cluster.</summary>
    public async Task StartAllAsync()
    {
        var (wrap, missing, allListen) = (
            WrapTransport,
            Names.Count,
            new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)
        );
        WrapTransport = way =>
        {
            if (Interlocked.Decrement(ref missing) == 0)
                allListen.TrySetResult();
            return wrap(new Detour(way, (_, _) => allListen.Task));
        };
        Task[] started = [.. Names.Select(name => StartAsync(name))];
        WrapTransport = wrap;
        // One may have failed.
        await Task.WhenAny(started);
        allListen.TrySetResult();
        await Task.WhenAll(started);
    }

    public MembershipHost this[string name] => (MembershipHost)_running[name].Membership!;

    public WriteOnceMembershipTable Table(string name) => new(this[name], _running[name].StartMembershipAsync);

    public NodeAddress AddressOf(string name) => NodeAddress.Parse(_addresses[name]);

    public string DirectoryOf(string name) => Path.Combine(_root, name);

    /// <summary>The start of a node, which has not begun; the set does not own it.</summary>
    /// <inheritdoc cref="StartAsync(string, Action{WriteOnceClusteringOptions}, Func{IRegisterStore, IRegisterStore}, IBoundStore[])"/>
    public SiloStart Create(
        string name,
        Action<WriteOnceClusteringOptions>? configure = null,
        Func<IRegisterStore, IRegisterStore>? disk = null,
        params IBoundStore[] stores
    )
    {
        var options = new WriteOnceClusteringOptions
        {
            DataDirectory = DirectoryOf(name),
            OperationTimeout = OperationTimeout,
            MessageTimeout = MessageTimeout,
            ConnectTimeout = MessageTimeout,
            Proposer = { NoQuorumAfter = TimeSpan.FromMilliseconds(500) },
        };
        foreach (var (node, address) in _addresses)
            options.Nodes.Add(node, address);
        configure?.Invoke(options);
        var settings = new MembershipSettings(name, ClusterId, options, LoggerFactory.Create(logging => logging.AddProvider(Log)), Time);
        var open = settings.OpenStore;
        settings = settings with { WrapTransport = WrapTransport, OpenStore = disk is null ? open : () => disk(open()) };
        return new SiloStart(new MembershipHost(settings, stores) { Formats = Formats }, new ServiceCollection().BuildServiceProvider());
    }

    /// <param name="name">The node.</param>
    /// <param name="configure">Its options.</param>
    /// <param name="disk">What is put between the node and its store.</param>
    /// <param name="stores">What else it votes with.</param>
    public async Task StartAsync(
        string name,
        Action<WriteOnceClusteringOptions>? configure = null,
        Func<IRegisterStore, IRegisterStore>? disk = null,
        params IBoundStore[] stores
    )
    {
        var node = Create(name, configure, disk, stores);
        lock (_running)
            _running.Add(name, node);
        await node.StartMembershipAsync(CancellationToken.None).WaitAsync(TimeSpan.FromMinutes(5));
    }

    public async Task StopAsync(string name)
    {
        SiloStart? node;
        lock (_running)
            _running.Remove(name, out node);
        if (node is not null)
            await node.DisposeAsync();
    }

    public Task StopAllAsync() => Task.WhenAll(Names.Select(StopAsync));

    public async ValueTask DisposeAsync()
    {
        await StopAllAsync();
        Directory.Delete(_root, recursive: true);
    }
}

internal static class MembershipHostExtensions
{
    /// <summary>Gets a configuration decided, and tells no node. A busy machine may need more than one call.</summary>
    public static Task DecideAsync(this MembershipHost node, ClusterConfiguration next) =>
        Eventually.IsAsync("the change is decided", async () =>
            (await node.Registers.ProposeAsync(NodeKeys.Configuration(next.Epoch), next.Proposal, CancellationToken.None)).Proposal
                is not null
        );

    /// <summary>Has the node look for an automatic change now, and demands that none is decided.</summary>
    public static async Task TakesNoStepAsync(this MembershipHost node)
    {
        var next = NodeKeys.Configuration(node.Configuration.Epoch + 1);
        await node.CreateAutomaticChanges().StepAsync(CancellationToken.None);
        Assert.Null(await node.Paxos.Identity.ReadAsync(next, CancellationToken.None));
    }
}
