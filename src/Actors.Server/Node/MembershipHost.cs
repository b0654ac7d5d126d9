using System.Net;
using Actors.ClusterClient.Direct;
using Actors.ClusterClient.Tls;
using Actors.Operations;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Runtime;
using Actors.Server.Backups;
using Actors.Server.Changes;
using Actors.Server.Clustering;
using Actors.Server.Clustering.Hosting;
using Actors.Server.Membership;
using Actors.Server.Transport;
using Actors.Storage.RocksDb;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Node;

/// <summary>
/// A node of a cluster that keeps its own membership: a store, its acceptors, and a server for the other nodes. Starts before the silo,
/// which asks it who is in the cluster, and stops after it.
/// </summary>
internal sealed partial class MembershipHost
{
    private static readonly RocksDbStoreOptions SmallStore = new()
    {
        BlockCacheBytes = 4 << 20,
        WriteBufferBytes = 4 << 20,
        MaxOpenFiles = 64,
    };

    private readonly WriteOnceClusteringOptions _options;
    private readonly IReadOnlyList<IBoundStore> _stores;
    private readonly ILoggerFactory _loggers;
    private readonly TimeProvider _time;
    private readonly PeerClient _peers;
    private readonly ClusterCertificates? _certificates;
    private readonly OwnAddress _address;
    private readonly VotingGate _ownGate = new();
    private readonly Reconfiguration _reconfiguration;
    private readonly CancellationTokenSource _stopping = new();
    private readonly Lock _lock = new();
    private Task? _started;
    private Task _following = Task.CompletedTask;
    private IRegisterStore? _store;
    private int _generation;
    private NodeServer? _server;
    private PaxosNode? _registers;
    private RetryingRegisters? _identity;
    private readonly WaitLog _waits;
    private NodeProof? _proof;
    private AutomaticChanges? _changes;

    /// <summary>Prepares a node; nothing is opened yet.</summary>
    /// <param name="name">Its name, one of the options' nodes.</param>
    /// <param name="clusterId">The cluster's id, the same on all nodes.</param>
    /// <param name="options">Valid options.</param>
    /// <param name="stores">The other stores that it votes with. Each is bound at the node's first start with it; with another one it does
    /// not vote.</param>
    /// <param name="loggers">For the node.</param>
    /// <param name="time">The clock.</param>
    /// <param name="certificates">Those of this process; null without TLS.</param>
    /// <param name="address">The address of the node; null to find it by the options.</param>
    public MembershipHost(
        string name,
        string clusterId,
        WriteOnceClusteringOptions options,
        IEnumerable<IBoundStore> stores,
        ILoggerFactory loggers,
        TimeProvider time,
        ClusterCertificates? certificates = null,
        OwnAddress? address = null
    )
    {
        (Name, _options, _stores, _loggers, _time, _certificates) = (name, options, [.. stores], loggers, time, certificates);
        Identity = ClusterIdentity.New(clusterId, options.Nodes.Keys);
        _refusesSince = time.GetUtcNow();
        _address = address ?? new OwnAddress(name, options, loggers.CreateLogger<OwnAddress>(), time);
        _waits = new WaitLog($"Node {name}", loggers.CreateLogger(LogCategories.Start), time);
        _peers = new PeerClient(
            name,
            Identity,
            options.Nodes.ToDictionary(node => node.Key, node => NodeAddress.Parse(node.Value)),
            options.ConnectTimeout,
            options.MessageTimeout,
            time,
            certificates
        );
        _reconfiguration = new Reconfiguration(name, _peers, Memory, loggers.CreateLogger<Reconfiguration>(), time);
        _peers.OnConfiguration = _reconfiguration.OnConfiguration;
        OwnBackups = new BackupNode(() => _reconfiguration.Stores.Require(StoreIds.Registers), time);
        var requests = new NodeRequests(name, _peers.PostAsync, OwnBackups, time);
        Backups = new ClusterBackups(requests, OwnBackups, time);
        Restores = new ClusterRestores(requests, OwnBackups, () => Earlier, time);
        Heartbeats = new Heartbeats(time);
        _exchange = new HeartbeatExchange(
            () => _peers.Others,
            (node, beats, token) => _peers.PostAsync(node, Wire.Alive, beats, token),
            Heartbeats,
            options.MessageTimeout,
            time
        );
        _barrier = new ShutdownBarrier(
            _peers,
            token => _registers is { } registers && _proof is { } proof ? proof.RecordStopAsync(registers, token) : Task.CompletedTask,
            loggers.CreateLogger<ShutdownBarrier>(),
            time
        );
        OpenStore = () => RocksDbRegisterStore.Open(options.DataDirectory, name, SmallStore);
        Gate.Close(
            options.Join
                ? $"Node '{name}' does not belong to the cluster yet."
                : $"Node '{name}' is starting, and the other nodes have not confirmed its stores yet."
        );
    }

