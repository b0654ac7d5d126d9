using Actors.ClusterClient.Relay;
using Actors.Infrastructure;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;
using Actors.Runtime;
using Microsoft.Extensions.Logging;

namespace Actors.ClusterClient;

/// <summary>A client as a proposer of one cluster: an engine for this cluster only, and the routes to its nodes.</summary>
internal sealed class ClusterProposer : ILogPeers, IDisposable
{
    /// <summary>No node could be reached.</summary>
    public static readonly Outcome Unreachable = new(OutcomeKind.NoQuorum, null, 0, 0);

    /// <summary>Another proposer has begun meanwhile.</summary>
    public static readonly Outcome Abandoned = new(OutcomeKind.Unknown, null, 0, 0);

    /// <summary>The pause before a client asks again after a call to a node has failed.</summary>
    public static readonly TimeSpan PauseAfterLoss = TimeSpan.FromMilliseconds(20);

    private static readonly TimeSpan MessageTimeout = TimeSpan.FromSeconds(1);

    private readonly Routes _routes;
    private readonly ProposerLoop _proposer;
    private readonly SharedDecisions _decided;
    private readonly EndpointWaits? _waits;
    private readonly RelayListener? _relayed;
    private readonly QuorumProbe _quorum;
    private readonly TimeProvider _time;
    private readonly string _name = ClientName.New();

    /// <summary>A node that is no acceptor of a slot learns of it only on request, so a follower that pauses would fall behind.</summary>
    private readonly bool _relayGathers;
    private volatile bool _isBroken;

    /// <param name="endpoint">The endpoint at which a node answered the handshake.</param>
    /// <param name="handshake">Its answer.</param>
    /// <param name="routes">Makes the endpoint of a route, by the route's number.</param>
    public ClusterProposer(
        ClientEndpoint endpoint,
        Handshake handshake,
        Func<long, ClientEndpoint> routes,
        TimeProvider time,
        ILogger logger
    )
    {
        (_waits, _time, _decided) = (endpoint.Waits, time, new SharedDecisions((key, winner) => _relayed?.OnDecided(key, winner)));
        if (_waits is not null)
        {
            var nodes = new RelayNodes(route => GreetAsync(routes(route), handshake.Fingerprint), time);
            _relayed = new RelayListener(nodes, _decided, LookAsync, End, time, logger);
        }
        var layout = handshake.ToLayout();
        (Cluster, Format, Nodes) = (Handshake.ClusterOf(handshake.Fingerprint), handshake.Format, layout.Nodes);
        _relayGathers = _relayed is not null && layout.AcceptorsOfAll is not null;
        // The name is never reused. So no other proposer shares a ballot with this client, and no incarnation must be stored.
        var ids = new ProposerIds(_name, incarnation: 1, Random.Shared);
        _proposer = new ProposerLoop(
            _name,
            () => new ProposerEngine(layout, ids, new ProposerOptions(), Random.Shared, _decided),
            (node, request, token) => _routes!.SendAsync(node, request, token),
            MessageTimeout,
            time,
            suspicion => _routes!.OnSuspicion(suspicion),
            // The routes remember what the failed engine suspected, so calls go on with the next proposer.
            _ => End()
        );
        _quorum = new(key => _proposer.ReadAsync(key, MessageTimeout, CancellationToken.None), time, logger);
        // Last, because it looks for nodes at once, and ends the proposer when a node has another fingerprint.
        _routes = new Routes(routes, layout, endpoint, handshake, time, Dispose);
    }

    /// <summary>The cluster, independent of its epoch. A call that ends with a change of the configuration can be repeated in
    /// the same cluster.</summary>
    public string Cluster { get; }

    /// <inheritdoc cref="ClusterLayout.Format"/>
    public int Format { get; }

    public IReadOnlyList<string> Nodes { get; }

    public bool IsNode => false;

    /// <summary>Whether a node shows the fingerprint of another cluster, or nodes contradict each other.</summary>
    public bool IsOver => _isBroken || _routes.IsOver;

    /// <summary>A known decision, which never changes in this cluster; null if there is none, or if the cluster may be gone. One that is
    /// set up anew gets another proposer.</summary>
    public Proposal? Find(RegisterKey key) => IsDoubted(key) ? null : _decided.Find(key);

    /// <summary>Proposes, or reads if there is no proposal.</summary>
    public Task<Outcome> CallAsync(
        RegisterKey key,
        Proposal? own,
        TimeSpan timeout,
        CancellationToken cancellationToken,
        SystemKey? slot = null
    ) =>
        IsDoubted(key) && _decided.Find(key) is { } known ? RecallAsync(known, timeout, cancellationToken)
        : own is null ? _proposer.ReadAsync(key, timeout, cancellationToken)
        : _proposer.ProposeAsync(key, own, timeout, cancellationToken, slot);

