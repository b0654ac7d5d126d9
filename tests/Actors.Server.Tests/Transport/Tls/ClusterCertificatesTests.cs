using System.Net;
using System.Text;
using Actors.ClusterClient.Direct;
using Actors.ClusterClient.Tls;
using Actors.Server.Transport;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Server.Tests;

/// <summary>The files of certificates: what is wrong is named, and new ones count without a restart.</summary>
public sealed class ClusterCertificatesTests : IDisposable
{
    private readonly TestCertificates _files = new();

    [Fact]
    public void Wrong_files_are_named()
    {
        var options = _files.Write(_files.Of(ClusterRole.Node, "n1"));
        Assert.Null(options.ProblemOf("default", ClusterRole.Node, "n1"));
        Assert.Contains(
            "belongs to node 'n1', and this is node 'n2'",
            options.ProblemOf("default", ClusterRole.Node, "n2"),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "names no node or client of cluster 'shop', which is the ClusterId here. The certificate is for cluster 'default': set that",
            options.ProblemOf("shop", ClusterRole.Node, "n1"),
            StringComparison.Ordinal
        );
        Assert.Contains("init --id CLUSTER_ID --", options.ProblemOf("my shop; ls", ClusterRole.Node, "n1"), StringComparison.Ordinal);
        Assert.Contains("KeyFile must be given", Problem(options, key: ""), StringComparison.Ordinal);
        Assert.Contains("KeyFile cannot be read", Problem(options, key: "/nowhere"), StringComparison.Ordinal);
        Assert.Contains("not a certificate and its private key", Problem(options, key: options.CertificateFile), StringComparison.Ordinal);
        TestCertificates.Trust(options, TestCertificates.NewAuthority());
        Assert.Contains(
            "would be refused by the other processes",
            options.ProblemOf("default", ClusterRole.Node, "n1"),
            StringComparison.Ordinal
        );
        File.WriteAllText(options.CaFile, "");
        Assert.Contains("holds no certificate", options.ProblemOf("default", ClusterRole.Node, "n1"), StringComparison.Ordinal);
        Assert.Contains(
            "expired",
            _files.Write(_files.Expired("n1")).ProblemOf("default", ClusterRole.Node, "n1"),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(ClusterRole.Client, ClusterRole.OrleansClient, "such a certificate: actors certificates orleans-client NAME")]
    [InlineData(ClusterRole.Client, ClusterRole.Node, "is required, and this certificate belongs to client 'x'")]
    [InlineData(ClusterRole.OrleansClient, ClusterRole.Operator, "such a certificate: actors certificates operator NAME")]
    [InlineData(ClusterRole.Operator, ClusterRole.OrleansClient, "such a certificate: actors certificates orleans-client NAME")]
    [InlineData(ClusterRole.Operator, ClusterRole.Node, "is required, and this certificate belongs to operator 'x'")]
    [InlineData(ClusterRole.Operator, ClusterRole.Operator, null)]
    [InlineData(ClusterRole.Operator, ClusterRole.Client, null)]
    [InlineData(ClusterRole.Node, ClusterRole.Operator, null)]
    [InlineData(ClusterRole.OrleansClient, ClusterRole.Client, null)]
    [InlineData(ClusterRole.OrleansClient, ClusterRole.Node, "is required, and this certificate belongs to orleans-client 'x'")]
    [InlineData(ClusterRole.Node, ClusterRole.Client, null)]
    [InlineData(ClusterRole.Node, ClusterRole.OrleansClient, null)]
    public void A_certificate_of_too_small_a_role_is_named(ClusterRole role, ClusterRole least, string? problem)
    {
        var told = _files.Write(_files.Of(role, "x")).ProblemOf("default", least);
        if (problem is null)
            Assert.Null(told);
        else
            Assert.Contains(problem, told, StringComparison.Ordinal);
    }

    /// <summary>Both sides of a connection have only the root in common.</summary>
    [Fact]
    public async Task Certificates_between_a_node_and_an_authority_are_shown()
    {
        var root = TestCertificates.NewRoot();
        using var server = Open(Files("n1"));
        using var client = Open(Files("n2"));
        var limit = new ConnectionLimit("here", 10, "", NullLogger.Instance, TimeProvider.System);
        var port = FreePorts.One();
        await using var node = new NodeServer(
            new IPEndPoint(IPAddress.Loopback, port),
            context => context.Response.WriteAsync(context.Features.Get<CertifiedName>()!.Name),
            limit,
            server
        );
        await node.StartAsync(TestContext.Current.CancellationToken);
        using var caller = new NodeClient(TimeSpan.FromSeconds(30), client, byName: true);
        var answer = await caller.PostAsync(
            new NodeAddress("127.0.0.1", port),
            "n1",
            "",
            "v1/x",
            [],
            TestContext.Current.CancellationToken
        );
        Assert.Equal("n2", Encoding.UTF8.GetString(answer));

        ClusterTlsOptions Files(string name)
        {
            _files.Authority = TestCertificates.Under(root);
            var certificate = _files.Of(ClusterRole.Node, name);
            var options = _files.Write(certificate);
            TestCertificates.Trust(options, root);
            Assert.NotNull(options.ProblemOf("default", ClusterRole.Node));
            TestCertificates.Replace(options, certificate, _files.Authority.Certificate);
            Assert.Null(options.ProblemOf("default", ClusterRole.Node));
            return options;
        }
    }

    [Fact]
    public void A_role_can_come_from_elsewhere()
    {
        var options = _files.Write(_files.Of(ClusterRole.Client, "n1"));
        options.RoleOf = certificate => certificate.Subject == "CN=n1" ? ClusterRole.Node : null;
        Assert.Null(options.ProblemOf("shop", ClusterRole.Node, "n1"));
    }

    [Fact]
    public void New_files_count_unless_they_are_wrong()
    {
        var options = _files.Write(_files.Of(ClusterRole.Node, "n1"));
        using var certificates = Open(options);
        var (old, client) = (certificates.Own, _files.Of(ClusterRole.Client, "shop"));
        Assert.Equal(new CertifiedName(ClusterRole.Client, "shop"), certificates.Identify(client, [ClusterRole.Client], "Here"));

        File.WriteAllText(options.KeyFile, "half a file");
        certificates.ReadAgain();
        Assert.Same(old, certificates.Own);
        TestCertificates.Replace(options, _files.Of(ClusterRole.Node, "n2"));
        certificates.ReadAgain();
        Assert.Same(old, certificates.Own);

        _files.Authority = TestCertificates.NewAuthority();
        var renewed = _files.Of(ClusterRole.Node, "n1");
        TestCertificates.Replace(options, renewed);
        TestCertificates.Trust(options, _files.Authority);
        certificates.ReadAgain();
        Assert.Equal(renewed.Thumbprint, certificates.Own.Thumbprint);
        Assert.Null(certificates.Identify(client, [ClusterRole.Client], "Here"));
    }

    /// <summary>A timer calls it, and an exception there would end the process.</summary>
    [Fact]
    public void Nothing_that_fails_while_the_files_are_read_again_is_thrown()
    {
        var (options, fails) = (_files.Write(_files.Of(ClusterRole.Node, "n1")), false);
        options.RoleOf = _ => fails ? throw new InvalidOperationException("A bug of the application.") : ClusterRole.Node;
        using var certificates = Open(options);
        var (old, ended) = (certificates.Own, 0);
        using var first = certificates.Watch(
            () => throw new IOException("Closed."),
            () => _files.Of(ClusterRole.Client, "x"),
            [ClusterRole.Node],
            ""
        );
        using var second = certificates.Watch(() => ended++, () => _files.Of(ClusterRole.Client, "x"), [ClusterRole.Node], "");
        fails = true;
        certificates.ReadAgain();
        Assert.Same(old, certificates.Own);

        fails = false;
        options.RoleOf = certificate => certificate.Subject == "CN=n1" ? ClusterRole.Node : null;
        TestCertificates.Replace(options, _files.Of(ClusterRole.Node, "n1"));
        certificates.ReadAgain();
        Assert.Equal(1, ended);
    }

    public void Dispose() => _files.Dispose();

    private static string? Problem(ClusterTlsOptions options, string key) =>
        new ClusterTlsOptions
        {
            CaFile = options.CaFile,
            CertificateFile = options.CertificateFile,
            KeyFile = key,
        }.ProblemOf("default", ClusterRole.Node, "n1");

    private static ClusterCertificates Open(ClusterTlsOptions options) =>
        new(options, "default", NullLogger<ClusterCertificates>.Instance, TimeProvider.System);
}
