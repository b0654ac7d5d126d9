using System.Net;
using Microsoft.Extensions.DependencyInjection;
using StackExchange.Redis;

namespace Actors.Bench.Storage;

/// <summary>A silo's connection to <see cref="ValkeyServers"/>, which Orleans' Redis provider shares.</summary>
internal sealed class ValkeyConnection(IConnectionMultiplexer connection)
{
    private readonly Lock _lock = new();
    private Task _sent = Task.CompletedTask;
    private Task? _next;

    public static void AddStorage(ISiloBuilder silo)
    {
        var primary = new ConfigurationOptions { EndPoints = { { IPAddress.Loopback, ValkeyServers.Port } }, AsyncTimeout = 30_000 };
        IConnectionMultiplexer shared = ConnectionMultiplexer.Connect(primary);
        silo.Services.AddSingleton(new ValkeyConnection(shared));
        silo.AddRedisGrainStorage(StoringGrains.Valkey, options =>
            (options.ConfigurationOptions, options.CreateMultiplexer) = (primary, _ => Task.FromResult((shared, true)))
        );
    }

    /// <summary>Ends when the primary and a replica have synced all earlier writes of this silo. <c>WAITAOF</c> blocks the connection, so
    /// waiting writers share one.</summary>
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
        // A replica that is asked together with a write answers before its sync, and not again for a second. So WAIT comes first.
        var batch = connection.GetDatabase().CreateBatch();
        Task[] waits = [batch.ExecuteAsync("WAIT", 1, 0), batch.ExecuteAsync("WAITAOF", 1, 1, 0)];
        batch.Execute();
        await Task.WhenAll(waits);
    }
}