    /// <summary>Completes with the winner as soon as there is one.</summary>
    public Task<Proposal> WaitAsync(RegisterKey key, CancellationToken cancellationToken)
    {
        if (IsDoubted(key) && _decided.Find(key) is { } known)
            return RecallAsync(known, cancellationToken);
        // A register that is decided already must not wait for a node that has just failed. A follower's next slot hardly ever is.
        if (!SlotKey.TryParse(key, out _))
            _proposer.ReadAsync(key, MessageTimeout, cancellationToken).Ignore();
        return _relayed!.WaitAsync(key, cancellationToken);
    }

    /// <inheritdoc cref="ILogRegisters.IsRelayed"/>
    public bool IsRelayed(SlotKey slot) => _relayed?.IsRelayed(slot) == true;

    /// <inheritdoc cref="ILogRegisters.HasArrived"/>
    public bool HasArrived(SlotKey slot) => _decided.Knows(slot.Key);

    /// <inheritdoc cref="ILogRegisters.GatherAsync"/>
    public Task GatherAsync(CancellationToken cancellationToken) =>
        _relayGathers ? _relayed!.GatherAsync(cancellationToken) : Task.CompletedTask;

    /// <summary>Makes all nodes forget the slots of a log below one, with the next messages to them.</summary>
    public void Trim(SlotKey below) => _proposer.Trim(below);

    /// <inheritdoc cref="ProposerEngine.TrimRecent"/>
    public void TrimRecent(SlotKey below, int slots) => _proposer.TrimRecent(below, slots);

    /// <inheritdoc cref="ProposerEngine.ReadLast"/>
    public Task<Outcome> ReadLastAsync(SlotKey log, TimeSpan timeout, CancellationToken cancellationToken) =>
        _proposer.ReadLastAsync(log, timeout, cancellationToken);

    public bool Reaches(string node) => _routes.ConnectionTo(node) is not null;

    public async Task<DecidedSlots?> AppendAsync(string node, ForwardedEntries entries)
    {
        if (_routes.ConnectionTo(node) is not { } direct)
            return null;
        var decided = await direct.AppendAsync(entries with { LatestFormat = FormatRange.Present.Max }).ConfigureAwait(false);
        // Readers of the log in this process would fetch the slots again.
        for (var i = 0; i < decided?.Winners.Length; i++)
            _decided.Add(new SlotKey(entries.Log, decided.First + i).Key, decided.Winners[i]);
        return decided;
    }

    /// <summary>Ends all calls with <see cref="NodeStoppedException"/>.</summary>
    public void Dispose()
    {
        _proposer.Dispose();
        _relayed?.Stop(() => new NodeStoppedException(_name));
        _routes?.Dispose();
    }

    private static async Task<RelayNode?> GreetAsync(ClientEndpoint endpoint, string fingerprint) =>
        await endpoint.HandshakeAsync().ConfigureAwait(false) is var handshake
        && handshake.Fingerprint == fingerprint
        && handshake.IsOfMember()
            ? new RelayNode(handshake.Node, request => endpoint.Waits!.RelayAsync(fingerprint, request))
            : null;

    /// <summary>Whether a known decision needs an answer of a node first: an idle client would otherwise never learn that its cluster is
    /// gone. A log needs none, because its end is never known.</summary>
    private bool IsDoubted(RegisterKey key) => !_routes.IsHeard && KeySpace.KindOfAny(key) == KeyKind.Free;

    private async Task<Outcome> RecallAsync(Proposal known, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var began = _time.GetTimestamp();
        var probe = await _proposer.ReadAsync(QuorumProbe.Key, timeout, cancellationToken).ConfigureAwait(false);
        return _routes.HeardAt >= began ? new Outcome(OutcomeKind.Decided, known, 0, 0)
            : probe.Kind == OutcomeKind.NoQuorum ? probe
            : Abandoned;
    }

    private async Task<Proposal> RecallAsync(Proposal known, CancellationToken cancellationToken)
    {
        while ((await RecallAsync(known, MessageTimeout, cancellationToken).ConfigureAwait(false)).Proposal is null)
            await Task.Delay(PauseAfterLoss, _time, cancellationToken).ConfigureAwait(false);
        return known;
    }

    private void End()
    {
        _isBroken = true;
        Dispose();
    }

    /// <summary>Waits without a relay: reads the register now and then, and also waits at a node, which its acceptors tell at
    /// once.</summary>
    private async Task<Proposal> LookAsync(RegisterKey key, CancellationToken cancellationToken)
    {
        var winner = await WaitRace
            .RunAsync(ended => _proposer.WaitAsync(key, ended), AskNodeAsync, PauseAfterLoss, _time, cancellationToken)
            .ConfigureAwait(false);
        _decided.Add(key, winner);
        return winner;

        async Task<Proposal?> AskNodeAsync(CancellationToken ended)
        {
            await _quorum.WaitAsync(ended).ConfigureAwait(false);
            return await _waits!.WaitAsync(key, ended).ConfigureAwait(false);
        }
    }
}
