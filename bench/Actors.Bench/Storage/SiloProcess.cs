using System.Net;
using Actors.Bench.Overload;
using Actors.Bench.Systems.Actors;
using Actors.Server.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Actors.Bench.Storage;

/// <summary>A silo with the measured grains, in a process of its own. Once it is ready, it takes each <see cref="SiloOrder"/> at its
/// <see cref="OrderSocket"/>.</summary>
internal static class SiloProcess
{
    /// <summary>The command that starts it.</summary>
    public const string Command = "silo";

    private static readonly TimeSpan ProbeDelay = TimeSpan.FromMilliseconds(100);

    /// <param name="settings">Which silo.</param>
    /// <param name="cancellationToken">Stops it gracefully.</param>
    public static async Task RunAsync(SiloSettings settings, CancellationToken cancellationToken)
    {
        var port = SiloSettings.PortOf(settings.Node);
        string[] nodes = [.. Enumerable.Range(0, SiloSettings.Count + (settings.Joins ? 1 : 0)).Select(settings.AddressOf)];
        if (!settings.HasDefaultRuntime)
            ActorsHosts.CompleteSocketsInline();
        using var host = ActorsHosts.Silo(silo =>
        {
            silo.ConfigureLogging(logging =>
                logging.AddSimpleConsole(lines => lines.TimestampFormat = "HH:mm:ss.fff ").SetMinimumLevel(LogLevel.Warning)
            );
            silo.Services.AddPlacementDirector<KeyPlacement, KeyPlacementDirector>();
            if (settings.IsPlain)
                silo.UseDevelopmentClustering(IPEndPoint.Parse(nodes[0]));
            else
                silo.UseNode(settings.Node, nodes, settings.Directory).AddWriteOnceGrainStorage(StoringGrains.WriteOnce);
            silo.Services.AddHealthChecks();
            if (settings.Feeds is not [])
                SiloFeeds.Add(silo.Services, settings.Feeds);
            if (settings.IsGuest)
                silo.UseWriteOnce(options => (options.Votes, options.DataDirectory) = (false, ""));
            if (settings.IsGuest || settings.IsPlain)
                silo.ConfigureEndpoints(IPAddress.Loopback, port, port + 1);
            if (settings.Joins)
                silo.UseWriteOnce(options => options.Join = true);
            if (settings.HasWork)
                silo.AddWriteOnceGrainStorage(SiloWork.Storage, options => options.ExpireAfter = TimeSpan.FromDays(1));
            if (settings.HasRedis)
                RedisServer.AddStorage(silo);
            if (settings.HasValkey)
                ValkeyConnection.AddStorage(silo);
            foreach (var storage in settings.Postgres)
                PostgresServers.AddStorage(silo, storage);
            if (settings.HasTransactions)
                silo.UseTransactions();
            if (settings.Overloaded is not null)
                SiloOverload.Add(silo, settings);
            if (settings.RepairsOnOrder)
                SiloRepairs.Add(silo.Services);
            if (!settings.Sweeps)
                silo.Configure<WriteOnceOptions>(options => options.SweepInterval = TimeSpan.FromDays(1));
        });
        await host.StartAsync(cancellationToken);
        try
        {
            // It takes no orders, and is unhealthy until it is added.
            if (settings.Joins)
                await Task.Delay(Timeout.Infinite, cancellationToken);
            // As a rolling deployment waits for /health/ready.
            var health = host.Services.GetRequiredService<HealthCheckService>();
            while ((await health.CheckHealthAsync(check => check.Name == "node", cancellationToken)).Status == HealthStatus.Unhealthy)
                await Task.Delay(ProbeDelay, cancellationToken);
            var callers = new SiloCallers(host.Services, settings.Node % SiloSettings.Count);
            await OrderSocket.ServeAsync<SiloOrder>(SiloSettings.SocketOf(settings.Node), callers.RunAsync, cancellationToken);
        }
        finally
        {
            await host.StopAsync(CancellationToken.None);
        }
    }
}
