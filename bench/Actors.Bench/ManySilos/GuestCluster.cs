using System.Text.Json;
using Actors.Bench.Against;
using Actors.Bench.Results;
using Actors.Bench.Storage;
using Actors.Bench.Systems;

namespace Actors.Bench.ManySilos;

/// <summary>A <see cref="GuestProcess"/> and its servers. A cluster of Actors has a network of its own, so that two builds run side by
/// side, and the network's bytes are the cluster's.</summary>
internal sealed class GuestCluster : IAsyncDisposable
{
    private readonly SilosPart _part;
    private readonly KeptRelease _build;
    private readonly string _directory;
    private readonly OwnNetwork _own;
    private PostgresServers? _postgres;
    private RunningSystem? _running;

    private GuestCluster(string name, SilosPart part, KeptRelease build, string directory, OwnNetwork own) =>
        (Name, _part, _build, _directory, _own) = (name, part, build, directory, own);

    /// <summary>The system: <see cref="SilosComparison.Own"/>, or one of <see cref="SilosPlan.Beside"/>.</summary>
    public string Name { get; }

    /// <summary>How many silos the process has.</summary>
    public int Silos { get; private set; }

    public bool OnPostgres => Name == SilosPlan.Postgres;

    /// <summary>The disk of the first server; null unless the part slows it.</summary>
    public SlowDisk? Disk { get; private set; }

    public IReadOnlyList<int> ProcessIds => _running!.ProcessIds;

    private int Servers => OnPostgres || _part.IsOnNodes() ? 0 : SiloSettings.Count;

    /// <summary>Starts the servers, and a process without silos.</summary>
    /// <param name="directory">Where the data goes; empty.</param>
    public static async Task<GuestCluster> StartAsync(
        string name,
        SilosPart part,
        string directory,
        Progress progress,
        CancellationToken token
    )
    {
        var build = name == SilosPlan.Earlier ? KeptRelease.Unpack(name, directory) : KeptRelease.Present;
        var cluster = new GuestCluster(name, part, build, directory, await OwnNetwork.OpenAsync(token));
        try
        {
            if (cluster.OnPostgres)
                cluster._postgres = await PostgresServers.StartAsync(directory, replicates: false, progress, token);
            var servers = Enumerable.Range(0, cluster.Servers).Select(node => SiloCluster.Server(directory, node, build.Node)).ToArray();
            if (part == SilosPart.Lists)
            {
                cluster.Disk = await SlowDisk.BuildAsync(directory, token);
                servers[0] = cluster.Disk.Under(servers[0], delay: RemindersRun.SlowSync);
            }
            cluster._running = await cluster.StartAsync([.. servers, cluster.Process(0)], token);
            return cluster;
        }
        catch
        {
            await cluster.DisposeAsync();
            throw;
        }
    }

    /// <summary>Starts silos until the process has so many, and waits until they know exactly each other and the servers.</summary>
    public async Task GrowAsync(int silos)
    {
        await _running!.AwaitAsync(token => SendAsync(0, new GuestOrder.Grow(Silos = silos), token));
        await _running.AwaitAsync(token => SendAsync(0, new GuestOrder.Agree(Servers + silos), token));
    }

    public Task<Measurement> OrderAsync(GuestOrder order) => _running!.GuardAsync(token => SendAsync(0, order, token));

    public Task AwaitIdleAsync() => _running!.AwaitIdleAsync();

    /// <summary>Starts one more guest in a process of its own, measures that guest, and stops it.</summary>
    /// <param name="measure">Gets the process, and a way to give it orders.</param>
    public async Task WithNewGuestAsync(Func<RunningSystem, Func<GuestOrder, Task<Measurement>>, Task> measure, CancellationToken token)
    {
        // The number 0 belongs to the cluster's process, even if that has no silo.
        var first = Math.Max(Silos, 1);
        await using var guest = await StartAsync([Process(first)], token);
        await measure(guest, order =>
            order is GuestOrder.Set or GuestOrder.CatchUp
                ? guest.GuardAsync(stop => SendAsync(first, order, stop))
                : guest.AwaitAsync(limit => SendAsync(first, order, limit))
        );
        await guest.StopAsync(0);
    }

    public async ValueTask DisposeAsync()
    {
        await (_running?.DisposeAsync() ?? default);
        await (_postgres?.DisposeAsync() ?? default);
        _own.Dispose();
    }

    private Task<RunningSystem> StartAsync(ServerSpec[] processes, CancellationToken token) =>
        RunningSystem.StartAsync(
            new Processes(Name, OnPostgres ? processes : [.. processes.Select(one => _own.Network.Around(one with { Ports = [] }))]),
            _directory,
            token
        );

    private ServerSpec Process(int first)
    {
        var settings = new GuestSettings(_part, OnPostgres, first, Path.Combine(_directory, $"silos-{first}"), SocketOf(first))
        {
            HasMemoryStreams = Name == SilosPlan.Memory,
        };
        string[] arguments = [_build.Bench, GuestProcess.Command, JsonSerializer.Serialize(settings)];
        return new($"the silos of {Name}", settings.Directory, "dotnet", arguments, []);
    }

    private string SocketOf(int first) => SiloSettings.SocketOf(first, _own.Temp);

    private Task<Measurement> SendAsync(int first, GuestOrder order, CancellationToken token) =>
        OrderSocket.SendAsync(SocketOf(first), $"A silo of {Name}", order, token);

    private sealed record Processes(string Name, IReadOnlyList<ServerSpec> All) : IServers
    {
        public IReadOnlyList<ServerSpec> Servers(string directory) => All;
    }
}
