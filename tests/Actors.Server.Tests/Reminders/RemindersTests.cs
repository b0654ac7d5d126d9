using Actors.Server.Reminders;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Tests;

/// <summary>Reminders in registers tick from the first time on, and outlive the silos.</summary>
public sealed class RemindersTests
{
    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task A_reminder_ticks_in_time_and_goes_on_after_its_silo_died_and_after_all_have_stopped()
    {
        await using var nodes = new NodeSet();
        await StartAsync(nodes);
        var often = await SetAsync(nodes, "n1", TimeSpan.Zero, TimeSpan.FromSeconds(1), count: 1);
        await RingAsync("its registration", often, times: 2);

        await Eventually.IsAsync("the silos know which reminders are new", async () => (await ReadAsync(nodes)).Version >= 2);
        // The registration alone takes longer than the due time.
        var ticked = await SetAsync(nodes, "n1", TimeSpan.Zero, Hour, count: 20);
        await RingAsync("their registration", ticked);
        await Eventually.IsAsync("their first ticks are noted", async () => !(await ReadAsync(nodes)).State.Grains.Values.Any(IsNew));

        // Some of them are those of n1, which dies before they are due.
        var due = await SetAsync(nodes, "n2", TimeSpan.FromSeconds(2), Hour, count: 20);
        await nodes.KillAsync("n1");
        await RingAsync("n1 died", due);
        await RingAsync("n1 died", often, times: 2);

        await nodes.StopAsync();
        await StartAsync(nodes);
        await RingAsync("all have stopped", often, times: 2);
        Assert.All(ticked, alarm => Assert.Equal(1, AlarmGrain.Rung(alarm)));
    }

    private static bool IsNew(GrainReminders grain) => grain.Reminders.Values.Any(reminder => reminder.IsNew);

    private static async Task<IReadOnlyList<string>> SetAsync(NodeSet nodes, string node, TimeSpan dueTime, TimeSpan period, int count)
    {
        var grains = nodes.Services(node).GetRequiredService<IGrainFactory>();
        var alarms = Enumerable.Range(0, count).Select(_ => $"alarm-{Guid.NewGuid():N}").ToList();
        await Task.WhenAll(alarms.Select(alarm => grains.GetGrain<IAlarmGrain>(alarm).SetAsync(dueTime, period)));
        return alarms;
    }

    private static async Task RingAsync(string after, IReadOnlyList<string> alarms, int times = 1)
    {
        var before = alarms.ToDictionary(alarm => alarm, alarm => times == 1 ? 0 : AlarmGrain.Rung(alarm));
        await Eventually.IsAsync($"all {alarms.Count} alarms go off after {after}", () =>
            Task.FromResult(alarms.All(alarm => AlarmGrain.Rung(alarm) >= before[alarm] + times))
        );
    }

    private static Task<Log.Machines.StateAt<ReminderState>> ReadAsync(NodeSet nodes) =>
        nodes.Services("n2").GetRequiredService<WriteOnceReminderTable>().ReadAsync(TestContext.Current.CancellationToken);

    private static Task StartAsync(NodeSet nodes) =>
        nodes.StartAsync(
            (silo, name) =>
                silo.UseWriteOnce(o => nodes.Fill(o, name))
                    .UseWriteOnceReminders()
                    .Configure<ReminderOptions>(o =>
                        (o.MinimumReminderPeriod, o.RefreshReminderListPeriod) = (TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(5))
                    )
        );
}
