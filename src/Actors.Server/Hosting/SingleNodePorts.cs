using System.Net;
using System.Net.Sockets;

namespace Actors.Server.Hosting;

/// <summary>Two applications on a developer's machine have the same default ports. The listeners' own errors name no option.</summary>
internal static class SingleNodePorts
{
    /// <summary>Checks the ports of a cluster of one, before it opens its stores or listens.</summary>
    /// <exception cref="OrleansConfigurationException">A port is in use.</exception>
    public static void RequireFree(IPAddress address, NodePorts ports)
    {
        var other = ports.Silo + 100 <= NodePorts.PortMax ? ports.Silo + 100 : ports.Silo - 100;
        foreach (var port in ports.All)
            if (IsInUse(new IPEndPoint(address, port), reuses: port <= ports.Gateway))
                throw new OrleansConfigurationException(
                    $"Port {port} of {address} is in use, and this node needs ports {ports.Silo} to {ports.All.Last()}. Stop the other "
                        + $"application, or give this one another port: UseWriteOnceLocalhost(port: {other}) in the silo and its clients, "
                        + $"or the address in {nameof(WriteOnceNodeOptions.Nodes)}. If this silo was to join the other, it has not "
                        + "found its section Orleans:Clustering: check the spelling, and which environment its appsettings file is for."
                );
    }

    /// <summary>Whether a listener would find its port taken.</summary>
    /// <param name="endpoint">Where it would listen.</param>
    /// <param name="reuses">Whether it sets <see cref="SocketOptionName.ReuseAddress"/>, as those of Orleans do.</param>
    public static bool IsInUse(IPEndPoint endpoint, bool reuses)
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
}
