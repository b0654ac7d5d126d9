using Actors.ClusterClient.Direct;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Proposing;
using Actors.Runtime;

namespace Actors.ClusterClient;

/// <summary>A client's routes to the nodes. Orleans chooses the gateway of a route, so the client tries routes until it has one to each
/// node. It reaches the other nodes through a node that forwards the batch. While there is a direct connection to a node, batches take
/// that.</summary>
internal sealed class Routes : IDisposable
{
    /// <summary>Orleans distinguishes this many routes by default. Beyond it, routes repeat.</summary>
    public const int Max = 8192;

    private static readonly TimeSpan HandshakeMax = TimeSpan.FromMilliseconds(500),
        PauseMin = TimeSpan.FromMilliseconds(200),
        PauseMax = TimeSpan.FromMinutes(1);

    /// <summary>How long an answer shows that the cluster exists: no cluster is set up anew so soon. A connection that is still open shows
    /// it for longer, but it also looks open after its machine is lost.</summary>
    private static readonly TimeSpan HeardFor = TimeSpan.FromSeconds(1),
        ConnectedFor = TimeSpan.FromSeconds(30);

    private readonly Lock _lock = new();
    private readonly Func<long, ClientEndpoint> _routes;
    private readonly ClusterLayout _layout;
    private readonly string _fingerprint;
    private readonly TimeProvider _time;
    private readonly Action _onOver;
    private readonly SilentPeers _silent;

    /// <summary>The route on which each node answered the handshake; null if none is known.</summary>
    private readonly Route?[] _own;

    /// <summary>The route by which each node is reached at present: its own, or that of another node.</summary>
    private readonly Route[] _used;

    /// <summary>The direct link to each node; null if none is known.</summary>
    private readonly DirectLink?[] _direct;

    private TimeSpan _pause = PauseMin;
    private long _searchedAt;
    private Task _search = Task.CompletedTask;
    private int _tried;
    private bool _isDisposed;
    private volatile bool _isOver;
    private long _heardAt;
    private volatile DirectConnection? _heardOver;

    /// <param name="routes">Makes the endpoint of a route, by the route's number.</param>
    /// <param name="layout">The nodes.</param>
    /// <param name="endpoint">The endpoint at which a node answered the handshake.</param>
    /// <param name="handshake">Its answer.</param>
    /// <param name="onOver">Called when a node is of another cluster, or in a later epoch.</param>
    public Routes(
        Func<long, ClientEndpoint> routes,
        ClusterLayout layout,
        ClientEndpoint endpoint,
        Handshake handshake,
        TimeProvider time,
        Action onOver
    )
    {
        (_routes, _layout, _fingerprint, _time, _onOver) = (routes, layout, handshake.Fingerprint, time, onOver);
        (_heardAt, _silent) = (time.GetTimestamp(), new(time));
        var first = new Route(endpoint, handshake.Node);
        _own = new Route?[layout.Nodes.Count];
        _used = [.. layout.Nodes.Select(_ => first)];
        _direct = new DirectLink?[layout.Nodes.Count];
        _own[layout.IndexOf(first.Node)] = first;
        Link(endpoint, handshake);
        Search(afterPause: false);
    }

    /// <summary>Whether a node is of another cluster, or in a later epoch.</summary>
    public bool IsOver => _isOver;

    /// <summary>When a node of this cluster has last answered.</summary>
    public long HeardAt => Volatile.Read(ref _heardAt);

    /// <summary>Whether that was so recently that no other cluster can have taken its place.</summary>
    public bool IsHeard => _time.GetElapsedTime(HeardAt) < (_heardOver is { HasEnded: false } ? ConnectedFor : HeardFor);

    /// <summary>The open direct connection to a node; null if there is none.</summary>
    public DirectConnection? ConnectionTo(string node)
    {
        if (!_layout.Nodes.Contains(node))
            return null;
        var connection = Volatile.Read(ref _direct[_layout.IndexOf(node)])?.Connection;
        // A client that only forwards sends no batch, and would never find a node that has moved.
        if (connection is null && (_own[_layout.IndexOf(node)] is null || LacksLink(_layout.IndexOf(node))))
            Search(afterPause: true);
        return connection;
    }

    public async Task<AcceptorAnswer> SendAsync(int node, AcceptorRequest request, CancellationToken cancellationToken)
    {
        var batch = BatchCodec.Encode(request, _layout, BatchCodec.ConfirmedFrom);
        var direct = Volatile.Read(ref _direct[node])?.Connection;
        var answer = direct is not null
            ? await direct.ProcessAsync(batch, cancellationToken).ConfigureAwait(false)
            : await CallAsync(node, batch, cancellationToken).ConfigureAwait(false);
        if (answer is null)
        {
            End();
            throw new InvalidOperationException($"'{_layout.Nodes[node]}' belongs to another cluster or epoch now.");
        }
        _heardOver = direct;
        Volatile.Write(ref _heardAt, _time.GetTimestamp());
        return answer;
    }

