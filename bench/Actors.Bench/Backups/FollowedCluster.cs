using System.Diagnostics;
using Actors.Bench.Load;
using Actors.Bench.Results;
using Actors.Bench.Storage;
using Actors.Bench.Systems;

namespace Actors.Bench.Backups;

/// <summary>Measures increments and a revert in running silos whose stores have <see cref="LargeStates"/>.</summary>
/// <param name="running">The silos.</param>
/// <param name="states">How many states they have.</param>
/// <param name="settings">How often, for how long, and where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class FollowedCluster(RunningSystem running, int states, BenchSettings settings, Progress progress)
{
    public const int Changes = 1000;

    private const int Callers = 64,
        GrainsPerCaller = 100,
        Cuts = 7;

    /// <summary>An increment costs by the states that have changed, and not by their writes.</summary>
    private static readonly int[] s_grainsPerCaller = [2, GrainsPerCaller];

    private static readonly TimeSpan Every = TimeSpan.FromSeconds(5);

    /// <summary>The median of some increments. As many before them are left out: the nodes compile their code for them.</summary>
    public async Task<(double Ms, double KiB)> MeasureIncrementAsync(SteppedFollower follower)
    {
        var cuts = new List<(double Ms, double KiB)>();
        for (var cut = 0; cut < 2 * Cuts; cut++)
        {
            await ChangeAsync(cut, Math.Min(Changes, states));
            var started = Stopwatch.GetTimestamp();
            var file = await follower.CutAsync();
            cuts.Add((Stopwatch.GetElapsedTime(started).TotalMilliseconds, file.Bytes!.Value / 1024.0));
        }
        progress.Say($"increments, ms: {string.Join(' ', cuts.Select(cut => $"{cut.Ms:0}"))}");
        return (Rounds.Median(cuts[Cuts..].Select(cut => cut.Ms)), Rounds.Median(cuts[Cuts..].Select(cut => cut.KiB)));
    }

    /// <summary>Adds increments that change a twentieth of the states.</summary>
    public async Task ExtendAsync(SteppedFollower follower, int increments)
    {
        for (var cut = 1; cut <= increments; cut++)
        {
            await Task.WhenAll(ChangeAsync(cut, 1 + (states / 20 / increments)), follower.CutAsync());
            if (cut % 360 == 0)
                progress.Say($"{cut:N0} increments");
        }
    }

    /// <summary>Windows without and with a follower take turns, because the machine changes.</summary>
    public async Task<Ratio[]> MeasureWritesAsync(CancellationToken cancellationToken)
    {
        var window = Every * Math.Max(2, Math.Ceiling(settings.Times.Window / Every));
        var (quiet, followed) = (new List<Measurement>(), new List<Measurement>());
        await WriteAsync("warm-up", settings.FirstWarmUp / 2);
        for (var round = 1; round <= Math.Max(Rounds.OfPage, settings.Rounds); round++)
            foreach (var measure in Rounds.InTurn<Func<Task>>(round, [QuietAsync, FollowedAsync]))
                await measure();
        return [.. s_grainsPerCaller.Select(LoadOf).SelectMany(FiguresOf)];

        async Task QuietAsync()
        {
            foreach (var each in s_grainsPerCaller)
                quiet.Add(await WriteAsync("without a follower", window, each));
        }

        async Task FollowedAsync()
        {
            await using var follower = new SteppedFollower(settings.EmptyPlace("chain"), cancellationToken);
            await follower.BeginAsync();
            foreach (var each in s_grainsPerCaller)
            {
                var writing = WriteAsync("with a follower", window, each);
                using (var timer = new PeriodicTimer(Every))
                    while (await Task.WhenAny(writing, timer.WaitForNextTickAsync(cancellationToken).AsTask()) != writing)
                        await follower.CutAsync();
                followed.Add(await writing);
            }
            await follower.EndAsync();
        }

        Ratio[] FiguresOf(string load)
        {
            return
            [
                Compare($"writes/s of {load}, a cut every 5 s", one => one.OpsS!.Value, 0.95) with
                {
                    AtLeast = true,
                },
                Compare("p99 of the writes, ms", one => one.P99Ms!.Value, 1.2),
            ];

            Ratio Compare(string what, Func<Measurement, double> of, double bound) =>
                new(what, Rounds.Median(Each(followed, of)), "no follower", Rounds.Median(Each(quiet, of)), bound)
                {
                    EachRound = [.. Each(followed, of).Zip(Each(quiet, of), (with, without) => with / without)],
                };

            IEnumerable<double> Each(List<Measurement> all, Func<Measurement, double> of) =>
                all.Where(one => one.Workload == load).Select(of);
        }
    }

    /// <summary>The grains change all states, and the tool reverts them.</summary>
    public async Task<Ratio[]> MeasureRevertAsync(CancellationToken cancellationToken)
    {
        var chain = settings.EmptyPlace("chain");
        await using var follower = new SteppedFollower(chain, cancellationToken);
        await follower.BeginAsync();
        var (before, undo) = ($"{(await follower.CutAsync()).TakenAt:O}", Path.Combine(chain, "undo"));
        var spoiling = await ChangeAsync(0, states);
        progress.Say($"{states:N0} states changed");
        var (seconds, _) = await SiloCluster.ToolAsync(
            ["state", "revert", StoringGrains.WriteOnce, "--to", before, "--backup", chain, "--undo-file", undo, "--yes"],
            cancellationToken
        );
        if (new FileInfo(undo).Length < (long)states * LargeStates.TextLength)
            throw new BenchException($"The revert has not changed all {states} states: see {undo}.");
        var writing = await WriteAsync("state writes", settings.Times.Window);
        return
        [
            new(
                FormattableString.Invariant($"revert of {states:N0} states, states/s"),
                states / seconds,
                "state writes",
                writing.OpsS!.Value,
                0.5,
                AtLeast: true
            ),
            new("revert, states/s", states / seconds, "the corrupting grain calls", spoiling.OpsS!.Value, 0.5, AtLeast: true),
        ];
    }

    private static string LoadOf(int grainsPerCaller) => StorageComparison.Count(Callers * grainsPerCaller);

    private Task<Measurement> ChangeAsync(int first, int count) =>
        SiloCluster.OrderAsync(running, new SiloOrder.Change(first, count, states));

    private async Task<Measurement> WriteAsync(string what, TimeSpan window, int grainsPerCaller = GrainsPerCaller)
    {
        var order = new SiloOrder.Write(
            StoringGrains.WriteOnce,
            Callers,
            new LoadTimes(settings.Times.WarmUp / 2, window),
            grainsPerCaller
        );
        var result = await SiloCluster.OrderAsync(running, order) with { Workload = LoadOf(grainsPerCaller) };
        progress.Say($"{what}, {result.Workload}: {result.OpsS:N0}/s, p99 {result.P99Ms:0.0} ms");
        return result;
    }
}
