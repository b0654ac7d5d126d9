using Actors.Bench.Growth;
using Actors.Bench.Load;
using Actors.Bench.Systems;
using Actors.Bench.Systems.Actors;

namespace Actors.Bench.Backups;

/// <summary>Fills the stores of our nodes, and compares calls with and without a backup. Windows take turns, because the machine
/// changes.</summary>
/// <param name="system">Our nodes.</param>
/// <param name="client">The path of <c>Client.dll</c>, which makes the backup.</param>
/// <param name="registers">How many registers to store on each node.</param>
/// <param name="settings">How often, for how long, and where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class BackupRun(ActorsSystem system, string client, int registers, BenchSettings settings, Progress progress)
{
    private static readonly LoadCase s_load = new(Workload.Decide, 16);

    public async Task<BackupResult> RunAsync(CancellationToken cancellationToken)
    {
        var directory = settings.EmptyPlace("backup");
        progress.Say(await system.VersionAsync(cancellationToken));
        await new StoreFiller(registers).FillNewAsync(system, directory, ActorsSystem.Stores(directory).Count, cancellationToken);
        progress.Say($"{registers:#,0} registers written to each store");
        var (quiet, busy) = (new List<LoadResult>(), new List<LoadResult>());
        await using (var running = await RunningSystem.StartAsync(system, directory, cancellationToken))
        await using (var callers = await running.ConnectAsync<IMeasuredClient>())
        {
            var driver = new Driver(running);
            await driver.RunAsync(callers, s_load, new LoadTimes(TimeSpan.Zero, settings.FirstWarmUp), default);
            for (var round = 0; round < settings.Rounds; round++)
            {
                quiet.Add(await MeasureAsync("without a backup"));
                busy.Add(await DuringBackupAsync(() => MeasureAsync("during a backup"), directory, cancellationToken));
            }

            async Task<LoadResult> MeasureAsync(string what)
            {
                var result = await driver.RunAsync(callers, s_load, settings.Times, default);
                progress.Say($"{what}: {Progress.Describe(result)}");
                return result;
            }
        }
        Directory.Delete(directory, recursive: true);
        return new BackupResult(registers, LoadResult.P99MsOf(quiet), LoadResult.P99MsOf(busy), quiet.Average(Speed), busy.Average(Speed));
    }

    /// <summary>Measures while the command line makes a backup, and ends it. The next window goes on with the same file.</summary>
    private async Task<LoadResult> DuringBackupAsync(Func<Task<LoadResult>> measure, string directory, CancellationToken cancellationToken)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var saving = Tool.RunAsync(
            "dotnet",
            [client, "cluster", "backup", Path.Combine(directory, "backup"), "--http", system.Url(0)],
            "The command line",
            "dotnet build Client -c Release",
            end.Token
        );
        var result = await measure();
        if (saving.IsCompleted)
        {
            await saving;
            throw new BenchException("The backup ended before its window did. Store more registers, or measure for a shorter time.");
        }
        await end.CancelAsync();
        await saving.ContinueWith(_ => { }, CancellationToken.None, TaskContinuationOptions.None, TaskScheduler.Default);
        cancellationToken.ThrowIfCancellationRequested();
        return result;
    }

    private static double Speed(LoadResult result) => result.OpsPerSecond;
}
