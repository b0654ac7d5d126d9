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
) : ServingWork(host, "map expiry")
{
    private static readonly TimeSpan PauseMax = TimeSpan.FromMinutes(5),
        PlacementCheck = TimeSpan.FromSeconds(10);

    private readonly ILogger _logger = loggers.CreateLogger<MapExpiry>();

    // By name, the latest entry of each.
    private readonly ConcurrentDictionary<string, ExpiringMap> _maps = new();

    private RegisterHost Silo => services.GetRequiredService<RegisterHost>();

    public static void Add(IServiceCollection services)
    {
        services.TryAddSingleton<HostedMaps>();
        services.AddHostedService<MapExpiry>();
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (!options.Value.Votes)
            return Task.CompletedTask;
        var (runner, own) = (new Runner(time, stoppingToken), hosted.Find());
        return runner.RunAsync(RoutineOf("the list of maps", FollowListAsync));

        async Task FollowListAsync(CancellationToken stopping)
        {
            var list = new ExpiringMaps(Silo);
            var (listed, next) = await list.ReadAsync(stopping);
            // The list lacks the maps that 0.4 has stored, so those whose names are known are watched in any case.
            foreach (var map in own.Select(map => map.Name).Append("kv").Select(name => new ExpiringMap(name)).Concat(listed))
                _maps[map.Name] = map;
            foreach (var name in _maps.Keys)
                Begin(name);
            await foreach (var map in list.TailAsync(next, stopping))
            {
                _maps[map.Name] = map;
                Begin(map.Name);
            }
        }

        void Begin(string name)
        {
            var watch = RoutineOf($"map '{name}'", token => WatchAsync(name, own.FirstOrDefault(map => map.Name == name), token));
            runner.Begin(watch with { HasTurnAsync = () => Task.FromResult(IsAcceptorOf(name)), Interval = PlacementCheck });
        }
    }

    private static TimeSpan PauseAfter(int failures) => TimeSpan.FromSeconds(Math.Min(Math.Pow(2, failures), PauseMax.TotalSeconds));

    private bool IsAcceptorOf(string map) =>
        Silo.Node.Layout is var layout && layout.AcceptorsOf(new SlotKey(map, 0).Key).Contains(layout.IndexOf(Silo.Name));

    private async Task WatchAsync(string name, KeyValueMap? service, CancellationToken stopping)
    {
        await Guard().WaitForUseAsync(stopping);
        service?.Keep();
        while (service is null)
            await Guard().RunOnceAsync(stopping);

        ExpiryGuard Guard() => new(new KeyValueMachine(Silo, name, _maps[name].ToOptions(), time, loggers));
    }

    /// <summary>Repeats work until it ends.</summary>
    private Routine RoutineOf(string what, Func<CancellationToken, Task> work)
    {
        var failures = new Failures(time, failure => Log(LogLevel.Warning, failure.Reason, failure.Count), _logger);
        return new(what, failures, PassAsync) { Retry = PauseAfter };

        async Task<PassResult> PassAsync(CancellationToken stopping)
        {
            try
            {
                await work(stopping);
                return new PassResult.Finished();
            }
            catch (Exception exception) when (exception is NoQuorumException or UnknownOutcomeException or OrleansException)
            {
                // The health checks tell of a cluster that does not answer.
                Log(LogLevel.Debug, exception.Message, 0);
                return new PassResult.Interrupted();
            }
        }

        void Log(LogLevel level, string problem, int count) =>
            LogCannotFollow(_logger, level, what, problem, PauseAfter(count).TotalSeconds);
    }

    [LoggerMessage(Message = "This node cannot follow {What} to end the items that expire: {Problem} It tries again in {Seconds} s.")]
    private static partial void LogCannotFollow(ILogger logger, LogLevel level, string what, string problem, double seconds);
}
