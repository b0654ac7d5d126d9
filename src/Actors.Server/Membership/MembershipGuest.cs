using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Net;
using Actors.ClusterClient;
using Actors.ClusterClient.Direct;
using Actors.ClusterClient.Tls;
using Actors.Protocol.Node.Identity;
using Actors.Runtime;
using Actors.Server.Clustering;
using Actors.Server.Clustering.Hosting;
using Actors.Server.Transport;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Membership;

/// <summary>
/// The membership for a guest, a silo that is not a node. It has no store. It reads and changes the membership table as a proposer of its
/// own, as a client does with registers, but over the transport of the nodes, because grain calls need the membership first.
/// </summary>
internal sealed partial class MembershipGuest : ISiloMembership, IAsyncDisposable
{
    private static readonly TimeSpan AskInterval = TimeSpan.FromMilliseconds(100),
        FetchInterval = TimeSpan.FromSeconds(1);

    private readonly WriteOnceClusteringOptions _options;
    private readonly ILogger<MembershipGuest> _logger;
    private readonly TimeProvider _time;
    private readonly WaitLog _waits;
    private readonly string _greet;
    private readonly HostResolver _resolver;
    private readonly NodeClient _client;
    private readonly ClusterProposers _proposers;
    private readonly RetryingRegisters _registers;
    private readonly HeartbeatExchange _exchange;
    private readonly ConcurrentDictionary<string, string> _silent = new();
    private readonly CancellationTokenSource _stopping = new();
    private readonly Lock _lock = new();
    private ImmutableSortedDictionary<string, NodeAddress> _addresses;
    private volatile string? _fingerprint;
    private Handshake? _latest;
    private Task? _started;
    private Task _fetching = Task.CompletedTask;
    private volatile bool _beats;

    /// <param name="name">The name of the silo. No node has it.</param>
    /// <param name="clusterId">The cluster's id.</param>
    /// <param name="options">Valid options, with at least one node.</param>
    /// <param name="logger">Logs what the start waits for.</param>
    /// <param name="resolver">Resolves the host names of the nodes.</param>
    /// <param name="certificates">Those of this process; null without TLS.</param>
    public MembershipGuest(
        string name,
        string clusterId,
        WriteOnceClusteringOptions options,
        ILogger<MembershipGuest> logger,
        TimeProvider time,
        HostResolver resolver,
        ClusterCertificates? certificates = null
    )
    {
        (Name, _options, _logger, _time, _resolver) = (name, options, logger, time, resolver);
        _waits = new WaitLog($"Guest {name}", logger, time);
        _greet = $"{Wire.Greet}?cluster={Uri.EscapeDataString(clusterId)}&silo={Uri.EscapeDataString(name)}";
        _addresses = options.Nodes.ToImmutableSortedDictionary(node => node.Key, node => NodeAddress.Parse(node.Value));
        _client = new NodeClient(options.ConnectTimeout, certificates, byName: true, resolver);
        _proposers = new ClusterProposers(RouteOf, time, logger);
        _registers = new RetryingRegisters(
            (key, own, token) => _proposers.CallAsync(key, own, options.OperationTimeout, token),
            _ => Task.CompletedTask,
            () => _silent.Where(node => _addresses.ContainsKey(node.Key)).Select(node => $"{node.Key} ({node.Value})").Order(),
            options.OperationTimeout,
            time
        );
        Versions = VersionsOf(clusterId);
        Heartbeats = new Heartbeats(time);
        _exchange = new HeartbeatExchange(() => _addresses.Keys, BeatAsync, Heartbeats, options.MessageTimeout, time);
    }

    /// <inheritdoc/>
    public string Name { get; }

    /// <inheritdoc/>
    public TableVersions Versions { get; }

    /// <inheritdoc/>
    public Heartbeats Heartbeats { get; }

    /// <inheritdoc/>
    public string? WaitsBecause => _waits.Because;

    /// <inheritdoc/>
    public IReadOnlyDictionary<string, NodeAddress> Addresses => _addresses;

