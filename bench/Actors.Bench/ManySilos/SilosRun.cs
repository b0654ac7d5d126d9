using System.Diagnostics;
using Actors.Bench.Load;
using Actors.Bench.Results;
using Actors.Bench.Storage;
using static Actors.Bench.ManySilos.SilosComparison;

namespace Actors.Bench.ManySilos;

/// <summary>Measures what more silos cost. A cluster grows instead of starting anew, so its processes have compiled their code.</summary>
/// <param name="settings">How often, for how long, and where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class SilosRun(SilosPlan plan, BenchSettings settings, Progress progress) : ComparedRun(Of(plan))
{
    private const int GuestsWithReminders = 10,
        GuestsBeforeProducer = 3;

    public override async Task RunAsync(CancellationToken cancellationToken)
    {
        var reminders = new RemindersRun(plan, settings, progress, Add);
        foreach (var part in plan.Parts)
        {
            await (
                part switch
                {
                    SilosPart.Guests => MeasureGuestsAsync(cancellationToken),
                    SilosPart.Nodes => WithEarlierAsync(part, clusters => MeasureRatesAsync(clusters, 3, part), cancellationToken),
                    SilosPart.Reminders => EachAsync(part, [Own, SilosPlan.Postgres], MeasureStartsAsync, cancellationToken),
                    SilosPart.Ticks => WithEarlierAsync(part, reminders.MeasureTicksAsync, cancellationToken),
                    SilosPart.Overdue => EachAsync(part, [Own, SilosPlan.Earlier], reminders.MeasureBacklogAsync, cancellationToken),
                    SilosPart.Registrations => MeasureRegistrationsAsync(reminders, cancellationToken),
                    SilosPart.Idle => WithEarlierAsync(
                        part,
                        clusters => new IdleRun(plan, settings, Add).MeasureAsync(clusters, cancellationToken),
                        cancellationToken
                    ),
                    SilosPart.Events or SilosPart.GuestEvents => MeasureDeliveriesAsync(part, cancellationToken),
                    SilosPart.Lists => EachAsync(
                        part,
                        [Own, SilosPlan.Earlier],
                        (one, _) => reminders.MeasureListsAsync(one),
                        cancellationToken
                    ),
                    _ => EachAsync(part, [Own, SilosPlan.Earlier], MeasureFetchesAsync, cancellationToken),
                }
            );
            settings.EmptyPlace("many-silos");
        }
    }

    private async Task MeasureGuestsAsync(CancellationToken token)
    {
        var (part, (few, many)) = (SilosPart.Guests, (plan.Guests[0], plan.Guests[^1]));
        await using (var earlier = await StartAsync(SilosPlan.Earlier, part, token))
        await using (var own = (await StartAsync(Own, part, token))!)
        {
            await MeasureRatesAsync(earlier is null ? [own] : [own, earlier], few, part);
            await MeasureScheduleAsync(own);
            foreach (var guests in plan.Guests.Skip(1))
            {
                await MeasureRatesAsync([own], guests, part);
                await MeasureScheduleAsync(own);
            }
        }
        await EachAsync(part, [SilosPlan.Postgres], (postgres, _) => MeasureRatesAsync([postgres], many, part), token);
    }

    private async Task MeasureRegistrationsAsync(RemindersRun reminders, CancellationToken token)
    {
        var part = SilosPart.Registrations;
        await WithEarlierAsync(part, reminders.MeasureRegistrationsAsync, token);
        await EachAsync(part, [SilosPlan.Postgres], (postgres, _) => reminders.MeasureRegistrationsAsync([postgres]), token);
    }

    private async Task MeasureDeliveriesAsync(SilosPart part, CancellationToken token)
    {
        var run = new DeliveriesRun(part, settings, Add);
        await WithEarlierAsync(part, run.MeasureAsync, token);
        await EachAsync(part, [SilosPlan.Memory], (memory, _) => run.MeasureAsync([memory]), token);
    }

    /// <summary>The clusters take turns at each load, and every other round goes backwards.</summary>
    private async Task MeasureRatesAsync(GuestCluster[] clusters, int silos, SilosPart part)
    {
        var loads = GuestLoad.All.Where(load => !clusters[0].OnPostgres || load.Operation == Operation.Reminder).ToList();
        var warming = loads.FindAll(load => load is { ByAll: true, IsPaced: false });
        foreach (var cluster in clusters)
        {
            var warmUp = new LoadTimes(TimeSpan.Zero, settings.FirstWarmUp / warming.Count / (cluster.Silos == 0 ? 1 : 4));
            await cluster.GrowAsync(silos);
            progress.Say($"{NameOf(cluster.Name, silos, part)}: started");
            foreach (var load in warming)
                await cluster.OrderAsync(new GuestOrder.Call(load, warmUp));
        }
        for (var round = 1; round <= settings.Rounds; round++)
            foreach (var load in loads)
            foreach (var cluster in Rounds.InTurn(round, clusters))
                await MeasureAsync(round, NameOf(cluster.Name, silos, part), cluster, load);
    }

    private async Task MeasureAsync(int round, string name, GuestCluster cluster, GuestLoad load) =>
        Add(round, name, $"{load}", await cluster.OrderAsync(new GuestOrder.Call(load, settings.Times)));

    private async Task MeasureScheduleAsync(GuestCluster cluster) =>
        Add(1, NameOf(cluster.Name, cluster.Silos), Occurrence, await cluster.OrderAsync(new GuestOrder.Occur()));

    private async Task MeasureStartsAsync(GuestCluster cluster, CancellationToken token)
    {
        await cluster.GrowAsync(GuestsWithReminders - 1);
        progress.Say($"{cluster.Name}: storing {plan.Reminders} reminders");
        await (
            cluster.OnPostgres
                ? PostgresServers.FillAsync(Enumerable.Range(0, plan.Reminders).Select(RemindedUser.EntryOf), token)
                : cluster.OrderAsync(new GuestOrder.Remind(plan.Reminders))
        );
        for (var round = 1; round <= settings.Rounds; round++)
        {
            await cluster.GrowAsync(cluster.Silos);
            await cluster.AwaitIdleAsync();
            var clock = Stopwatch.StartNew();
            await cluster.WithNewGuestAsync(
                async (guest, order) =>
                {
                    await order(new GuestOrder.Grow(1));
                    var seconds = clock.Elapsed.TotalSeconds;
                    await guest.AwaitIdleAsync();
                    Add(round, cluster.Name, Start, await order(new GuestOrder.Weigh()) with { ReadyS = seconds });
                },
                token
            );
        }
    }

    /// <summary>The backlog has one guest, so that no delivery is among the fetched bytes. Its slots then fill the queues.</summary>
    private async Task MeasureFetchesAsync(GuestCluster cluster, CancellationToken token)
    {
        await cluster.GrowAsync(1);
        Add(1, cluster.Name, Backlog, await cluster.OrderAsync(new GuestOrder.Drain(plan.BacklogMB)));
        await cluster.GrowAsync(GuestsBeforeProducer);
        await cluster.AwaitIdleAsync();
        await cluster.WithNewGuestAsync(
            async (guest, order) =>
            {
                await order(new GuestOrder.Grow(1));
                await guest.AwaitIdleAsync();
                var (before, clock) = (await order(new GuestOrder.Weigh()), Stopwatch.StartNew());
                Add(1, cluster.Name, $"before {Producer}", before);
                await order(new GuestOrder.Produce());
                var seconds = clock.Elapsed.TotalSeconds;
                await guest.AwaitIdleAsync();
                var after = await order(new GuestOrder.Weigh());
                Add(1, cluster.Name, Producer, after with { Bytes = after.Bytes - before.Bytes, ReadyS = seconds });
            },
            token
        );
    }

    private async Task WithEarlierAsync(SilosPart part, Func<GuestCluster[], Task> measure, CancellationToken token)
    {
        await using var earlier = await StartAsync(SilosPlan.Earlier, part, token);
        await using var own = (await StartAsync(Own, part, token))!;
        await measure(earlier is null ? [own] : [own, earlier]);
    }

    /// <summary>Measures one system after the other.</summary>
    private async Task EachAsync(
        SilosPart part,
        string[] systems,
        Func<GuestCluster, CancellationToken, Task> measure,
        CancellationToken token
    )
    {
        foreach (var system in systems)
        {
            await using var cluster = await StartAsync(system, part, token);
            if (cluster is not null)
                await measure(cluster, token);
        }
    }

    /// <returns>Null if the plan leaves the system out.</returns>
    private async Task<GuestCluster?> StartAsync(string system, SilosPart part, CancellationToken token) =>
        system == Own || plan.Beside.Contains(system)
            ? await GuestCluster.StartAsync(system, part, settings.EmptyPlace($"many-silos/{system}"), progress, token)
            : null;

    private void Add(int round, string system, string workload, Measurement one)
    {
        Add(one with { Round = round, System = system, Workload = workload });
        progress.Say(MeasurementJson.Line(Measurements[^1]));
    }
}
