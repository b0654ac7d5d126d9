namespace Actors.Node.Lifetime;

/// <summary>ASP.NET's web server, outside the host's lifecycle. The host would start it after the silo, and no probe would be answered
/// while the node waits for its address or its peers.</summary>
internal static class HttpServer
{
    /// <summary>ASP.NET registers its hosted service only while it builds the application, after all others.</summary>
    public static void TakeFromHost(WebApplicationBuilder builder) =>
        builder.Host.ConfigureContainer<IServiceCollection>(
            (_, services) =>
            {
                var server = services.Last(service => service.ServiceType == typeof(IHostedService));
                services.Remove(server);
                services.AddKeyedSingleton(typeof(IHostedService), nameof(HttpServer), server.ImplementationType!);
            }
        );

    public static IHostedService Of(WebApplication application) =>
        application.Services.GetRequiredKeyedService<IHostedService>(nameof(HttpServer));
}
