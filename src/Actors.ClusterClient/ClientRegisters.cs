using Actors.ClusterClient.Direct;
using Actors.ClusterClient.Tls;
using Actors.Infrastructure;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Admitting;
using Actors.Protocol.Node.Listing;
using Actors.Protocol.Register;
using Actors.Runtime;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.ClusterClient;

/// <summary>The registers for an Orleans client. The client is a proposer of its own: it sends its proposals to the acceptors of all nodes
/// itself. So an uncontended decision takes one round trip, and does not depend on one node that could be slow or down.</summary>
/// <remarks>Calls made at the same time travel together. The client remembers decided registers, because decisions never change. If
/// its cluster is restored or set up anew, it forgets them. If it has used a log, a map or a lock before, all of these throw
/// <see cref="InvalidOperationException"/> from then on, and held locks are lost: start the process again.</remarks>
public sealed class ClientRegisters : ILogRegisters, IClusterInspector, IDisposable
{
    private static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(15),
        AskMax = TimeSpan.FromSeconds(3);

    private readonly IGrainFactory _client;
    private readonly TimeSpan _timeout;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly ClusterProposers _proposers;
    private readonly ClusterRoom _room;
    private readonly RegisterAdmission _admission;
    private readonly FirstRoutes _first = new();

    /// <param name="client">A connected client, or a silo's grain factory.</param>
    /// <param name="timeout">How long a call may take, at most a day. Default: 15 s.</param>
    /// <param name="timeProvider">The clock. Default: the system's.</param>
    public ClientRegisters(IGrainFactory client, TimeSpan? timeout = null, TimeProvider? timeProvider = null)
        : this(client, new CallTime(timeout ?? DefaultTimeout, IsDefault: timeout is null || timeout == DefaultTimeout), timeProvider) { }

    /// <summary>For a guest, whose default timeout is that of a node.</summary>
    internal ClientRegisters(IGrainFactory client, CallTime timeout, TimeProvider? timeProvider)
    {
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(timeout.Timeout, TimeSpan.Zero, nameof(timeout));
        ArgumentOutOfRangeException.ThrowIfGreaterThan(timeout.Timeout, TimeSpan.FromDays(1), nameof(timeout));
        (_client, _timeout, _time) = (client, timeout.Timeout, timeProvider ?? TimeProvider.System);
        Func<Handshake, DirectLink?>? linkTo = client is IClusterClient { ServiceProvider: var services }
            ? node => LinkTo(node, services)
            : null;
        _logger = (client as IClusterClient)?.ServiceProvider.GetService<ILogger<ClientRegisters>>()
            ?? NullLogger<ClientRegisters>.Instance;
        _proposers = new ClusterProposers(route => ClientEndpoint.Of(client, route, linkTo), _time, _logger);
        _room = new ClusterRoom(() => GetNodesAsync().WaitAsync(AskMax, _time), _time);
        Gate = new AdmissionGate(_time);
        _admission = new(
            Gate,
            timeout,
            (key, own, left, token) => _proposers.CallAsync(key, own, left, token),
            key => _proposers.Current?.Find(key) is not null
        );
    }

    /// <summary>Admits the calls of the application.</summary>
    internal AdmissionGate Gate { get; }

    AdmissionGate ILogRegisters.Gate => Gate;

    ILogPeers? ILogRegisters.Peers => _proposers.OfLogs;

    int ILogRegisters.Format => _proposers.Format;

    RunningMachines ILogRegisters.Machines { get; } = new();

    ILogger ILogRegisters.Logger => _logger;

    ValueTask<string?> ILogRegisters.WhyNoRoomAsync() => _room.WhyNotAsync(isLikely: false);

    CancellationToken ILogRegisters.Ended => _proposers.Ended;

    bool ILogRegisters.IsRelayed(SlotKey slot) => _proposers.Current?.IsRelayed(slot) == true;

    bool ILogRegisters.HasArrived(SlotKey slot) => _proposers.Current?.HasArrived(slot) == true;

    Task ILogRegisters.GatherAsync(CancellationToken cancellationToken) =>
        _proposers.Current?.GatherAsync(cancellationToken) ?? Task.CompletedTask;

    /// <inheritdoc/>
    public Task<Outcome> ProposeAsync(RegisterKey key, Proposal proposal, CancellationToken cancellationToken = default)
    {
        KeySpace.RequireWritable(key);
        return ClusterRoom.ProposeAsync(this, key, () => _admission.CallAsync(key, proposal, cancellationToken), cancellationToken);
    }

    /// <inheritdoc/>
    public Task<Outcome> ProposeSystemAsync(SystemKey key, Proposal proposal, CancellationToken cancellationToken = default) =>
        _proposers.CallAsync(key.Key, proposal, _timeout, cancellationToken, key);

    /// <inheritdoc/>
    public Task<Outcome> ReadAsync(RegisterKey key, CancellationToken cancellationToken = default) =>
        IsOfNodes(key)
            ? AskAsync(
                _ => SystemCalls.CallAsync(_client.GetGrain<IWriteOnceGrain>(key.Value), grain => grain.ReadAsync()),
                cancellationToken
            )
            : _admission.CallAsync(key, null, cancellationToken);