    /// <inheritdoc/>
    public bool AwaitsBackup => false;

    /// <summary>Waits until a node greets this silo, and reads the table. Call it once.</summary>
    /// <exception cref="ClusteringException">The silo is configured for another cluster than the nodes.</exception>
    public Task StartAsync(CancellationToken cancellationToken) => _started = RunAsync(cancellationToken);

    /// <inheritdoc/>
    public TableVersions VersionsOf(string clusterId) => new(clusterId, _registers);

    /// <inheritdoc/>
    public Task BeatAsync(SiloAddress silo, CancellationToken cancellationToken)
    {
        _beats = true;
        Heartbeats.Note(silo, TimeSpan.Zero);
        return _exchange.RunAsync(cancellationToken);
    }

    /// <inheritdoc/>
    public int SiloGenerationAt(IPEndPoint endpoint) =>
        Math.Max(SiloGeneration.Of(_time.GetUtcNow()), checked((Versions.Known.LatestGeneration(endpoint) ?? 0) + 1));

    /// <summary>Checks the silo's address, which was made before the table was known. Call it before the silo joins.</summary>
    /// <exception cref="ClusteringException">The table has a later silo at this address.</exception>
    public void RequireLatest(SiloAddress silo)
    {
        if (Versions.Known.LatestGeneration(silo.Endpoint) is { } latest && latest >= silo.Generation)
            throw new ClusteringException(
                $"The table has a later silo at {silo.Endpoint} than {silo}: it started within the same second, or a clock was "
                    + "ahead. Start the process again; if this remains, give it another port."
            );
    }

