using Actors.Bench.Results;
using Actors.Bench.Storage;
using Actors.Bench.Systems;
using static Actors.Bench.Storage.StoringGrains;

namespace Actors.Bench.Against;

/// <summary>Compares cold activations with the last release, first on three nodes and then on two. Each build writes its own states and
/// restarts. Then the silos of both builds run throughout, and take turns.</summary>
/// <param name="grains">How many grains each build stores.</param>
/// <param name="settings">How often, for how long, and where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class ReactivationRun(int grains, BenchSettings settings, Progress progress) : SiloRun(Activations, settings, progress)
{
    private const string Well = "all well",
        Down = "a node down";

    private readonly int _warmUpGrains = (grains + 9) / 10;

    private static Comparison Activations { get; } = new("reactivation", WriteOnce, [KeptRelease.Last], [RateOf(Well), RateOf(Down)]);

    public override async Task RunAsync(CancellationToken cancellationToken)
    {
        var directory = Settings.EmptyPlace("reactivation");
        using var network = await OwnNetwork.OpenAsync(cancellationToken);
        var released = new SiloCluster(KeptRelease.Unpack(KeptRelease.Last, directory).Bench) { Apart = network };
        await using (var earlier = await released.StartAsync(Path.Combine(directory, "earlier"), cancellationToken))
        await using (var now = await Silos.StartAsync(Path.Combine(directory, "now"), cancellationToken))
        {
            await SiloCluster.AwaitFormatAsync(cancellationToken);
            (string Name, RunningSystem Silos)[] builds = [(WriteOnce, now), (KeptRelease.Last, earlier)];
            await Task.WhenAll(builds.Select(build => FillAsync(build.Silos)));
            await CompareAsync(builds, Well, half: 0, Settings.FirstWarmUp);
            await Task.WhenAll(builds.Select(build => KillAsync(build.Silos)));
            await CompareAsync(builds, Down, half: 1, Settings.FirstWarmUp / 4);
        }
        Settings.EmptyPlace("reactivation");
    }

    private static Metric RateOf(string load) =>
        new(
            $"cold activations/s, {load}",
            load,
            SiloCallers.Activating,
            one => one.OpsS,
            0,
            Target.AtLeast(new Bound(0.8, KeptRelease.Last))
        );

    /// <summary>The restart empties the caches of the nodes.</summary>
    private async Task FillAsync(RunningSystem silos)
    {
        await SiloCluster.OrderAsync(silos, new SiloOrder.Fill(WriteOnce, grains, Versions: 2));
        int[] nodes = [.. Enumerable.Range(0, SiloSettings.Count)];
        await Task.WhenAll(nodes.Select(silos.StopAsync));
        Array.ForEach(nodes, silos.StartAgain);
        await Task.WhenAll(nodes.Select(node => SiloCluster.AwaitAsync(silos, node, SiloSettings.Count)));
    }

    private static Task KillAsync(RunningSystem silos)
    {
        silos.Kill(SiloCluster.Faulty);
        return Task.WhenAll(
            Enumerable.Range(0, SiloCluster.Faulty).Select(node => SiloCluster.AwaitAsync(silos, node, SiloCluster.Faulty))
        );
    }

    /// <param name="half">Which half of the grains that no warm-up reads, from 0.</param>
    private async Task CompareAsync((string Name, RunningSystem Silos)[] builds, string load, int half, TimeSpan warmUp)
    {
        await Task.WhenAll(
            builds.Select(build => SiloCluster.OrderAsync(build.Silos, new SiloOrder.Reactivate(WriteOnce, _warmUpGrains, warmUp)))
        );
        var share = (grains - _warmUpGrains) / 2 / Settings.Rounds;
        await EachRoundAsync(async () =>
        {
            var first = _warmUpGrains + (((half * Settings.Rounds) + Round - 1) * share);
            var order = new SiloOrder.Activate(WriteOnce, first, share, Settings.Times.Window);
            foreach (var (name, silos) in builds)
                Add(await SiloCluster.OrderAsync(silos, order) with { System = name }, load);
            Array.Reverse(builds);
        });
    }
}
