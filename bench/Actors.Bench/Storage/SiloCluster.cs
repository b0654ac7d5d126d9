using System.Text.Json;
using Actors.Bench.Growth;
using Actors.Bench.Places;
using Actors.Bench.Results;
using Actors.Bench.Systems;
using Actors.Bench.Systems.Actors;

namespace Actors.Bench.Storage;

/// <summary>Three of <see cref="SiloProcess"/>: as nodes, or as guests of three servers.</summary>
/// <param name="Program">This program, with the assemblies of the measured build beside it.</param>
internal sealed record SiloCluster(string Program) : IServers
{
    /// <summary>The silo that is killed, or whose disk is slow. The callers are in the first one.</summary>
    public const int Faulty = SiloSettings.Count - 1;

    /// <summary>Where a server has its HTTP, after the ports of its node.</summary>
    private const int HttpOffset = 5;

    public string Name => "the silos";

    /// <inheritdoc cref="SiloSettings.HasRedis"/>
    public bool HasRedis { get; init; }

    /// <inheritdoc cref="SiloSettings.Postgres"/>
    public IReadOnlyList<string> Postgres { get; init; } = [];

    /// <inheritdoc cref="SiloSettings.IsPlain"/>
    public bool IsPlain { get; init; }

    /// <inheritdoc cref="SiloSettings.HasDefaultRuntime"/>
    public bool HasDefaultRuntime { get; init; }

    /// <inheritdoc cref="SiloSettings.HasValkey"/>
    public bool HasValkey { get; init; }

    public bool HasTransactions { get; init; }

    /// <inheritdoc cref="SiloSettings.HasWork"/>
    public bool HasWork { get; init; }

    /// <inheritdoc cref="SiloSettings.RepairsOnOrder"/>
    public bool RepairsOnOrder { get; init; }

    /// <summary>That of each silo; null for none.</summary>
    public MemoryLimit? Limit { get; init; }

    /// <inheritdoc cref="SiloSettings.Sweeps"/>
    public bool Sweeps { get; init; } = true;

    /// <inheritdoc cref="SiloSettings.Feeds"/>
    public IReadOnlyList<string> Feeds { get; init; } = [];

    /// <summary>The disk of <see cref="Faulty"/>; null for an ordinary one.</summary>
    public SlowDisk? Disk { get; init; }

    /// <summary>Limits the bandwidth of all disks; null for ordinary ones.</summary>
    public SlowDisk? NarrowDisks { get; init; }

    /// <inheritdoc cref="SiloSettings.Overloaded"/>
    public string? Overloaded { get; init; }

    /// <summary>The places of the silos; null for loopback.</summary>
    public DelayedNetwork? Network { get; init; }

    /// <summary>Lets other silos use the same ports; null for this machine's loopback.</summary>
    public OwnNetwork? Apart { get; init; }

    public Layout Layout { get; init; }

    /// <summary>How many silos there are, nodes and guests.</summary>
    public int Count => First + SiloSettings.Count;

    /// <summary>The first silo with the application. The others follow it.</summary>
    public int First => Layout == Layout.Guests ? SiloSettings.Count : 0;

    public IReadOnlyList<ServerSpec> Servers(string directory) =>
        [
            .. Enumerable
                .Range(0, Count)
                .Select(silo => silo < First ? Server(directory, silo, BenchOptions.Node) : Application(directory, silo))
                .Select(server => NarrowDisks?.Under(server, isNarrow: true) ?? server),
        ];

    /// <summary>Starts the silos, and waits until each knows the others.</summary>
    public async Task<RunningSystem> StartAsync(string directory, CancellationToken cancellationToken)
    {
        var running = await RunningSystem.StartAsync(this, directory, cancellationToken);
        try
        {
            for (var silo = First; silo < Count; silo++)
                await AwaitAsync(running, silo, Count);
            return running;
        }
        catch
        {
            await running.DisposeAsync();
            throw;
        }
    }

    /// <summary>Has the silos make their stores and stop, and fills these.</summary>
    public async Task FillAsync(string directory, StoreFiller filler, CancellationToken cancellationToken)
    {
        await using (var empty = await StartAsync(directory, cancellationToken))
        {
            await AwaitFormatAsync(cancellationToken);
            await Task.WhenAll(Enumerable.Range(0, Count).Select(empty.StopAsync));
        }
        await filler.FillAsync(directory, SiloSettings.Count, cancellationToken);
    }

    /// <summary>A new cluster takes the latest format some seconds after its start.</summary>
    public static Task AwaitFormatAsync(CancellationToken cancellationToken) => ToolAsync(["format", "begin"], cancellationToken);

    /// <summary>Runs the command <c>actors</c> against the silos that run.</summary>
    public static Task<(double Seconds, double MiB)> ToolAsync(string[] arguments, CancellationToken cancellationToken) =>
        Tool.MeasureAsync(ToolCommand(arguments), cancellationToken);