    /// <summary>The node's name.</summary>
    public string Name { get; }

    /// <summary>Whether its callers show certificates.</summary>
    public bool HasTls => _certificates is not null;

    /// <summary>Its registers, those of the membership among them.</summary>
    /// <exception cref="InvalidOperationException">It has not started, or has stopped.</exception>
    public PaxosNode Registers => _registers ?? throw NotRunning();

    /// <summary>For the acceptors of the node's other stores: open once the node has shown that all its stores are those it voted
    /// with.</summary>
    public VotingGate Gate { get; } = new();

    /// <summary>What the node knows of its further store on all nodes, kept from an orderly stop to the next start; for the acceptors of
    /// that store.</summary>
    public StoreMemory Memory { get; } = new();

    /// <summary>Why the node does not vote, with what to do; null if it does.</summary>
    public string? NotVotingReason => Refusal is { } refusal && WaitsBecause is { } waits ? $"{refusal} It {waits}" : Refusal;

    private string? Refusal =>
        _registers is not { } registers ? Gate.NotVotingReason
        : !Nodes.Contains(Name)
            ? $"The cluster has removed this node. Stop it once the others have what it held: {CommandOf("status")} shows it. "
                + "To bring it back, delete its data directory and start it with --join."
        : registers.NotVotingReason ?? Pause;

    /// <inheritdoc/>
    public string? WaitsBecause => _address.WaitsBecause ?? _waits.Because;

    /// <summary>What a new cluster would be, until it is known what the node's cluster is.</summary>
    internal ClusterIdentity Identity { get; private set; }

    /// <summary>Backs up the registers of the application.</summary>
    internal ClusterBackups Backups { get; }

    /// <summary>Restores them.</summary>
    internal ClusterRestores Restores { get; }

    /// <summary>This node's own part in both.</summary>
    internal BackupNode OwnBackups { get; }

    internal DateTimeOffset UtcNow => _time.GetUtcNow();

    /// <summary>Called before the node opens or creates anything; throws if the configuration is wrong.</summary>
    internal Action BeforeOpening { get; init; } = () => { };

    /// <summary>Opens the node's own store.</summary>
    internal Func<IRegisterStore> OpenStore { get; set; }

    /// <summary>What is put between the node and its way to the others: nothing.</summary>
    internal Func<IAcceptorTransport, IAcceptorTransport> WrapTransport { get; set; } = way => way;

    /// <summary>Takes direct connections to the acceptors of the application's registers; null while they do not run.</summary>
    internal DirectPort.Welcome? Welcome { get; set; }

    /// <summary>A transport that uses direct connections where there are any.</summary>
    /// <param name="otherwise">The transport for all other requests.</param>
    /// <param name="layout">The present layout of the registers.</param>
    internal DirectTransport DirectOr(IAcceptorTransport otherwise, Func<ClusterLayout> layout) =>
        new(otherwise, layout, node => new Greeting(node, Identity.Fingerprint, Name), _peers.AddressOf, _certificates, _time);

    /// <inheritdoc/>
    public IReadOnlyDictionary<string, NodeAddress> Addresses => _peers.Addresses;

    /// <inheritdoc cref="NodeRecords.GenerationOf"/>
    internal long? Generation => NodeRecords.GenerationOf(Store, Name);

    internal NodeRecords Records => new(Configuration.BoundNameOf(Name), Store.Read);

    /// <summary>Whose stores vote at present.</summary>
    internal ClusterConfiguration Configuration => _reconfiguration.Present;

    /// <summary>The names of the nodes that vote at present, in ordinal order.</summary>
    internal IReadOnlyList<string> Nodes => Configuration.LayoutOf(StoreIds.Clustering, Identity.ToLayout()).Nodes;

    /// <summary>The formats that this node reads: those of its build.</summary>
    internal FormatRange Formats
    {
        get => _reconfiguration.Formats;
        set => _reconfiguration.Formats = value;
    }

    /// <inheritdoc cref="AutomaticChanges.Earlier"/>
    private IReadOnlyList<string> Earlier => _changes?.Earlier ?? [];

    /// <summary>How far the node has come with what it inherits; null if it has everything.</summary>
    internal InheritanceProgress? Inherits => _proof?.Inherits;

