using System.Globalization;
using Actors.Bench.Load;
using Actors.Bench.Results;
using Actors.Bench.Storage;
using Actors.Bench.Systems.Actors;

namespace Actors.Bench.Inheritance;

/// <summary>Measures a backup and a restore beside those of PostgreSQL, and then a new disk and an import.</summary>
/// <param name="states">How many states the backup has. The import creates a quarter as many.</param>
/// <param name="settings">Where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class InheritanceRun(int states, BenchSettings settings, Progress progress)
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(2);

    private readonly string _files = Directory.CreateDirectory(settings.EmptyPlace("inheritance")).FullName;

    private string Backup => Path.Combine(_files, "backup");

    private string Export => Path.Combine(_files, "export");

    public async Task<Ratios> RunAsync(CancellationToken cancellationToken)
    {
        var silos = SiloRun.Silos with { Sweeps = false };
        var backupSeconds = await WriteFilesAsync(silos, cancellationToken);
        var now = await MeasureAsync(silos, cancellationToken);
        var backupMB = new FileInfo(Backup).Length / 1e6;
        Directory.Delete(_files, recursive: true);
        settings.EmptyPlace("silos");
        var (dump, restore) = await MeasurePostgresAsync(cancellationToken);
        settings.EmptyPlace("postgres");
        return new([
            new("backup, s", backupSeconds, "pg_dump", dump, 1),
            new("restore, s", now.Restore.Seconds, "pg_restore", restore, 1),
            new("restore, CPU s", now.Restore.CpuSeconds),
            new("restore, MB that a node writes", now.Restore.WrittenMB, "the backup", backupMB, 1.5),
            new("new disk, s", now.NewDisk.Seconds),
            new("new disk, CPU s", now.NewDisk.CpuSeconds),
            new("new disk, MB that a node writes", now.NewDisk.WrittenMB, "the backup", backupMB, 3.5),
            new("import, s", now.Import.Seconds),
            new("import, CPU s", now.Import.CpuSeconds),
        ]);
    }

    private async Task<(double Dump, double Restore)> MeasurePostgresAsync(CancellationToken cancellationToken)
    {
        var directory = settings.EmptyPlace("postgres");
        await using var postgres = await PostgresServers.StartAsync(directory, replicates: true, progress, cancellationToken);
        return await postgres.MeasureDumpAsync(states, cancellationToken);
    }

    /// <returns>The seconds of the backup.</returns>
    private async Task<double> WriteFilesAsync(SiloCluster silos, CancellationToken cancellationToken)
    {
        var directory = settings.EmptyPlace("silos");
        await silos.FillAsync(directory, new LargeStates(states), cancellationToken);
        await File.WriteAllLinesAsync(Export, Enumerable.Range(states, (states + 3) / 4).Select(LargeStates.NewLine), cancellationToken);
        await using var running = await silos.StartAsync(directory, cancellationToken);
        await running.AwaitIdleAsync();
        return (await SiloCluster.ToolAsync(["backup", Backup, "--rate", "none"], cancellationToken)).Seconds;
    }

    private async Task<(Cost Restore, Cost NewDisk, Cost Import)> MeasureAsync(SiloCluster silos, CancellationToken cancellationToken)
    {
        await using var running = await silos.StartAsync(settings.EmptyPlace("silos"), cancellationToken);
        await SiloCluster.AwaitFormatAsync(cancellationToken);
        var restore = await RunAsync("restore", Backup);
        await running.LoseAsync(SiloCluster.Faulty);
        var newDisk = await RunAsync("replace", ActorsHosts.NameOf(SiloCluster.Faulty));
        await SiloCluster.AwaitAsync(running, SiloCluster.Faulty, silos.Count);
        return (restore, newDisk, await RunAsync("state", "import", Export));

        async Task<Cost> RunAsync(params string[] arguments)
        {
            await running.AwaitIdleAsync();
            progress.Say($"actors {string.Join(' ', arguments)}");
            var node = running.ProcessIds[SiloCluster.Faulty];
            var (cpu, tools, before) = (new CpuMeter(running.ProcessIds), CpuSecondsOfEndedChildren(), WrittenMB(node));
            var (seconds, _) = await SiloCluster.ToolAsync(arguments, cancellationToken);
            // The compactions that follow count too.
            for (var last = double.MinValue; WrittenMB(node) > last + 1; await Task.Delay(Pause, cancellationToken))
                last = WrittenMB(node);
            var cost = new Cost(seconds, cpu.Read().Servers.TotalSeconds + CpuSecondsOfEndedChildren() - tools, WrittenMB(node) - before);
            progress.Say($"{arguments[0]}: {cost.Seconds:N1} s, {cost.CpuSeconds:N1} CPU s, {cost.WrittenMB:N0} MB written");
            return cost;
        }
    }

    private static double WrittenMB(int process) =>
        Number(File.ReadLines($"/proc/{process}/io").Select(line => line.Split(':')).First(line => line[0] == "write_bytes")[1]) / 1e6;

    /// <summary>The fields <c>cutime</c> and <c>cstime</c>, which count hundredths of a second.</summary>
    public static double CpuSecondsOfEndedChildren() => File.ReadAllText("/proc/self/stat").Split(' ')[15..17].Sum(Number) / 100;

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);

    private sealed record Cost(double Seconds, double CpuSeconds, double WrittenMB);
}
