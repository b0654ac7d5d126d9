using Actors.ClusterClient;
using Actors.ClusterClient.Direct;
using Actors.ClusterClient.Relay;
using Actors.ClusterClient.Tls;
using Actors.Infrastructure;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Listing;
using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;
using Actors.Runtime;
using Actors.Runtime.Tracing;
using Actors.Server.Transport;

namespace Actors.Server.Node;

/// <summary>Answers the proposers of other nodes, guests and clients with the acceptors of the application's registers. Their requests
/// come as grain calls or over direct connections.</summary>
/// <remarks>The grains only forward to this class: in a grain, each continuation would wait for the grain's turn.</remarks>
internal sealed class AcceptorEndpoint(
    RegisterHost host,
    IGrainFactory grains,
    LiveNodes nodes,
    [OwnClock] TimeProvider time,
    MembershipHost? membership = null,
    INodeObserver? observer = null
)
{
    /// <summary>Longer than a client waits, but below the 5 s after which Orleans keeps reporting the call in the client's log.</summary>
    private static readonly TimeSpan ForwardMax = TimeSpan.FromSeconds(4);

    private readonly GrainTransport _forwards = new(grains, nodes, () => host.Node.Layout, time);
    private volatile string? _fingerprint;

    private string Name => host.Name;

    private PaxosNode Node => host.Node;

    /// <inheritdoc cref="IAcceptorBatchGrain.ProcessAsync"/>
    /// <param name="batch">The encoded request.</param>
    /// <param name="from">The only node that may have sent the batch; null for any.</param>
    public async Task<byte[]> ProcessAsync(ReadOnlyMemory<byte> batch, string? from = null)
    {
        var node = Node;
        var request = await node.Epochs.DecodeAsync(batch).ConfigureAwait(false);
        if (from is not null && from != request.From)
            throw new ArgumentException($"The batch is from '{request.From}', and the connection is from '{from}'.");
        // Nodes decide only one identity register on this path: the id of the cluster's setup.
        RequireNoIdentity(request, but: NodeKeys.Setup);
        return await AnswerAsync(node, request).ConfigureAwait(false);
    }

    /// <inheritdoc cref="IClientEndpointGrain.ProcessAsync"/>
    /// <param name="fingerprint">See <see cref="Handshake.Fingerprint"/>.</param>
    /// <param name="node">The name of the node whose acceptors are asked.</param>
    /// <param name="batch">The encoded request.</param>
    /// <param name="direct">The other side of the direct connection; null for a grain call.</param>
    public async Task<BatchAnswer> ProcessAsync(string fingerprint, string node, ReadOnlyMemory<byte> batch, Origin? direct = null)
    {
        observer?.RequireLink(Name, node);
        if (await LayoutOfAsync(fingerprint).ConfigureAwait(false) is not { } layout)
            return default;
        var request = BatchCodec.DecodeRequest(batch.Span, layout);
        RequireNoIdentity(request);
        if (membership?.Clients.IsNeeded == true)
            NoteClient(ClientName.FormatOf(request.From), direct);
        if (node == Name)
            return new BatchAnswer(await AnswerAsync(Node, request).ConfigureAwait(false), Forwarded: false);
        return new BatchAnswer(await ForwardAsync(node, batch).ConfigureAwait(false), Forwarded: true);
    }

    /// <inheritdoc cref="IClientEndpointGrain.RelayAsync"/>
    public async Task<RelayAnswer> RelayAsync(string fingerprint, RelayRequest request)
    {
        if (await LayoutOfAsync(fingerprint).ConfigureAwait(false) is null)
            return RelayAnswer.Foreign;
        NoteClient(request.LatestFormat, direct: null);
        return host.Relay is { } relay ? await relay.AskAsync(request).ConfigureAwait(false) : RelayAnswer.Ended;
    }

    /// <inheritdoc cref="IAcceptorBatchGrain.ReadRangeAsync"/>
    public async Task<(byte[] Page, bool Inherits)> ReadRangeAsync(byte[] request, long epoch, long layout)
    {
        var range = await host.Ranges.Source.ReadAsync(Node, RangeCodec.Decode(request), epoch, layout).ConfigureAwait(false);
        return (PageCodec.Encode(range.Page), range.Inherits);
    }

    /// <inheritdoc cref="IClientEndpointGrain.ReadRangeAsync"/>
    public async Task<byte[]> MergeRangeAsync(byte[] request) =>
        PageCodec.Encode(
            await ((ILogRegisters)host).ReadRangeAsync(RangeCodec.Decode(request), CancellationToken.None).ConfigureAwait(false)
        );

    /// <summary>Appends for a guest or client. One of another cluster or epoch is declined, and learns why from its own proposal.</summary>
    private async Task<DecidedSlots?> AppendAsync(string fingerprint, ForwardedEntries entries, Origin? direct)
    {
        if (await LayoutOfAsync(fingerprint).ConfigureAwait(false) is null)
            return null;
        if (membership?.Clients.IsNeeded == true)
            NoteClient(entries.LatestFormat, direct);
        return await host.AppendForPeerAsync(entries).ConfigureAwait(false);
    }

    private async Task<byte[]> ForwardAsync(string node, ReadOnlyMemory<byte> batch)
    {
        using var deadline = new CancellationTokenSource(ForwardMax + Batch.TravelOf(batch.Length), time);
        try
        {
            return await _forwards.SendAsync(node, batch.ToArray(), deadline.Token).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (deadline.IsCancellationRequested)
        {
            throw new TimeoutException($"Node '{node}' has not answered the batch that '{Name}' forwards.");
        }
    }

    private void NoteClient(int format, Origin? direct) =>
        membership?.Clients.Note(direct ?? new($"via {Name}", default), format, direct is null ? ClientSign.Gateway : ClientSign.Direct);

    /// <summary>The layout that a client's fingerprint names; null if the client is of another cluster or epoch.</summary>
    private async ValueTask<ClusterLayout?> LayoutOfAsync(string fingerprint)
    {
        var own = await FingerprintAsync().ConfigureAwait(false);
        // The client may know an epoch that this node is about to enter, so the node waits for it. A client of another cluster is
        // refused at once, because the wait would exceed its timeout.
        if (fingerprint.StartsWith(own, StringComparison.Ordinal))
            await Node.Epochs.ReachAsync(EpochOf(fingerprint)).ConfigureAwait(false);
        return Node.Layout is var layout && fingerprint == In(own, layout) ? layout : null;
    }

    /// <inheritdoc cref="DirectPort.Welcome"/>
    public DirectService Welcome(Greeting greeting, CertifiedName? caller, Origin? origin = null)
    {
        if (greeting.Node != Name)
            throw new InvalidDataException($"This is node '{Name}', not '{greeting.Node}'.");
        // The port admits operators too, and a batch can tell an acceptor that another value is decided.
        if (caller?.ProblemAs(ClusterRole.OrleansClient) is { } problem)
            throw new InvalidDataException($"The caller's certificate opens no direct connection: {problem}");
        if (greeting.From.Length == 0)
            return new DirectService(
                batch => ProcessAsync(greeting.Fingerprint, Name, batch, origin),
                entries => AppendAsync(greeting.Fingerprint, entries, origin)
            );
        if (greeting.Fingerprint != membership!.Identity.Fingerprint)
            throw new InvalidDataException($"'{greeting.From}' belongs to another cluster.");
        if (caller is not null && caller != new CertifiedName(ClusterRole.Node, greeting.From))
            throw new InvalidDataException($"The greeting is from node '{greeting.From}', and the certificate belongs to {caller}.");
        return new DirectService(
            async batch => new BatchAnswer(await ProcessAsync(batch, greeting.From).ConfigureAwait(false), Forwarded: false),
            host.AppendForPeerAsync
        );
    }

    /// <inheritdoc cref="IClientEndpointGrain.HandshakeAsync"/>
    public async Task<Handshake> HandshakeAsync()
    {
        var fingerprint = await FingerprintAsync().ConfigureAwait(false);
        var layout = Node.Layout;
        return Handshake.Of(
            Name,
            In(fingerprint, layout),
            layout,
            membership?.Addresses.TryGetValue(Name, out var address) == true ? address.ToString() : null
        );
    }

    public NodeView Describe() =>
        new(Name, Answers: true, Node.NotVotingReason, Node.Incarnation, Node.StoreId) { DiskAlmostFull = host.AlmostFull };

    /// <summary>Null once the registers have stopped.</summary>
    public NodeView? DescribeIfRunning() => host.IsRunning ? Describe() : null;

    private static async Task<byte[]> AnswerAsync(PaxosNode node, AcceptorRequest request) =>
        BatchCodec.Encode(await node.ProcessAsync(request, goesOnBriefly: true).ConfigureAwait(false));

    /// <summary>Identity registers bind nodes to their stores, so a client must not write them.</summary>
    private static void RequireNoIdentity(AcceptorRequest request, RegisterKey? but = null)
    {
        foreach (var (key, message, _) in request.Messages)
            if (message is not Read && key != but && KeySpace.KindOfAny(key) == KeyKind.Identity)
                throw new ArgumentException(
                    $"'{request.From}' sends {message.GetType().Name} for register "
                        + $"'{key}', which only nodes write. Nothing of its batch was done."
                );
    }

    /// <summary>Adds the epoch. Votes count only in their own epoch, so a client of an earlier epoch must repeat the handshake.</summary>
    private static string In(string fingerprint, ClusterLayout layout) => layout.Epoch == 0 ? fingerprint : $"{fingerprint}@{layout.Epoch}";

    private static long EpochOf(string fingerprint) =>
        fingerprint.Split('@', 3) is [_, var number] && long.TryParse(number, out var epoch) ? epoch : 0;

    private ValueTask<string> FingerprintAsync() => _fingerprint is { } known ? new(known) : new(FindFingerprintAsync());

    /// <summary>All nodes of a cluster have the same fingerprint. A cluster that is set up anew has a different one.</summary>
    private async Task<string> FindFingerprintAsync()
    {
        var node = Node;
        var setup = await ClusterSetup.FindAsync(node, (key, own) => host.ProposeAnyAsync(key, own)).ConfigureAwait(false)
            ?? throw new SiloUnavailableException($"Node '{Name}' has no quorum, so it does not know which cluster it belongs to.");
        // The fingerprint must be the same in every epoch, so it uses the cluster's first layout.
        var first = new ClusterLayout(
            membership?.Identity.Nodes ?? node.Layout.Nodes,
            membership?.Configuration.Members?.FirstAcceptors ?? node.Layout.Quorums.Acceptors
        );
        return _fingerprint = ClusterIdentity.Of(setup.Id.ToString(), first).Fingerprint;
    }
}
