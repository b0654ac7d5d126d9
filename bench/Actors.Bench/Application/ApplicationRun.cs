using System.Diagnostics;
using Actors.Bench.Against;
using Actors.Bench.Load;
using Actors.Bench.Results;
using Actors.Bench.Storage;
using Actors.Bench.Systems;
using static Actors.Bench.Application.ApplicationComparison;
using static Actors.Bench.Storage.StoringGrains;

namespace Actors.Bench.Application;

/// <summary>Compares <see cref="SiloVisits"/> on our nodes and on two databases that sync each write to two of three disks. Each system
/// runs alone from its start to its stop, so its background work counts for it and delays no other.</summary>
/// <param name="chosen">Which systems; empty for all.</param>
/// <param name="settings">How often, for how long, and where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class ApplicationRun(string[] chosen, BenchSettings settings, Progress progress)
    : SiloRun(ApplicationComparison.Comparison, settings, progress)
{
    /// <summary>The window of the capacity is so many times as long as that of a rate.</summary>
    private const int RateWindows = 3;

    /// <summary>Compilation has ended once it takes less than this share of the time, in all silos together.</summary>
    private const double CompilingMax = 0.05;

    private static readonly LoadTimes WarmUpStep = new(TimeSpan.Zero, TimeSpan.FromSeconds(4));

    /// <summary>For so long after a write, our nodes may trim its state.</summary>
    private static readonly TimeSpan LateWork = TimeSpan.FromSeconds(30);

    private bool IsSteady => Settings.Times.Window >= LateWork;

    public override async Task RunAsync(CancellationToken cancellationToken)
    {
        if (!IsSteady)
            Progress.Say($"Below --seconds {LateWork.TotalSeconds}, the figures may lack late trims and the sweep.");
        string[] systems = [.. ApplicationComparison.Systems.Where(system => chosen is [] || chosen.Contains(system))];
        // A warm-up takes minutes, so the system that ends a round stays for the beginning of the next.
        var turns = new Queue<(int Round, string System)>(
            Enumerable.Range(1, Settings.Rounds).SelectMany(round => Rounds.InTurn(round, systems).Select(system => (round, system)))
        );
        while (turns.TryPeek(out var next))
            await RunAsync(next.System, turns, Settings.EmptyPlace("application"), cancellationToken);
        Settings.EmptyPlace("application");
    }

    private async Task RunAsync(
        string system,
        Queue<(int Round, string System)> turns,
        string directory,
        CancellationToken cancellationToken
    )
    {
        await using var valkey = system == Valkey ? await ValkeyServers.StartAsync(directory, Progress, cancellationToken) : null;
        await using var postgres =
            system == Replicated ? await PostgresServers.StartAsync(directory, replicates: true, Progress, cancellationToken) : null;
        var silos = system switch
        {
            Valkey => Silos with { IsPlain = true, HasValkey = true },
            Replicated => Silos with { IsPlain = true, Postgres = [Replicated] },
            Earlier => new(KeptRelease.Unpack(Earlier, directory).Bench),
            _ => Silos,
        };
        await using var running = await (silos with { HasDefaultRuntime = true }).StartAsync(directory, cancellationToken);
        if (!silos.IsPlain)
            await SiloCluster.AwaitFormatAsync(cancellationToken);
        var turn = new Turn(system, running, () => valkey?.ProcessIds ?? postgres?.ProcessIds ?? []);
        await SiloCluster.OrderAsync(
            running,
            new SiloOrder.Large(turn.Way, 256, default, LargeLoad.Fill, SiloVisits.KiB, SiloVisits.Grains)
        );
        while (turns.TryPeek(out var next) && next.System == system)
        {
            Round = turns.Dequeue().Round;
            await MeasureAsync(turn);
        }
    }

    private async Task WarmUpAsync(Turn turn, TimeSpan atLeast)
    {
        var (clock, compiling) = (Stopwatch.StartNew(), 1.0);
        while (clock.Elapsed < atLeast || (compiling > CompilingMax && clock.Elapsed < Settings.FirstWarmUp))
            compiling = (await turn.VisitAsync(rate: null, WarmUpStep)).CompileS!.Value / WarmUpStep.Window.TotalSeconds;
        var advice = compiling > CompilingMax ? ". That is too much: raise --warm-up" : "";
        Progress.Say($"{turn.System}: after {clock.Elapsed.TotalSeconds:0} s, compilation takes {compiling:P0} of a core{advice}");
    }

    /// <summary>A window that follows the same load for long enough has as much late work as it leaves.</summary>
    private async Task MeasureAsync(Turn turn)
    {
        var (warmUp, window) = Settings.Times;
        var awaitsLateWork = IsSteady && turn.Way == WriteOnce;
        await WarmUpAsync(turn, atLeast: awaitsLateWork ? LateWork : TimeSpan.Zero);
        var capacity = await turn.VisitAsync(rate: null, new(TimeSpan.Zero, window), awaitsLateWork);
        Add(capacity, Capacity);
        var times = new LoadTimes(awaitsLateWork ? LateWork : warmUp / RateWindows, window / RateWindows);
        foreach (var rate in Rates.Where(rate => turn.System != Earlier && rate < capacity.OpsS))
            Add(await turn.VisitAsync(rate, times), LoadOf(rate));
    }

    /// <summary>A system while it runs.</summary>
    /// <param name="Database">The present processes of its database.</param>
    private sealed record Turn(string System, RunningSystem Silos, Func<IEnumerable<int>> Database)
    {
        public string Way => System == Earlier ? WriteOnce : System;

        public async Task<Measurement> VisitAsync(double? rate, LoadTimes times, bool awaitsSweep = false)
        {
            var order = new SiloOrder.Visit(Way, rate, times, awaitsSweep) { Processes = [.. Silos.ProcessIds, .. Database()] };
            var (before, load, after) = (await TotalsAsync(), await SiloCluster.OrderAsync(Silos, order), await TotalsAsync());
            return load with
            {
                System = System,
                RowWrites = Gain(one => one.RowWrites) / load.Calls,
                Gets = Gain(one => one.Gets) / load.Calls,
                Allocated = Gain(one => one.Allocated) / load.Calls,
                WorkItems = Gain(one => one.WorkItems) / load.Calls,
                CompileS = Gain(one => one.CompileS),
            };

            double? Gain(Func<Measurement, double?> of) => of(after[0]) is null ? null : after.Sum(of) - before.Sum(of);
        }

        private Task<Measurement[]> TotalsAsync() =>
            Task.WhenAll(
                Enumerable
                    .Range(0, SiloSettings.Count)
                    .Select(node => SiloCluster.OrderAsync(Silos, new SiloOrder.Totals(System == WriteOnce), node))
            );
    }
}
