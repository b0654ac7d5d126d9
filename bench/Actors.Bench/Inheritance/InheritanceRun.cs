using Actors.Bench.Against;
using Actors.Bench.Results;
using Actors.Bench.Storage;
using Actors.Bench.Systems.Actors;
using static System.FormattableString;

namespace Actors.Bench.Inheritance;

/// <summary>Compares a restore, a backup and a new disk with the last release and with PostgreSQL. Each build and size has a new
/// cluster.</summary>
/// <param name="states">How many states the larger backup has. The other has a tenth.</param>
/// <param name="settings">Where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class InheritanceRun(int states, BenchSettings settings, Progress progress)
{
    public async Task<Ratios> RunAsync(CancellationToken cancellationToken)
    {
        var released = await ToolBuild.ReleasedAsync(settings, progress, cancellationToken);
        var figures = new List<Ratio>();
        foreach (var count in (int[])[(states + 9) / 10, states])
        {
            var backup = await WriteBackupAsync(count, cancellationToken);
            var backupMB = new FileInfo(backup).Length / 1e6;
            var before = await MeasureAsync(released, backup, cancellationToken);
            var now = await MeasureAsync(ToolBuild.Present, backup, cancellationToken);
            foreach (var place in (string[])["inheritance", "silos"])
                settings.EmptyPlace(place);
            var (dump, restore) = await MeasurePostgresAsync(count, cancellationToken);
            var size = Invariant($"{count:N0} states");
            figures.AddRange(
                new($"{size}: backup, s", now.Backup.Seconds, "pg_dump", dump, 1),
                new($"{size}: backup, CPU s", now.Backup.CpuSeconds, released.Name, before.Backup.CpuSeconds, 0.75),
                new($"{size}: restore, s", now.Restore.Seconds, "pg_restore", restore, 0.5),
                new($"{size}: restore, CPU s", now.Restore.CpuSeconds, released.Name, before.Restore.CpuSeconds, 0.65),
                new($"{size}: restore, MB that a node writes", now.Restore.WrittenMB, "the backup", backupMB, 1.5),
                new($"{size}: new disk, s", now.NewDisk.Seconds, released.Name, before.NewDisk.Seconds, 1),
                new($"{size}: new disk, CPU s", now.NewDisk.CpuSeconds, released.Name, before.NewDisk.CpuSeconds, 0.75),
                new($"{size}: new disk, MB that a node writes", now.NewDisk.WrittenMB, "the backup", backupMB, 3.5)
            );
        }
        foreach (var place in (string[])["released", "postgres"])
            settings.EmptyPlace(place);
        return new(figures);
    }

    private async Task<(double Dump, double Restore)> MeasurePostgresAsync(int count, CancellationToken cancellationToken)
    {
        var directory = settings.EmptyPlace("postgres");
        await using var postgres = await PostgresServers.StartAsync(directory, replicates: true, progress, cancellationToken);
        return await postgres.MeasureDumpAsync(count, cancellationToken);
    }

    /// <returns>The path of the backup that both builds restore.</returns>
    private async Task<string> WriteBackupAsync(int count, CancellationToken cancellationToken)
    {
        var (silos, directory) = (ToolBuild.Present.Silos, settings.EmptyPlace("silos"));
        var backup = Path.Combine(Directory.CreateDirectory(settings.EmptyPlace("inheritance")).FullName, "backup");
        await silos.FillAsync(directory, new LargeStates(count), cancellationToken);
        await using var running = await silos.StartAsync(directory, cancellationToken);
        await ToolBuild.Present.RunAsync(["backup", backup, "--rate", "none"], cancellationToken);
        return backup;
    }

    private async Task<(CommandCost Restore, CommandCost Backup, CommandCost NewDisk)> MeasureAsync(
        ToolBuild build,
        string backup,
        CancellationToken cancellationToken
    )
    {
        var directory = settings.EmptyPlace("silos");
        await using var running = await build.Silos.StartAsync(directory, cancellationToken);
        await build.RunAsync(["format", "begin"], cancellationToken);
        var restore = await CostAsync("restore", backup);
        var again = await CostAsync("backup", Path.Combine(directory, "backup"), "--rate", "none");
        await running.LoseAsync(SiloCluster.Faulty);
        var newDisk = await CostAsync("replace", ActorsHosts.NameOf(SiloCluster.Faulty));
        await SiloCluster.AwaitAsync(running, SiloCluster.Faulty, build.Silos.Count);
        return (restore, again, newDisk);

        Task<CommandCost> CostAsync(params string[] arguments) => build.MeasureAsync(running, arguments, progress, cancellationToken);
    }
}
