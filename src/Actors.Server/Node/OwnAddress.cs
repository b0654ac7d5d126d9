using System.Net;
using System.Net.Sockets;
using Actors.ClusterClient.Direct;
using Actors.Runtime;
using Actors.Server.Calls;
using Actors.Server.Clustering;
using Actors.Server.Clustering.Hosting;
using Actors.Server.Membership;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Node;

/// <summary>
/// The address of this node's host in the node list. It is resolved once for each start, and all ports, checks and messages use it,
/// because a name may have several addresses and their order may change. The names of other nodes are resolved for each connection,
/// because nodes move.
/// </summary>
/// <param name="node">The node's name.</param>
/// <param name="options">Valid options.</param>
/// <param name="logger">Logs the wait for an address.</param>
/// <param name="resolver">Looks up the host.</param>
/// <param name="stopping">Cancelled when the process is to stop.</param>
internal sealed partial class OwnAddress(
    string node,
    WriteOnceClusteringOptions options,
    ILogger logger,
    TimeProvider time,
    HostResolver resolver,
    CancellationToken stopping = default
) : IDisposable
{
    public const string LoopbackRemedy =
        "Give the node an address that the other nodes reach, and restart it: remove its host name from the loopback lines of /etc/hosts, "
        + "or list the node by its IP address.";

    private static readonly TimeSpan AskInterval = TimeSpan.FromSeconds(1),
        PeerLookupMax = TimeSpan.FromSeconds(2);

    private readonly CancellationTokenSource _stopping = CancellationTokenSource.CreateLinkedTokenSource(stopping);
    private readonly WaitLog _waits = new($"Node {node}", logger, time);
    private readonly Lock _lock = new();
    private Task<IPAddress>? _found;

    /// <summary>What the resolution waits for; null if it does not wait.</summary>
    public string? WaitsBecause => _waits.Because;

    /// <summary>The finding of <see cref="CheckLoopbackAsync"/>; null if there is none.</summary>
    public string? LoopbackProblem { get; private set; }

    /// <summary>The address by which the other silos know this one. Blocks until the host has an address, because Orleans asks
    /// for the address while it constructs the silo.</summary>
    /// <inheritdoc cref="FindAsync" path="/exception"/>
    public IPAddress Value => FindAsync(CancellationToken.None).GetAwaiter().GetResult();

    /// <summary>The address that all ports of the node listen on.</summary>
    /// <inheritdoc cref="FindAsync" path="/exception"/>
    public IPAddress Listen => ListenAsync(CancellationToken.None).GetAwaiter().GetResult();

    /// <inheritdoc cref="Listen"/>
    public Task<IPAddress> ListenAsync(CancellationToken cancellationToken) =>
        options.ListenAddress is { } listen
            ? Task.FromResult(listen.Equals(IPAddress.IPv6Any) && !Socket.OSSupportsIPv6 ? IPAddress.Any : listen)
            : FindAsync(cancellationToken);

    /// <summary>Finds the address. A host may get its name after its processes have started, so this waits for the name.</summary>
    /// <exception cref="ClusteringException">The host has no address within the start timeout.</exception>
    public Task<IPAddress> FindAsync(CancellationToken cancellationToken)
    {
        lock (_lock)
            _found ??= Task.Run(ResolveAsync);
        return _found.WaitAsync(cancellationToken);
    }

    /// <summary>Finds out whether the node listens on loopback while another node is on another machine. A node that has voted still
    /// starts, because it serves its own callers. With <c>ListenAddress</c>, a proxy may forward to the node, so probes decide.</summary>
    /// <exception cref="ClusteringException">The node does so at its first start.</exception>
    public async Task CheckLoopbackAsync(bool isFirstStart, CancellationToken cancellationToken)
    {
        var own = await ListenAsync(cancellationToken);
        if (options.ListenAddress is not null || !IPAddress.IsLoopback(own))
            return;
        var lookups = await NodeCalls.AskAllAsync(
            options.Nodes.Keys.Where(peer => HostOf(peer) != HostOf(node)),
            (peer, token) => resolver.FindAsync(HostOf(peer), token),
            PeerLookupMax,
            time,
            cancellationToken
        );
        if (lookups.FirstOrDefault(peer => peer.Value?.Addresses is [_, ..] all && all.All(IsRemote)).Node is not { } remote)
            return;
        LoopbackProblem =
            $"Node {node} listens only on loopback, because its host '{HostOf(node)}' has the address {own} on its own machine. "
            + $"{remote} is on another machine, and cannot reach it.";
        if (isFirstStart)
            throw new ClusteringException($"{LoopbackProblem} {LoopbackRemedy} If a proxy forwards to the node, set ListenAddress.");
        LogLoopback(LoopbackProblem, LoopbackRemedy);
    }

    public void Dispose()
    {
        _stopping.Cancel();
        _stopping.Dispose();
    }

    /// <summary>Whether the system knows that an address is not its own. Sends nothing.</summary>
    private static bool IsRemote(IPAddress address)
    {
        if (IPAddress.IsLoopback(address))
            return false;
        try
        {
            using var socket = new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
            socket.Bind(new IPEndPoint(address, 0));
            return false;
        }
        catch (SocketException exception)
        {
            return exception.SocketErrorCode == SocketError.AddressNotAvailable;
        }
    }

    private string HostOf(string name) => NodeAddress.Parse(options.Nodes[name]).Host;

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Problem} {Remedy}")]
    private partial void LogLoopback(string problem, string remedy);

    private async Task<IPAddress> ResolveAsync()
    {
        await Detached.FromCaller();
        var host = HostOf(node);
        if (IPAddress.TryParse(host, out var address))
            return address;
        var began = time.GetTimestamp();
        var token = _stopping.Token;
        while (true)
        {
            var lookup = await resolver.FindAsync(host, token);
            if (lookup.Preferred is { } found)
            {
                _waits.End();
                return found;
            }
            var reason = $"waits until its own host '{host}' has an address ({lookup.Problem}).";
            if (options.StartTimeout > TimeSpan.Zero && time.GetElapsedTime(began) >= options.StartTimeout)
                throw new ClusteringException(
                    $"Node {node} {reason} It has waited for {options.StartTimeout.TotalSeconds:0.#} s. Correct the host of '{node}' in "
                        + "the list of nodes, or make the name known to this machine."
                );
            _waits.Wait(reason);
            await Task.Delay(AskInterval, time, token);
        }
    }
}