    /// <inheritdoc/>
    public async Task<Proposal> WaitAsync(RegisterKey key, CancellationToken cancellationToken = default)
    {
        while (true)
        {
            if (await _proposers.GetAsync(key, cancellationToken).ConfigureAwait(false) is not { } proposer)
                continue;
            if (proposer.Find(key) is { } known)
                return known;
            try
            {
                return await proposer.WaitAsync(key, cancellationToken).ConfigureAwait(false);
            }
            catch (NodeStoppedException)
            {
                // Another proposer has begun.
            }
        }
    }

    /// <inheritdoc/>
    public Task<RegisterListPage> ListPageAsync(
        string prefix,
        string? after = null,
        int limit = 100,
        CancellationToken cancellationToken = default
    ) => RegisterListing.ReadAsync(this, prefix, after, limit, cancellationToken);

    async Task<StorePage> ILogRegisters.ReadRangeAsync(RangeRequest request, CancellationToken cancellationToken)
    {
        var asked = RangeCodec.Encode(request);
        try
        {
            return PageCodec.Decode(await AskAsync(node => node.ReadRangeAsync(asked), cancellationToken).ConfigureAwait(false));
        }
        catch (TimeoutException exception)
        {
            throw new NoQuorumException(exception.Message, inner: exception);
        }
    }

    /// <inheritdoc/>
    public Task<IReadOnlyList<AcceptorView>> GetAcceptorsAsync(RegisterKey key, CancellationToken cancellationToken = default) =>
        AskAsync(node => node.InspectAsync(key.Value), cancellationToken);

    /// <inheritdoc/>
    public Task<IReadOnlyList<NodeView>> GetNodesAsync(CancellationToken cancellationToken = default) =>
        AskAsync(node => node.NodesAsync(), cancellationToken);

    /// <inheritdoc/>
    public Task<int> TrimAsync(SlotKey below, CancellationToken cancellationToken = default)
    {
        return AskAsync(TrimAtAsync, cancellationToken);

        // The request carries no fingerprint, and in another cluster the same slots may be needed.
        async Task<int> TrimAtAsync(IClientEndpointGrain node)
        {
            _proposers.RequireLogsOf(await node.HandshakeAsync().ConfigureAwait(false));
            return await node.TrimAsync(below.Log, below.Slot).ConfigureAwait(false);
        }
    }

    /// <summary>Ends the connections of this client to the nodes. Calls under way end with an unknown outcome.</summary>
    public void Dispose() => _proposers.Dispose();

    /// <inheritdoc/>
    public void TrimSoon(SlotKey below) => _proposers.OfLogs?.Trim(below);

    bool ILogRegisters.AllowsPurges => true;

    bool ILogRegisters.ReadsLast => true;

    async Task<Outcome> ILogRegisters.ReadLastAsync(SlotKey log, CancellationToken cancellationToken)
    {
        try
        {
            var proposer = await _proposers.GetAsync(log.Key, cancellationToken).ConfigureAwait(false);
            return proposer is not null
                ? await proposer.ReadLastAsync(log, _timeout, cancellationToken).ConfigureAwait(false)
                : Outcome.NoLastSlot;
        }
        catch (NodeStoppedException)
        {
            // Another proposer has begun, and reads the slots.
            return Outcome.NoLastSlot;
        }
    }

    void ILogRegisters.TrimRecent(SlotKey below, int slots) => _proposers.OfLogs?.TrimRecent(below, slots);

    private DirectLink? LinkTo(Handshake node, IServiceProvider services) =>
        NodeAddress.TryParse(node.Direct, out var address)
            ? new DirectLink(
                address,
                new Greeting(node.Node, node.Fingerprint),
                services.FindCertificates(),
                _time,
                services.GetService<HostResolver>()
            )
            : null;

    /// <summary>Whether a node must read the register: to finish a decision, a reader must propose, and nodes accept no client's proposal
    /// for such a register.</summary>
    private static bool IsOfNodes(RegisterKey key) => KeySpace.KindOfAny(key) == KeyKind.Identity;

    /// <summary>Asks one node after the other, beginning with a random one.</summary>
    private async Task<TResult> AskAsync<TResult>(Func<IClientEndpointGrain, Task<TResult>> question, CancellationToken cancellationToken)
    {
        var started = _time.GetTimestamp();
        var route = _first.Any();
        while (_timeout - _time.GetElapsedTime(started) is var left && left > TimeSpan.Zero)
        {
            try
            {
                return await question(_client.GetGrain<IClientEndpointGrain>(route))
                    .WaitAsync(left < AskMax ? left : AskMax, _time, cancellationToken)
                    .ConfigureAwait(false);
            }
            catch (Exception exception) when (exception is not OperationCanceledException)
            {
                // Also if the node has answered with an error: it may be the only one that is cut off.
                route = _first.Leave(route);
                if (!ClusterProposers.IsLost(exception))
                    throw;
                await Task.Delay(ClusterProposer.PauseAfterLoss, _time, cancellationToken).ConfigureAwait(false);
            }
        }
        throw new TimeoutException(
            $"No node of the cluster answered this client within {_timeout.TotalSeconds:0.#} s. Check that the nodes run, and that this "
                + "machine reaches their gateways."
        );
    }
}
