using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.ClusterClient.Tls;

/// <summary>Wraps the certificates of a silo or client, because Autofac refuses a service that is null.</summary>
/// <param name="Certificates">Null without TLS.</param>
internal sealed record OwnTls(ClusterCertificates? Certificates) : IDisposable
{
    public void Dispose() => Certificates?.Dispose();
}

internal static class TlsServices
{
    /// <param name="tls">Returns null without TLS.</param>
    public static void AddClusterCertificates(this IServiceCollection services, Func<IServiceProvider, ClusterTlsOptions?> tls) =>
        services.AddSingleton(services => new OwnTls(
            tls(services) is { } options
                ? new ClusterCertificates(
                    options,
                    services.GetRequiredService<IOptions<ClusterOptions>>().Value.ClusterId,
                    services.GetRequiredService<ILogger<ClusterCertificates>>(),
                    services.OwnClock()
                )
                : null
        ));

    /// <summary>Null without TLS.</summary>
    public static ClusterCertificates? FindCertificates(this IServiceProvider services) => services.GetService<OwnTls>()?.Certificates;
}