    /// <inheritdoc/>
    public void Abandon() => Versions.Abandon();

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        if (_started is { } started)
            await started.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _fetching.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _proposers.Current?.Dispose();
        _client.Dispose();
    }

    private async Task RunAsync(CancellationToken cancellationToken)
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(_stopping.Token, cancellationToken);
        await MeetAsync(either.Token);
        Heartbeats.Meet(await ReadTableAsync(either.Token));
        await _exchange.RunAsync(either.Token);
        _fetching = FetchHeartbeatsAsync();
    }

    /// <summary>A guest learns heartbeats only with its own, which begin after its join. But Orleans announces the join only to silos with
    /// a recent heartbeat, and the others would refuse the guest's grains until they read the table.</summary>
    private async Task FetchHeartbeatsAsync()
    {
        while (!_beats)
        {
            await Task.Delay(FetchInterval, _time, _stopping.Token);
            await _exchange.RunAsync(_stopping.Token);
        }
    }

    /// <summary>A node that greets may have lost its quorum since. <see cref="MembershipWait"/> limits the wait for it.</summary>
    private async Task<MemberTable> ReadTableAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                var table = await Versions.LatestAsync(cancellationToken);
                _waits.End();
                return table;
            }
            catch (ClusteringException exception)
            {
                _waits.Wait($"waits for the membership table: {exception.Message}");
            }
            await Task.Delay(AskInterval, _time, cancellationToken);
        }
    }

    /// <summary>Waits until a node greets this silo. A node does so once it knows its cluster, that is, after a
    /// quorum has answered.</summary>
    private async Task MeetAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            var problems = await Task.WhenAll(_options.Nodes.Keys.Select(node => TryGreetAsync(node, cancellationToken)));
            if (problems.Contains(null))
            {
                _waits.End();
                return;
            }
            _waits.Wait($"waits for a node to accept it as a guest: {string.Join("; ", problems)}.");
            await Task.Delay(AskInterval, _time, cancellationToken);
        }
    }

    /// <returns>Why the node has not greeted this silo; null if it has.</returns>
    /// <exception cref="ClusteringException">The node will never greet this silo, or this build does not read the format of the
    /// cluster.</exception>
    private async Task<string?> TryGreetAsync(string node, CancellationToken cancellationToken)
    {
        try
        {
            var handshake = await GreetAsync(node).WaitForAnswerAsync(_options.MessageTimeout, _time, cancellationToken);
            return FormatRange.Present.Refusal(handshake.Format) is { } refusal ? throw new ClusteringException(refusal) : null;
        }
        catch (HttpRequestException exception) when (exception.StatusCode == HttpStatusCode.Conflict)
        {
            throw new ClusteringException($"Node '{node}' does not take silo '{Name}' as a guest. {exception.Message}", exception);
        }
        catch (TimeoutException)
        {
            return $"{node}: {_resolver.TimeoutOf(NodeAddress.Parse(_options.Nodes[node]))}";
        }
        catch (Exception exception) when (!cancellationToken.IsCancellationRequested && exception is not ClusteringException)
        {
            return $"{node}: {exception.Message}";
        }
    }

    /// <summary>Makes the endpoint of a route. Each route reaches all nodes; its number determines the node that
    /// answers the handshake.</summary>
    private ClientEndpoint RouteOf(long number)
    {
        var nodes = _addresses;
        var node = nodes.Keys.ElementAt((int)(number % nodes.Count));
        return new ClientEndpoint(() => GreetAsync(node), ProcessAsync);
    }

    /// <exception cref="HttpRequestException">The node did not answer, or refused.</exception>
    private async Task<Handshake> GreetAsync(string node)
    {
        var greeting = await _client.GetAsync(AddressOf(node), node, _greet, WireJson.Default.GuestGreeting, _stopping.Token);
        var handshake = greeting.Handshake;
        lock (_lock)
        {
            if (_fingerprint is { } known && Handshake.ClusterOf(known) != Handshake.ClusterOf(handshake.Fingerprint))
            {
                // All silos that this one knows are gone, and a change of their table would be wrong in the new cluster.
                LogIsOver(Name, node);
                Versions.End();
                throw new InvalidOperationException($"Node '{node}' belongs to a cluster that was recreated.");
            }
            _fingerprint = handshake.Fingerprint;
            if (handshake.Epoch >= (_latest?.Epoch ?? 0))
                Follow(greeting);
        }
        return handshake;
    }

    /// <summary>Adds nodes that the options do not name. Forgets removed ones, whose names may come back at other addresses.</summary>
    private void Follow(GuestGreeting greeting)
    {
        var nodes = greeting.Handshake.Nodes;
        var added = greeting.Addresses.Where(node => nodes.Contains(node.Key) && !_addresses.ContainsKey(node.Key));
        _addresses = _addresses
            .RemoveRange(_latest?.Nodes.Except(nodes) ?? [])
            .AddRange(added.Select(node => KeyValuePair.Create(node.Key, NodeAddress.Parse(node.Value))));
        _latest = greeting.Handshake;
    }

    private async Task<BatchAnswer> ProcessAsync(string fingerprint, string to, byte[] batch)
    {
        try
        {
            var answer = await _client.PostAsync(AddressOf(to), to, fingerprint, Wire.Acceptors, batch, _stopping.Token);
            _silent.TryRemove(to, out _);
            return new BatchAnswer(answer, Forwarded: false);
        }
        catch (HttpRequestException exception) when (exception.StatusCode == HttpStatusCode.Conflict)
        {
            return default;
        }
        catch (HttpRequestException exception)
        {
            _silent[to] = Silence.ReasonOf(exception);
            throw;
        }
    }

    private NodeAddress AddressOf(string node) =>
        _addresses.TryGetValue(node, out var address) ? address : throw new HttpRequestException($"'{node}' is not a node of the cluster.");

    private Task<byte[]> BeatAsync(string node, byte[] beats, CancellationToken cancellationToken) =>
        _client.PostAsync(AddressOf(node), node, _fingerprint!, Wire.Alive, beats, cancellationToken);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "The cluster of guest {Guest} no longer exists: node {Node} belongs to a cluster that was recreated. Restart the guest."
    )]
    private partial void LogIsOver(string guest, string node);
}
