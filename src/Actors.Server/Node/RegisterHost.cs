using Actors.ClusterClient;
using Actors.ClusterClient.Direct;
using Actors.ClusterClient.Relay;
using Actors.ClusterClient.Tls;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Runtime;
using Actors.Runtime.Tracing;
using Actors.Server.Hosting;
using Actors.Server.Relay;
using Actors.Server.Transport;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Node;

/// <summary>The node that a silo is, for as long as the silo runs. All grains of the silo are faces of it.</summary>
internal sealed partial class RegisterHost(
    IOptions<WriteOnceOptions> options,
    IOptions<SiloOptions> silo,
    NodeStore store,
    IGrainFactory grains,
    LiveNodes nodes,
    VotingGate gate,
    StoreMemory memory,
    TimeProvider time,
    ILoggerFactory loggers,
    MembershipHost? cluster = null,
    INodeObserver? observer = null
) : ILifecycleParticipant<ISiloLifecycle>
{
    private static readonly TimeSpan LongPollMax = TimeSpan.FromSeconds(10);

    private readonly ILogger _logger = loggers.CreateLogger(LogCategories.Registers);
    private readonly LogThrottle _refused = new(time);
    private PaxosNode? _node;
    private volatile string? _fingerprint;
    private DirectTransport? _direct;

    public string Name => silo.Value.SiloName;

    public bool IsRunning => _node is not null;

    public PaxosNode Node => _node ?? throw NotRunning();

    /// <summary>All nodes of the cluster; none unless this one runs.</summary>
    public IReadOnlyList<string> Nodes => _node?.Layout.Nodes ?? [];

    /// <inheritdoc cref="Infrastructure.ILogRegisters.Format"/>
    public int Format => _node?.Layout.Format ?? FormatRange.First;

    /// <summary>What its start waits for; null if it does not wait.</summary>
    public string? WaitsBecause => cluster?.WaitsBecause;

    /// <summary>How far the node has come with what it inherits; null if it has everything.</summary>
    public string? Inherits => cluster?.Inherits is { } progress ? $"It {progress}".TrimEnd('.') + '.' : null;

    /// <summary>The direct connections to other nodes; null if there can be none.</summary>
    public DirectTransport? Direct => _direct;

    /// <summary>Tells guests and clients of decisions; null before the node starts.</summary>
    public DecisionRelay? Relay { get; private set; }

    public NodeRegisters Registers => field ??= new NodeRegisters(this, grains, nodes, options.Value.MessageTimeout, time);

    // Not in the grains, where everything after an await would wait for the grain's turn, which nothing here needs.

    /// <inheritdoc cref="IAcceptorBatchGrain.ProcessAsync"/>
    /// <param name="batch">See there.</param>
    /// <param name="from">The only node that may have sent it; null for any.</param>
    public async Task<byte[]> ProcessAsync(ReadOnlyMemory<byte> batch, string? from = null)
    {
        var node = Node;
        var request = await node.Epochs.DecodeAsync(batch).ConfigureAwait(false);
        if (from is not null && from != request.From)
            throw new ArgumentException($"The batch is from '{request.From}', and the connection is from '{from}'.");
        // The only identity register that nodes decide by grain calls: which cluster they are.
        RequireNoIdentity(request, but: NodeKeys.Setup);
        return await AnswerAsync(node, request).ConfigureAwait(false);
    }

    /// <inheritdoc cref="IClientEndpointGrain.ProcessAsync"/>
    public async Task<BatchAnswer> ProcessAsync(string fingerprint, string node, ReadOnlyMemory<byte> batch)
    {
        if (observer?.IsCut(Name, node) == true)
            throw new TimeoutException($"Between '{Name}' and '{node}' the way is cut off.");
        if (await LayoutOfAsync(fingerprint).ConfigureAwait(false) is not { } layout)
            return default;
        var request = DecodeOfClient(batch, layout);
        RequireNoIdentity(request);
        if (node == Name)
            return new BatchAnswer(await AnswerAsync(Node, request).ConfigureAwait(false), Forwarded: false);
        nodes.Require(node);
        var answer = await grains.GetGrain<IAcceptorBatchGrain>(node).ProcessAsync(batch.ToArray()).ConfigureAwait(false);
        return new BatchAnswer(answer, Forwarded: true);
    }

    /// <inheritdoc cref="IClientEndpointGrain.RelayAsync"/>
    public async Task<RelayAnswer> RelayAsync(string fingerprint, RelayRequest request) =>
        await LayoutOfAsync(fingerprint).ConfigureAwait(false) is null ? RelayAnswer.Foreign
        : Relay is { } relay ? await relay.AskAsync(request).ConfigureAwait(false)
        : RelayAnswer.Ended;

    /// <summary>The layout that a client means; null if the client is of another cluster or epoch.</summary>
    private async ValueTask<ClusterLayout?> LayoutOfAsync(string fingerprint)
    {
        var own = await FingerprintAsync().ConfigureAwait(false);
        // Another node has told the client of a change that this one is about to follow. A client of another cluster hears so at once: it
        // would not wait as long.
        if (fingerprint.StartsWith(own, StringComparison.Ordinal))
            await Node.Epochs.ReachAsync(EpochOf(fingerprint)).ConfigureAwait(false);
        return Node.Layout is var layout && fingerprint == In(own, layout) ? layout : null;
    }

    /// <summary>A build without epochs repeats the fingerprint of the handshake, but makes its batches for epoch 0.</summary>
    private AcceptorRequest DecodeOfClient(ReadOnlyMemory<byte> batch, ClusterLayout layout)
    {
        try
        {
            return BatchCodec.DecodeRequest(batch.Span, layout);
        }
        catch (OtherConfigurationException exception)
        {
            const string refusal = "It runs an earlier version, by which two callers could get one lock. Install this version there.";
            if (_refused.IsDue(refusal))
                LogRefused(Name, refusal);
            throw new OtherConfigurationException($"{refusal} {exception.Message}");
        }
    }

    /// <inheritdoc cref="DirectPort.Welcome"/>
    private DirectService Welcome(Greeting greeting, CertifiedName? caller)
    {
        if (greeting.Node != Name)
            throw new InvalidDataException($"This is node '{Name}', not '{greeting.Node}'.");
        // The port lets in operators too, and a batch can tell an acceptor that another value is decided.
        if (caller?.ProblemAs(ClusterRole.OrleansClient) is { } problem)
            throw new InvalidDataException($"The caller's certificate opens no direct connection: {problem}");
        if (greeting.From.Length == 0)
            return new DirectService(batch => ProcessAsync(greeting.Fingerprint, Name, batch));
        if (greeting.Fingerprint != cluster!.Identity.Fingerprint)
            throw new InvalidDataException($"'{greeting.From}' belongs to another cluster.");
        if (caller is not null && caller != new CertifiedName(ClusterRole.Node, greeting.From))
            throw new InvalidDataException($"The greeting is from node '{greeting.From}', and the certificate is of {caller}.");
        return new DirectService(
            async batch => new BatchAnswer(await ProcessAsync(batch, greeting.From).ConfigureAwait(false), Forwarded: false),
            Registers.AppendForPeerAsync
        );
    }

    /// <inheritdoc cref="IClientEndpointGrain.HandshakeAsync"/>
    public async Task<Handshake> HandshakeAsync()
    {
        var fingerprint = await FingerprintAsync().ConfigureAwait(false);
        var layout = Node.Layout;
        return new Handshake(
            Name,
            In(fingerprint, layout),
            layout.Nodes,
            layout.Quorums.Acceptors,
            layout.Epoch,
            layout.Format,
            layout.Quorums.Remaining,
            cluster?.Addresses.TryGetValue(Name, out var address) == true ? address.ToString() : null
        );
    }

    /// <summary>Waits for the winner of a register, for less time than any response timeout: a grain call that ends with null is made
    /// again.</summary>
    public async Task<Proposal?> WaitAsync(RegisterKey key, CancellationToken cancellationToken)
    {
        using var longPoll = new CancellationTokenSource(LongPollMax, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(longPoll.Token, cancellationToken);
        try
        {
            return await Registers.WaitAsync(key, either.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return null;
        }
    }

    public NodeView Describe() => new(Name, Answers: true, Node.NotVotingReason, Node.Incarnation, Node.StoreId);

    private static async Task<byte[]> AnswerAsync(PaxosNode node, AcceptorRequest request) =>
        BatchCodec.Encode(await node.ProcessAsync(request, goesOnBriefly: true).ConfigureAwait(false));

    /// <summary>By identity registers nodes know each other and their stores: a client has no part in them.</summary>
    private static void RequireNoIdentity(AcceptorRequest request, RegisterKey? but = null)
    {
        foreach (var (key, message) in request.Messages)
            if (message is not Read && key != but && KeySpace.KindOfAny(key) == KeyKind.Identity)
                throw new ArgumentException(
                    $"'{request.From}' sends {message.GetType().Name} for register "
                        + $"'{key}', which only nodes write. Nothing of its batch was done."
                );
    }

    /// <summary>A client of an earlier epoch greets again: votes count only in the one in which they are given.</summary>
    private static string In(string fingerprint, ClusterLayout layout) => layout.Epoch == 0 ? fingerprint : $"{fingerprint}@{layout.Epoch}";

    private static long EpochOf(string fingerprint) =>
        fingerprint.Split('@', 3) is [_, var number] && long.TryParse(number, out var epoch) ? epoch : 0;

    private ValueTask<string> FingerprintAsync() => _fingerprint is { } known ? new(known) : new(FindFingerprintAsync());

    /// <summary>All nodes of a cluster have to have the same, and a cluster that is set up anew another.</summary>
    private async Task<string> FindFingerprintAsync()
    {
        var node = Node;
        var setup = await ClusterSetup.FindAsync(node, (key, own) => Registers.ProposeAnyAsync(key, own)).ConfigureAwait(false)
            ?? throw new SiloUnavailableException($"Node '{Name}' has no quorum, so it does not know which cluster it is of.");
        // The same in every epoch, so by the nodes and acceptors that the cluster was set up with.
        var first = new ClusterLayout(
            cluster?.Identity.Nodes ?? node.Layout.Nodes,
            cluster?.Configuration.Members?.FirstAcceptors ?? node.Layout.Quorums.Acceptors
        );
        var fingerprint = ClusterIdentity.Of(setup.Id.ToString(), first).Fingerprint;
        if (node == _node)
            _fingerprint = fingerprint;
        return fingerprint;
    }

    public void Participate(ISiloLifecycle lifecycle)
    {
        lifecycle.Subscribe(nameof(RegisterHost), ServiceLifecycleStage.RuntimeStorageServices, Start, Stop);
        // Before the grains stop, which would wait for the requests that the relay holds.
        lifecycle.Subscribe(nameof(DecisionRelay), ServiceLifecycleStage.Active, static _ => Task.CompletedTask, CloseRelay);
    }

    private Task CloseRelay(CancellationToken cancellationToken)
    {
        Relay?.Close();
        return Task.CompletedTask;
    }

    private async Task Start(CancellationToken cancellationToken)
    {
        var value = options.Value;
        var configured = new ClusterLayout(value.Nodes, value.Acceptors);
        var succession = cluster?.SuccessionOf(store.Name, configured);
        var layout = succession?.Present ?? configured;
        ClusterLayout Layout() => _node?.Layout ?? layout;
        IAcceptorTransport transport = new GrainTransport(grains, nodes, Layout);
        if (cluster is not null)
            transport = _direct = cluster.DirectOr(transport, Layout);
        var settings = new PaxosNodeSettings(
            Name,
            layout,
            transport,
            value.Proposer,
            value.OperationTimeout,
            value.MessageTimeout,
            time,
            Measured: true,
            succession,
            observer
        );
        _fingerprint = null;
        var node = _node = PaxosNode.Start(settings, store.Take(), _logger, gate, memory);
        Relay = new DecisionRelay(new RelaySource(Registers, node.Decided, () => node.Inquiries.VotesAsync(Name), time), time);
        if (cluster is null)
            return;
        cluster.Welcome = Welcome;
        await cluster.AttachAsync(store.Name, _node);
    }

    private async Task Stop(CancellationToken cancellationToken)
    {
        if (cluster is not null)
        {
            cluster.Welcome = null;
            await cluster.DetachAsync(store.Name);
        }
        Interlocked.Exchange(ref _node, null)?.Dispose();
        _direct?.Dispose();
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Node {Node} refuses an Orleans client: {Refusal}")]
    private partial void LogRefused(string node, string refusal);

    private SiloUnavailableException NotRunning() => new($"Node '{Name}' is not running: it has not started yet, or is stopping.");
}

/// <summary>Starts and stops the node of a silo with the silo. A guest has no node.</summary>
internal sealed class RegisterHostLifetime(IServiceProvider services, IOptions<WriteOnceOptions> options)
    : ILifecycleParticipant<ISiloLifecycle>
{
    public void Participate(ISiloLifecycle lifecycle)
    {
        if (options.Value.Votes)
            services.GetRequiredService<RegisterHost>().Participate(lifecycle);
    }
}
