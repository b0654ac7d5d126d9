using Actors.Bench.Against;
using Actors.Bench.Inheritance;
using Actors.Bench.Load;
using Actors.Bench.Results;
using Actors.Bench.Storage;
using Actors.Bench.Systems;
using static System.FormattableString;
using static Actors.Bench.Storage.StoringGrains;

namespace Actors.Bench.Imports;

/// <summary>Compares an import and a revert with the last release, and with state writes. Each build and size has a new cluster.</summary>
/// <param name="states">How many states the larger clusters get. The others get a tenth.</param>
/// <param name="settings">For how long, and where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class ImportRun(int states, BenchSettings settings, Progress progress)
{
    public async Task<Ratios> RunAsync(CancellationToken cancellationToken)
    {
        var tool = await EarlierBench.BuildToolAsync(
            KeptRelease.Last,
            Path.Combine(settings.Directory, "builds"),
            progress,
            cancellationToken
        );
        var released = new SiloCluster(KeptRelease.Unpack(KeptRelease.Last, settings.EmptyPlace("released")).Bench);
        var figures = new List<Ratio>();
        foreach (var count in (int[])[(states + 9) / 10, states])
        {
            var (before, _) = await MeasureAsync(released, tool, count, cancellationToken);
            var (now, writes) = await MeasureAsync(SiloRun.Silos, BenchOptions.Tool, count, cancellationToken);
            foreach (var ((command, seconds, cpuSeconds), earlier) in now.Zip(before))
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

    private async Task<(Cost[] Commands, Measurement Writes)> MeasureAsync(
        SiloCluster silos,
        string tool,
        int count,
        CancellationToken cancellationToken
    )
    {
        var directory = settings.EmptyPlace("import");
        var backups = Directory.CreateDirectory(Path.Combine(directory, "backups")).FullName;
        var (export, undo) = (Path.Combine(directory, "export"), Path.Combine(directory, "undo"));
        await File.WriteAllLinesAsync(export, Enumerable.Range(0, count).Select(LargeStates.NewLine), cancellationToken);
        await using var running = await (silos with { Sweeps = false }).StartAsync(directory, cancellationToken);
        await ToolAsync("format", "begin");
        var load = new SiloOrder.Write(WriteOnce, 64, new(settings.FirstWarmUp, settings.Times.Window), GrainsPerCaller: 100);
        var writes = await SiloCluster.OrderAsync(running, load with { Processes = running.ProcessIds });
        var import = await CostAsync("import", export);
        await ToolAsync("backup", Path.Combine(backups, "backup-1"), "--rate", "none");
        var moment = $"{TimeProvider.System.GetUtcNow():O}";
        await SiloCluster.OrderAsync(running, new SiloOrder.Change(0, count, count));
        var revert = await CostAsync("revert", WriteOnce, "--to", moment, "--backup", backups, "--undo-file", undo, "--yes");
        return new FileInfo(undo).Length >= 2L * count * LargeStates.TextLength
            ? ([import, revert], writes)
            : throw new BenchException($"The revert has not changed all {count} states: see {undo}.");

        Task<(double Seconds, double MiB)> ToolAsync(params string[] arguments) =>
            Tool.MeasureAsync([tool, .. arguments, "--node", SiloSettings.LoopbackOf(0), "--connect-timeout", "60"], cancellationToken);

        async Task<Cost> CostAsync(string command, params string[] arguments)
        {
            await running.AwaitIdleAsync();
            var (nodes, tools) = (new CpuMeter(running.ProcessIds), InheritanceRun.CpuSecondsOfEndedChildren());
            var (seconds, _) = await ToolAsync(["state", command, .. arguments]);
            // The trims, deactivations and compactions that follow count too.
            await running.AwaitIdleAsync();
            var (ofNodes, ofTool) = (nodes.Read().Servers.TotalSeconds, InheritanceRun.CpuSecondsOfEndedChildren() - tools);
            progress.Say($"{command} of {count:N0} states: {seconds:N1} s, {ofNodes:N1} CPU s of the nodes, {ofTool:N1} of the tool");
            return new(command, seconds, ofNodes + ofTool);
        }
    }

    private sealed record Cost(string Command, double Seconds, double CpuSeconds);
}
