using Actors.ClusterClient.Tls;

namespace Actors.Client.Tests;

/// <summary>The files that the command makes are what nodes and clients take.</summary>
public sealed class CertificatesCommandTests : IDisposable
{
    private readonly CommandLine _client = new() { Clock = TimeProvider.System };
    private readonly TempDirectory _data = new();

    private string Folder => Path.Combine(_data.Path, "certificates");

    [Fact]
    public async Task A_node_and_a_client_get_certificates_that_name_them()
    {
        Assert.Equal(0, await RunAsync("init", "--id", "shop"));
        Assert.Equal(0, await RunAsync("node", "n1", "--host", "10.0.0.1", "--host", "n1.example.com"));
        Assert.Contains("node 'n1'", _client.Output, StringComparison.Ordinal);
        Assert.Equal(0, await RunAsync("client", "till", "--days", "7"));
        Assert.Equal(0, await RunAsync("orleans-client", "web"));
        Assert.Null(Files("web").ProblemOf("shop", ClusterRole.OrleansClient));
        Assert.Null(Files("n1").ProblemOf("shop", ClusterRole.Node, "n1"));
        Assert.Null(Files("till").ProblemOf("shop", ClusterRole.Client));
        Assert.Contains("client 'till'", Files("till").ProblemOf("shop", ClusterRole.Node), StringComparison.Ordinal);
        Assert.Contains("names no node", Files("n1").ProblemOf("bank", ClusterRole.Node, "n1"), StringComparison.Ordinal);
        if (OperatingSystem.IsWindows())
            return;
        const UnixFileMode owner = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        Assert.Equal(owner | UnixFileMode.UserExecute, File.GetUnixFileMode(Folder));
        Assert.Equal(owner, File.GetUnixFileMode(Path.Combine(Folder, "ca.key")));
        Assert.Equal(owner, File.GetUnixFileMode(Path.Combine(Folder, "n1.key")));
    }

    [Fact]
    public async Task Without_an_id_they_are_for_the_demo_and_for_applications_that_set_none()
    {
        Assert.Equal(0, await RunAsync("init"));
        Assert.Equal(0, await RunAsync("node", "n1"));
        foreach (var cluster in (string[])["actors", "default"])
            Assert.Null(Files("n1").ProblemOf(cluster, ClusterRole.Node, "n1"));
        Assert.Contains(
            "init --id CLUSTER_ID --directory",
            Files("n1").ProblemOf("shop", ClusterRole.Node, "n1"),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Nothing_is_written_over()
    {
        Assert.Equal(0, await RunAsync("init"));
        Assert.Equal(0, await RunAsync("node", "n1"));
        var before = await File.ReadAllTextAsync(Path.Combine(Folder, "ca.key"));
        Assert.Equal(2, await RunAsync("init"));
        Assert.Contains("exists", _client.Error, StringComparison.Ordinal);
        Assert.Equal(2, await RunAsync("client", "n1"));
        Assert.Equal(before, await File.ReadAllTextAsync(Path.Combine(Folder, "ca.key")));
    }

    [Theory]
    [InlineData("node n1", "There is no authority")]
    [InlineData("node a/b", "'a/b' is not a name of a node or client")]
    [InlineData("client x --days 0", "'0' is not a number")]
    public async Task What_cannot_be_is_said(string arguments, string problem)
    {
        Assert.Equal(2, await RunAsync(arguments.Split(' ')));
        Assert.Contains(problem, _client.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Half_of_the_tls_options_are_bad_usage()
    {
        Assert.Equal(2, await _client.RunAsync("register", "get", "k", "--tls-ca", "ca.pem"));
        Assert.Contains("TLS needs all of", _client.Error, StringComparison.Ordinal);
        Assert.Equal(2, await _client.RunAsync("register", "get", "k", "--tls-ca", "no", "--tls-cert", "no", "--tls-key", "no"));
        Assert.Contains("cannot be read", _client.Error, StringComparison.Ordinal);
    }

    public void Dispose() => _data.Dispose();

    private Task<int> RunAsync(params string[] arguments) =>
        _client.RunAsync(["cluster", "certificates", .. arguments, "--directory", Folder]);

    private ClusterTlsOptions Files(string name) =>
        new()
        {
            CaFile = Path.Combine(Folder, "ca.pem"),
            CertificateFile = Path.Combine(Folder, $"{name}.pem"),
            KeyFile = Path.Combine(Folder, $"{name}.key"),
        };
}
