using System.Collections.Concurrent;
using Actors.Log.KeyValues;
using Actors.Protocol.Register;
using Actors.Server.Background;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Actors.Server.Maps;

/// <summary>The maps that are services of the application. A node uses these, so that its process has no map twice in memory.</summary>
internal sealed class HostedMaps(IServiceProvider services)
{
    public IReadOnlyList<KeyValueMap> Find()
    {
        try
        {
            return [.. services.GetServices<KeyValueMap>()];
        }
        catch (Exception)
        {
            // It may need a scope, or a request. The node opens the map itself.
            return [];
        }
    }
}

/// <summary>Has the items of all maps expire, also while no process uses them. The acceptors of a map's first slot watch it: one of them is
/// up as long as the map works.</summary>
internal sealed partial class MapExpiry(
    IServiceProvider services,
    HostedMaps hosted,
    IOptions<WriteOnceOptions> options,
    [OwnClock] TimeProvider time,
    JobHost host,
    ILoggerFactory loggers
) : ServingWork(host)
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1),
        PauseMax = TimeSpan.FromMinutes(5),
        PlacementCheck = TimeSpan.FromSeconds(10);

    private readonly ILogger _logger = loggers.CreateLogger<MapExpiry>();

    // By name, the latest entry of each.
    private readonly ConcurrentDictionary<string, ExpiringMap> _maps = new();

    private RegisterHost Silo => services.GetRequiredService<RegisterHost>();

    public static void Add(IServiceCollection services)
    {
        services.TryAddSingleton<HostedMaps>();
        services.TryAddSingleton<JobHost>();
        services.AddHostedService<MapExpiry>();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (!options.Value.Votes)
            return;
        var (watches, own) = (new Dictionary<string, Task>(), hosted.Find());
        await RepeatAsync("the list of maps", FollowListAsync, stoppingToken);
        await Task.WhenAll(watches.Values);

        async Task FollowListAsync()
        {
            var list = new ExpiringMaps(Silo);
            var (listed, next) = await list.ReadAsync(stoppingToken);
            // 0.4 lists no map, so those whose names are known are watched in any case.
            foreach (var map in own.Select(map => map.Name).Append("kv").Select(name => new ExpiringMap(name)).Concat(listed))
                _maps[map.Name] = map;
            foreach (var name in _maps.Keys)
                Begin(name);
            await foreach (var map in list.TailAsync(next, stoppingToken))
            {
                _maps[map.Name] = map;
                Begin(map.Name);
            }
        }

        void Begin(string name)
        {
            if (watches.ContainsKey(name))
                return;
            var service = own.FirstOrDefault(map => map.Name == name);
            watches[name] = RepeatAsync($"map '{name}'", () => WatchAsync(name, service, stoppingToken), stoppingToken);
        }
    }

    private async Task WatchAsync(string name, KeyValueMap? service, CancellationToken stopping)
    {
        while (Silo.Node.Layout is var layout && !layout.AcceptorsOf(new SlotKey(name, 0).Key).Contains(layout.IndexOf(Silo.Name)))
            await Task.Delay(PlacementCheck, time, stopping);
        await Guard().WaitForUseAsync(stopping);
        service?.Keep();
        while (service is null)
            await Guard().RunOnceAsync(stopping);

        ExpiryGuard Guard() => new(new KeyValueMachine(Silo, name, _maps[name].ToOptions(), time, loggers));
    }

    /// <summary>Repeats work until it ends or the node stops, whatever fails meanwhile.</summary>
    private async Task RepeatAsync(string what, Func<Task> work, CancellationToken stopping)
    {
        for (var pause = Pause; !stopping.IsCancellationRequested; )
        {
            try
            {
                await work();
                return;
            }
            catch (Exception exception)
                when (exception is NoQuorumException or UnknownOutcomeException or OrleansException || stopping.IsCancellationRequested)
            {
                // The health checks tell of a cluster that does not answer.
                pause = Pause;
            }
            catch (Exception exception)
            {
                pause = 2 * pause < PauseMax ? 2 * pause : PauseMax;
                LogCannotFollow(_logger, what, exception.Message, pause.TotalSeconds);
            }
            await Task.Delay(pause, time, stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "This node cannot follow {What} to end the items that expire: {Problem} It tries again in {Seconds} s."
    )]
    private static partial void LogCannotFollow(ILogger logger, string what, string problem, double seconds);
}
