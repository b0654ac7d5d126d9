using Actors.ClusterClient.Direct;
using Actors.ClusterClient.Tls;
using Actors.Protocol.Node.Identity;
using Actors.Server.Clustering;
using Actors.Server.Clustering.Hosting;
using Actors.Server.Transport;
using Microsoft.Extensions.Options;
using Orleans.Configuration;
using Orleans.Messaging;

namespace Actors.Server.Membership;

/// <summary>Asks any node of the cluster which silos a client may connect to.</summary>
internal sealed class WriteOnceGatewayListProvider : IGatewayListProvider, IDisposable
{
    private readonly NodeAddress[] _nodes;
    private readonly TimeSpan _timeout;
    private readonly string _path;
    private readonly HostResolver _resolver;
    private readonly NodeClient _client;
    private int _next = Random.Shared.Next(1 << 20);
    private string[] _known = [];
    private string[] _before = [];

    public WriteOnceGatewayListProvider(
        IOptions<WriteOnceGatewayOptions> options,
        IOptions<GatewayOptions> gateways,
        IOptions<ClusterOptions> cluster,
        OwnTls tls,
        HostResolver resolver
    )
    {
        _nodes = [.. options.Value.Nodes.Select(NodeAddress.Parse)];
        _timeout = options.Value.Timeout;
        _path = $"{Wire.FindGateways}?cluster={Uri.EscapeDataString(cluster.Value.ClusterId)}&format={FormatRange.Present.Max}";
        _resolver = resolver;
        _client = new NodeClient(_timeout, tls.Certificates, byName: false, resolver);
        MaxStaleness = gateways.Value.GatewayListRefreshPeriod;
    }

    public TimeSpan MaxStaleness { get; }

    public bool IsUpdatable => true;

    /// <summary>Whether calls go through servers, or did until the latest refresh.</summary>
    public bool UsesServers => _known.Concat(_before).Any(gateway => gateway.EndsWith(Gateways.ServerMark, StringComparison.Ordinal));

    public Task InitializeGatewayListProvider() => Task.CompletedTask;

    public Task<IList<Uri>> GetGateways() => GetGatewaysAsync(CancellationToken.None);

    /// <exception cref="ClusteringException">No node answered; the message has what each of them said.</exception>
    public async Task<IList<Uri>> GetGatewaysAsync(CancellationToken cancellationToken)
    {
        var failures = new List<string>();
        for (var i = 0; i < _nodes.Length; i++)
        {
            // Go on from the node that answered last; from the next one once it does not.
            var node = _nodes[_next % _nodes.Length];
            try
            {
                // A start fails without gateways. A refresh is repeated, and should rather ask the next node.
                if (_known.Length == 0)
                    await _resolver.PrepareAsync(node, cancellationToken);
                using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
                deadline.CancelAfter(_timeout);
                var gateways = await _client.GetAsync(node, null, _path, WireJson.Default.StringArray, deadline.Token);
                // While the only silo restarts, none is active. Without a gateway, the client's next call would fail although it is back.
                (_before, _known) = (_known, gateways.Length > 0 ? gateways : _known);
                return [.. _known.Select(gateway => new Uri(gateway))];
            }
            catch (Exception exception) when (!cancellationToken.IsCancellationRequested)
            {
                failures.Add($"{node}: {(exception is OperationCanceledException ? $"no answer within {_timeout}" : exception.Message)}");
                _next = (_next + 1) % _nodes.Length;
            }
        }
        throw new ClusteringException($"No node has returned the gateways of the cluster. {string.Join("; ", failures)}");
    }

    public void Dispose() => _client.Dispose();
}
