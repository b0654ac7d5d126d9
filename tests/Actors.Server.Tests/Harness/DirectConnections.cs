using Actors.ClusterClient.Direct;
using Actors.ClusterClient.Tls;

namespace Actors.Server.Tests;

internal static class DirectConnections
{
    extension(DirectConnection)
    {
        /// <summary>Connects and greets, as <see cref="DirectLink"/> does, but without its timeouts.</summary>
        public static async Task<DirectConnection> OpenAsync(
            NodeAddress address,
            Greeting greeting,
            ClusterCertificates? certificates,
            TimeProvider time,
            CancellationToken token
        )
        {
            var socket = await HostResolver.Shared.ConnectAsync(address, certificates, Hang.OfWait, token);
            return await DirectConnection.OpenAsync(socket, greeting, certificates, time, token);
        }
    }
}
