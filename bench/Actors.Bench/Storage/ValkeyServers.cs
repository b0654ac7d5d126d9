using System.Net;
using Actors.Bench.Systems;

namespace Actors.Bench.Storage;

/// <summary>Valkey with two replicas. Each server syncs each write; <see cref="ValkeyConnection"/> waits for two of them.</summary>
internal sealed class ValkeyServers : IAsyncDisposable
{
    public const int Port = 7691;

    private const string Program = "valkey-server";

    private readonly List<ServerProcess> _servers = [];

    public IEnumerable<int> ProcessIds => _servers.Select(server => server.Id);

    /// <param name="directory">Where their data goes; empty.</param>
    /// <exception cref="BenchException">Valkey is not installed, or a port is in use.</exception>
    public static async Task<ValkeyServers> StartAsync(string directory, Progress progress, CancellationToken cancellationToken)
    {
        progress.Say((await Tool.RunAsync(Program, ["--version"], "Valkey", $"conda-forge has {Program}", cancellationToken)).Trim());
        var valkey = new ValkeyServers();
        try
        {
            foreach (var port in Enumerable.Range(Port, 3))
            {
                var spec = RedisServer.SpecOf(Program, Path.Combine(directory, $"{port}"), port);
                string[] primary = port == Port ? [] : ["--replicaof", $"{IPAddress.Loopback}", $"{Port}"];
                valkey._servers.Add(ServerProcess.Start(spec with { Arguments = [.. spec.Arguments, .. primary] }));
            }
            return valkey;
        }
        catch
        {
            await valkey.DisposeAsync();
            throw;
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var server in _servers)
        {
            await server.StopAsync();
            server.Dispose();
        }
    }
}
