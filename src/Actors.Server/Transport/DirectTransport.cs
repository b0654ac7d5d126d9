using Actors.ClusterClient.Direct;
using Actors.ClusterClient.Tls;
using Actors.Infrastructure;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Runtime;

namespace Actors.Server.Transport;

/// <summary>Carries requests to the acceptors of other nodes by direct connections, and while there is none to a node, in another
/// way.</summary>
/// <param name="otherwise">The other way.</param>
/// <param name="layout">The present layout of this node.</param>
/// <param name="greet">How this node greets another one.</param>
/// <param name="addressOf">Where the cluster transport of a node listens.</param>
/// <param name="certificates">Those of this process; null without TLS.</param>
/// <param name="time">The clock.</param>
/// <param name="resolver">Null for the shared one.</param>
internal sealed class DirectTransport(
    IAcceptorTransport otherwise,
    Func<ClusterLayout> layout,
    Func<string, Greeting> greet,
    Func<string, NodeAddress?> addressOf,
    ClusterCertificates? certificates,
    TimeProvider time,
    HostResolver? resolver = null
) : IAcceptorTransport, IDisposable
{
    private readonly Dictionary<string, DirectLink> _links = [];

    public async Task<AcceptorAnswer> SendAsync(string node, AcceptorRequest request, CancellationToken cancellationToken) =>
        LinkTo(node)?.Connection is { } direct
            ? await BatchCodec
                .Send(request, layout(), BatchCodec.ConfirmedFrom, batch => direct.ProcessAsync(batch, cancellationToken))
                .ConfigureAwait(false)
                ?? throw new OtherConfigurationException($"'{node}' belongs to another cluster.")
            : await otherwise.SendAsync(node, request, cancellationToken).ConfigureAwait(false);

    /// <summary>Whether there is a direct connection to a node.</summary>
    public bool Reaches(string node) => LinkTo(node)?.Connection is not null;

    /// <inheritdoc cref="ILogPeers.AppendAsync"/>
    public Task<DecidedSlots?> AppendAsync(string node, ForwardedEntries entries) =>
        LinkTo(node)?.Connection?.AppendAsync(entries) ?? Task.FromResult<DecidedSlots?>(null);

    public void Dispose()
    {
        lock (_links)
            foreach (var link in _links.Values)
                link.Dispose();
    }

    private DirectLink? LinkTo(string node)
    {
        if (addressOf(node) is not { } address)
            return null;
        lock (_links)
        {
            if (_links.TryGetValue(node, out var known) && known.Address == address)
                return known;
            known?.Dispose();
            return _links[node] = new DirectLink(address, greet(node), certificates, time, resolver);
        }
    }
}
