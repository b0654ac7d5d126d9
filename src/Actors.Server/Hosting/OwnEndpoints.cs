using System.Net;
using Actors.Server.Node;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Hosting;

/// <summary>The ports of a node's silo. For a guest, see <see cref="GuestEndpoints"/>.</summary>
internal sealed class OwnEndpoints(IOptions<WriteOnceNodeOptions> node, OwnAddress own) : IConfigureOptions<EndpointOptions>
{
    public void Configure(EndpointOptions options)
    {
        if (!node.Value.Votes)
            return;
        var ports = NodePorts.Parse(node.Value.Nodes[node.Value.Node]);
        options.AdvertisedIPAddress = own.Value;
        (options.SiloPort, options.GatewayPort) = (ports.Silo, ports.Gateway);
        options.SiloListeningEndpoint = new IPEndPoint(own.Listen, ports.Silo);
        options.GatewayListeningEndpoint = new IPEndPoint(own.Listen, ports.Gateway);
    }
}
