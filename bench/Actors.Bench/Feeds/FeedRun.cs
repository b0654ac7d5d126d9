using System.Diagnostics;
using Actors.Bench.Load;
using Actors.Bench.Storage;
using Actors.Bench.Systems;

namespace Actors.Bench.Feeds;

/// <summary>Measures feeds of state. Each part has a new cluster, because the stores note changes for a paused feed too.</summary>
/// <param name="states">How many states the lists have.</param>
/// <param name="settings">For how long, and where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class FeedRun(int states, BenchSettings settings, Progress progress)
{
    private readonly SiloCluster _silos = SiloRun.Silos with { Sweeps = false };
    private readonly LoadTimes _times = new(settings.FirstWarmUp / 2, 2 * settings.Times.Window);

    public async Task<FeedResult> RunAsync(CancellationToken cancellationToken)
    {
        var directory = settings.EmptyPlace("feed");
        FeedResult result;
        await using (await PostgresServers.StartAsync(directory, replicates: false, progress, cancellationToken))
        {
            var lists = await ListAsync(Path.Combine(directory, "lists"), cancellationToken);
            var without = await LoadAsync(Path.Combine(directory, "without"), [], cancellationToken);
            var with = await LoadAsync(Path.Combine(directory, "with"), [SiloFeeds.Nothing], cancellationToken);
            await using var running = await StartAsync(Path.Combine(directory, "paced"), [SiloFeeds.Table], cancellationToken);
            // The pace begins anew after the warm-up: callers that it has held up would catch up during the window.
            await SiloCluster.OrderAsync(running, new SiloOrder.Spread(new(TimeSpan.Zero, _times.WarmUp), null));
            await EachAsync("wait", [SiloFeeds.Table], cancellationToken);
            var paced = await SiloCluster.OrderAsync(
                running,
                new SiloOrder.Spread(_times with { WarmUp = settings.Times.WarmUp }, without.PerSecond / 2)
            );
            result = new(without, with, paced.OpsS!.Value, paced.P50Ms!.Value, paced.P99Ms!.Value, lists);
        }
        Directory.Delete(directory, recursive: true);
        return result;
    }

    private async Task<FeedLoad> LoadAsync(string directory, string[] feeds, CancellationToken cancellationToken)
    {
        await using var running = await StartAsync(directory, feeds, cancellationToken);
        var writes = (await SiloCluster.OrderAsync(running, new SiloOrder.Spread(_times, null))).OpsS!.Value;
        var busy = await SiloCluster.OrderAsync(
            running,
            new SiloOrder.Write(StoringGrains.WriteOnce, FeedLoad.BusyGrains, _times with { WarmUp = settings.Times.Window })
        );
        progress.Say($"{(feeds is [] ? "without" : "with")} a feed: {writes:#,0} writes/s");
        await EachAsync("wait", feeds, cancellationToken);
        return new(writes, busy.OpsS!.Value);
    }

    private async Task<FeedLists> ListAsync(string directory, CancellationToken cancellationToken)
    {
        string[] feeds = [SiloFeeds.Nothing, SiloFeeds.Table];
        await using (await StartAsync(directory, feeds, cancellationToken))
            await EachAsync("pause", feeds, cancellationToken);
        await new StateFiller(states).FillAsync(directory, SiloSettings.Count, cancellationToken);
        await using var running = await (_silos with { Feeds = feeds }).StartAsync(directory, cancellationToken);
        var started = Stopwatch.GetTimestamp();
        await SiloCluster.ToolOutputAsync(["state", "export", "--output", Path.Combine(directory, "export")], cancellationToken);
        var (exported, before) = (
            states / Stopwatch.GetElapsedTime(started).TotalSeconds,
            running.ProcessIds.Select(Memory.PeakMiB).ToList()
        );
        var (listed, written) = (await PerSecondAsync(SiloFeeds.Nothing), await PerSecondAsync(SiloFeeds.Table));
        if (await PostgresServers.AskAsync($"select count(*) from {SiloFeeds.Table}", cancellationToken) is long rows && rows != states)
            throw new BenchException($"The table has {rows} rows for {states} states.");
        var added = running.ProcessIds.Zip(before, (node, peak) => Memory.PeakMiB(node) - peak).Max();
        // Otherwise PostgreSQL would vacuum the rows during the next measurements, and the mark would keep the next cluster out.
        await EachAsync("pause", [SiloFeeds.Table], cancellationToken);
        await PostgresServers.AskAsync($"drop table {SiloFeeds.Table}, {SiloFeeds.Table}_feed", cancellationToken);
        progress.Say($"states/s: {exported:#,0} exported, {listed:#,0} backfilled, {written:#,0} into PostgreSQL");
        return new(states, exported, listed, written, added);

        async Task<double> PerSecondAsync(string feed) =>
            states / (await SiloCluster.OrderAsync(running, new SiloOrder.List(feed))).ReadyS!.Value;
    }

    /// <summary>Starts silos, and waits until their feeds follow.</summary>
    private async Task<RunningSystem> StartAsync(string directory, string[] feeds, CancellationToken cancellationToken)
    {
        var running = await (_silos with { Feeds = feeds }).StartAsync(directory, cancellationToken);
        try
        {
            await EachAsync("wait", feeds, cancellationToken);
            return running;
        }
        catch
        {
            await running.DisposeAsync();
            throw;
        }
    }

    private static Task EachAsync(string command, string[] feeds, CancellationToken cancellationToken) =>
        Task.WhenAll(feeds.Select(feed => SiloCluster.ToolOutputAsync(["feed", command, feed], cancellationToken)));
}
