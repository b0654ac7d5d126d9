using System.Net;
using Actors.Server.Clustering.Hosting;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Node.Start;

/// <summary>Ends the start of a silo whose ports other machines would reach without TLS.</summary>
internal sealed class OpenPortsValidator(
    IOptions<WriteOnceClusteringOptions> options,
    IOptions<EndpointOptions> endpoints,
    OwnAddress transport
) : IConfigurationValidator
{
    public void ValidateConfiguration()
    {
        if (options.Value is { Tls: not null } or { Insecure: true })
            return;
        var (own, orleans) = (endpoints.Value.AdvertisedIPAddress, endpoints.Value);
        Check("silo port", orleans.SiloListeningEndpoint?.Address ?? own);
        Check("gateway", orleans.GatewayListeningEndpoint?.Address ?? own);
        if (options.Value.Votes)
            Check("cluster transport", transport.Listen);
    }

    private static void Check(string port, IPAddress address)
    {
        if (!IPAddress.IsLoopback(address))
            throw new OrleansConfigurationException(
                $"The {port} would listen on {address}, where other machines reach it, and without TLS every caller can read and "
                    + $"change everything. Set {nameof(WriteOnceClusteringOptions.Tls)}, or {nameof(WriteOnceClusteringOptions.Insecure)} "
                    + "= true if only nodes and trusted clients reach this network."
            );
    }
}
