using Actors.Server.Transport;
using Actors.Silo.Configuration;
using Actors.Silo.Nodes;

namespace Actors.Silo.Http.Callers;

/// <summary>Where the server listens, with the certificates of the cluster and a limit of connections.</summary>
internal static class Listeners
{
    public static void Listen(this WebApplicationBuilder builder, SiloSettings settings)
    {
        SiloClustering.AddCertificates(builder.Services, settings);
        builder.WebHost.ConfigureKestrel(kestrel =>
        {
            kestrel.Limits.KeepAliveTimeout = settings.Connections.Idle;
            var services = kestrel.ApplicationServices;
            var limit = new ConnectionLimit(
                "HTTP",
                settings.Connections.Http,
                "--http-connections",
                services.GetRequiredService<ILogger<ConnectionLimit>>(),
                services.GetRequiredService<TimeProvider>()
            );
            kestrel.ConfigureEndpointDefaults(listen => listen.Use(limit.Bound));
            kestrel.UseClusterCertificates(asksCallers: settings.Login.Kind == LoginKind.Certificates);
        });
    }
}
