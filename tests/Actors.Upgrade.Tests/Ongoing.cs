using System.Globalization;
using Actors.Log.KeyValues;
using Actors.Server.Clustering;
using Actors.Upgrade.Tests.Stored;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Upgrade.Tests;

/// <summary>The part of <see cref="UpgradeNode"/> that goes on between calls: streams, a schedule, items that expire, and backups. It
/// needs 0.4.</summary>
internal static class Ongoing
{
    /// <summary>The prefixes in the map of what expires, and of the occurrences that ran, each as its second since 1970.</summary>
    public const string Sessions = "sessions/",
        Ticks = "ticks/";

    /// <param name="hasLoad">Whether a <see cref="Load"/> checks the occurrences. Otherwise a few are enough.</param>
    public static void Add(IServiceCollection services, bool hasLoad) =>
        services
            .AddSingleton(provider => new KeyValueMap(provider.GetRequiredService<IRegisters>(), "ongoing"))
            .AddSchedule<Tick>("tick", hasLoad ? "* * * * * *" : "*/15 * * * * *", options => options.Missed = Missed.RunAll);

    public static void Map(IEndpointRouteBuilder app)
    {
        app.MapPut("/streams/{key}", (string key, HttpContext http) =>
            StoredStreams.Listener(http.RequestServices, key).SubscribeAsync(StoredStreams.Events)
        );
        app.MapPost("/streams/{key}/{event}", (string key, string @event, HttpContext http) =>
            StoredStreams.Open(http.RequestServices, StoredStreams.Events, key).OnNextAsync(@event)
        );
        app.MapGet("/streams/{key}", async (string key, HttpContext http) =>
            (await StoredStreams.Listener(http.RequestServices, key).HeardAsync()).Select(heard => heard.Event)
        );
        app.MapGet("/streams/{key}/last", async (string key, HttpContext http) =>
            (await StoredStreams.Listener(http.RequestServices, key).HeardAsync())[^1]
        );
        app.MapGet("/status", (IClusterOperator cluster) => cluster.GetStatusAsync());
        app.MapPut("/sessions/{key}", (string key, KeyValueMap map) => map.SetAsync(Sessions + key, [1], TimeSpan.FromSeconds(1)));
        app.MapGet("/keys", (string prefix, KeyValueMap map) =>
            map.ListAsync(prefix).Select(entry => entry.Key[prefix.Length..]).ToListAsync()
        );
        app.MapPost("/backup", (string file, IClusterOperator cluster) => cluster.BackUpToFileAsync(file));
    }

    private sealed class Tick(KeyValueMap map) : IScheduledJob
    {
        public Task ExecuteAsync(ScheduledAttempt attempt, CancellationToken lost) =>
            map.SetAsync(Ticks + attempt.Planned.ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture), [1], cancellationToken: lost);
    }
}