    private async Task<AcceptorAnswer?> CallAsync(int node, byte[] batch, CancellationToken cancellationToken)
    {
        Route? route = null;
        try
        {
            // Waits no longer than the batch may take, because Orleans would wait for 30 s before it reports a silent route.
            var answer = await _silent.CallAsync(_layout.Nodes[node], Send, cancellationToken).ConfigureAwait(false);
            if (answer.Forwarded)
                Doubt(node, route!);
            else if (LacksLink(node))
                Search(afterPause: true);
            return answer.Batch is null ? null : BatchCodec.DecodeAnswer(answer.Batch);
        }
        catch (Exception) when (route is not null)
        {
            Avoid(node, route);
            throw;
        }

        Task<BatchAnswer> Send() =>
            (route = Volatile.Read(ref _used[node])).Endpoint.ProcessAsync(_fingerprint, _layout.Nodes[node], batch);
    }

    public void Dispose()
    {
        lock (_lock)
            _isDisposed = true;
        foreach (var link in _direct)
            link?.Dispose();
    }

    /// <summary>See <see cref="Suspicion"/>. A silent node may be up, but behind a gateway that is down.</summary>
    public void OnSuspicion(Suspicion suspicion)
    {
        if (suspicion.Suspected && _layout.IndexOf(suspicion.Node) is var node)
            Avoid(node, Volatile.Read(ref _used[node]));
    }

    /// <summary>Notes that the route takes a detour: it has always been another node's, or leads to another one now.</summary>
    private void Doubt(int node, Route route)
    {
        lock (_lock)
        {
            if (_own[node] == route)
                _own[node] = null;
        }
        Search(afterPause: true);
    }

    /// <summary>Switches a node to the next known route.</summary>
    private void Avoid(int node, Route route)
    {
        lock (_lock)
        {
            if (_used[node] != route)
                return;
            var from = _layout.IndexOf(route.Node);
            for (var i = 1; i < _own.Length; i++)
            {
                if (_own[(from + i) % _own.Length] is not { } other)
                    continue;
                Volatile.Write(ref _used[node], other);
                return;
            }
        }
        Search(afterPause: true);
    }

    /// <summary>Looks for the nodes that have no route of their own, or are not reached by it, or to which there is no direct connection: a
    /// node may be somewhere else now. Tries the old route of each, and some new ones.</summary>
    private void Search(bool afterPause)
    {
        lock (_lock)
        {
            if (!_search.IsCompleted || (afterPause && _time.GetElapsedTime(_searchedAt) < _pause))
                return;
            _search = SearchAsync();
        }
    }

    private async Task SearchAsync()
    {
        await Detached.FromCaller();
        var missing = Enumerable.Range(0, _own.Length).Where(IsMissing).ToList();
        var known = missing.Select(node => _own[node]).OfType<Route>().Select(route => route.Endpoint);
        var fresh = Enumerable.Range(0, 2 * missing.Count).Select(_ => _routes(_tried++ % Max));
        // A late handshake still counts.
        await Task.WhenAll([.. known.Concat(fresh).Select(HandshakeAsync)])
            .WaitAsync(HandshakeMax, _time)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        lock (_lock)
        {
            _searchedAt = _time.GetTimestamp();
            var isFound = !missing.Exists(IsMissing);
            _pause =
                isFound ? PauseMin
                : _pause * 2 < PauseMax ? _pause * 2
                : PauseMax;
        }
    }

    private void End()
    {
        _isOver = true;
        _onOver();
    }

    private async Task HandshakeAsync(ClientEndpoint endpoint)
    {
        try
        {
            Learn(endpoint, await endpoint.HandshakeAsync().ConfigureAwait(false));
        }
        catch (Exception)
        {
            // The route leads nowhere at present.
        }
    }

    private bool IsMissing(int node) => _own[node] is not { } route || _used[node] != route || LacksLink(node);

    private bool LacksLink(int node) => _own[node]?.Endpoint.LinkTo is not null && _direct[node] is not { IsOpen: true };

    private void Link(ClientEndpoint endpoint, Handshake handshake)
    {
        ref var link = ref _direct[_layout.IndexOf(handshake.Node)];
        if (endpoint.LinkTo is null || link?.Address.ToString() == handshake.Direct)
            return;
        link?.Dispose();
        Volatile.Write(ref link, endpoint.LinkTo(handshake));
    }

    /// <summary>A removed node hears of later epochs only after seconds, and one that is cut off not at all. It would end each new proposer
    /// before that has decided anything.</summary>
    private bool IsBehind(Handshake node) =>
        node.Epoch < _layout.Epoch && Handshake.ClusterOf(node.Fingerprint) == Handshake.ClusterOf(_fingerprint);

    private void Learn(ClientEndpoint endpoint, Handshake handshake)
    {
        lock (_lock)
        {
            if (_isDisposed || IsBehind(handshake))
                return;
            if (handshake.Fingerprint != _fingerprint)
                End();
            if (_isOver || !handshake.IsOfMember())
                return;
            Link(endpoint, handshake);
            _silent.OnHeard(handshake.Node);
            var index = _layout.IndexOf(handshake.Node);
            if (_used[index] == _own[index])
                return;
            _own[index] = new Route(endpoint, handshake.Node);
            Volatile.Write(ref _used[index], _own[index]!);
        }
    }
}
