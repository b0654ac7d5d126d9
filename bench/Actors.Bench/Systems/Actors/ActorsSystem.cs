using System.Diagnostics;
using System.Net;
using Actors.Bench.Load;
using Actors.ClusterClient.Tls;
using static Actors.Bench.Systems.Actors.ActorsHosts;

namespace Actors.Bench.Systems.Actors;

/// <summary>Our three nodes, a process each, and an Orleans client that is connected to all gateways.</summary>
/// <param name="silo">The path of <c>Silo.dll</c>.</param>
/// <param name="certificates">Where the certificates of the nodes and of <see cref="ClientName"/> are; null without TLS.</param>
/// <param name="hosts">The address of each node, on a network that no other machine reaches; null for 127.0.0.1.</param>
internal sealed class ActorsSystem(string silo, string? certificates = null, IReadOnlyList<string>? hosts = null) : IPlacedSystem
{
    /// <summary>Whom the certificate of the client names.</summary>
    public const string ClientName = "bench";

    private const int Count = 3,
        BasePort = 7400,
        TlsBasePort = 7450,
        PortsPerNode = 10,
        CommitDigits = 8,
        HttpPort = 5481;

    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(100);

    public string Name => certificates is null ? SystemNames.Actors : $"{SystemNames.Actors} with TLS";

    public IReadOnlyCollection<Workload> Workloads { get; } =
    [
        Workload.Decide,
        Workload.Race,
        Workload.Read,
        Workload.FirstRead,
        Workload.Failover,
        Workload.Append,
        Workload.Append64,
        Workload.Put,
        Workload.PutOne,
        Workload.Execute,
    ];

    public Task<string> VersionAsync(CancellationToken cancellationToken) =>
        File.Exists(silo)
            ? Task.FromResult(FileVersionInfo.GetVersionInfo(silo).ProductVersion ?? "unknown")
            : throw new BenchException($"There is no '{silo}'. Build it: dotnet build Silo -c Release.");

    public IReadOnlyList<ServerSpec> Servers(string directory) => [.. Enumerable.Range(0, Count).Select(node => Server(directory, node))];

    public Task<IMeasuredClient> ConnectAsync(CancellationToken cancellationToken) =>
        ConnectAsync(Enumerable.Range(0, Count), cancellationToken);

    public Task<IMeasuredClient> ConnectBesideAsync(int server, CancellationToken cancellationToken) =>
        ConnectAsync([server], cancellationToken);

    private async Task<IMeasuredClient> ConnectAsync(IEnumerable<int> seen, CancellationToken cancellationToken)
    {
        using (var http = new HttpClient())
            foreach (var node in seen)
                await ReadyAsync(http, node, cancellationToken);
        var host = ActorsHosts.Client(Enumerable.Range(0, Count).Select(node => AddressOf(node, offset: 2)), ClientTls);
        try
        {
            await host.StartAsync(cancellationToken);
            var client = new ActorsClient(host, [.. Enumerable.Range(0, Count).Select(Url)]);
            await client.ReadyAsync(cancellationToken);
            return client;
        }
        catch
        {
            host.Dispose();
            throw;
        }
    }

    public Task<int> PickVictimAsync(int round, CancellationToken cancellationToken) => Task.FromResult(round % Count);

    /// <summary>Where the nodes keep their registers.</summary>
    public static IReadOnlyList<(string Node, string Path)> Stores(string directory) =>
        [.. Enumerable.Range(0, Count).Select(node => (NameOf(node), Path.Combine(directory, NameOf(node), "registers")))];

    private int PortOf(int node) => (certificates is null ? BasePort : TlsBasePort) + (node * PortsPerNode);

    private string HostOf(int node) => hosts?[node] ?? "127.0.0.1";

    private string Cluster => string.Join(',', Enumerable.Range(0, Count).Select(node => $"{NameOf(node)}={AddressOf(node)}"));

    /// <summary>All three nodes as one process, whose HTTP is that of the first node.</summary>
    public ServerSpec Together(string directory) =>
        new(
            "actors",
            directory,
            "dotnet",
            [silo, "--cluster", Cluster, "--urls", Url(0), "--data", directory],
            [.. Enumerable.Range(0, Count).SelectMany(PortsOf), HttpPortOf(0)]
        );

    private ServerSpec Server(string directory, int node)
    {
        var data = Path.Combine(directory, NameOf(node));
        string[] arguments =
        [
            silo,
            "--node",
            NameOf(node),
            "--cluster",
            Cluster,
            "--urls",
            Url(node),
            "--data",
            data,
            .. TlsOf(NameOf(node)),
            .. (string[])(hosts is null ? [] : ["--insecure"]),
        ];
        return new ServerSpec($"actors {NameOf(node)}", data, "dotnet", arguments, [.. PortsOf(node), HttpPortOf(node)]);
    }

    private int[] PortsOf(int node) => [PortOf(node), PortOf(node) + 1, PortOf(node) + 2];

    private string[] TlsOf(string node) =>
        certificates is null ? [] : ["--tls-ca", FileOf("ca.pem"), "--tls-cert", FileOf($"{node}.pem"), "--tls-key", FileOf($"{node}.key")];

    private string FileOf(string name) => Path.Combine(certificates!, name);

    private int HttpPortOf(int node) => HttpPort + node + (certificates is null ? 0 : Count);

    /// <summary>The address of a node: with its base port, or with one of the two that follow.</summary>
    public string AddressOf(int node, int offset = 0) => $"{HostOf(node)}:{PortOf(node) + offset}";

    /// <summary>A version with the first digits of its commit.</summary>
    public static string Shorten(string version) =>
        version.IndexOf('+') is >= 0 and var commit ? version[..Math.Min(version.Length, commit + 1 + CommitDigits)] : version;

    /// <summary>Where a node serves HTTP.</summary>
    public string Url(int node) => $"http://127.0.0.1:{HttpPortOf(node)}";

    /// <summary>A node is ready once it votes and its silo is active, and so in the list of gateways.</summary>
    public Task ReadyAsync(HttpClient http, int node, CancellationToken cancellationToken) =>
        ReadyAsync(http, Url(node), cancellationToken);

    /// <summary>The same for any application with this probe.</summary>
    public static async Task ReadyAsync(HttpClient http, string url, CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                using var answer = await http.GetAsync($"{url}/health/ready", cancellationToken);
                if (answer.StatusCode == HttpStatusCode.OK)
                    return;
            }
            catch (HttpRequestException)
            {
                // Not yet.
            }
            await Task.Delay(RetryDelay, cancellationToken);
        }
    }

    private ClusterTlsOptions? ClientTls =>
        certificates is null
            ? null
            : new ClusterTlsOptions
            {
                CaFile = FileOf("ca.pem"),
                CertificateFile = FileOf($"{ClientName}.pem"),
                KeyFile = FileOf($"{ClientName}.key"),
            };
}
