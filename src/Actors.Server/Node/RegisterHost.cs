using Actors.ClusterClient.Direct;
using Actors.Infrastructure;
using Actors.Log;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Listing;
using Actors.Protocol.Register;
using Actors.Runtime;
using Actors.Runtime.Tracing;
using Actors.Server.Background;
using Actors.Server.Hosting;
using Actors.Server.Relay;
using Actors.Server.Transport;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Node;

/// <summary>The host of the application's registers on a node: it runs their Paxos node, and is the silo's <see cref="IRegisters"/>.
/// Services may hold it before the silo starts. <see cref="SiloStart"/> starts and stops it.</summary>
internal sealed class RegisterHost(
    IOptions<WriteOnceOptions> options,
    IOptions<SiloOptions> silo,
    NodeStore store,
    IGrainFactory grains,
    LiveNodes nodes,
    VotingGate gate,
    StoreMemory memory,
    [OwnClock] TimeProvider time,
    ILoggerFactory loggers,
    DiskReserve disk,
    Scheduler scheduler,
    MembershipHost? membership = null,
    INodeObserver? observer = null
) : ILogRegisters, ILogPeers
{
    private static readonly TimeSpan LongPollMax = TimeSpan.FromSeconds(10);

    private PaxosNode? _node;
    private RegisterAdmission? _admission;
    private DirectTransport? _direct;

    public string Name => silo.Value.SiloName;

    public bool IsRunning => _node is not null;

    /// <exception cref="SiloUnavailableException">The silo has not started yet, or is stopping.</exception>
    public PaxosNode Node => _node ?? throw NotRunning();

    /// <summary>Admits the calls of the application.</summary>
    public AdmissionGate Gate { get; } = new(time);

    /// <summary>All nodes of the cluster; empty unless this node runs.</summary>
    public IReadOnlyList<string> Nodes => _node?.Layout.Nodes ?? [];

    public int Format => _node?.Layout.Format ?? FormatRange.Present.Min;

    /// <summary>What the node's start waits for; null if it does not wait.</summary>
    public string? WaitsBecause => membership?.WaitsBecause;

    /// <summary>The progress of the node's inheritance; null if it inherits nothing.</summary>
    public string? Inherits => membership?.Voting.Inheritance?.Progress is { } progress ? $"The node {progress}".TrimEnd('.') + '.' : null;

    /// <summary>Relays decisions to guests and clients; null before the start.</summary>
    public DecisionRelay? Relay { get; private set; }

    /// <summary>Appends for the writers that forward their entries to this node; null before the start.</summary>
    public LogAppenders? Appenders { get; private set; }

    public RunningMachines Machines { get; } = new();

    public ILogger Logger { get; } = loggers.CreateLogger(LogCategories.Registers);

    /// <summary>Reads the pages of lists.</summary>
    public QuorumRanges Ranges { get; } =
        new(options, grains, nodes, new(() => options.Value.ListBytesPerSecond, scheduler), time, observer);

    /// <inheritdoc cref="DiskReserve.AlmostFull"/>
    public string? AlmostFull => disk.AlmostFull;

    AdmissionGate ILogRegisters.Gate => Gate;

    ILogPeers ILogRegisters.Peers => this;

    bool ILogPeers.IsNode => true;

    private RegisterAdmission Admission => IsRunning ? _admission! : throw NotRunning();

    private ClusterRoom Room => field ??= new(() => new NodeInspector(this, grains, nodes, options, time).GetNodesAsync(), time);

    /// <summary>Starts the Paxos node in the present configuration. It votes while its gate is open.</summary>
    /// <exception cref="StoreException">The store cannot be opened, or belongs to another node or layout.</exception>
    public void Start()
    {
        disk.WarnIfLow();
        var value = options.Value;
        var configured = new ClusterLayout(value.Nodes, value.Acceptors);
        // Without a membership, the nodes never change. Their epoch shuts out the releases that kept such nodes in an earlier format.
        var succession = (membership?.Configuration ?? ClusterConfiguration.Serving).SuccessionOf(store.Name, configured);
        var layout = succession?.Present ?? configured;
        var settings = new PaxosNodeSettings(
            Name,
            layout,
            Connect(() => _node?.Layout ?? layout),
            value.Proposer,
            value.OperationTimeout,
            value.MessageTimeout,
            time,
            Measured: true,
            succession,
            observer,
            disk.WhyNoVotes,
            () => membership?.Store.Files?.Damage,
            IsRepaired: membership is not null
        );
        _admission = new(Gate, value.CallTime, CallAsync, key => Node.Decided.Knows(key));
        var node = _node = PaxosNode.Start(settings, store.Take(), Logger, gate, memory);
        scheduler.Budget.BusyTime = () => node.BusyTime;
        store.Files?.Budget = scheduler.Budget;
        Appenders = new LogAppenders(this, time);
        Relay = new DecisionRelay(new RelaySource(this, node.Decided, () => node.Inquiries.VotesAsync(Name), time), time, Logger);
    }

    /// <summary>Stops the Paxos node, which closes the store.</summary>
    public void Stop()
    {
        Interlocked.Exchange(ref _node, null)?.Dispose();
        Appenders?.Dispose();
        _direct?.Dispose();
    }

    public Task<Outcome> ProposeAsync(RegisterKey key, Proposal proposal, CancellationToken cancellationToken = default)
    {
        KeySpace.RequireWritable(key);
        return ClusterRoom.ProposeAsync(this, key, () => Admission.CallAsync(key, proposal, cancellationToken), cancellationToken);
    }

    /// <summary>The disks of a cluster fill together, so a node with room asks no other.</summary>
    ValueTask<string?> ILogRegisters.WhyNoRoomAsync() => AlmostFull is null ? default : Room.WhyNotAsync(isLikely: true);

    public Task<Outcome> ProposeSystemAsync(SystemKey key, Proposal proposal, CancellationToken cancellationToken = default) =>
        UnlessStopped(Node.ProposeAsync(key.Key, proposal, cancellationToken, key));

    /// <summary>Proposes for a key of any kind, identity keys included.</summary>
    public Task<Outcome> ProposeAnyAsync(RegisterKey key, Proposal proposal, CancellationToken cancellationToken = default) =>
        UnlessStopped(Node.ProposeAsync(key, proposal, cancellationToken));

    public Task<Outcome> ReadAsync(RegisterKey key, CancellationToken cancellationToken = default) =>
        Admission.CallAsync(key, null, cancellationToken);

    public Task<Proposal> WaitAsync(RegisterKey key, CancellationToken cancellationToken = default) =>
        AcceptorsOf(key) is var acceptors && acceptors.Contains(Node.Name)
            ? UnlessStopped(Node.WaitAsync(key, cancellationToken))
            : WaitElsewhereAsync(key, acceptors, cancellationToken);

    public Task<RegisterListPage> ListPageAsync(
        string prefix,
        string? after = null,
        int limit = 100,
        CancellationToken cancellationToken = default
    ) => RegisterListing.ReadAsync(this, prefix, after, limit, cancellationToken);

    Task<StorePage> ILogRegisters.ReadRangeAsync(RangeRequest request, CancellationToken cancellationToken) =>
        Ranges.ReadAsync(Node, request, cancellationToken);

    /// <summary>Waits for the winner of a register on behalf of a grain call. Returns null before any response timeout; the caller then
    /// calls again.</summary>
    public async Task<Proposal?> LongPollAsync(RegisterKey key, CancellationToken cancellationToken)
    {
        using var longPoll = new CancellationTokenSource(LongPollMax, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(longPoll.Token, cancellationToken);
        try
        {
            return await WaitAsync(key, either.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return null;
        }
    }

    /// <summary>The names of the nodes with the acceptors of a register.</summary>
    public List<string> AcceptorsOf(RegisterKey key)
    {
        var layout = Node.Layout;
        return [.. layout.AcceptorsOf(key).Select(acceptor => layout.Nodes[acceptor])];
    }

    public Task<int> TrimAsync(SlotKey below, CancellationToken cancellationToken = default) =>
        UnlessStopped(Node.Inquiries.TrimAsync(below, cancellationToken));

    public void TrimSoon(SlotKey below) => Node.TrimSoon(below);

    bool ILogRegisters.AllowsPurges => true;

    bool ILogRegisters.ReadsLast => true;

    Task<Outcome> ILogRegisters.ReadLastAsync(SlotKey log, CancellationToken cancellationToken) =>
        UnlessStopped(Node.ReadLastAsync(log, cancellationToken));

    void ILogRegisters.TrimRecent(SlotKey below, int slots) => Node.Proposer.TrimRecent(below, slots);

    /// <summary>The floor in this node's own store. It is 0 for a state of which the node is no acceptor.</summary>
    public long FloorOf(SlotKey log) => Node.FloorOf(log);

    /// <remarks>The caller may be on the thread of the sockets, which must not wait for the disk.</remarks>
    Task<Proposal[]?> ILogRegisters.PeekAsync(RegisterKey[] keys) => Task.Run(() => Node.Peek(keys));

    bool ILogPeers.Reaches(string node) => node == Name || (observer?.IsCut(Name, node) != true && _direct?.Reaches(node) != false);

    Task<DecidedSlots?> ILogPeers.AppendAsync(string node, ForwardedEntries entries)
    {
        if (node == Name)
            return AppendForPeerAsync(entries);
        if (_direct is not null)
            return _direct.AppendAsync(node, entries);
        nodes.Require(node);
        var batch = new Proposal(ProposalId.New(), entries.Entries.Encode());
        return grains.GetGrain<ILogPeerGrain>(node).AppendAsync(entries.Log, entries.Next, batch, entries.Writer, entries.Skips);
    }

    /// <summary>Appends the entries that a writer has forwarded. A node that does not vote declines: it may be starting, leaving or
    /// failing, and the writers have others.</summary>
    public Task<DecidedSlots?> AppendForPeerAsync(ForwardedEntries forwarded) =>
        _node is { NotVotingReason: null } && Appenders is { } appenders
            ? appenders.AppendAsync(forwarded)
            : Task.FromResult<DecidedSlots?>(null);

    private SiloUnavailableException NotRunning() => new($"Node '{Name}' is not running: it has not started yet, or is stopping.");

    private Task<Outcome> CallAsync(RegisterKey key, Proposal? own, TimeSpan timeout, CancellationToken cancellationToken) =>
        UnlessStopped(Node.CallAsync(Node.Proposer, key, own, cancellationToken, timeout: timeout));

    /// <summary>The transport to other nodes: grain calls, and direct connections if the node has a cluster transport.</summary>
    private IAcceptorTransport Connect(Func<ClusterLayout> layout)
    {
        var calls = new GrainTransport(grains, nodes, layout, time);
        if (membership is not { Cluster: var cluster, Settings: var settings })
            return calls;
        Greeting Greet(string node) => new(node, cluster.Identity.Fingerprint, settings.Node);
        return _direct = new DirectTransport(
            calls,
            layout,
            Greet,
            cluster.Peers.AddressOf,
            settings.Certificates,
            settings.Time,
            settings.Resolver
        );
    }

    /// <summary>Only the acceptors of a register are told of its decision. So any other node waits at an acceptor, and also polls the
    /// register.</summary>
    private async Task<Proposal> WaitElsewhereAsync(RegisterKey key, List<string> acceptors, CancellationToken cancellationToken)
    {
        var (turn, decided) = (0, Node.Decided);
        var winner = await WaitRace
            .RunAsync(
                ended => UnlessStopped(Node.WaitAsync(key, ended)),
                _ => AskAsync(acceptors[turn++ % acceptors.Count]),
                options.Value.MessageTimeout / 10,
                time,
                cancellationToken
            )
            .ConfigureAwait(false);
        decided.Add(key, winner);
        return winner;

        async Task<Proposal?> AskAsync(string acceptor)
        {
            nodes.Require(acceptor);
            var found = await grains.GetGrain<IAcceptorBatchGrain>(acceptor).WaitAsync(key.Value);
            observer?.RequireLink(Name, acceptor);
            return found;
        }
    }

    /// <summary>Turns a stopped node into an exception of Orleans, which makes callers try another silo.</summary>
    private static async Task<T> UnlessStopped<T>(Task<T> call)
    {
        try
        {
            return await call.ConfigureAwait(false);
        }
        catch (NodeStoppedException exception)
        {
            // Without the inner exception: it has no codec, so the client would get a serialization error and not try another node.
            throw new SiloUnavailableException(exception.Message);
        }
    }
}
