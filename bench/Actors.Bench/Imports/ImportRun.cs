using Actors.Bench.Against;
using Actors.Bench.Results;
using Actors.Bench.Storage;
using static System.FormattableString;
using static Actors.Bench.Storage.StoringGrains;

namespace Actors.Bench.Imports;

/// <summary>Compares an import and a revert with the last release, and with state writes. Each build and size has a new cluster.</summary>
/// <param name="states">How many states the larger clusters get. The others get a tenth.</param>
/// <param name="settings">For how long, and where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class ImportRun(int states, BenchSettings settings, Progress progress)
{
    private static readonly string[] Commands = ["import", "revert"];

    public async Task<Ratios> RunAsync(CancellationToken cancellationToken)
    {
        var released = await ToolBuild.ReleasedAsync(settings, progress, cancellationToken);
        var figures = new List<Ratio>();
        foreach (var count in (int[])[(states + 9) / 10, states])
        {
            var (before, _) = await MeasureAsync(released, count, cancellationToken);
            var (now, writes) = await MeasureAsync(ToolBuild.Present, count, cancellationToken);
            foreach (var (command, (seconds, cpuSeconds, _), earlier) in Commands.Zip(now, before))
                figures.AddRange(
                    new(Invariant($"{command} of {count:N0} states, CPU s"), cpuSeconds, KeptRelease.Last, earlier.CpuSeconds, 0.75),
                    new($"{command}, CPU µs for a state", cpuSeconds * 1e6 / count, "a state write", writes.CpuSPer1000 * 1000, 1),
                    new($"{command}, states/s", count / seconds, "state writes", writes.OpsS, 1, AtLeast: true)
                );
        }
        foreach (var place in (string[])["released", "import"])
            settings.EmptyPlace(place);
        return new(figures);
    }

    private async Task<(CommandCost[] Costs, Measurement Writes)> MeasureAsync(
        ToolBuild build,
        int count,
        CancellationToken cancellationToken
    )
    {
        var directory = settings.EmptyPlace("import");
        var backups = Directory.CreateDirectory(Path.Combine(directory, "backups")).FullName;
        var (export, undo) = (Path.Combine(directory, "export"), Path.Combine(directory, "undo"));
        await File.WriteAllLinesAsync(export, Enumerable.Range(0, count).Select(LargeStates.NewLine), cancellationToken);
        await using var running = await build.Silos.StartAsync(directory, cancellationToken);
        await build.RunAsync(["format", "begin"], cancellationToken);
        var load = new SiloOrder.Write(WriteOnce, 64, new(settings.FirstWarmUp, settings.Times.Window), GrainsPerCaller: 100);
        var writes = await SiloCluster.OrderAsync(running, load with { Processes = running.ProcessIds });
        var import = await CostAsync("import", export);
        await build.RunAsync(["backup", Path.Combine(backups, "backup-1"), "--rate", "none"], cancellationToken);
        var moment = $"{TimeProvider.System.GetUtcNow():O}";
        await SiloCluster.OrderAsync(running, new SiloOrder.Change(0, count, count));
        var revert = await CostAsync("revert", WriteOnce, "--to", moment, "--backup", backups, "--undo-file", undo, "--yes");
        return new FileInfo(undo).Length >= 2L * count * LargeStates.TextLength
            ? ([import, revert], writes)
            : throw new BenchException($"The revert has not changed all {count} states: see {undo}.");

        Task<CommandCost> CostAsync(params string[] arguments) =>
            build.MeasureAsync(running, ["state", .. arguments], progress, cancellationToken);
    }
}
