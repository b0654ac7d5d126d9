using System.Diagnostics;
using System.Text.Json;
using Actors.Bench.Load;
using Actors.Bench.Storage;
using Actors.Bench.Systems;
using Actors.Bench.Systems.Actors;

namespace Actors.Bench.Soak;

/// <summary>Has many states come and go while nodes are killed, and compares the cluster at the end with that after the first
/// tenth.</summary>
/// <param name="states">How many states come and go. A hundredth of them is alive at a time.</param>
/// <param name="settings">Where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class SoakRun(int states, BenchSettings settings, Progress progress)
{
    private const int WithGuest = SiloSettings.Count + 1;

    private static readonly TimeSpan SettlingMax = TimeSpan.FromMinutes(4),
        Poll = TimeSpan.FromSeconds(10);

    // The rows of a cluster whose sweep has caught up.
    private long _rowsNeeded;

    private int Alive => states / 100;

    private int Tenth => Math.Max(1, states / 10);

    public async Task<SoakResult> RunAsync(CancellationToken cancellationToken)
    {
        var silos = new SiloCluster(typeof(SoakRun).Assembly.Location);
        var unswept = await WithAsync(silos with { Sweeps = false }, WithoutPurgesAsync, cancellationToken);
        progress.Say($"without purges: {unswept:#,0} states/s");
        return await WithAsync(
            silos,
            (running, churn, place, token) => SoakAsync(running, churn, place, unswept, token),
            cancellationToken
        );
    }

    private async Task<T> WithAsync<T>(
        SiloCluster cluster,
        Func<RunningSystem, Churn, string, CancellationToken, Task<T>> measure,
        CancellationToken cancellationToken
    )
    {
        var directory = settings.EmptyPlace("soak");
        T result;
        await using (var running = await cluster.StartAsync(directory, cancellationToken))
        await using (var churn = await Churn.StartAsync(Alive, cancellationToken))
            result = await running.GuardAsync(token => measure(running, churn, directory, token));
        Directory.Delete(directory, recursive: true);
        return result;
    }

    /// <summary>The first half of the same run, so that it is as warm and loses as many nodes for each state.</summary>
    private async Task<double> WithoutPurgesAsync(RunningSystem running, Churn churn, string directory, CancellationToken cancellationToken)
    {
        await churn.RunAsync(Tenth, cancellationToken);
        return await GoOnAsync(running, churn, directory, tenths: 5, cancellationToken);
    }

    private async Task<SoakResult> SoakAsync(RunningSystem running, Churn churn, string directory, double unswept, CancellationToken token)
    {
        // A session that is alive has one row, and the log of purges gets a floor.
        _rowsNeeded = await CountRowsAsync(token) + Alive + 1;
        await churn.RunAsync(Tenth, token);
        var first = await MeasureAsync(running, churn, directory, token);
        var perSecond = await GoOnAsync(running, churn, directory, tenths: 10, token);
        return new(states, first, await MeasureAsync(running, churn, directory, token), perSecond, unswept);
    }

    /// <summary>Runs the tenths after the first, and kills a node in every other one.</summary>
    /// <returns>The median of their states a second.</returns>
    private async Task<double> GoOnAsync(RunningSystem running, Churn churn, string directory, int tenths, CancellationToken token)
    {
        var rates = new List<double>();
        for (var tenth = 2; tenth <= tenths; tenth++)
        {
            var churning = churn.RunAsync(Tenth, token);
            // The first node runs throughout, so that its memory shows a leak.
            if (tenth % 2 == 1)
                await RestartAsync(running, node: 1 + (tenth / 2 % 2));
            rates.Add(await churning);
            progress.Say($"{tenth} tenths: {rates[^1]:#,0} states/s, {await DiskMiBAsync(directory):0} MiB on disk");
        }
        return rates.Order().ElementAt(rates.Count / 2);
    }

    private async Task RestartAsync(RunningSystem running, int node)
    {
        await AwaitAllAsync(running);
        await running.RestartAsync(node);
        progress.Say($"{ActorsHosts.NameOf(node)} was killed, and starts again");
    }

    private static async Task AwaitAllAsync(RunningSystem running)
    {
        for (var node = 0; node < SiloSettings.Count; node++)
            await SiloCluster.AwaitAsync(running, node, WithGuest);
    }

    /// <summary>Rows rise and fall with each pass of the sweep. So it first waits until the sweep has caught up by itself.</summary>
    private async Task<SoakLevel> MeasureAsync(RunningSystem running, Churn churn, string directory, CancellationToken token)
    {
        await AwaitAllAsync(running);
        var (started, file) = (Stopwatch.GetTimestamp(), Path.Combine(directory, "backup"));
        progress.Say($"{await CountRowsAsync(token):#,0} rows when the callers have stopped");
        long rows;
        do await Task.Delay(Poll, token);
        while ((rows = await CountRowsAsync(token)) > _rowsNeeded && Stopwatch.GetElapsedTime(started) < SettlingMax);
        await churn.CheckAsync(token);
        var (disk, memory) = (await DiskMiBAsync(directory), Memory.PeakMiB(running.ProcessIds[0]));
        var backup = await TimeAsync(["backup", file], token);
        File.Delete(file);
        await running.LoseAsync(SiloCluster.Faulty);
        var replace = await ReplaceAsync(token);
        await AwaitAllAsync(running);
        await SiloCluster.ToolOutputAsync(["compact"], token);
        var level = new SoakLevel(rows, disk, await DiskMiBAsync(directory), memory, backup, replace);
        progress.Say($"{level}");
        return level;
    }

    /// <summary>The cluster refuses until the node runs.</summary>
    private static async Task<double> ReplaceAsync(CancellationToken token)
    {
        for (var started = Stopwatch.GetTimestamp(); ; await Task.Delay(Poll / 10, token))
            try
            {
                return await TimeAsync(["replace", ActorsHosts.NameOf(SiloCluster.Faulty)], token);
            }
            catch (BenchException) when (Stopwatch.GetElapsedTime(started) < SettlingMax) { }
    }

    private static async Task<double> DiskMiBAsync(string directory) =>
        await Disk.UsedAsync(Path.Combine(directory, ActorsHosts.NameOf(0))) / (1024.0 * 1024);

    private static async Task<long> CountRowsAsync(CancellationToken token)
    {
        using var usage = JsonDocument.Parse(await SiloCluster.ToolOutputAsync(["usage", "--count", "--json"], token));
        return usage.RootElement.GetProperty("groups").EnumerateArray().Sum(group => group.GetProperty("rows").GetInt64());
    }

    private static async Task<double> TimeAsync(string[] arguments, CancellationToken token)
    {
        var started = Stopwatch.GetTimestamp();
        await SiloCluster.ToolOutputAsync(arguments, token);
        return Stopwatch.GetElapsedTime(started).TotalSeconds;
    }
}
