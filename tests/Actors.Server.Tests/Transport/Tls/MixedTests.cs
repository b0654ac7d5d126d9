using System.Net;
using Actors.ClusterClient.Direct;
using Actors.ClusterClient.Tls;
using Actors.Protocol.Node.Identity;
using Actors.Server.Transport;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Server.Tests;

/// <summary>A node with TLS among nodes without it, or the other way round, waits for a majority. It tells why.</summary>
public sealed class MixedTests : IDisposable
{
    private readonly TestCertificates _files = new();

    [Theory]
    [InlineData(false, false, "n2 does not answer (Connection refused)")]
    [InlineData(false, true, "n2 cannot be reached without TLS (all nodes use it, or none)")]
    [InlineData(true, false, "n2 cannot be reached with TLS (all nodes use it, or none)")]
    public async Task A_node_that_alone_uses_TLS_or_does_not_is_told_apart_from_one_that_is_down(bool asks, bool answers, string state)
    {
        var addresses = new[] { "n1", "n2", "n3" }.ToDictionary(node => node, _ => new NodeAddress("127.0.0.1", FreePorts.One()));
        using var server = answers ? Open("n2") : null;
        await using var node = new NodeServer(
            new IPEndPoint(IPAddress.Loopback, addresses["n2"].Port),
            context => context.Response.WriteAsync(""),
            new ConnectionLimit("n2", 10, "", NullLogger.Instance, TimeProvider.System),
            server
        );
        if (asks != answers)
            await node.StartAsync(TestContext.Current.CancellationToken);
        using var client = asks ? Open("n1") : null;
        using var peers = new PeerClient(
            "n1",
            ClusterIdentity.New("default", addresses.Keys),
            addresses,
            TimeSpan.FromSeconds(30),
            TimeSpan.FromSeconds(30),
            TimeProvider.System,
            client
        );
        // A node that waits asks again and again. A connection that ends while the request is written does not tell why.
        await Eventually.IsAsync(state, async () =>
        {
            Assert.Empty(await peers.DescribeAsync(null, TestContext.Current.CancellationToken));
            return peers.SilenceOf("n2") == state;
        });
        Assert.Equal("n3 does not answer (Connection refused)", peers.SilenceOf("n3"));
    }

    public void Dispose() => _files.Dispose();

    private ClusterCertificates Open(string node) =>
        new(_files.Write(_files.Of(ClusterRole.Node, node)), "default", NullLogger<ClusterCertificates>.Instance, TimeProvider.System);
}
