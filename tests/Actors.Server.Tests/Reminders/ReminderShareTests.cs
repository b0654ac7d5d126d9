using System.Collections.Concurrent;
using Actors.GrainState.Versions;
using Actors.Protocol.Node.Listing;
using Actors.Protocol.Register;
using Actors.Server.Background;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Actors.Server.Reminders;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Actors.Server.Tests;

/// <summary>No silo follows the rows, and yet each one ticks exactly its share.</summary>
public sealed class ReminderShareTests : IAsyncDisposable
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1),
        Hour = TimeSpan.FromHours(1);

    private static readonly ReminderLogNames Names = ReminderLogNames.OfService("default");

    private readonly NodeSet _nodes = new(1);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private IServiceProvider Node => _nodes.Services("n1");

    private WriteOnceReminderTable Table => Node.GetRequiredService<WriteOnceReminderTable>();

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_registration_that_fails_and_wins_ticks_without_a_refresh()
    {
        var fails = true;
        await StartAsync(silo => silo.Services.AddSingleton(services => new GrainLogs(() => Failing(services), Hour, TimeProvider.System)));
        var alarm = $"alarm-{Guid.NewGuid():N}";

        await Assert.ThrowsAnyAsync<Exception>(() => AlarmOf(alarm).SetAsync(TimeSpan.Zero, Hour));

        await Eventually.IsAsync("the alarm goes off", () => Task.FromResult(AlarmGrain.Rung(alarm) > 0));

        WrappedRegisters Failing(IServiceProvider services) =>
            new(services.GetRequiredService<RegisterHost>())
            {
                OnOutcome = key => ObjectDisposedException.ThrowIf(IsRow(key) && Interlocked.Exchange(ref fails, false), this),
            };

        // The conversion proposes its stages through the same registers.
        static bool IsRow(SystemKey key) => key.Key.Value.Contains(Names.Rows, StringComparison.Ordinal);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_silo_sends_no_tick_of_a_reminder_that_has_moved_to_a_new_silo()
    {
        var sent = new ConcurrentQueue<bool>();
        await StartAsync(silo => silo.AddOutgoingGrainCallFilter(WatchAsync));
        var alarms = Enumerable.Range(0, 40).Select(_ => $"alarm-{Guid.NewGuid():N}").ToList();
        await Task.WhenAll(alarms.Select(alarm => AlarmOf(alarm).SetAsync(TimeSpan.Zero, Second)));

        await _nodes.StartGuestAsync("guest", silo => WithReminders(silo.UseWriteOnce(o => o.Acceptors = 1)));
        await Eventually.IsAsync("some have moved", () => Task.FromResult(alarms.Exists(alarm => !Owns(AlarmOf(alarm).GetGrainId()))));
        sent.Clear();
        var before = alarms.ToDictionary(alarm => alarm, AlarmGrain.Rung);
        await Eventually.IsAsync("all go off", () =>
            Task.FromResult(alarms.TrueForAll(alarm => AlarmGrain.Rung(alarm) > before[alarm] + 2))
        );

        Assert.Equal([true], sent.Distinct());

        Task WatchAsync(IOutgoingGrainCallContext call)
        {
            if (call.Request.GetInterfaceType() == typeof(IRemindable))
                sent.Enqueue(Owns(call.TargetId));
            return call.Invoke();
        }

        bool Owns(GrainId grain) =>
            Node.GetRequiredService<ReminderShare>().Owners.OwnerOf(grain) is not { Name: "guest", HasAnswered: true };
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_reminders_of_one_grain_do_not_wait_for_lists()
    {
        await StartAsync(_ => { });
        var entry = MemoryTable.Entry("ada");
        await Table.UpsertRow(entry);
        Node.GetRequiredService<IOptions<WriteOnceOptions>>().Value.ListBytesPerSecond = 1;
        // The first page passes, and the silo's own read may take it.
        Table.ReadRows(0, 0, Token).Ignore();
        var budget = Node.GetRequiredService<Scheduler>().Budget;
        await Eventually.IsAsync(() => budget.Jobs.Any(job => job is { Name: "lists", RateLimit: 1 }));
        var listing = Table.ReadRows(0, 0, Token);

        Assert.Single((await Table.ReadRows(entry.GrainId, Token)).Reminders);
        Assert.False(listing.IsCompleted);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_many_removed_reminders_of_a_grain_do_not_wait_for_the_sweep()
    {
        await StartAsync(_ => { });
        List<ReminderEntry> entries = [.. Enumerable.Range(0, 2 * ReminderStore.RemovedMax).Select(i => MemoryTable.Entry("ada", $"{i}"))];
        await Task.WhenAll(
            entries.Select(async entry => await Table.RemoveRow(entry.GrainId, entry.ReminderName, (await Table.UpsertRow(entry))!))
        );
        await Table.UpsertRow(entries[0]);

        await Eventually.IsAsync("most logs are purged", async () =>
        {
            Assert.Single((await Table.ReadRows(entries[0].GrainId, Token)).Reminders);
            var heads = new RangeRequest(RangeKind.Heads, KeySpace.Log + Names.Rows, null, int.MaxValue);
            var page = await Node.GetRequiredService<SiloRegisters>().Registers.ReadRangeAsync(heads, Token);
            return page is { Upto: null, Registers.Count: <= ReminderStore.RemovedMax };
        });
    }

    private static ISiloBuilder WithReminders(ISiloBuilder silo) =>
        silo.UseWriteOnceReminders()
            .Configure<ReminderOptions>(o =>
                (o.MinimumReminderPeriod, o.RefreshReminderListPeriod, o.ReminderLoadingWindow) = (Second, Hour, Hour)
            );

    private IAlarmGrain AlarmOf(string key) => Node.GetRequiredService<IGrainFactory>().GetGrain<IAlarmGrain>(key);

    private async Task StartAsync(Action<ISiloBuilder> configure)
    {
        await _nodes.StartAsync(
            (silo, node) => configure(WithReminders(silo.UseWriteOnce(o => _nodes.Fill(o, node)).UseWriteOnce(o => o.Acceptors = 1)))
        );
        await Table.Store.OpenAsync(Token);
    }
}
