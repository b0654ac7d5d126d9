using System.Net;
using Microsoft.Extensions.DependencyInjection;
using StackExchange.Redis;

namespace Actors.Bench.Storage;

/// <summary>A silo's connection for the waits of <see cref="ValkeyServers"/>. A wait blocks its connection, so Orleans' Redis provider has
/// another one.</summary>
internal sealed class ValkeyConnection(IConnectionMultiplexer connection)
{
    private readonly Lock _lock = new();
    private Task _sent = Task.CompletedTask;
    private Task? _next;

    public static void AddStorage(ISiloBuilder silo)
    {
        var primary = new ConfigurationOptions { EndPoints = { { IPAddress.Loopback, ValkeyServers.Port } }, AsyncTimeout = 30_000 };
        silo.Services.AddSingleton(new ValkeyConnection(ConnectionMultiplexer.Connect(primary)));
        silo.AddRedisGrainStorage(StoringGrains.Valkey, options => options.ConfigurationOptions = primary);
    }

    /// <summary>Ends when the primary and a replica have synced all writes that were answered before. Waiting writers share one
    /// wait.</summary>
    public Task SyncAsync()
    {
        lock (_lock)
            return _next ??= WaitAfterAsync(_sent);
    }

    private async Task WaitAfterAsync(Task previous)
    {
        await previous.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        lock (_lock)
            (_sent, _next) = (_next!, null);
        // A wait covers the replication stream up to the last command of its own connection. PUBLISH enters that stream without a sync.
        // A replica that is asked together with a write answers before its sync, and not again for a second. So WAIT comes first.
        var batch = connection.GetDatabase().CreateBatch();
        Task[] waits =
        [
            batch.ExecuteAsync("PUBLISH", "wait", ""),
            batch.ExecuteAsync("WAIT", 1, 0),
            batch.ExecuteAsync("WAITAOF", 1, 1, 0),
        ];
        batch.Execute();
        await Task.WhenAll(waits);
    }
}
