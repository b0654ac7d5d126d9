using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Hosting;

/// <summary>The address and the ports of a guest. They are those of Orleans, unless all nodes are on loopback and the guest names no
/// address: then it is on loopback too, and takes a free port in place of a default one that is taken, so that several guests run on
/// one machine.</summary>
internal sealed class GuestEndpoints(IOptions<WriteOnceNodeOptions> node) : IPostConfigureOptions<EndpointOptions>, IDisposable
{
    private readonly Lazy<LoopbackPort> _silo = new(() => new(EndpointOptions.DEFAULT_SILO_PORT)),
        _gateway = new(() => new(EndpointOptions.DEFAULT_GATEWAY_PORT));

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
        if (options.SiloPort == EndpointOptions.DEFAULT_SILO_PORT)
            options.SiloPort = _silo.Value.Number;
        if (options.GatewayPort == EndpointOptions.DEFAULT_GATEWAY_PORT)
            options.GatewayPort = _gateway.Value.Number;
    }

    public void Dispose()
    {
        foreach (var port in new[] { _silo, _gateway }.Where(port => port.IsValueCreated))
            port.Value.Dispose();
    }

    private static bool IsLoopback(string node) =>
        NodePorts.Parse(node).Base.Host is var host && IPAddress.TryParse(host, out var address)
            ? IPAddress.IsLoopback(address)
            : host.Equals("localhost", StringComparison.OrdinalIgnoreCase);

    /// <summary>A wanted port, or else a free one. Orleans listens only later, so a guest first claims the number in UDP.</summary>
    private sealed class LoopbackPort : IDisposable
    {
        private readonly Socket _claim = new(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);

        public LoopbackPort(int wanted)
        {
            Number = wanted;
            while (!TryClaim(new(IPAddress.Loopback, Number)))
            {
                using var free = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
                free.Bind(new IPEndPoint(IPAddress.Loopback, 0));
                Number = ((IPEndPoint)free.LocalEndPoint!).Port;
            }
        }

        public int Number { get; }

        public void Dispose() => _claim.Dispose();

        private bool TryClaim(IPEndPoint port)
        {
            if (SingleNodePorts.IsInUse(port, reuses: false))
                return false;
            try
            {
                _claim.Bind(port);
                return true;
            }
            catch (SocketException taken) when (taken.SocketErrorCode is SocketError.AddressAlreadyInUse or SocketError.AccessDenied)
            {
                return false;
            }
        }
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
