using Actors.ClusterClient.Tls;
using Microsoft.AspNetCore.Connections;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Configuration;

namespace Actors.ClusterClient.Orleans10;

/// <summary>
/// What stands between Orleans and its sockets. Orleans 11 has neither these callbacks nor the package that speaks TLS here, so this folder
/// is all that changes with it.
/// </summary>
internal static class OrleansConnections
{
    /// <summary>The log category of Orleans' TLS. It has a line, with a stack, for each caller without a good certificate.</summary>
    public const string TlsCategory = "Orleans.Connections.Security";

    /// <summary>Has a client connect to gateways with TLS.</summary>
    /// <param name="certificates">Those of this process; null without TLS.</param>
    /// <param name="port">What connects, for the log.</param>
    public static IClientBuilder UseTlsToGateways(
        this IClientBuilder client,
        Func<IServiceProvider, ClusterCertificates?> certificates,
        string port = "A connection to a gateway"
    )
    {
        client
            .Services.AddOptions<ClientConnectionOptions>()
            .Configure<IServiceProvider>(
                (options, services) =>
                {
                    if (certificates(services) is { } own)
                        options.ConfigureConnection(gateway => gateway.UseTlsTo(own, port));
                }
            );
        return client;
    }

    /// <summary>Has a silo use TLS at its ports, and to other silos, if it has certificates.</summary>
    public static void UseTlsAtPorts(this ISiloBuilder silo) =>
        silo
            .Services.AddOptions<SiloConnectionOptions>()
            .Configure<IServiceProvider>(
                static (options, services) =>
                {
                    if (services.FindCertificates() is not { } certificates)
                        return;
                    options.ConfigureSiloInboundConnection(port => port.UseTlsFrom(certificates, [ClusterRole.Node], "The silo port"));
                    options.ConfigureGatewayInboundConnection(port =>
                        port.UseTlsFrom(certificates, [ClusterRole.OrleansClient], "The gateway")
                    );
                    options.ConfigureSiloOutboundConnection(port => port.UseTlsTo(certificates, "A connection to a silo"));
                }
            );

    /// <summary>Puts middleware before all that a silo does with a connection that another process has opened.</summary>
    /// <param name="middleware">Made once for each port, <c>silo</c> and <c>gateway</c>.</param>
    public static void UseAtPorts(
        this ISiloBuilder silo,
        Func<IServiceProvider, string, Func<ConnectionDelegate, ConnectionDelegate>> middleware
    ) =>
        silo
            .Services.AddOptions<SiloConnectionOptions>()
            .Configure<IServiceProvider>(
                (options, services) =>
                {
                    options.ConfigureSiloInboundConnection(port => port.Use(middleware(services, "silo")));
                    options.ConfigureGatewayInboundConnection(port => port.Use(middleware(services, "gateway")));
                }
            );
}
