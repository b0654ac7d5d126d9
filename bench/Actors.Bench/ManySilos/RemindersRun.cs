using Actors.Bench.Load;
using Actors.Bench.Results;
using Actors.Bench.Storage;
using static Actors.Bench.ManySilos.SilosComparison;

namespace Actors.Bench.ManySilos;

/// <summary>The parts of <see cref="SilosRun"/> that measure the reminder service.</summary>
/// <param name="add">Takes the round, the system, the workload and their measurement.</param>
internal sealed class RemindersRun(SilosPlan plan, BenchSettings settings, Progress progress, Action<int, string, string, Measurement> add)
{
    private const string Fill = "the registrations before the ticks",
        Ticks = "later ticks",
        Overdue = "overdue ticks",
        Healthy = "a list",
        Slow = "a list beside a slow disk",
        Removed = "a list after removals",
        Purged = "a list 10 s later";

    private const int TickingGuests = 3,
        TickingMax = 100_000,
        OverdueUsersMax = 10_000,
        RemovedMax = 10_000,
        Listed = 3;

    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1),
        Hour = TimeSpan.FromHours(1);

    public static TimeSpan SlowSync { get; } = TimeSpan.FromMilliseconds(300);

    public static IEnumerable<Metric> Metrics(SilosPlan plan) =>
        [
            new("decisions for a registration", Fill, 0, one => one.Decisions, 2),
            new("later ticks/s", Ticks, 0, one => one.OpsS, 0),
            new Metric("decisions for 1,000 later ticks", Ticks, 0, one => one.Decisions * 1000, 1).AtMost(50, 5),
            new("syncs for 1,000 later ticks", Ticks, 0, one => one.Syncs * 1000, 1),
            new Metric("CPU s for 1,000 later ticks", Ticks, 0, one => one.CpuSPer1000, 3).AtMost(1.2, 0.5, SilosPlan.Earlier),
            new Metric($"MB more heap for {plan.Reminders} overdue ticks", Overdue, 0, one => one.HeapBytes / 1e6, 1).AtMost(200, 50),
            new("s from the guest's start to the last of them", Overdue, 0, one => one.ReadyS, 1),
            new("% of them that never came", Overdue, 0, one => one.FailedPercent, 1, Target.AtMost(new Bound(0.001))),
            .. from guests in plan.Guests
            select new Metric($"{Registrations(guests)}/s", Registrations(guests), 0, one => one.OpsS, 0)
            {
                Target = Target.AtLeast(new Bound(1, SilosPlan.Earlier)),
                Aim = Target.AtLeast(new Bound(2, SilosPlan.Postgres)),
            },
            new("mean ms of GetReminders", Healthy, 0, MeanMs, 2),
            new("mean ms of GetReminders beside a slow disk", Slow, 0, MeanMs, 2)
            {
                Target = Target.AtMost(new Bound(2, Own, Healthy)),
                Aim = Target.AtMost(new Bound(1, Own, Healthy)),
            },
            new("p99 ms of GetReminders beside a slow disk", Slow, 0, one => one.P99Ms, 2),
            new($"mean ms of GetReminders after {Math.Min(plan.Reminders, RemovedMax)} removals", Removed, 0, MeanMs, 2),
            new("the same 10 s later", Purged, 0, MeanMs, 2),
        ];

    /// <summary>The clusters tick at the same time, so a change of the machine's speed affects all alike.</summary>
    public async Task MeasureTicksAsync(GuestCluster[] clusters)
    {
        var reminders = Math.Min(plan.Reminders, TickingMax);
        var everyMinute = new GuestOrder.Set(reminders, reminders, TimeSpan.Zero, Minute) { Spread = Minute };
        await Task.WhenAll(clusters.Select(cluster => cluster.GrowAsync(TickingGuests)));
        progress.Say($"registering {reminders} reminders");
        await AddAllAsync(1, Fill, cluster => cluster.OrderAsync(everyMinute));
        progress.Say("waiting a minute for the first ticks");
        await Task.WhenAll(clusters.Select(cluster => cluster.OrderAsync(new GuestOrder.Watch(Minute))));
        for (var round = 1; round <= settings.Rounds; round++)
            await AddAllAsync(round, Ticks, WatchAsync);

        async Task AddAllAsync(int round, string workload, Func<GuestCluster, Task<Measurement>> measure)
        {
            foreach (var (cluster, one) in clusters.Zip(await Task.WhenAll(clusters.Select(measure))))
                add(round, cluster.Name, workload, one);
        }
    }

    /// <summary>One guest registers and stops. The next guest finds all first ticks overdue.</summary>
    public async Task MeasureBacklogAsync(GuestCluster cluster, CancellationToken token)
    {
        var (users, idle) = (Math.Min(plan.Reminders, OverdueUsersMax), Measurement.None);
        await cluster.WithNewGuestAsync(
            async (_, order) =>
            {
                await order(new GuestOrder.Grow(1) { IsYesterday = true });
                await order(new GuestOrder.Agree(SiloSettings.Count + 1));
                idle = await order(new GuestOrder.Activate(users));
                progress.Say($"{cluster.Name}: the idle guest has {idle.HeapBytes / 1e6:F1} MB; registering {plan.Reminders} reminders");
                // Due within 13 hours of yesterday, and again not before the run ends.
                await order(new GuestOrder.Set(plan.Reminders, users, Hour, 48 * Hour) { Spread = 12 * Hour });
            },
            token
        );
        await cluster.WithNewGuestAsync(
            async (_, order) =>
            {
                var busy = await order(new GuestOrder.CatchUp(plan.Reminders));
                add(1, cluster.Name, Overdue, busy with { HeapBytes = busy.HeapBytes - idle.HeapBytes });
            },
            token
        );
    }

    public async Task MeasureRegistrationsAsync(GuestCluster[] clusters)
    {
        foreach (var guests in plan.Guests)
        {
            foreach (var cluster in clusters)
            {
                var warmUp = new LoadTimes(TimeSpan.Zero, settings.FirstWarmUp / (cluster.Silos == 0 ? 1 : 4));
                await cluster.GrowAsync(guests);
                await cluster.OrderAsync(new GuestOrder.Register(warmUp));
            }
            for (var round = 1; round <= settings.Rounds; round++)
                foreach (var cluster in Rounds.InTurn(round, clusters))
                    add(round, cluster.Name, Registrations(guests), await cluster.OrderAsync(new GuestOrder.Register(settings.Times)));
        }
    }

    public async Task MeasureListsAsync(GuestCluster cluster)
    {
        await cluster.GrowAsync(1);
        await cluster.OrderAsync(new GuestOrder.Set(Listed, 1, Hour, Hour));
        await cluster.OrderAsync(new GuestOrder.List(Listed, new(TimeSpan.Zero, settings.FirstWarmUp)));
        for (var round = 1; round <= settings.Rounds; round++)
        {
            await ListAsync(round, Healthy);
            await cluster.Disk!.SlowWhileAsync(() => ListAsync(round, Slow));
        }
        var all = Listed + Math.Min(plan.Reminders, RemovedMax);
        await cluster.OrderAsync(new GuestOrder.Set(all, 1, Hour, Hour));
        await cluster.OrderAsync(new GuestOrder.Forget(Listed, all));
        // Only once, because what was removed is soon purged.
        await ListAsync(1, Removed);
        await cluster.OrderAsync(new GuestOrder.List(Listed, new(TimeSpan.Zero, TimeSpan.FromSeconds(10))));
        await ListAsync(1, Purged);

        async Task ListAsync(int round, string workload) =>
            add(round, cluster.Name, workload, await cluster.OrderAsync(new GuestOrder.List(Listed, settings.Times)));
    }

    /// <summary>Of one caller. The median would hide a slow disk that delays every third call.</summary>
    private static double? MeanMs(Measurement one) => 1000 / one.OpsS;

    private static string Registrations(int guests) => $"{guests} guests: registrations";

    private async Task<Measurement> WatchAsync(GuestCluster cluster)
    {
        var cpu = new CpuMeter(cluster.ProcessIds);
        var ticks = await cluster.OrderAsync(new GuestOrder.Watch(settings.Times.Window));
        return ticks with { CpuSPer1000 = cpu.Read().Servers.TotalSeconds * 1000 / ticks.Calls };
    }
}
