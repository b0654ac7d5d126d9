using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Actors.ClusterClient.Tls;
using Actors.Runtime;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Actors.ClusterClient.Direct;

/// <summary>Resolves all host names of a silo, a client or the tool. Each connection begins with a lookup, because nodes move. While
/// lookups fail or lag, a connection goes to the last good address, if the same node still answers there.</summary>
/// <param name="time">The clock of the lookups.</param>
/// <param name="names">Null for the system's lookups.</param>
internal sealed class HostResolver(TimeProvider time, HostNames? names = null)
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(1);

    private readonly ConcurrentDictionary<string, HostLookups> _hosts = new(StringComparer.OrdinalIgnoreCase);
    private readonly ConcurrentDictionary<string, string> _identities = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>For callers without services.</summary>
    public static HostResolver Shared { get; } = new(TimeProvider.System);

    public static void Add(IServiceCollection services) =>
        services.TryAddSingleton(static services => new HostResolver(services.OwnClock(), services.GetService<HostNames>()));

    /// <summary>The present addresses of a host, never the last good ones. Throws only when it is cancelled.</summary>
    public Task<HostAddresses> FindAsync(string host, CancellationToken cancellationToken) =>
        IPAddress.TryParse(host, out var address)
            ? Task.FromResult(new HostAddresses([address]))
            : LookupsOf(host).FindAsync().WaitAsync(cancellationToken);

    /// <summary>Waits for the lookup of a node that has never answered. A caller that does not retry awaits this before its deadline
    /// begins. The connection reports a failed lookup.</summary>
    public Task PrepareAsync(NodeAddress node, CancellationToken cancellationToken) =>
        _identities.ContainsKey(node.ToString()) ? Task.CompletedTask : FindAsync(node.Host, cancellationToken);

    /// <summary>The reason for a call that has timed out.</summary>
    public string TimeoutOf(NodeAddress node) =>
        _hosts.GetValueOrDefault(node.Host) is { Lags: true } ? $"Timeout; the lookup of the name '{node.Host}' is pending" : "Timeout";

    /// <summary>Remembers which node has answered under a name. A refusal does not count, because it may be a stranger's.</summary>
    public void Note(Uri asked, HttpResponseMessage answer)
    {
        if (asked.HostNameType == UriHostNameType.Dns && answer.IsSuccessStatusCode && NodeIdentity.Of(answer) is { } identity)
            _identities[new NodeAddress(asked.IdnHost, asked.Port).ToString()] = identity;
    }

    /// <param name="node">Where the node listens.</param>
    /// <param name="certificates">Those of this process; null without TLS.</param>
    /// <param name="timeout">The limit for connecting to each address, without the lookup.</param>
    /// <param name="cancellationToken">Ends the wait, but not the lookup.</param>
    /// <exception cref="IOException">The name does not resolve, and the node is not at its last good address.</exception>
    /// <exception cref="SocketException">The connection was refused, or has timed out.</exception>
    public async Task<Socket> ConnectAsync(
        NodeAddress node,
        ClusterCertificates? certificates,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        if (IPAddress.TryParse(node.Host, out var address))
            return await OpenAsync(address, node.Port, timeout, cancellationToken).ConfigureAwait(false);
        var host = LookupsOf(node.Host);
        var lookup = host.FindAsync();
        for (var wait = host.UntilLag; ; wait = RetryInterval)
        {
            if (wait > TimeSpan.Zero)
                await ((Task)lookup).WaitAsync(wait, time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            cancellationToken.ThrowIfCancellationRequested();
            var found = lookup.IsCompleted ? await lookup.ConfigureAwait(false) : null;
            if (found is { Problem: null })
                return await OpenAnyAsync(found.Addresses, node.Port, timeout, cancellationToken).ConfigureAwait(false);
            var (socket, failures) = await TryLastGoodAsync(node, certificates, timeout, cancellationToken).ConfigureAwait(false);
            if (socket is not null)
                return socket;
            // After one failure, callers get the reason at once, instead of timing out behind each further lookup.
            if ((found?.Problem ?? host.Problem) is { } problem)
                throw new IOException($"The name '{node.Host}' does not resolve: {problem}{failures}");
        }
    }

    private async Task<(Socket? Socket, string Failures)> TryLastGoodAsync(
        NodeAddress node,
        ClusterCertificates? certificates,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        if (!_identities.TryGetValue(node.ToString(), out var known))
            return (null, "");
        var race = AddressRace.RunAsync(LookupsOf(node.Host).LastGood, OpenIfKnownAsync, cancellationToken);
        var (first, failures) = await race.ConfigureAwait(false);
        return (first, string.Concat(failures.Select(at => $"; at its last address {at.Address}: {Silence.ReasonOf(at.Failure)}")));

        async Task<Socket> OpenIfKnownAsync(IPAddress address, CancellationToken token)
        {
            // Connect first: a stranger could take the address between a check and a later connection.
            var socket = await OpenAsync(address, node.Port, timeout, token).ConfigureAwait(false);
            try
            {
                var shown = await NodeIdentity.AskAsync(new(address, node.Port), certificates, timeout, token).ConfigureAwait(false);
                return shown == known ? socket : throw new IOException("Another node or program answers");
            }
            catch
            {
                socket.Dispose();
                throw;
            }
        }
    }

    /// <summary>If all addresses fail, throws the failure at IPv4, where a node listens. A missing IPv6 route would hide it.</summary>
    private static async Task<Socket> OpenAnyAsync(IPAddress[] addresses, int port, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var race = AddressRace.RunAsync(addresses, (address, token) => OpenAsync(address, port, timeout, token), cancellationToken);
        var (socket, failures) = await race.ConfigureAwait(false);
        return socket ?? throw failures.MinBy(at => at.Address.AddressFamily).Failure;
    }

    private static async Task<Socket> OpenAsync(IPAddress address, int port, TimeSpan timeout, CancellationToken cancellationToken)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        deadline.CancelAfter(timeout);
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(address, port, deadline.Token).ConfigureAwait(false);
            return socket;
        }
        catch (Exception exception)
        {
            socket.Dispose();
            cancellationToken.ThrowIfCancellationRequested();
            if (exception is OperationCanceledException)
                throw Silence.Timeout("connection", timeout);
            throw;
        }
    }

    private HostLookups LookupsOf(string host) => _hosts.GetOrAdd(host, _ => new(host, names ?? AskSystemAsync, time));

    /// <summary>On Linux, .NET's asynchronous lookup blocks a thread of the pool for as long as the name servers are silent.</summary>
    private static Task<IPAddress[]> AskSystemAsync(string host) =>
        Task.Factory.StartNew(
            () => Dns.GetHostAddresses(host),
            CancellationToken.None,
            TaskCreationOptions.LongRunning | TaskCreationOptions.RunContinuationsAsynchronously,
            TaskScheduler.Default
        );
}
