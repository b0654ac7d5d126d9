using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.ClusterClient.Tls;

/// <summary>The certificates as a service of a silo or client.</summary>
internal static class TlsServices
{
    /// <summary>Adds <see cref="ClusterCertificates"/>, which is null without TLS.</summary>
    public static void AddClusterCertificates(this IServiceCollection services, Func<IServiceProvider, ClusterTlsOptions?> tls) =>
        services.AddSingleton(services =>
            tls(services) is { } options
                ? new ClusterCertificates(
                    options,
                    services.GetRequiredService<IOptions<ClusterOptions>>().Value.ClusterId,
                    services.GetRequiredService<ILogger<ClusterCertificates>>(),
                    services.OwnClock()
                )
                : null!
        );
}
