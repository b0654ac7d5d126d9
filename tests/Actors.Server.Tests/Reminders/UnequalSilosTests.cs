using Actors.Server.Reminders;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Configuration;
using Orleans.Runtime.Placement;

namespace Actors.Server.Tests;

/// <summary>Reminders tick and register whichever silos lack them or their class.</summary>
public sealed class UnequalSilosTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1),
        Hour = TimeSpan.FromHours(1);

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Silos_without_the_table_take_no_share_while_they_come_and_go()
    {
        await using var cluster = SiloCluster.Prepare();
        await Task.WhenAll(
            cluster.StartWithAsync("n1", silo => WithReminders(silo)),
            cluster.StartAsync("n2"),
            cluster.StartWithAsync("n3", silo => WithoutClass(silo).UseInMemoryReminderService())
        );
        var alarms = await SetAsync(cluster, "n2", TimeSpan.Zero, Second);
        await RingAsync(alarms);

        await cluster.StopAsync("n3");
        await cluster.StartWithAsync("n3", silo => WithoutClass(WithReminders(silo)));
        await RingAsync(alarms);

        await cluster.StopAsync("n1");
        await RingAsync(alarms);

        await cluster.StartAsync("n1");
        await cluster.StopAsync("n3");
        var refusal = await Assert.ThrowsAsync<OrleansConfigurationException>(() => SetAsync(cluster, "n2", Hour, Hour));
        Assert.Contains("UseWriteOnceReminders", refusal.Message, StringComparison.Ordinal);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_first_tick_waits_for_a_silo_with_the_class()
    {
        await using var cluster = SiloCluster.Prepare();
        await Task.WhenAll(
            cluster.StartWithAsync("n1", silo => WithoutClass(WithReminders(silo))),
            cluster.StartWithAsync("n2", silo => WithoutClass(WithReminders(silo))),
            cluster.StartAsync("n3")
        );
        var (table, token) = (cluster.Services("n1").GetRequiredService<WriteOnceReminderTable>(), TestContext.Current.CancellationToken);
        var waiting = await SetAsync(cluster, "n3", 3 * Second, Hour);
        var overdue = DateTime.UtcNow + (4 * Second);
        await cluster.StopAsync("n3");
        await Eventually.IsAsync("the alarms are overdue", () => Task.FromResult(DateTime.UtcNow > overdue));
        await cluster.StartAsync("n3");
        await Eventually.IsAsync("all alarms go off", () => Task.FromResult(waiting.All(alarm => AlarmGrain.Rung(alarm) > 0)));

        // The owner also notices what another silo writes, long before it reads all rows again.
        var alarms = NewAlarms();
        foreach (var alarm in alarms)
        {
            var grain = cluster.Grains("n3").GetGrain<IAlarmGrain>(alarm).GetGrainId();
            await table.UpsertRow(
                new()
                {
                    GrainId = grain,
                    ReminderName = "alarm",
                    StartAt = DateTime.UtcNow,
                    Period = Second,
                },
                token
            );
        }
        await RingAsync(alarms);
    }

    private static ISiloBuilder WithReminders(ISiloBuilder silo) =>
        silo.UseWriteOnceReminders()
            .Configure<ReminderOptions>(o =>
                (o.MinimumReminderPeriod, o.RefreshReminderListPeriod, o.ReminderLoadingWindow) = (Second, Hour, 2 * Hour)
            );

    private static ISiloBuilder WithoutClass(ISiloBuilder silo) =>
        silo.ConfigureServices(services => services.PostConfigure<GrainTypeOptions>(o => o.Classes.Remove(typeof(AlarmGrain))));

    private static List<string> NewAlarms() => [.. Enumerable.Range(0, 20).Select(_ => $"alarm-{Guid.NewGuid():N}")];

    /// <summary>By grains on one silo.</summary>
    private static async Task<List<string>> SetAsync(SiloCluster cluster, string node, TimeSpan dueTime, TimeSpan period)
    {
        var alarms = NewAlarms();
        RequestContext.Set(IPlacementDirector.PlacementHintKey, cluster.Services(node).GetRequiredService<ILocalSiloDetails>().SiloAddress);
        await Task.WhenAll(alarms.Select(alarm => cluster.Grains(node).GetGrain<IAlarmGrain>(alarm).SetAsync(dueTime, period)));
        return alarms;
    }

    private static Task RingAsync(List<string> alarms)
    {
        var before = alarms.ToDictionary(alarm => alarm, AlarmGrain.Rung);
        return Eventually.IsAsync("all alarms go off", () =>
            Task.FromResult(alarms.All(alarm => AlarmGrain.Rung(alarm) > before[alarm] + 1))
        );
    }
}
