using System.Net;
using System.Reflection;
using System.Security.Authentication;
using Actors.ClusterClient.Direct;
using Actors.ClusterClient.Tls;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Server.Node;
using Actors.Server.Transport;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Server.Tests;

/// <summary>Which certificate opens which port of a node, n1. <c>CertificateTests</c> of the command line has the HTTPS port.</summary>
[Collection<TlsCluster>]
public sealed class PortTests(TlsNodes cluster)
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>All endpoints of the cluster transport: a new one is here too.</summary>
    public static TheoryData<string> Endpoints =>
        [
            .. typeof(Wire)
                .GetFields(BindingFlags.Public | BindingFlags.Static)
                .Select(constant => constant.GetValue(null))
                .OfType<string>()
                .Where(value => value.StartsWith("v1/", StringComparison.Ordinal)),
        ];

    [Theory]
    [InlineData("none", false, false, null, null, null)]
    [InlineData("foreign", false, false, null, null, null)]
    [InlineData("expired", false, false, null, null, null)]
    [InlineData("client", false, false, null, null, null)]
    [InlineData("orleans-client", false, true, HttpStatusCode.OK, HttpStatusCode.Forbidden, HttpStatusCode.Forbidden)]
    [InlineData("operator", false, false, HttpStatusCode.OK, HttpStatusCode.OK, HttpStatusCode.Forbidden)]
    [InlineData("n3", true, true, HttpStatusCode.OK, HttpStatusCode.OK, HttpStatusCode.Forbidden)]
    [InlineData("n2", true, true, HttpStatusCode.OK, HttpStatusCode.OK, HttpStatusCode.OK)]
    public async Task A_certificate_opens_the_ports_of_its_role(
        string shown,
        bool silo,
        bool gateway,
        HttpStatusCode? gateways,
        HttpStatusCode? describe,
        HttpStatusCode? batchFromN2
    )
    {
        using var foreign = new TestCertificates();
        using var caller = new Caller(
            shown switch
            {
                "none" => null,
                "foreign" => foreign.Of(ClusterRole.Node, "n2"),
                "expired" => cluster.Certificates.Expired("n2"),
                "client" => cluster.Certificates.Of(ClusterRole.Client, "shop"),
                "orleans-client" => cluster.Certificates.Of(ClusterRole.OrleansClient, "shop"),
                "operator" => cluster.Certificates.Of(ClusterRole.Operator, "ada"),
                _ => cluster.Certificates.Of(ClusterRole.Node, shown),
            }
        );
        var port = cluster.PortOf("n1");
        await using (var connection = await caller.ConnectAsync(cluster, port))
            Assert.Equal(silo, connection is not null);
        await using (var connection = await caller.ConnectAsync(cluster, port + 1))
            Assert.Equal(gateway, connection is not null);

        Assert.Equal(gateways, await caller.AskAsync(port + 2, HttpMethod.Get, $"{Wire.FindGateways}?cluster=default"));
        Assert.Equal(describe, await caller.AskAsync(port + 2, HttpMethod.Get, Wire.Describe));
        var node = cluster.Nodes.Services("n1").GetRequiredService<MembershipHost>();
        var batch = BatchCodec.Encode(
            new AcceptorRequest("n2", default, [], []) { Epoch = node.Registers.Layout.Epoch },
            node.Registers.Layout
        );
        Assert.Equal(batchFromN2, await caller.AskAsync(port + 2, HttpMethod.Post, Wire.Acceptors, batch, node.Identity.Fingerprint));
    }

    /// <summary><c>EntranceTests</c> walks the other entrances, and the audit log.</summary>
    [Fact]
    public async Task No_operation_is_open_to_the_certificate_of_a_client()
    {
        using var client = new Caller(cluster.Certificates.Of(ClusterRole.OrleansClient, "shop"));
        foreach (var operation in Operator.SiloTarget.Operations)
            Assert.Equal(
                HttpStatusCode.Forbidden,
                await client.AskAsync(cluster.PortOf("n1") + 2, new(operation.Method), Wire.Operator + operation.Path.Fill(_ => "1"))
            );
    }

    /// <summary>Direct connections share the port of the cluster transport. Orleans clients may do there what a gateway lets them
    /// do.</summary>
    [Fact]
    public async Task A_direct_connection_speaks_for_the_certificate_of_its_caller()
    {
        var silo = cluster.Nodes.Services("n1").GetRequiredService<RegisterHost>();
        var acceptors = cluster.Nodes.Services("n1").GetRequiredService<AcceptorEndpoint>();
        var n1 = new NodeAddress("127.0.0.1", cluster.PortOf("n1") + 2);
        var client = cluster.Certificates.Write(cluster.Certificates.Of(ClusterRole.OrleansClient, "shop"));
        using var certificates = CertificatesOf(client);
        using var ofNode = CertificatesOf(cluster.Options["n3"]);

        byte[] From(string sender) =>
            BatchCodec.Encode(new AcceptorRequest(sender, default, [], []) { Epoch = silo.Node.Layout.Epoch }, silo.Node.Layout);
        var own = new Greeting("n1", (await acceptors.HandshakeAsync()).Fingerprint);
        Task<DirectConnection> OpenAsync(Greeting greeting, ClusterCertificates shown) =>
            DirectConnection.OpenAsync(n1, greeting, shown, TimeProvider.System, Token);
        using (var connection = await OpenAsync(own, certificates))
            Assert.NotNull(await connection.ProcessAsync(From("shop"), Token));
        // A caller that sends batches could tell an acceptor that another value is decided.
        using (var ofOperator = CertificatesOf(cluster.Certificates.Write(cluster.Certificates.Of(ClusterRole.Operator, "ada"))))
            await Assert.ThrowsAnyAsync<IOException>(() => OpenAsync(own, ofOperator));
        var asN3 = own with
        {
            Fingerprint = cluster.Nodes.Services("n1").GetRequiredService<MembershipHost>().Identity.Fingerprint,
            From = "n3",
        };
        foreach (var foreign in (Greeting[])[asN3 with { From = "n2" }, asN3 with { Fingerprint = own.Fingerprint }])
            await Assert.ThrowsAnyAsync<IOException>(() => OpenAsync(foreign, ofNode));
        await Assert.ThrowsAnyAsync<IOException>(() => OpenAsync(asN3, certificates));

        // Without TLS, no certificate tells that another node answers at the address.
        Assert.Throws<InvalidDataException>(() => acceptors.Welcome(own with { Node = "n2" }, null));

        using var node = await OpenAsync(asN3, ofNode);
        Assert.NotNull(await node.ProcessAsync(From("n3"), Token));
        await Assert.ThrowsAsync<IOException>(() => node.ProcessAsync(From("n2"), Token));
    }

    [Theory]
    [MemberData(nameof(Endpoints))]
    public async Task Each_endpoint_of_the_cluster_transport_is_for_nodes_alone_or_for_the_roles_that_need_it(string endpoint)
    {
        using var client = new Caller(cluster.Certificates.Of(ClusterRole.OrleansClient, "shop"));
        using var ada = new Caller(cluster.Certificates.Of(ClusterRole.Operator, "ada"));
        using var node = new Caller(cluster.Certificates.Of(ClusterRole.Node, "n3"));
        var port = cluster.PortOf("n1") + 2;
        foreach (var method in (HttpMethod[])[HttpMethod.Get, HttpMethod.Post])
        {
            Assert.Equal(endpoint != Wire.FindGateways, await client.AskAsync(port, method, endpoint) == HttpStatusCode.Forbidden);
            Assert.Equal(
                endpoint is not (Wire.FindGateways or Wire.Describe or Wire.Operator),
                await ada.AskAsync(port, method, endpoint) == HttpStatusCode.Forbidden
            );
            Assert.NotEqual(HttpStatusCode.Forbidden, await node.AskAsync(port, method, endpoint));
        }
    }

    [Fact]
    public async Task A_node_sends_nothing_in_the_name_of_one_that_was_added()
    {
        await using var own = new TlsNodes();
        await own.InitializeAsync();
        var node = own.Nodes.Services("n1").GetRequiredService<MembershipHost>();
        var members = new ClusterMembers(
            node.Addresses.ToDictionary(other => other.Key, other => other.Value.ToString()),
            new Dictionary<string, int> { [StoreIds.Clustering] = 3 }
        );
        await node.DecideAsync(node.Configuration.Adding(members, "n4", "127.0.0.1:1"));
        await Eventually.IsAsync("n4 is added", () => Task.FromResult(node.Registers.Layout.Nodes.Contains("n4")));

        using var caller = new Caller(own.Certificates.Of(ClusterRole.Node, "n3"));
        foreach (var (from, answer) in new[] { ("n3", HttpStatusCode.OK), ("n4", HttpStatusCode.Forbidden) })
        {
            var batch = BatchCodec.Encode(
                new AcceptorRequest(from, default, [], []) { Epoch = node.Registers.Layout.Epoch },
                node.Registers.Layout
            );
            Assert.Equal(
                answer,
                await caller.AskAsync(own.PortOf("n1") + 2, HttpMethod.Post, Wire.Acceptors, batch, node.Identity.Fingerprint)
            );
        }
    }

    /// <summary>Who has taken the address of a node, with the certificate of another, gets no vote of that node to give.</summary>
    [Fact]
    public async Task A_node_calls_nobody_but_the_node_that_it_means()
    {
        using var certificates = CertificatesOf(cluster.Options["n2"]);
        using var client = new NodeClient(TimeSpan.FromMinutes(5), certificates, byName: true);
        var n1 = NodeAddress.Parse(cluster.Nodes.Nodes["n1"]);
        var transport = n1 with { Port = n1.Port + 2 };
        Assert.Equal("n1", (await client.GetAsync(transport, "n1", Wire.Describe, WireJson.Default.NodeDescription, Token)).Node);
        await Assert.ThrowsAsync<HttpRequestException>(() =>
            client.GetAsync(transport, "n3", Wire.Describe, WireJson.Default.NodeDescription, Token)
        );
        await Assert.ThrowsAsync<AuthenticationException>(() =>
            DirectConnection.OpenAsync(transport, new Greeting("n3", ""), certificates, TimeProvider.System, Token)
        );
    }

    [Fact]
    public async Task A_direct_connection_ends_when_the_certificate_of_the_node_is_revoked()
    {
        var acceptors = cluster.Nodes.Services("n1").GetRequiredService<AcceptorEndpoint>();
        var greeting = new Greeting("n1", (await acceptors.HandshakeAsync()).Fingerprint);
        var client = cluster.Certificates.Write(cluster.Certificates.Of(ClusterRole.OrleansClient, "revoking"));
        using var certificates = CertificatesOf(client);
        var address = new NodeAddress("127.0.0.1", cluster.PortOf("n1") + 2);
        using var connection = await DirectConnection.OpenAsync(address, greeting, certificates, TimeProvider.System, Token);
        Assert.False(connection.HasEnded);

        using var next = new TestCertificates();
        TestCertificates.Trust(client, next.Authority);
        TestCertificates.Replace(client, next.Of(ClusterRole.OrleansClient, "revoking"));
        certificates.ReadAgain();
        Assert.True(connection.HasEnded);
    }

    private static ClusterCertificates CertificatesOf(ClusterTlsOptions options) =>
        new(options, "default", NullLogger<ClusterCertificates>.Instance, TimeProvider.System);
}
