using Actors.ClusterClient.Tls;
using Actors.Protocol.Register;
using Actors.Server.Transport;
using Actors.Silo.Configuration;
using Actors.Silo.Http.Login;
using Actors.Silo.Nodes;

namespace Actors.Silo.Http.Callers;

/// <summary>Where the server listens, with the certificates of the cluster and a limit of connections.</summary>
internal static class Listeners
{
    public static void Listen(this WebApplicationBuilder builder, SiloSettings settings)
    {
        SiloClustering.AddCertificates(builder.Services, settings);
        builder.WebHost.UseUrls([.. settings.Urls]);
        builder.WebHost.ConfigureKestrel(kestrel =>
        {
            kestrel.AddServerHeader = false;
            kestrel.Limits.MaxRequestBodySize = RegisterValue.MaxBytes;
            kestrel.Limits.KeepAliveTimeout = settings.Connections.Idle;
            var services = kestrel.ApplicationServices;
            var limit = new ConnectionLimit(
                "HTTP",
                settings.Connections.Http,
                "--http-connections",
                services.GetRequiredService<ILogger<ConnectionLimit>>(),
                services.GetRequiredService<TimeProvider>()
            );
            var certificates = services.GetService<ClusterCertificates>();
            var areShown = settings.Login.Kind == LoginKind.Certificates;
            kestrel.ConfigureEndpointDefaults(listen =>
            {
                listen.Use(limit.Bound);
                if (areShown)
                    listen.Use(next => connection => CertifiedCallers.WatchAsync(certificates!, connection, next));
            });
            if (certificates is not null)
                kestrel.ConfigureHttpsDefaults(https =>
                {
                    https.ServerCertificateSelector = (_, _) => certificates.Own;
                    https.OnAuthenticate = (_, tls) => certificates.ShowTo(tls);
                    if (areShown)
                        CertifiedCallers.Demand(https, certificates);
                });
        });
    }
}
