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

    /// <summary>After an answer that has waited for the window of HTTP/2, Kestrel may lose the next one.</summary>
    [Fact]
    public async Task A_node_sends_its_largest_answer_without_waiting_for_the_caller_to_read()
    {
        var (endpoint, sent) = (new IPEndPoint(IPAddress.Loopback, FreePorts.One()), new TaskCompletionSource());
        var cancellationToken = TestContext.Current.CancellationToken;
        await using var node = new NodeServer(
            endpoint,
            async context =>
            {
                await context.Response.Body.WriteAsync(new byte[Wire.BodyBytesMax], cancellationToken);
                sent.SetResult();
            },
            new ConnectionLimit("n2", 10, "", NullLogger.Instance, TimeProvider.System)
        );
        await node.StartAsync(cancellationToken);
        using var http = new HttpClient(NodeClient.NewHandler(Hang.OfWait, certificates: null, byName: false))
        {
            DefaultRequestVersion = HttpVersion.Version20,
            DefaultVersionPolicy = HttpVersionPolicy.RequestVersionExact,
        };

        using var answer = await http.GetAsync(new Uri($"http://{endpoint}"), HttpCompletionOption.ResponseHeadersRead, cancellationToken);

        await sent.Task.WaitAsync(Hang.OfWait, cancellationToken);
        Assert.Equal(Wire.BodyBytesMax, (await answer.Content.ReadAsByteArrayAsync(cancellationToken)).Length);
    }
}
