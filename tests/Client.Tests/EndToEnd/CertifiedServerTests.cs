using System.Net;
using System.Security.Cryptography.X509Certificates;

namespace Actors.Client.Tests.EndToEnd;

/// <summary><c>actors-node</c> with TLS.</summary>
public sealed class CertifiedServerTests : IDisposable
{
    private readonly TempDirectory _data = new();

    public void Dispose() => _data.Dispose();

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Callers_get_the_role_of_their_certificate_until_it_is_revoked()
    {
        await MakeAsync("old", "init", "client shop", "operator ada");
        await MakeAsync("new", "init", "node n1");
        File.WriteAllText(PathOf("ca.pem"), File.ReadAllText(PathOf("old/ca.pem")) + File.ReadAllText(PathOf("new/ca.pem")));
        var (secure, port) = (new Uri($"https://127.0.0.1:{FreePorts.One()}"), FreePorts.One());
        await using var node = await SiloProcess.StartBuildAsync(
            SiloProcess.Server,
            PathOf("data"),
            FreePorts.Cluster(1),
            [
                .. "--node n1 --acceptors 1 --cluster-id actors --api".Split(' '),
                $"--Kestrel:Endpoints:Secure:Url={secure}",
                $"--Kestrel:Endpoints:Plain:Url=http://127.0.0.1:{port}",
                $"--tls-ca={PathOf("ca.pem")}",
                $"--tls-cert={PathOf("new/n1.pem")}",
                $"--tls-key={PathOf("new/n1.key")}",
            ]
        );
        using HttpClient plain = new() { BaseAddress = new Uri($"http://127.0.0.1:{port}") },
            stranger = Caller(secure, null),
            shop = Caller(secure, "shop"),
            ada = Caller(secure, "ada");
        await Eventually.IsAsync("it is ready", async () => (await plain.GetAsync("/health/ready")).IsSuccessStatusCode);

        // The statuses over http://, without a certificate, of a client, and of an operator.
        async Task<string> AskAsync(HttpMethod method, string path) =>
            string.Join(
                ' ',
                await Task.WhenAll(
                    new[] { plain, stranger, shop, ada }.Select(async caller =>
                        (int)(await caller.SendAsync(new(method, path) { Content = new StringContent("value") })).StatusCode
                    )
                )
            );
        Assert.Equal("200 200 200 200", await AskAsync(HttpMethod.Get, "/health/ready"));
        Assert.Equal("403 403 200 200", await AskAsync(HttpMethod.Get, "/health/quorum"));
        Assert.Equal("403 403 200 200", await AskAsync(HttpMethod.Get, "/metrics"));
        Assert.Equal("403 403 403 200", await AskAsync(HttpMethod.Get, "/dashboard"));
        Assert.Equal("403 403 403 200", await AskAsync(HttpMethod.Get, "/dashboard/grains"));
        Assert.Matches("403 403 20. 20.", await AskAsync(HttpMethod.Put, "/kv/key"));
        Assert.Matches("403 403 403 (?!403)", await AskAsync(HttpMethod.Post, "/cluster/remove/n7"));

        // A watch keeps its connection, so only the server can end it.
        using var request = new HttpRequestMessage(HttpMethod.Get, "/kv") { Headers = { { "Accept", "text/event-stream" } } };
        using var watch = await shop.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
        Assert.Equal(HttpStatusCode.OK, watch.StatusCode);
        File.Copy(PathOf("new/ca.pem"), PathOf("ca.pem"), overwrite: true);
        await Assert.ThrowsAsync<HttpRequestException>(() => watch.Content.ReadAsStringAsync());

        await node.StopAsync();
        Assert.Contains("\"caller\":\"ada\"", await node.RestAsync());
    }

    private HttpClient Caller(Uri server, string? name)
    {
        var handler = new HttpClientHandler
        {
            ServerCertificateCustomValidationCallback = (_, shown, _, _) => shown!.Subject.Contains("n1"),
        };
        if (name is not null)
        {
            using var files = X509Certificate2.CreateFromPemFile(PathOf($"old/{name}.pem"), PathOf($"old/{name}.key"));
            // Windows shows no key that is only in memory.
            handler.ClientCertificates.Add(X509CertificateLoader.LoadPkcs12(files.Export(X509ContentType.Pkcs12), null));
        }
        return new HttpClient(handler) { BaseAddress = server };
    }

    private async Task MakeAsync(string directory, params string[] certificates)
    {
        foreach (var made in certificates)
            Assert.Equal(
                0,
                await new CommandLine { Clock = TimeProvider.System }.RunAsync([
                    "cluster",
                    "certificates",
                    .. made.Split(' '),
                    "--directory",
                    PathOf(directory),
                ])
            );
    }

    private string PathOf(string file) => Path.Combine(_data.Path, file);
}