    /// <summary>
    /// Starts the node once, however often it is called. Completes when a majority answers and it is clear whether this node may vote:
    /// see <see cref="NotVotingReason"/>.
    /// </summary>
    /// <exception cref="StoreException">Its store cannot be opened.</exception>
    /// <exception cref="IOException">Its port is in use.</exception>
    /// <exception cref="ClusteringException">It is configured for another cluster than its store or the other nodes.</exception>
    public Task StartAsync(CancellationToken cancellationToken)
    {
        lock (_lock)
            return _started ??= RunAsync(cancellationToken);
    }

    /// <summary>Stops without a goodbye, for a node may be gone at any time.</summary>
    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        if (_started is { } started)
            await started.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await CloseAsync();
        _peers.Dispose();
    }

    /// <summary>Whether a build without epochs has set up the cluster: it recorded the first start of a node in another way.</summary>
    /// <exception cref="ClusteringException">No quorum answers.</exception>
    internal async Task<bool> WasSetUpWithoutEpochsAsync(CancellationToken cancellationToken)
    {
        var registers = _identity ?? throw NotRunning();
        var starts = await Task.WhenAll(Identity.Nodes.Select(node => registers.ReadAsync(NodeKeys.Start(node, 1), cancellationToken)));
        return starts.Any(start => start is not null && StartRecord.VotesUnopened(start));
    }

    /// <summary>Whether a name is that of a node of the cluster.</summary>
    internal bool Knows(string node) => _peers.AddressOf(node) is not null;

    /// <param name="asker">The node that asks about itself; null if none does.</param>
    /// <param name="start">The start of the asker that it asks about.</param>
    internal NodeDescription Describe(string? asker, StartRecord? start) =>
        new(
            Name,
            Identity,
            Store.StoreId,
            _registers?.Incarnation ?? 0,
            NotVotingReason,
            Records.IsBound,
            _barrier.IsLeaving,
            _barrier.IsRecording,
            asker is not null && start is not null && Records.KnowsOpen(asker, start),
            _versions?.Known.Version ?? 0,
            asker is null ? null : Records.BindingOf(asker)?.Ids,
            _proof?.Opened,
            asker is null || start is null ? null : Records.StopOf(asker, start.Number - 1)?.Marks,
            Generation is null,
            Inherits,
            Configuration,
            Formats,
            _proof?.HasInherited == true,
            asker is null ? Details : null,
            Pause is { } pause && Refusal == pause
        );

    /// <summary>A part of one of this node's stores, for a node that inherits.</summary>
    /// <exception cref="Microsoft.AspNetCore.Http.BadHttpRequestException">The store is not in the epoch in which the other one's is new:
    /// it could still vote in the one before.</exception>
    internal Task<StorePage> ReadPageAsync(PageRequest asked) => _reconfiguration.Stores.ReadPageAsync(asked);

    /// <inheritdoc cref="Reconfiguration.Refresh"/>
    internal void Refresh() => _reconfiguration.Refresh();

    /// <summary>Another node has told of a configuration.</summary>
    internal void OnConfiguration(ClusterConfiguration? told) => _reconfiguration.OnConfiguration(told);

    /// <summary>Has the node take care of another of its stores, so that it is in the same epoch as the clustering.</summary>
    /// <param name="name">See <see cref="IBoundStore.Name"/>.</param>
    /// <param name="store">The running store.</param>
    internal Task AttachAsync(string name, PaxosNode store) => _reconfiguration.AttachAsync(name, store);

    /// <summary>What changes with the present configuration for the registers in another store of the node; null if it is the
    /// first.</summary>
    /// <param name="name">See <see cref="IBoundStore.Name"/>.</param>
    /// <param name="configured">The layout that the node is configured with.</param>
    internal Succession? SuccessionOf(string name, ClusterLayout configured) => Configuration.SuccessionOf(name, configured);

    /// <summary>Ends that: the store is about to close.</summary>
    internal Task DetachAsync(string name) => _reconfiguration.DetachAsync(name);

    private IRegisterStore Store => _store ?? throw NotRunning();

    private RetryingRegisters Through(NodeProposer proposer) => new(Registers, proposer, _options.OperationTimeout, _time);

    private async Task RunAsync(CancellationToken cancellationToken)
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(_stopping.Token, cancellationToken);
        try
        {
            _proof = await OpenAsync(_loggers.CreateLogger(LogCategories.Start), either.Token);
            _proof.Begin();
            _following = Task.WhenAll(
                _reconfiguration.RunAsync(_proof.BeginAgainAsync, _proof.RefuseAsync, _stopping.Token),
                _changes!.RunAsync(_stopping.Token)
            );
            await _proof.IsClear.WaitAsync(either.Token);
            await LearnTableAsync(either.Token);
            await _exchange.RunAsync(either.Token);
        }
        catch
        {
            await CloseAsync();
            throw;
        }
    }

    private ConnectionLimit Limit() =>
        new(
            $"The cluster transport of node {Name}",
            _options.ConnectionsMax,
            nameof(WriteOnceClusteringOptions.ConnectionsMax),
            _loggers.CreateLogger<ConnectionLimit>(),
            _time
        );

    private IRegisterStore OpenOnce()
    {
        if (_store is { } open)
            return open;
        BeforeOpening();
        // Before the node's own, which is nothing without them: a node that is killed here has a store of its registers, or none at all.
        foreach (var bound in _stores)
            bound.Open();
        var store = OpenStore();
        try
        {
            _generation = NodeRecords.RaiseGeneration(store, Name, SiloGeneration.Of(_time.GetUtcNow()));
        }
        catch
        {
            store.Dispose();
            throw;
        }
        return _store = store;
    }

    private async Task<NodeProof> OpenAsync(ILogger logger, CancellationToken cancellationToken)
    {
        var endpoint = new IPEndPoint(await _address.ListenAsync(cancellationToken), _peers.AddressOf(Name)!.Value.Port);
        _ownGate.Close("It is starting.");
        IRegisterStore store;
        lock (_lock)
            store = OpenOnce();
        var direct = new DirectPort(
            (greeting, caller) => (Welcome ?? throw NotRunning())(greeting, caller),
            _options.ConnectionsMax / 2,
            _time
        );
        _server = new NodeServer(endpoint, new NodeEndpoints(this).HandleAsync, Limit(), _certificates, direct);
        await _server.StartAsync(cancellationToken);
        Identity = await new ClusterSearch(Name, Identity, _options.Join, Meet(), _peers, _reconfiguration).FindAsync(
            store,
            cancellationToken
        );
        _peers.Fingerprint = Identity.Fingerprint;
        if (NodeRecords.Claim(store, Name, Identity) is { } conflict)
            throw new ClusteringException(_stores.Any(bound => bound.HasVoted) ? conflict : $"{conflict} {StoreOwner.NeverVoted}");
        if (Identity.HasFewAcceptors && Configuration.Members is null)
            LogFewAcceptors(logger, Name, Identity.ClusterId, Identity.Acceptors, Identity.Nodes.Count, CommandOf("acceptors 5"));
        _reconfiguration.Begin(store);
        var layout = Configuration.LayoutOf(StoreIds.Clustering, Identity.ToLayout());
        var settings = new PaxosNodeSettings(
            Name,
            layout,
            WrapTransport(new HttpTransport(_peers, () => _registers?.Layout ?? layout, _reconfiguration.Refresh)),
            _options.Proposer,
            _options.OperationTimeout,
            _options.MessageTimeout,
            _time,
            Succession: Configuration.SuccessionOf(StoreIds.Clustering, Identity.ToLayout())
        );
        _registers = PaxosNode.Start(settings, store, _loggers.CreateLogger(LogCategories.Membership), _ownGate);
        await AttachAsync(StoreIds.Clustering, _registers);
        // What decides whether the node votes, and who is in the cluster, waits for nothing else and shares no batch that acceptors may
        // refuse for another's sake.
        (_identity, _membership) = (Through(_registers.AddProposer()), Through(_registers.AddProposer()));
        _versions = new TableVersions(Identity.ClusterId, _membership);
        _gateways = new Gateways(_versions, Through(_registers.Proposer), () => NotVotingReason, _time);
        _changes = new AutomaticChanges(_reconfiguration, _identity, DescribeAllAsync, FindGuestsAsync, () => Nodes.Count, _time);
        return new NodeProof(
            this,
            _ownGate,
            _stores,
            _identity,
            _peers,
            _reconfiguration,
            _changes,
            _waits,
            _loggers,
            _time,
            _stopping.Token
        );
    }

    /// <summary>Waits for the other nodes.</summary>
    internal StartupQuorum Meet() => new(Name, Identity, Nodes, _peers, AddCommand, _waits, _time);

    private async Task CloseAsync()
    {
        await _stopping.CancelAsync();
        await _following.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (_proof is { } proof)
            await proof.EndAsync();
        if (Interlocked.Exchange(ref _server, null) is { } server)
            await server.DisposeAsync();
        Interlocked.Exchange(ref _registers, null)?.Dispose();
        lock (_lock)
            Interlocked.Exchange(ref _store, null)?.Dispose();
    }

    private InvalidOperationException NotRunning() => new($"Node '{Name}' is not running: it has not started yet, or is stopping.");

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Node {Node}: cluster '{Cluster}' was set up with {Acceptors} acceptors of each membership version, so one of "
            + "its {Nodes} nodes may fail. {Command} lets two fail."
    )]
    private static partial void LogFewAcceptors(ILogger logger, string node, string cluster, int acceptors, int nodes, string command);
}
