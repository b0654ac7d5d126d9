using System.Net;
using System.Net.Sockets;
using Actors.Server.Membership;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Hosting;

/// <summary>Names the remedy for what stops a cluster of one on a developer's machine: Orleans' own clustering for development in the same
/// program, and another application on the same ports.</summary>
internal sealed class SingleNodeValidator(IOptions<WriteOnceNodeOptions> options, IServiceProvider services) : IConfigurationValidator
{
    public void ValidateConfiguration()
    {
        if (options.Value is not { Votes: true, Acceptors: 1 } node)
            return;
        if ((ClusteringProblem() ?? PortProblem(NodePorts.Parse(node.Nodes[node.Node]))) is { } problem)
            throw new OrleansConfigurationException(problem);
    }

    /// <summary>Whether a listener would find its port taken.</summary>
    /// <param name="endpoint">Where it would listen.</param>
    /// <param name="reuses">Whether it sets <see cref="SocketOptionName.ReuseAddress"/>, as those of Orleans do.</param>
    private static bool IsInUse(IPEndPoint endpoint, bool reuses)
    {
        using var socket = new Socket(endpoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        if (reuses)
            socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.ReuseAddress, true);
        try
        {
            socket.Bind(endpoint);
            return false;
        }
        catch (SocketException exception)
        {
            // Windows denies access to a port that is held exclusively or reserved. The listener itself reports any other failure.
            return exception.SocketErrorCode is SocketError.AddressAlreadyInUse
                || (OperatingSystem.IsWindows() && exception.SocketErrorCode is SocketError.AccessDenied);
        }
    }

    private string? ClusteringProblem() =>
        services.GetRequiredService<IOptions<DevelopmentClusterMembershipOptions>>().Value.PrimarySiloEndpoint is not null
        && services.GetRequiredService<IMembershipTable>() is not WriteOnceMembershipTable
            ? "UseLocalhostClustering replaces the membership and the ports that UseWriteOnceLocalhost or UseWriteOnce has set. Remove it, "
                + "also from clients: they call UseWriteOnceLocalhost() instead."
            : null;

    private string? PortProblem(NodePorts ports)
    {
        var address = services.GetRequiredService<OwnAddress>().Listen;
        foreach (var port in ports.All)
            if (IsInUse(new IPEndPoint(address, port), reuses: port <= ports.Gateway))
                return $"Port {port} of {address} is in use, and this node needs ports {ports.Silo} to {ports.All.Last()}. Stop the other "
                    + $"application, or give this one another port: UseWriteOnceLocalhost(port: {OtherThan(ports.Silo)}) in the silo and "
                    + $"its clients, or the address in {nameof(WriteOnceNodeOptions.Nodes)}.";
        return null;
    }

    private static int OtherThan(int port) => port + 100 <= NodePorts.PortMax ? port + 100 : port - 100;
}