    /// <summary>Runs the same command, and returns what it prints.</summary>
    public static Task<string> ToolOutputAsync(string[] arguments, CancellationToken cancellationToken) =>
        Tool.RunAsync("dotnet", ToolCommand(arguments), "actors", "dotnet build src/Actors.Tool -c Release", cancellationToken);

    /// <param name="arguments">Without those that name the silos.</param>
    /// <param name="tool">The path of another build's <c>actors</c>.</param>
    public static string[] ToolCommand(string[] arguments, string? tool = null) =>
        [tool ?? BenchOptions.Tool, .. arguments, "--node", SiloSettings.LoopbackOf(0), "--connect-timeout", "60"];

    /// <summary>Starts a fourth node, which waits to be added.</summary>
    public Task<RunningSystem> StartJoinerAsync(string directory, CancellationToken cancellationToken) =>
        RunningSystem.StartAsync(new Joiner(this), directory, cancellationToken);

    /// <summary>Waits until a silo is ready, and knows of exactly so many silos.</summary>
    public static Task AwaitAsync(RunningSystem running, int node, int silos) =>
        running.AwaitAsync(token => SendAsync(running, node, new SiloOrder.AwaitSilos(silos), token));

    /// <summary>Has the callers in a silo of the application, from 0, carry out an order.</summary>
    /// <exception cref="BenchException">A call has failed, or a silo has ended.</exception>
    public static Task<Measurement> OrderAsync(RunningSystem running, SiloOrder order, int node = 0) =>
        running.GuardAsync(token => SendAsync(running, ((SiloCluster)running.System).First + node, order, token));

    private static Task<Measurement> SendAsync(RunningSystem running, int node, SiloOrder order, CancellationToken cancellationToken)
    {
        var path = SiloSettings.SocketOf(node, (running.System as SiloCluster)?.Apart?.Temp);
        return OrderSocket.SendAsync(path, $"Silo {ActorsHosts.NameOf(node)}", order, cancellationToken);
    }

    public static string HttpOf(int server) => $"http://127.0.0.1:{SiloSettings.PortOf(server) + HttpOffset}";

    /// <param name="program">The build of <c>actors-node</c>.</param>
    public static ServerSpec Server(string directory, int node, string program)
    {
        var (name, port) = (ActorsHosts.NameOf(node), SiloSettings.PortOf(node));
        var nodes = Enumerable.Range(0, SiloSettings.Count).Select(one => $"{ActorsHosts.NameOf(one)}={SiloSettings.LoopbackOf(one)}");
        string[] cluster = ["--cluster", string.Join(',', nodes), "--cluster-id", ActorsHosts.ClusterId];
        var (data, http) = (Path.Combine(directory, name), port + HttpOffset);
        string[] arguments = [program, .. cluster, "--node", name, "--data", data, "--urls", HttpOf(node)];
        return new ServerSpec($"server {name}", data, "dotnet", arguments, [port, port + 1, port + 2, http]);
    }

    private ServerSpec Application(string directory, int node, bool joins = false)
    {
        var (name, port) = (ActorsHosts.NameOf(node), SiloSettings.PortOf(node));
        var settings = new SiloSettings(node, Path.Combine(directory, name), HasRedis, Postgres, Network is not null, Sweeps)
        {
            Feeds = Feeds,
            IsPlain = IsPlain,
            HasDefaultRuntime = HasDefaultRuntime,
            HasValkey = HasValkey,
            HasTransactions = HasTransactions,
            HasWork = HasWork,
            RepairsOnOrder = RepairsOnOrder,
            Joins = joins,
            Overloaded = Overloaded,
        };
        string[] arguments = [Program, SiloProcess.Command, JsonSerializer.Serialize(settings)];
        if (HasDefaultRuntime)
            arguments = ["exec", "--runtimeconfig", $"{AppContext.BaseDirectory}Storage/plain.runtimeconfig.json", .. arguments];
        var server = new ServerSpec($"silo {name}", settings.Directory, "dotnet", arguments, [port, port + 1, port + 2]);
        // A heap of 1.5 GiB, as in a container of 2 GiB.
        if (Overloaded is not null)
            server = server with { Program = "env", Arguments = ["DOTNET_GCHeapHardLimit=0x60000000", server.Program, .. arguments] };
        if (node == Faulty && Disk is not null)
            server = Disk.Under(server);
        if (Apart is var (network, temp))
            server = network.Around(
                server with
                {
                    Program = "env",
                    Arguments = [$"TMPDIR={temp}", server.Program, .. arguments],
                    Ports = [],
                }
            );
        server = Limit?.Around(server) ?? server;
        return Network?[node].Around(server) ?? server;
    }

    private sealed record Joiner(SiloCluster Cluster) : IServers
    {
        public string Name => "the fourth node";

        public IReadOnlyList<ServerSpec> Servers(string directory) => [Cluster.Application(directory, SiloSettings.Count, joins: true)];
    }
}
