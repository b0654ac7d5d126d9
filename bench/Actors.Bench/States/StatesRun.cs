using System.Diagnostics;
using System.Net.Http.Json;
using System.Text.Json;
using Actors.Bench.Load;
using Actors.Bench.Systems;
using Actors.Bench.Systems.Actors;
using Actors.ClusterClient;
using Actors.Operations;

namespace Actors.Bench.States;

/// <summary>Fills the stores of our nodes with states, and lists and exports them: alone, beside callers, and with a node down.</summary>
/// <param name="system">Our nodes.</param>
/// <param name="tool">The path of the command <c>actors</c>.</param>
/// <param name="states">How many states to store on each node.</param>
/// <param name="settings">How often, for how long, and where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class StatesRun(ActorsSystem system, string tool, int states, BenchSettings settings, Progress progress)
{
    private const int ListedWhileDown = 20_000;

    private static readonly LoadCase s_load = new(Workload.Decide, 16);

    public async Task<StatesResult> RunAsync(CancellationToken cancellationToken)
    {
        progress.Say($"{system.Name}: {await system.VersionAsync(cancellationToken)}");
        var directory = settings.EmptyPlace("states");
        await new StateFiller(states).FillNewAsync(system, directory, ActorsSystem.Stores(directory).Count, cancellationToken);
        progress.Say($"{states:#,0} states written to each store");
        StatesResult result;
        await using (var running = await RunningSystem.StartAsync(system, directory, cancellationToken))
            result = await MeasureAsync(running, Path.Combine(directory, "export"), cancellationToken);
        Directory.Delete(directory, recursive: true);
        return result;
    }

    private async Task<StatesResult> MeasureAsync(RunningSystem running, string file, CancellationToken cancellationToken)
    {
        using var way = new NodeHandler(certificates: null, () => new());
        using var node = OperatorClient.At(system.AddressOf(0, offset: 2), way, hasTls: false, "bench").Http;
        await using var callers = await running.ConnectAsync<IMeasuredClient>();
        var driver = new Driver(running);
        await driver.RunAsync(callers, s_load, new LoadTimes(TimeSpan.Zero, settings.FirstWarmUp), default);
        var firstPage = await FirstPageMsAsync(node, cancellationToken);

        var before = running.ProcessIds.Max(Memory.PeakMiB);
        var (seconds, toolMiB) = await ExportAsync(file, cancellationToken);
        if (File.ReadLines(file).Count() is var lines && lines != states)
            throw new BenchException($"The export has {lines} lines for {states} states.");
        var after = running.ProcessIds.Max(Memory.PeakMiB);
        progress.Say($"exported in {seconds:0.0} s");

        var (quiet, busy) = (new List<LoadResult>(), new List<LoadResult>());
        for (var round = 0; round < settings.Rounds; round++)
        {
            quiet.Add(await driver.RunAsync(callers, s_load, settings.Times, default));
            busy.Add(await DuringExportsAsync(() => driver.RunAsync(callers, s_load, settings.Times, default), file, cancellationToken));
            progress.Say($"without an export: {Progress.Describe(quiet[^1])}; during one: {Progress.Describe(busy[^1])}");
        }

        running.Kill(2);
        var (down, again) = (await ListPerSecondAsync(node, cancellationToken), await ListPerSecondAsync(node, cancellationToken));
        // Last, because a count begins with it.
        var started = Stopwatch.GetTimestamp();
        var usage = await node.GetFromJsonAsync<JsonElement>("usage", cancellationToken);
        return new(
            states,
            firstPage,
            Stopwatch.GetElapsedTime(started).TotalMilliseconds,
            usage.GetProperty("groups").EnumerateArray().Sum(group => group.GetProperty("states").GetInt64()),
            states / seconds,
            toolMiB,
            after,
            before,
            LoadResult.P99MsOf(quiet),
            LoadResult.P99MsOf(busy),
            down,
            again
        );
    }

    /// <summary>The very first page is left out: the nodes compile their code for it.</summary>
    private async Task<double> FirstPageMsAsync(HttpClient node, CancellationToken cancellationToken)
    {
        await PageAsync(node, StateFiller.GrainOf(states / 3)[..^3], "", 100, cancellationToken);
        var slowest = TimeSpan.Zero;
        foreach (
            var prefix in new[] { "", "cart/", StateFiller.GrainOf(states / 2)[..^4], StateFiller.GrainOf(states - 1), "cart/z", "user/" }
        )
        {
            var started = Stopwatch.GetTimestamp();
            await PageAsync(node, prefix, "", 100, cancellationToken);
            slowest = Stopwatch.GetElapsedTime(started) is var time && time > slowest ? time : slowest;
        }
        return slowest.TotalMilliseconds;
    }

    private static async Task<double> ListPerSecondAsync(HttpClient node, CancellationToken cancellationToken)
    {
        var (started, listed) = (Stopwatch.GetTimestamp(), 0);
        for (var after = ""; after is not null && listed < ListedWhileDown; )
        {
            var page = await PageAsync(node, "cart/", after, Math.Min(1000, ListedWhileDown - listed), cancellationToken);
            (after, listed) = (page.GetProperty("next").GetString(), listed + page.GetProperty("states").GetArrayLength());
        }
        return listed / Stopwatch.GetElapsedTime(started).TotalSeconds;
    }

    private static Task<JsonElement> PageAsync(
        HttpClient node,
        string prefix,
        string after,
        int limit,
        CancellationToken cancellationToken
    ) =>
        node.GetFromJsonAsync<JsonElement>(
            $"states?prefix={Uri.EscapeDataString(prefix)}&after={after}&limit={limit}&bytes=true",
            cancellationToken
        );

    private Task<(double Seconds, double MiB)> ExportAsync(string file, CancellationToken cancellationToken)
    {
        File.Delete(file);
        return Tool.MeasureAsync([tool, "state", "export", "--output", file, "--node", system.AddressOf(0)], cancellationToken);
    }

    /// <summary>Measures while one export follows the other.</summary>
    private async Task<LoadResult> DuringExportsAsync(Func<Task<LoadResult>> measure, string file, CancellationToken cancellationToken)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var exporting = ExportOnAsync();
        var result = await measure();
        if (exporting.IsCompleted)
            await exporting;
        await end.CancelAsync();
        await exporting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return result;

        async Task ExportOnAsync()
        {
            while (true)
                await ExportAsync(file, end.Token);
        }
    }
}
