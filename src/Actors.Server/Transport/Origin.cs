using System.Net;
using Actors.ClusterClient.Tls;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http.Features;

namespace Actors.Server.Transport;

/// <summary>The other side of a connection to the cluster transport.</summary>
/// <param name="Name">For operators: its IP address, after the name in its certificate.</param>
/// <param name="Closed">Cancelled when the connection has ended.</param>
internal readonly record struct Origin(string Name, CancellationToken Closed)
{
    /// <param name="features">Those of the connection, or of a request on it.</param>
    /// <param name="address">Where it comes from.</param>
    public static Origin Of(IFeatureCollection features, IPAddress? address)
    {
        var host = address is { IsIPv4MappedToIPv6: true } ? address.MapToIPv4() : address;
        return new(
            features.Get<CertifiedName>() is { } certified ? $"{certified.Name} at {host}" : $"{host}",
            features.Get<IConnectionLifetimeFeature>()?.ConnectionClosed ?? default
        );
    }
}
