using System.Collections.Concurrent;

namespace Actors.Upgrade.Tests;

/// <summary>Three nodes, a process each, whose versions change one by one.</summary>
internal sealed class UpgradeCluster(Installations installed, Release application) : IAsyncDisposable
{
    /// <summary>The name of a silo that can be started beside the nodes.</summary>
    public const string Guest = "web";

    private readonly TempDirectory _data = new();
    private readonly ConcurrentDictionary<string, NodeProcess> _running = new();

    /// <summary>The release against which the application of all nodes is written: that of their first build.</summary>
    public Release Application => application;

    /// <summary>Whether the nodes get a <see cref="Load"/>.</summary>
    public bool HasLoad { get; private init; }

    /// <summary>Whether each start has a new process, which is as slow at first as in a real upgrade.</summary>
    public bool IsCold { get; private init; }

    public static IReadOnlyList<string> Names { get; } = ["n1", "n2", "n3"];

    /// <summary>All nodes, each as NAME=HOST:PORT.</summary>
    public string Addresses { get; } = FreePorts.Cluster(3);

    /// <summary>The directory that has the directory of each node.</summary>
    public string Data => _data.Path;

    /// <summary>The HTTP of each node.</summary>
    public IReadOnlyDictionary<string, HttpClient> Clients { get; } =
        Names
            .Append(Guest)
            .ToDictionary(name => name, _ => new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{FreePorts.One()}") });

    /// <summary>The nodes that a load balancer would send calls to: those that serve and are not about to stop.</summary>
    public ConcurrentDictionary<string, bool> Serving { get; } = new();

    public static async Task<UpgradeCluster> StartAsync(Installations installed, Build build, bool hasLoad = false, bool isCold = false)
    {
        var nodes = new UpgradeCluster(installed, build.Release) { HasLoad = hasLoad, IsCold = isCold };
        try
        {
            await nodes.StartAllAsync(build, Names);
            return nodes;
        }
        catch
        {
            await nodes.DisposeAsync();
            throw;
        }
    }

    /// <summary>Calls a node, and returns its answer.</summary>
    /// <exception cref="HttpRequestException">The call has failed, with what the node said.</exception>
    public async Task<string> AskAsync(string name, HttpMethod method, string path)
    {
        using var request = new HttpRequestMessage(method, path);
        using var answer = await Clients[name].SendAsync(request);
        var text = await answer.Content.ReadAsStringAsync();
        return answer.IsSuccessStatusCode ? text : throw new HttpRequestException($"{method} {path} at {name}: {text}");
    }

    /// <summary>Runs <c>actors</c> of the present build, demands that it succeeds, and returns its output.</summary>
    public async Task<string> RunToolAsync(params string[] arguments)
    {
        var start = Programs.Dotnet(Path.Combine(Build.Present.Directory, "Actors.Tool.dll"), [.. arguments, "--connect-timeout", "30"]);
        start.Environment["ACTORS_NODE"] = string.Join(',', Addresses.Split(',').Select(node => node.Split('=')[1]));
        start.RedirectStandardError = true;
        using var tool = Programs.Start(start);
        var printed = await Task.WhenAll(tool.StandardOutput.ReadToEndAsync(), tool.StandardError.ReadToEndAsync());
        await tool.WaitForExitAsync();
        Assert.True(tool.ExitCode == 0, $"'actors {string.Join(' ', arguments)}' has exited with {tool.ExitCode}: {printed[1]}");
        return printed[0];
    }

    /// <summary>Stops one node after the other, and starts it with another version.</summary>
    public async Task ChangeAsync(Build build, params IEnumerable<string> names)
    {
        foreach (var name in names)
        {
            await StopAsync(name);
            await StartAsync(name, build);
        }
    }

    /// <summary>Starts a silo, and does not wait for it.</summary>
    /// <param name="name">That of the silo.</param>
    /// <param name="build">What it runs.</param>
    /// <param name="stallsAt">The text of a <see cref="Stall"/>; empty for none.</param>
    public NodeProcess Launch(string name, Build build, string stallsAt = "")
    {
        var (data, url) = (Path.Combine(Data, name), $"{Clients[name].BaseAddress}");
        if (build.IsServer)
            return _running[name] = new(build.Path, "--node", name, "--cluster", Addresses, "--data", data, "--urls", url);
        var process = _running[name] = (IsCold ? null : installed.Take(build)) ?? new(build.Path, "nodes");
        process.Run(name, Addresses, data, url, $"{build.Format}", Application.Name, $"{HasLoad}", stallsAt);
        return process;
    }

    /// <summary>The lines with a text that a silo has printed since its start.</summary>
    public int CountLines(string name, string text) => _running[name].Output.Count(line => line.Contains(text));

    public Task StartAllAsync(Build build, params IEnumerable<string> names) => Task.WhenAll(names.Select(name => StartAsync(name, build)));

    public Task KillAsync(string name)
    {
        Serving.Remove(name, out _);
        return _running[name].KillAsync();
    }

    /// <summary>Starts a node and returns when it votes and serves.</summary>
    /// <exception cref="InvalidOperationException">It has ended, with what it printed.</exception>
    public async Task StartAsync(string name, Build build)
    {
        var process = Launch(name, build);
        await Eventually.IsAsync($"{name} serves", async () =>
        {
            if (process.HasStopped)
                throw new InvalidOperationException(string.Join('\n', process.Output));
            try
            {
                return (await Clients[name].GetAsync(build.IsServer ? "/health/ready" : "/counter")).IsSuccessStatusCode;
            }
            catch (HttpRequestException)
            {
                return false;
            }
        });
        Serving[name] = true;
    }

    /// <summary>Stops a node in an orderly way, after no more calls are sent to it.</summary>
    public async Task StopAsync(string name)
    {
        Serving.Remove(name, out _);
        await _running[name].StopAsync();
        if (IsCold)
            await _running[name].ExitAsync();
        if (_running.Remove(name, out var process))
            installed.Keep(process);
    }

    public async ValueTask DisposeAsync()
    {
        // Only to keep the processes: the story is over.
        await Task.WhenAll(Serving.Keys.Select(StopAsync)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        foreach (var name in _running.Keys)
            await KillAsync(name);
        foreach (var client in Clients.Values)
            client.Dispose();
        _data.Dispose();
    }
}
