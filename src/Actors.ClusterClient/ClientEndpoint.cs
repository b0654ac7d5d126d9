using Actors.ClusterClient.Direct;
using Actors.ClusterClient.Relay;
using Actors.Infrastructure;
using Actors.Protocol.Register;

namespace Actors.ClusterClient;

/// <summary>The endpoint of a node for proposers outside the nodes, by grain calls or over another transport.</summary>
/// <param name="HandshakeAsync">See <see cref="IClientEndpointGrain.HandshakeAsync"/>.</param>
/// <param name="ProcessAsync">See <see cref="IClientEndpointGrain.ProcessAsync"/>.</param>
/// <param name="LinkTo">Makes a direct link to the node that answered the handshake; null if there are none from here.</param>
/// <param name="Waits">How to wait for decisions there; null if the proposer never waits.</param>
internal sealed record ClientEndpoint(
    Func<Task<Handshake>> HandshakeAsync,
    Func<string, string, byte[], Task<BatchAnswer>> ProcessAsync,
    Func<Handshake, DirectLink?>? LinkTo = null,
    EndpointWaits? Waits = null
)
{
    public static ClientEndpoint Of(IGrainFactory client, long route, Func<Handshake, DirectLink?>? linkTo)
    {
        var grain = client.GetGrain<IClientEndpointGrain>(route);
        var waits = new EndpointWaits(grain.RelayAsync, (key, token) =>
            SystemCalls.CallAsync(client.GetGrain<IWriteOnceGrain>(key.Value), register => register.WaitAsync(token))
        );
        return new(grain.HandshakeAsync, grain.ProcessAsync, linkTo, waits);
    }
}

/// <summary>How a client waits for decisions.</summary>
/// <param name="RelayAsync">See <see cref="IClientEndpointGrain.RelayAsync"/>.</param>
/// <param name="WaitAsync">Waits for one register at any node: see <see cref="IWriteOnceGrain.WaitAsync"/>.</param>
internal sealed record EndpointWaits(
    Func<string, RelayRequest, Task<RelayAnswer>> RelayAsync,
    Func<RegisterKey, CancellationToken, Task<Proposal?>> WaitAsync
);

/// <summary>An endpoint of the cluster, and the node that answered the handshake there.</summary>
internal sealed record Route(ClientEndpoint Endpoint, string Node);
