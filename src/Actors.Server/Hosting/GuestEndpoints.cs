using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Hosting;

/// <summary>The address and the ports of a guest. They are those of Orleans, unless all nodes are on loopback and the guest names no
/// address: then it is on loopback too, and takes free ports, so that several guests run on one machine.</summary>
internal sealed class GuestEndpoints(IOptions<WriteOnceNodeOptions> node) : IPostConfigureOptions<EndpointOptions>
{
    public static void Add(IServiceCollection services)
    {
        // First, because Orleans then fills in the address of the machine.
        services.Insert(0, ServiceDescriptor.Singleton<IPostConfigureOptions<EndpointOptions>, GuestEndpoints>());
        services.AddSingleton<IConfigurationValidator, Validator>();
    }

    public void PostConfigure(string? name, EndpointOptions options)
    {
        if (
            node.Value.Votes
            || options is not { AdvertisedIPAddress: null, SiloListeningEndpoint: null, GatewayListeningEndpoint: null }
            || !node.Value.Nodes.Values.All(IsLoopback)
        )
            return;
        options.AdvertisedIPAddress = IPAddress.Loopback;
        using Socket silo = Bind(),
            gateway = Bind();
        if (options.SiloPort == EndpointOptions.DEFAULT_SILO_PORT)
            options.SiloPort = ((IPEndPoint)silo.LocalEndPoint!).Port;
        if (options.GatewayPort == EndpointOptions.DEFAULT_GATEWAY_PORT)
            options.GatewayPort = ((IPEndPoint)gateway.LocalEndPoint!).Port;
    }

    private static bool IsLoopback(string node) =>
        NodePorts.Parse(node).Base.Host is var host && IPAddress.TryParse(host, out var address)
            ? IPAddress.IsLoopback(address)
            : host.Equals("localhost", StringComparison.OrdinalIgnoreCase);

    private static Socket Bind()
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        return socket;
    }

    /// <summary>Orleans' listeners share their ports: a second guest would take the first one's address, and declare it dead.</summary>
    private sealed class Validator(IOptions<WriteOnceNodeOptions> node, IOptions<EndpointOptions> endpoints) : IConfigurationValidator
    {
        public void ValidateConfiguration()
        {
            if (node.Value.Votes)
                return;
            var port = endpoints.Value.SiloListeningEndpoint ?? new(endpoints.Value.AdvertisedIPAddress, endpoints.Value.SiloPort);
            if (port.Port == EndpointOptions.DEFAULT_SILO_PORT && SingleNodePorts.IsInUse(port, reuses: false))
                throw new OrleansConfigurationException(
                    $"Port {port.Port} of {port.Address} is in use. Give each guest on a machine ports of its own: "
                        + "Orleans:Endpoints:SiloPort and Orleans:Endpoints:GatewayPort, or EndpointOptions."
                );
        }
    }
}
