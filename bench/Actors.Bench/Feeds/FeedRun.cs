using System.Diagnostics;
using Actors.Bench.Load;
using Actors.Bench.Results;
using Actors.Bench.Storage;
using Actors.Bench.Systems;

namespace Actors.Bench.Feeds;

/// <summary>Measures feeds of state. Each part has a new cluster, because the stores note changes for a paused feed too.</summary>
/// <param name="states">How many states the lists have.</param>
/// <param name="settings">How often, for how long, and where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class FeedRun(int states, BenchSettings settings, Progress progress)
{
    private readonly SiloCluster _silos = SiloRun.Silos with { Sweeps = false };
    private readonly LoadTimes _times = new(settings.FirstWarmUp, 2 * settings.Times.Window);

    public async Task<FeedResult> RunAsync(CancellationToken cancellationToken)
    {
        var directory = settings.EmptyPlace("feed");
        FeedResult result;
        await using (await PostgresServers.StartAsync(directory, replicates: false, progress, cancellationToken))
        {
            var lists = await ListAsync(Path.Combine(directory, "lists"), cancellationToken);
            var rounds = await CompareAsync(directory, cancellationToken);
            await using var running = await StartAsync(Path.Combine(directory, "paced"), [SiloFeeds.Table], cancellationToken);
            // The pace begins anew after the warm-up: callers that it has held up would catch up during the window.
            await SiloCluster.OrderAsync(running, new SiloOrder.Spread(new(TimeSpan.Zero, _times.WarmUp), null));
            await EachAsync("wait", [SiloFeeds.Table], cancellationToken);
            var paced = await SiloCluster.OrderAsync(
                running,
                new SiloOrder.Spread(
                    _times with
                    {
                        WarmUp = settings.Times.WarmUp,
                    },
                    Rounds.Median(rounds.Select(round => round.Without.PerSecond)) / 2
                )
            );
            result = new(rounds, paced.OpsS!.Value, paced.P50Ms!.Value, paced.P99Ms!.Value, lists);
        }
        Directory.Delete(directory, recursive: true);
        return result;
    }

    /// <summary>Both clusters run throughout, and take turns: the machine's speed changes, and new processes compile for long.</summary>
    private async Task<List<FeedRound>> CompareAsync(string directory, CancellationToken cancellationToken)
    {
        string[] feeds = [SiloFeeds.Nothing];
        using var network = await OwnNetwork.OpenAsync(cancellationToken);
        await using var without = await (_silos with { Apart = network }).StartAsync(Path.Combine(directory, "without"), cancellationToken);
        await using var with = await StartAsync(Path.Combine(directory, "with"), feeds, cancellationToken);
        await RoundAsync(0, new(TimeSpan.Zero, settings.FirstWarmUp / 2));
        var rounds = new List<FeedRound>();
        while (rounds.Count < settings.Rounds)
            rounds.Add(await RoundAsync(rounds.Count + 1, settings.Times));
        return rounds;

        async Task<FeedRound> RoundAsync(int round, LoadTimes times)
        {
            var many = await TurnsAsync(round, new SiloOrder.Spread(times, null));
            var few = await TurnsAsync(round, new SiloOrder.Write(StoringGrains.WriteOnce, FeedLoad.BusyGrains, times));
            return new(new(many[without], few[without]), new(many[with], few[with]));
        }

        async Task<Dictionary<RunningSystem, double>> TurnsAsync(int round, SiloOrder order)
        {
            var rates = new Dictionary<RunningSystem, double>();
            foreach (var running in Rounds.InTurn(round, [without, with]))
            {
                rates[running] = (await SiloCluster.OrderAsync(running, order)).OpsS!.Value;
                progress.Say($"{(running == with ? "with" : "without")} a feed: {rates[running]:#,0} writes/s");
                // Otherwise the feed would catch up during the other cluster's turn.
                await EachAsync("wait", running == with ? feeds : [], cancellationToken);
            }
            return rates;
        }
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
