using System.Net.Sockets;
using System.Text.Json;
using Actors.Bench.Places;
using Actors.Bench.Results;
using Actors.Bench.Systems;
using Actors.Bench.Systems.Actors;

namespace Actors.Bench.Storage;

/// <summary>Three of <see cref="SiloProcess"/>.</summary>
/// <param name="Program">This program, with the assemblies of the measured build beside it.</param>
internal sealed record SiloCluster(string Program) : IServers
{
    /// <summary>The silo that is killed, or whose disk is slow. The callers are in the first one.</summary>
    public const int Faulty = SiloSettings.Count - 1;

    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(100);

    public string Name => "the silos";

    /// <inheritdoc cref="SiloSettings.HasRedis"/>
    public bool HasRedis { get; init; }

    /// <inheritdoc cref="SiloSettings.HasPostgres"/>
    public bool HasPostgres { get; init; }

    /// <inheritdoc cref="SiloSettings.Sweeps"/>
    public bool Sweeps { get; init; } = true;

    /// <summary>The disk of <see cref="Faulty"/>; null for an ordinary one.</summary>
    public SlowDisk? Disk { get; init; }

    /// <summary>The places of the silos; null for loopback.</summary>
    public DelayedNetwork? Network { get; init; }

    public IReadOnlyList<ServerSpec> Servers(string directory) =>
        [.. Enumerable.Range(0, SiloSettings.Count).Select(node => Server(directory, node))];

    /// <summary>Starts the silos, and waits until each knows the others.</summary>
    public async Task<RunningSystem> StartAsync(string directory, CancellationToken cancellationToken)
    {
        var running = await RunningSystem.StartAsync(this, directory, cancellationToken);
        try
        {
            for (var node = 0; node < SiloSettings.Count; node++)
                await AwaitAsync(running, node, SiloSettings.Count);
            return running;
        }
        catch
        {
            await running.DisposeAsync();
            throw;
        }
    }

    /// <summary>Waits until a silo is ready, and knows of exactly so many silos.</summary>
    public static Task AwaitAsync(RunningSystem running, int node, int silos) =>
        running.AwaitAsync(token => SendAsync(node, new SiloOrder.AwaitSilos(silos), token));

    /// <summary>Has the callers in a silo carry out an order.</summary>
    /// <exception cref="BenchException">A call has failed, or a silo has ended.</exception>
    public static Task<Measurement> OrderAsync(RunningSystem running, SiloOrder order, int node = 0) =>
        running.GuardAsync(token => SendAsync(node, order, token));

    private static async Task<Measurement> SendAsync(int node, SiloOrder order, CancellationToken cancellationToken)
    {
        await using var stream = new NetworkStream(await ConnectAsync(node, cancellationToken), ownsSocket: true);
        await stream.WriteAsync((byte[])[.. JsonSerializer.SerializeToUtf8Bytes(order), (byte)'\n'], cancellationToken);
        var answer = await new StreamReader(stream).ReadToEndAsync(cancellationToken);
        return answer.StartsWith('{')
            ? MeasurementJson.Read(answer)
            : throw new BenchException($"Silo {ActorsHosts.NameOf(node)} has failed at {order}. {answer}");
    }

    private static async Task<Socket> ConnectAsync(int node, CancellationToken cancellationToken)
    {
        for (; ; await Task.Delay(RetryDelay, cancellationToken))
        {
            var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
            try
            {
                await socket.ConnectAsync(new UnixDomainSocketEndPoint(SiloSettings.SocketOf(node)), cancellationToken);
                return socket;
            }
            catch (SocketException)
            {
                socket.Dispose();
            }
        }
    }

    private ServerSpec Server(string directory, int node)
    {
        var (name, port) = (ActorsHosts.NameOf(node), SiloSettings.PortOf(node));
        var settings = new SiloSettings(node, Path.Combine(directory, name), HasRedis, HasPostgres, Network is not null, Sweeps);
        string[] arguments = [Program, SiloProcess.Command, JsonSerializer.Serialize(settings)];
        var server = new ServerSpec($"silo {name}", settings.Directory, "dotnet", arguments, [port, port + 1, port + 2]);
        if (node == Faulty && Disk is not null)
            server = Disk.Under(server);
        return Network?[node].Around(server) ?? server;
    }
}
