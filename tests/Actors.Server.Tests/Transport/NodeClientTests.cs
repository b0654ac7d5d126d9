using System.Net;
using System.Net.Sockets;
using Actors.ClusterClient.Direct;
using Actors.ClusterClient.Tls;
using Actors.Server.Transport;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Server.Tests;

public sealed class NodeClientTests
{
    /// <summary>A node that inherits goes on after a failure of the network, but ends at an exception that it does not know.</summary>
    [Fact]
    public async Task A_node_to_which_connecting_takes_too_long_did_not_answer()
    {
        // Accepts the connection and never answers the handshake.
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        silent.Start();
        var address = new NodeAddress("127.0.0.1", ((IPEndPoint)silent.LocalEndpoint).Port);
        using var files = new TestCertificates();
        using var certificates = new ClusterCertificates(
            files.Write(files.Of(ClusterRole.Node, "n1")),
            "default",
            NullLogger<ClusterCertificates>.Instance,
            TimeProvider.System
        );
        using var client = new NodeClient(TimeSpan.FromMilliseconds(100), certificates);
        await Assert.ThrowsAsync<HttpRequestException>(() =>
            client.PostAsync(address, "n2", "", Wire.Page, [], TestContext.Current.CancellationToken)
        );
    }

    /// <summary>As a node does that is killed at that moment. Which exception .NET throws depends on a race, so there are many
    /// tries.</summary>
    [Fact]
    public async Task A_node_that_resets_a_connection_at_once_did_not_answer()
    {
        var cancellationToken = TestContext.Current.CancellationToken;
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var address = new NodeAddress("127.0.0.1", ((IPEndPoint)listener.LocalEndpoint).Port);
        _ = Task.Run(ResetAllAsync, cancellationToken);
        for (var i = 0; i < 500; i++)
        {
            using var client = new NodeClient(TimeSpan.FromMinutes(1));
            await Assert.ThrowsAsync<HttpRequestException>(() => client.PostAsync(address, "n2", "", Wire.Page, [], cancellationToken));
        }

        async Task ResetAllAsync()
        {
            while (true)
                (await listener.AcceptSocketAsync(cancellationToken)).Close(timeout: 0);
        }
    }
}
