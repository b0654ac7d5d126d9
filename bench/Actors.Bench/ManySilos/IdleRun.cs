using System.Diagnostics;
using Actors.Bench.Load;
using Actors.Bench.Results;
using Actors.Bench.Systems;

namespace Actors.Bench.ManySilos;

/// <summary>The part of <see cref="SilosRun"/> that measures what an operation costs a guest that takes no part in it. That guest has a
/// process of its own, so the CPU time is its alone.</summary>
/// <param name="add">Takes the round, the system, the workload and their measurement.</param>
internal sealed class IdleRun(SilosPlan plan, BenchSettings settings, Action<int, string, string, Measurement> add)
{
    private const int PerSecond = 180;

    private static readonly GuestLoad[] Loads =
    [
        new(Operation.LockGrant, ByAll: false, IsPaced: true),
        new(Operation.MapChange, ByAll: false, IsPaced: true),
    ];

    public static IEnumerable<Metric> Metrics(SilosPlan plan) =>
        from guests in plan.Guests
        from load in Loads
        let workload = WorkloadOf(load, guests)
        from metric in new[]
        {
            new Metric($"polls of an idle guest for {workload}", workload, 0, one => one.Polls, 2).AtMost(0.25, 0.1, SilosPlan.Earlier),
            new($"its CPU µs for {workload}", workload, 0, one => one.CpuSPer1000 * 1000, 0),
            new($"p50 ms of {workload}", workload, 0, one => one.P50Ms, 1),
        }
        select metric;

    public async Task MeasureAsync(GuestCluster[] clusters, CancellationToken token)
    {
        foreach (var guests in plan.Guests)
            await WithIdleGuestsAsync(guests, []);

        async Task WithIdleGuestsAsync(int guests, IdleGuest[] started)
        {
            if (clusters.ElementAtOrDefault(started.Length) is not { } cluster)
            {
                await MeasureAsync(guests, started, token);
                return;
            }
            await cluster.GrowAsync(guests);
            await cluster.WithNewGuestAsync(
                async (process, order) =>
                {
                    await order(new GuestOrder.Grow(1));
                    await order(new GuestOrder.Follow());
                    await WithIdleGuestsAsync(guests, [.. started, new(cluster, process, order)]);
                },
                token
            );
        }
    }

    private static string WorkloadOf(GuestLoad load, int guests) => $"a {load.What}, {guests} other guests";

    private static Task<Measurement> CallAsync(IdleGuest guest, GuestLoad load, LoadTimes times) =>
        guest.Cluster.OrderAsync(new GuestOrder.Call(load, times) { PerSecond = PerSecond });

    private async Task MeasureAsync(int guests, IdleGuest[] sides, CancellationToken token)
    {
        foreach (var load in Loads)
        foreach (var guest in sides)
            await CallAsync(guest, load, new(TimeSpan.Zero, settings.FirstWarmUp / Loads.Length));
        for (var round = 1; round <= settings.Rounds; round++)
        {
            var meters = Array.ConvertAll(sides, guest => new CpuMeter(guest.Process.ProcessIds));
            await Task.Delay(settings.Times.Window, token);
            var idleShares = Array.ConvertAll(meters, meter => meter.Read().Servers / settings.Times.Window);
            foreach (var load in Loads)
            foreach (var (guest, idleShare) in Rounds.InTurn(round, sides.Zip(idleShares)))
                add(round, guest.Cluster.Name, WorkloadOf(load, guests), await MeasureAsync(guest, load, idleShare));
        }
    }

    /// <param name="idleShare">The share of a core that the guest uses without any load.</param>
    private async Task<Measurement> MeasureAsync(IdleGuest guest, GuestLoad load, double idleShare)
    {
        var before = await guest.Order(new GuestOrder.CountPolls());
        var (cpu, clock) = (new CpuMeter(guest.Process.ProcessIds), Stopwatch.StartNew());
        var one = await CallAsync(guest, load, settings.Times);
        var used = cpu.Read().Servers - (idleShare * clock.Elapsed);
        var after = await guest.Order(new GuestOrder.CountPolls());
        return one with { Polls = (after.Polls - before.Polls) / one.Calls, CpuSPer1000 = used.TotalSeconds * 1000 / one.Calls };
    }

    private sealed record IdleGuest(GuestCluster Cluster, RunningSystem Process, Func<GuestOrder, Task<Measurement>> Order);
}

/// <summary>Counts the long polls that the guests of this process send to a relay.</summary>
internal sealed class PollCounter : IOutgoingGrainCallFilter
{
    private static long s_polls;

    public static long Polls => Volatile.Read(ref s_polls);

    public Task Invoke(IOutgoingGrainCallContext context)
    {
        if (context.MethodName == "RelayAsync")
            Interlocked.Increment(ref s_polls);
        return context.Invoke();
    }
}
