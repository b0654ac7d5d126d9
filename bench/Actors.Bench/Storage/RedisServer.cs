using System.Net;
using Actors.Bench.Systems;

namespace Actors.Bench.Storage;

/// <summary>The server behind Orleans' Redis provider. It answers a write when it is on the disk.</summary>
internal sealed class RedisServer(ServerProcess server) : IAsyncDisposable
{
    private const int Port = 7690;

    public static void AddStorage(ISiloBuilder silo) =>
        silo.AddRedisGrainStorage(StoringGrains.Redis, options =>
            options.ConfigurationOptions = new() { EndPoints = { { IPAddress.Loopback, Port } } }
        );

    /// <param name="directory">Where its data goes; empty.</param>
    /// <param name="cancellationToken">Gives up.</param>
    /// <exception cref="BenchException">It is not installed.</exception>
    public static async Task<RedisServer> StartAsync(string directory, CancellationToken cancellationToken)
    {
        await Tool.RunAsync("redis-server", ["--version"], "Redis", "apt-get install redis-server", cancellationToken);
        return new(ServerProcess.Start(SpecOf("redis-server", directory, Port)));
    }

    public static ServerSpec SpecOf(string program, string directory, int port)
    {
        string[] durable = ["--dir", directory, "--appendonly", "yes", "--appendfsync", "always", "--save", ""];
        return new(program, directory, program, ["--bind", $"{IPAddress.Loopback}", "--port", $"{port}", .. durable], [port]);
    }

    public async ValueTask DisposeAsync()
    {
        await server.StopAsync();
        server.Dispose();
    }
}
