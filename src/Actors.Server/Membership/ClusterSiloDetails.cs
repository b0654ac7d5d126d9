using System.Net;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Membership;

/// <summary>The identity of a silo, as Orleans makes it, except for the generation, which comes from the clustering. Orleans takes it from
/// the clock. If a clock was ahead and is corrected, every later silo would have an earlier generation than those before it.</summary>
internal sealed class ClusterSiloDetails(
    ISiloMembership membership,
    IOptions<SiloOptions> silo,
    IOptions<ClusterOptions> cluster,
    IOptions<EndpointOptions> endpoint
) : ILocalSiloDetails
{
    private readonly Lazy<SiloAddress> _address = new(() =>
    {
        var own = new IPEndPoint(endpoint.Value.AdvertisedIPAddress, endpoint.Value.SiloPort);
        return SiloAddress.New(own, membership.SiloGenerationAt(own));
    });

    public string Name => silo.Value.SiloName;

    public string ClusterId => cluster.Value.ClusterId;

    public string DnsHostName { get; } = Dns.GetHostName();

    public SiloAddress SiloAddress => _address.Value;

    public SiloAddress GatewayAddress { get; } =
        endpoint.Value.GatewayPort == 0
            ? null!
            : SiloAddress.New(new IPEndPoint(endpoint.Value.AdvertisedIPAddress, endpoint.Value.GatewayPort), 0);
}
