using System.Globalization;

namespace Actors.Testing;

/// <summary>Three processes, a node each. None runs before a test asks for the whole cluster.</summary>
public sealed class ProcessCluster : IAsyncDisposable
{
    private readonly TempDirectory _data = new();
    private readonly Dictionary<string, SiloProcess> _running = [];

    public static readonly IReadOnlyList<string> Nodes = ["n1", "n2", "n3"];

    /// <summary>What further nodes are started with, each as NAME=VALUE.</summary>
    public IReadOnlyList<string> Environment { get; set; } = [];

    /// <summary>All nodes, each as NAME=HOST:PORT.</summary>
    public string Addresses { get; } = FreePorts.Cluster(3);

    /// <summary>The directory that has the directory of each node.</summary>
    public string Data => _data.Path;

    internal SiloProcess this[string node] => _running[node];

    /// <summary>The cluster, once all nodes run and vote, whatever the test before did to them.</summary>
    public async Task<ProcessCluster> WholeAsync()
    {
        var missing = Nodes.Where(node => !_running.TryGetValue(node, out var process) || process.HasExited).ToList();
        foreach (var node in missing.Where(_running.ContainsKey))
            await KillAsync(node);
        await Task.WhenAll(missing.Select(StartAsync));
        foreach (var node in Nodes)
            await this[node].Client.VotesAsync();
        return this;
    }

    /// <summary>Where a node's cluster transport listens.</summary>
    public Uri TransportOf(string node)
    {
        var address = Addresses.Split(',').Single(each => each.StartsWith($"{node}=", StringComparison.Ordinal))[(node.Length + 1)..];
        var colon = address.LastIndexOf(':');
        return new UriBuilder("http", address[..colon], int.Parse(address[(colon + 1)..], CultureInfo.InvariantCulture) + 2).Uri;
    }

    public string DataOf(string node) => Path.Combine(_data.Path, node);

    /// <summary>Starts a node that is not running, and returns when it serves.</summary>
    public async Task StartAsync(string node)
    {
        var process = await SiloProcess.StartWithAsync(Environment, DataOf(node), Addresses, "--node", node);
        lock (_running)
            _running[node] = process;
    }

    /// <summary>Gives a node that has lost its disk its place again, and returns when the third node sees that it votes.</summary>
    /// <param name="node">Which; it runs on an empty disk.</param>
    /// <param name="through">The node that is told.</param>
    public async Task ReplaceAsync(string node, string through)
    {
        await Eventually.IsAsync($"{through} replaces {node}", async () =>
        {
            using var answer = await this[through].Client.PostAsync($"/cluster/replace/{node}", null);
            // An earlier change may not be settled yet.
            Assert.True(
                answer.IsSuccessStatusCode || (int)answer.StatusCode is 409 or 503 or 504,
                await answer.Content.ReadAsStringAsync()
            );
            return answer.IsSuccessStatusCode;
        });
        await this[Nodes.Single(other => other != node && other != through)].Client.VotesAsync();
    }

    /// <summary>Stops a node in an orderly way.</summary>
    public async Task StopAsync(string node)
    {
        await _running[node].StopAsync();
        await KillAsync(node);
    }

    public async Task KillAsync(string node)
    {
        await _running[node].DisposeAsync();
        _running.Remove(node);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var process in _running.Values)
            await process.DisposeAsync();
        _data.Dispose();
    }
}
