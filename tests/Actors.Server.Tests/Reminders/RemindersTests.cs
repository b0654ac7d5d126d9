using System.Collections.Concurrent;
using Actors.Protocol.Reminders;
using Actors.Server.Reminders;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Configuration;

namespace Actors.Server.Tests;

/// <summary>Reminders in registers tick from the first time on, and outlive the silos.</summary>
public sealed class RemindersTests
{
    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);

    private static CancellationToken End => TestContext.Current.CancellationToken;

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task A_reminder_ticks_in_time_and_goes_on_after_its_silo_died_and_after_all_have_stopped()
    {
        await using var nodes = new NodeSet();
        await StartAsync(nodes);
        var often = await SetAsync(nodes, "n1", TimeSpan.Zero, TimeSpan.FromSeconds(1), count: 1);
        await RingAsync("its registration", often, times: 2);

        // The registration alone takes longer than the due time.
        var ticked = await SetAsync(nodes, "n1", TimeSpan.Zero, Hour, count: 20);
        await RingAsync("their registration", ticked);
        await Eventually.IsAsync("their first ticks are noted", async () => await NewAsync(TableOf(nodes)) is []);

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

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task After_a_timeout_a_first_tick_comes_again_only_if_the_grain_has_not_got_it()
    {
        await using var nodes = new NodeSet(1);
        var (timedOut, sent) = (new TaskCompletionSource(), new ConcurrentQueue<string>());
        var (lost, slow) = ($"lost-{Guid.NewGuid()}", $"slow-{Guid.NewGuid()}");
        await nodes.StartAsync(
            (silo, node) =>
                silo.UseWriteOnceLocalhost(FreePorts.Consecutive(4), nodes.DataOf(node))
                    .UseWriteOnceReminders()
                    .AddOutgoingGrainCallFilter(SendAsync)
                    .AddIncomingGrainCallFilter(ReceiveAsync)
                    .Configure<SiloMessagingOptions>(o => o.ResponseTimeout = TimeSpan.FromSeconds(10))
        );
        var services = nodes.Services("n1");
        var table = services.GetRequiredService<WriteOnceReminderTable>();

        foreach (var alarm in (string[])[slow, lost])
            await services.GetRequiredService<IGrainFactory>().GetGrain<IAlarmGrain>(alarm).SetAsync(TimeSpan.Zero, Hour);
        await timedOut.Task;
        await Eventually.IsAsync("both ticks are recorded", async () => await NewAsync(table) is []);

        Assert.Equal((true, 1), (AlarmGrain.Rung(lost) > 0, sent.Count(alarm => alarm == slow)));

        async Task SendAsync(IOutgoingGrainCallContext call)
        {
            var alarm = call.Request.GetInterfaceType() == typeof(IRemindable) ? $"{call.TargetId.Key}" : "";
            sent.Enqueue(alarm);
            if (alarm == lost && sent.Count(each => each == lost) == 1)
                throw new TimeoutException();
            try
            {
                await call.Invoke();
            }
            catch (TimeoutException) when (alarm == slow)
            {
                timedOut.TrySetResult();
                throw;
            }
        }

        async Task ReceiveAsync(IIncomingGrainCallContext call)
        {
            await call.Invoke();
            if (call.Request.GetInterfaceType() == typeof(IRemindable) && $"{call.TargetId.Key}" == slow)
                await timedOut.Task;
        }
    }

    /// <summary>The alarms whose first ticks are not noted.</summary>
    private static async Task<List<string>> NewAsync(WriteOnceReminderTable table)
    {
        var rows = new List<ReminderRow>();
        await table.Store.ReadAsync(ReminderSelection.Of(RingPart.Whole), rows.Add, End);
        return [.. from row in rows where row.IsNew select $"{row.Grain.Key}"];
    }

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

    private static WriteOnceReminderTable TableOf(NodeSet nodes) => nodes.Services("n2").GetRequiredService<WriteOnceReminderTable>();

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
