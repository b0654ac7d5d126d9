using System.Net;
using Actors.Server.Clustering.Hosting;
using Actors.Server.Transport;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Node.Start;

/// <summary>The port of a node's cluster transport: HTTP/2 for <see cref="NodeEndpoints"/>, and direct connections for
/// <see cref="AcceptorEndpoint"/>.</summary>
internal static class ClusterPort
{
    /// <summary>Creates the server, which does not listen yet.</summary>
    /// <param name="node">The node that answers.</param>
    /// <param name="address">The address to listen on.</param>
    /// <param name="acceptors">The acceptors of the application's registers; null while they do not run.</param>
    public static NodeServer Create(MembershipHost node, IPAddress address, Func<AcceptorEndpoint?> acceptors)
    {
        var settings = node.Settings;
        var connectionsMax = settings.Options.ConnectionsMax;
        var limit = new ConnectionLimit(
            $"The cluster transport of node {node.Name}",
            connectionsMax,
            nameof(WriteOnceClusteringOptions.ConnectionsMax),
            settings.Loggers.CreateLogger<ConnectionLimit>(),
            settings.Time
        );
        // Each other node has two lasting connections, and opens more for probes and renewed certificates.
        var kept = Math.Min(connectionsMax / 2, Math.Max(connectionsMax / 10, 8 * Math.Max(3, node.Addresses.Count)));
        var places = new CallerPlaces(connectionsMax - kept, kept / 4, settings.Loggers.CreateLogger<CallerPlaces>(), settings.Time);
        var direct = new DirectPort(
            (greeting, caller, origin) => (acceptors() ?? throw settings.NotRunning()).Welcome(greeting, caller, origin),
            places,
            settings.Time
        );
        var endpoint = new IPEndPoint(address, node.Addresses[node.Name].Port);
        return new NodeServer(endpoint, new NodeEndpoints(node, places).HandleAsync, limit, settings.Certificates, direct);
    }
}
