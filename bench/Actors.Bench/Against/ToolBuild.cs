using System.Globalization;
using Actors.Bench.Load;
using Actors.Bench.Storage;
using Actors.Bench.Systems;

namespace Actors.Bench.Against;

/// <summary>The silos and the command <c>actors</c> of one build.</summary>
/// <param name="Name">The build in messages and tables.</param>
/// <param name="Silos">They do not sweep.</param>
/// <param name="Command">The path of <c>actors</c>.</param>
internal sealed record ToolBuild(string Name, SiloCluster Silos, string Command)
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(2);

    public static ToolBuild Present { get; } = new("this build", SiloRun.Silos with { Sweeps = false }, BenchOptions.Tool);

    public static async Task<ToolBuild> ReleasedAsync(BenchSettings settings, Progress progress, CancellationToken cancellationToken) =>
        new(
            KeptRelease.Last,
            Present.Silos with
            {
                Program = KeptRelease.Unpack(KeptRelease.Last, settings.EmptyPlace("released")).Bench,
            },
            await EarlierBench.BuildToolAsync(KeptRelease.Last, Path.Combine(settings.Directory, "builds"), progress, cancellationToken)
        );

    /// <returns>The seconds that the command took.</returns>
    public async Task<double> RunAsync(string[] arguments, CancellationToken cancellationToken) =>
        (await Tool.MeasureAsync(SiloCluster.ToolCommand(arguments, Command), cancellationToken)).Seconds;

    /// <summary>Runs a command on idle silos. The compactions, trims and deactivations that follow count too.</summary>
    public async Task<CommandCost> MeasureAsync(RunningSystem running, string[] arguments, Progress progress, CancellationToken token)
    {
        await running.AwaitIdleAsync();
        var node = running.ProcessIds[SiloCluster.Faulty];
        var (nodes, tools, before) = (new CpuMeter(running.ProcessIds), CpuSecondsOfEndedChildren(), WrittenMB(node));
        var seconds = await RunAsync(arguments, token);
        for (var last = double.MinValue; WrittenMB(node) > last + 1; await Task.Delay(Pause, token))
            last = WrittenMB(node);
        await running.AwaitIdleAsync();
        var (ofNodes, ofTool) = (nodes.Read().Servers.TotalSeconds, CpuSecondsOfEndedChildren() - tools);
        progress.Say($"{Name}, {string.Join(' ', arguments)}: {seconds:N1} s, {ofNodes:N1} CPU s of the nodes, {ofTool:N1} of the tool");
        return new(seconds, ofNodes + ofTool, WrittenMB(node) - before);
    }

    private static double WrittenMB(int process) =>
        Number(File.ReadLines($"/proc/{process}/io").Select(line => line.Split(':')).First(line => line[0] == "write_bytes")[1]) / 1e6;

    /// <summary>The fields <c>cutime</c> and <c>cstime</c>, which count hundredths of a second.</summary>
    private static double CpuSecondsOfEndedChildren() => File.ReadAllText("/proc/self/stat").Split(' ')[15..17].Sum(Number) / 100;

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);
}

/// <param name="Seconds">Until the command ends.</param>
/// <param name="CpuSeconds">Of the tool and all nodes.</param>
/// <param name="WrittenMB">By one node.</param>
internal sealed record CommandCost(double Seconds, double CpuSeconds, double WrittenMB);
