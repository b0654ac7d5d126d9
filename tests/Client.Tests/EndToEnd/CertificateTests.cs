using System.Net;
using System.Security.Cryptography.X509Certificates;
using Actors.ClusterClient.Tls;

namespace Actors.Client.Tests.EndToEnd;

/// <summary>What a certificate of each role gets over HTTPS, and from the command line. <c>PortTests</c> of <c>Actors.Server</c> has the
/// other ports.</summary>
public sealed class CertificateTests(CertifiedSilo silo) : IClassFixture<CertifiedSilo>
{
    private readonly CommandLine _client = new() { Clock = TimeProvider.System };

    [Theory]
    [InlineData(null, false, false)]
    [InlineData("shop", true, false)]
    [InlineData("web", true, false)]
    [InlineData("n1", true, true)]
    public async Task A_client_writes_registers_and_a_node_is_an_operator(string? name, bool isWriter, bool isOperator)
    {
        using var handler = new HttpClientHandler { ServerCertificateCustomValidationCallback = (_, _, _, _) => true };
        if (name is not null)
            handler.ClientCertificates.Add(
                ShownCertificate.Import(X509Certificate2.CreateFromPemFile(silo.PathOf($"{name}.pem"), silo.PathOf($"{name}.key")))
            );
        using var http = new HttpClient(handler) { BaseAddress = new Uri(silo.Url) };

        Assert.Equal(HttpStatusCode.OK, await AskAsync("GET", "/health/live"));
        Assert.Equal(isWriter, await AskAsync("PUT", $"/registers/by-{name}") == HttpStatusCode.Created);
        Assert.Equal(HttpStatusCode.Forbidden, await AskAsync("PUT", "/registers/log%2Flocks%2F0"));
        // The dashboard has an Orleans client, which shows the certificate of its node.
        if (isOperator)
            await Eventually.IsAsync("that client is connected", async () =>
                await AskAsync("GET", "/dashboard/version") == HttpStatusCode.OK
            );
        else
            Assert.NotEqual(HttpStatusCode.OK, await AskAsync("GET", "/dashboard/version"));
        // What an operator asks for is refused for other reasons: there is no such node.
        foreach (var attack in (string[])["/nodes/n9/stop", "/cluster/replace/n9", "/cluster/remove/n9"])
            Assert.Equal(isOperator, await AskAsync("POST", attack) != HttpStatusCode.Forbidden);

        async Task<HttpStatusCode> AskAsync(string method, string target)
        {
            using var answer = await http.SendAsync(new HttpRequestMessage(new HttpMethod(method), target));
            return answer.StatusCode;
        }
    }

    [Fact]
    public async Task The_certificate_of_a_client_is_for_https()
    {
        Assert.Equal(0, await RunAsync("shop", "register", "set", "leader", "n1", "--http", silo.Url));
        Assert.Equal("won: leader = n1\n", _client.Output);
        Assert.Equal(0, await RunAsync("shop", "register", "get", "leader", "--wait", "--http", silo.Url));
        Assert.Equal("n1\n", _client.Output);
        Assert.Equal(1, await RunAsync("shop", "register", "get", "log/locks/0", "--http", silo.Url));
        Assert.StartsWith("refused: 'log/locks/0' belongs to the system", _client.Error, StringComparison.Ordinal);

        Assert.Equal(2, await RunAsync("shop", "register", "get", "leader"));
        Assert.Contains("actors certificates orleans-client NAME", _client.Error, StringComparison.Ordinal);
        Assert.Empty(_client.Connector.Asked);
    }

    [Fact]
    public async Task The_command_line_is_an_orleans_client_with_the_certificate_of_one()
    {
        var run = await ClientRun.HereAsync(
            silo.Cluster,
            ["register", "get", "nothing", "--connect-timeout", "60", "--timeout", "60", .. silo.TlsOf("web")]
        );
        Assert.Equal((1, "undecided: Register 'nothing' has no value yet.\n"), (run.ExitCode, run.Error));
    }

    private Task<int> RunAsync(string name, params string[] command) =>
        _client.RunAsync([.. command, "--connect-timeout", "60", "--timeout", "60", .. silo.TlsOf(name)]);
}
