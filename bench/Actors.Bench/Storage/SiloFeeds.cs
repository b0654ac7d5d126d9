using System.Collections.Concurrent;
using System.Diagnostics;
using Actors.Bench.Load;
using Actors.Bench.Results;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;

namespace Actors.Bench.Storage;

/// <summary>The feeds of a silo, and the callers that measure them.</summary>
internal sealed class SiloFeeds(IServiceProvider services)
{
    /// <summary>The feed whose handler does nothing, and that to PostgreSQL.</summary>
    public const string Nothing = "nothing",
        Table = "fed";

    /// <summary>With so many grains, a feed can skip hardly any version.</summary>
    private const int Callers = 64,
        GrainsPerCaller = 160;

    private static readonly TimeSpan ProbeEvery = TimeSpan.FromMilliseconds(20),
        LookEvery = TimeSpan.FromMilliseconds(5);

    private readonly IGrainFactory _grains = services.GetRequiredService<IGrainFactory>();
    private readonly IStateFeeds _feeds = services.GetRequiredService<IStateFeeds>();

    public static void Add(IServiceCollection services, IReadOnlyList<string> feeds)
    {
        if (feeds.Contains(Nothing))
            services.AddStateFeed<NoTarget>(Nothing, "");
        if (feeds.Contains(Table))
            services.AddPostgreSqlStateFeed(Table, "", PostgresServers.Alone);
    }

    public async Task<Measurement> ListAsync(string feed, CancellationToken cancellationToken)
    {
        await _feeds.RebuildAsync(feed, cancellationToken);
        var started = Stopwatch.GetTimestamp();
        await _feeds.ResumeAsync(feed, cancellationToken);
        await _feeds.WaitAsync(feed, cancellationToken);
        return new(0, feed, "", 0, ReadyS: Stopwatch.GetElapsedTime(started).TotalSeconds);
    }

    public async Task<Measurement> WriteAsync(SiloOrder.Spread order, CancellationToken cancellationToken)
    {
        var started = Stopwatch.GetTimestamp();
        var delays = order.PerSecond is null ? null : ProbeAsync(order.Times, cancellationToken);
        var load = await ClosedLoop.RunAsync(Callers, CallAsync, order.Times, [], null, cancellationToken);
        return Measurement.Of(0, "", "", Callers, delays is null ? load : await delays) with { OpsS = load.OpsPerSecond };

        async Task CallAsync(int caller, long index)
        {
            var number = (index * Callers) + caller;
            if (number / order.PerSecond - Stopwatch.GetElapsedTime(started).TotalSeconds is > 0 and var early)
                await Task.Delay(TimeSpan.FromSeconds(early), cancellationToken);
            await StoreAsync(number % (Callers * GrainsPerCaller), Keys.Value(caller, index));
        }
    }

    private Task StoreAsync(long key, string value) => _grains.Get<IStoringGrain>(StoringGrains.WriteOnce, key).StoreAsync(value);

    /// <summary>Writes new states at a fixed pace, however late their rows are, and measures until a query finds each.</summary>
    private async Task<LoadResult> ProbeAsync(LoadTimes times, CancellationToken cancellationToken)
    {
        var (confirmed, delays) = (new ConcurrentDictionary<string, long>(), CallerLoop.NewHistogram());
        await using var database = NpgsqlDataSource.Create(PostgresServers.Alone);
        await FindAsync();
        var writes = Task.WhenAll(Enumerable.Range(0, (int)(times.Window / ProbeEvery)).Select(WriteOneAsync));
        await Task.Delay(times.WarmUp, cancellationToken);
        for (; !writes.IsCompleted || !confirmed.IsEmpty; await Task.Delay(LookEvery, cancellationToken))
            await FindAsync();
        await writes;
        return new(delays, times.Window, default, null);

        async Task WriteOneAsync(int probe)
        {
            await Task.Delay(times.WarmUp + (probe * ProbeEvery), cancellationToken);
            var key = (Callers * GrainsPerCaller) + probe;
            await StoreAsync(key, Keys.Value(0, probe));
            confirmed[$"{key:X}"] = Stopwatch.GetTimestamp();
        }

        async Task FindAsync()
        {
            await using var query = database.CreateCommand($"select id from {Table} where type = $1 and id = any($2)");
            query.Parameters.AddWithValue(StoringGrains.WriteOnce);
            query.Parameters.AddWithValue(confirmed.Keys.ToArray());
            await using var rows = await query.ExecuteReaderAsync(cancellationToken);
            while (await rows.ReadAsync(cancellationToken))
                if (confirmed.TryRemove(rows.GetString(0), out var at))
                    delays.RecordValue(Stopwatch.GetElapsedTime(at).Ticks);
        }
    }

    private sealed class NoTarget : IStateFeedHandler
    {
        public Task HandleAsync(StateBatch batch, CancellationToken cancellationToken) => Task.CompletedTask;

        public Task RemoveOlderAsync(long version, CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
