using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using System.Reflection;
using Actors.Infrastructure;
using Actors.Server.Reminders;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;
using Orleans.Reminders;

namespace Actors.Server.Tests;

/// <summary>Each planned tick comes, at its time or after an outage. The reminders have a clock that only the test moves.</summary>
public sealed class TickTests : IAsyncDisposable
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1),
        Day = TimeSpan.FromDays(1);

    private readonly NodeSet _nodes = new(1);
    private readonly FakeTimeProvider _clock = new(MemoryTable.Start);
    private readonly ClockTicks _ticks = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private DateTime Now => _clock.GetUtcNow().UtcDateTime;

    private IServiceProvider Silo => _nodes.Services("n1");

    private WriteOnceReminderTable Table => Silo.GetRequiredService<WriteOnceReminderTable>();

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_reminder_that_is_set_again_and_again_ticks_each_time_at_its_millisecond()
    {
        await StartAsync();
        var (due, delivered) = (TimeSpan.FromMilliseconds(200), 0);
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, _) =>
        {
            if (
                instrument.Name == "orleans-reminders-ticks-delivered"
                && instrument.Meter == Silo.GetRequiredService<OrleansInstruments>().Meter
            )
                listener.EnableMeasurementEvents(instrument);
        };
        listener.SetMeasurementEventCallback<int>((_, count, _, _) => Interlocked.Add(ref delivered, count));
        listener.Start();

        for (var round = 1; round <= 16; round++)
        {
            await Grain("ada").SetAsync(due, Day);
            await AdvanceAsync(due, "ada", round);
            Assert.Equal(new TickStatus(Now, Day, Now), _ticks.Of("ada")[^1]);
            _clock.Advance(TimeSpan.FromMilliseconds(300));
        }

        await Eventually.IsAsync("Orleans' metric has counted them", () => Task.FromResult(delivered == 16));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_tick_that_falls_due_while_the_handler_works_comes_afterwards()
    {
        await StartAsync();
        _ticks.Handler = async grain =>
        {
            _ticks.Handler = _ => Task.CompletedTask;
            await grain.SetAsync(TimeSpan.FromSeconds(2), Day);
            _clock.Advance(TimeSpan.FromSeconds(4));
        };

        await Grain("ada").SetAsync(TimeSpan.Zero, Day);

        await AdvanceAsync(TimeSpan.Zero, "ada", 2);
        Assert.Equal(new TickStatus(Now.AddSeconds(-2), Day, Now), _ticks.Of("ada")[^1]);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_ticks_of_an_outage_come_as_one_and_keep_the_plan_and_a_stop_repeats_none()
    {
        await StartAsync();
        var start = Now + Minute;
        await Grain("ada").SetAsync(Minute, Day);
        await Grain("bob").SetAsync(2 * Day, 10 * Day);
        await AdvanceAsync(Minute, "ada", 1);
        await AdvanceAsync(Day, "ada", 2);

        await RestartAsync(after: Minute);
        await RestartAsync(after: 2.5 * Day);
        await AdvanceAsync(TimeSpan.Zero, "ada", 3);
        await AdvanceAsync(TimeSpan.Zero, "bob", 1);
        var late = Now;
        await AdvanceAsync(start + (4 * Day) - Now, "ada", 4);

        Assert.Equal([start, start + Day, late, start + (4 * Day)], _ticks.Of("ada").Select(tick => tick.CurrentTickTime));
        Assert.All(_ticks.Of("ada"), tick => Assert.Equal((start, Day), (tick.FirstTickTime, tick.Period)));
        Assert.Equal([new TickStatus(start - Minute + (2 * Day), 10 * Day, late)], _ticks.Of("bob"));
    }

    /// <summary>Release 0.9 has written the other row.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_reminder_without_a_record_gets_no_tick_for_the_past_and_misses_none_from_then_on()
    {
        await StartAsync();
        var start = Now - (1.5 * Day);
        await Table.UpsertRow(
            new()
            {
                GrainId = IdOf("copied"),
                ReminderName = "ring",
                StartAt = start,
                Period = Day,
            },
            Token
        );
        await StoreAsync(new(IdOf("earlier"), "ring", new(start, Day), Version: 1, IsNew: false));
        await RestartAsync(after: Minute);
        Assert.Empty(_ticks.All);

        await RestartAsync(after: Day);

        await AdvanceAsync(TimeSpan.Zero, "copied", 1);
        await AdvanceAsync(TimeSpan.Zero, "earlier", 1);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_later_tick_is_repeated_until_its_handler_begins_and_not_after_it_throws()
    {
        var refusals = 0;
        await StartAsync(silo =>
            silo.AddIncomingGrainCallFilter(call =>
                call.Request.GetInterfaceType() == typeof(IRemindable) && _ticks.All.Count == 1 && Interlocked.Increment(ref refusals) == 1
                    ? throw new UnauthorizedAccessException()
                    : call.Invoke()
            )
        );
        _ticks.Handler = _ => throw new TimeoutException();
        await Grain("ada").SetAsync(Minute, Minute);

        for (var tick = 1; tick <= 3; tick++)
            await AdvanceAsync(Minute, "ada", tick);
        await RestartAsync(after: TimeSpan.Zero);

        Assert.Equal((2, 3), (refusals, _ticks.All.Count));
    }

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task A_backlog_shows_in_the_status_and_lets_punctual_ticks_pass()
    {
        const int Count = 3000;
        await StartAsync();
        var release = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _ticks.Handler = _ => release.Task;
        await Parallel.ForAsync(0, Count, new ParallelOptions { MaxDegreeOfParallelism = 100 }, (i, _) =>
            new(StoreAsync(new(IdOf($"{i}"), "ring", new(Now + Day, 100 * Day), Version: 1, IsNew: true)))
        );
        await RestartAsync(after: 2 * Day);

        var problem = await ProblemAsync(ProblemNames.ReminderBacklog);
        await Grain("ada").SetAsync(TimeSpan.Zero, Day);
        await AdvanceAsync(TimeSpan.Zero, "ada", 1);
        Assert.InRange(_ticks.All.Count, 1, Count - 1);
        Assert.Matches(@"^Overdue on this silo: [\d,]+ ticks, the oldest by (24 h|1 d)", problem.Detail);

        release.SetResult();
        await Eventually.IsAsync("the backlog is gone", async () => _ticks.All.Count > Count && await ProblemsAsync() is []);
        Assert.Equal(Count + 1, _ticks.All.Count);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task An_inherited_tick_is_counted_before_it_is_sent_and_one_that_has_killed_silos_pauses()
    {
        await StartAsync();
        var counted = new ConcurrentQueue<int?>();
        _ticks.Handler = async grain => counted.Enqueue((await Table.Store.FindAsync(grain.GetGrainId(), "ring", Token))?.Attempts);
        foreach (var attempts in (int[])[0, 1, 2])
            await StoreAsync(
                new(IdOf($"it's {attempts}"), "ring", new(Now + Day, 100 * Day), Version: 1, IsNew: true) { Attempts = attempts }
            );

        await RestartAsync(after: 2 * Day);

        var problem = await ProblemAsync(ProblemNames.ReminderPaused);
        await Eventually.IsAsync(() => counted.Count == 2);
        Assert.Equal([1, 2], counted.Order());
        Assert.EndsWith(": actors reminder remove \"clock/it's 2\" ring", problem.Remedy, StringComparison.Ordinal);
        await Eventually.IsAsync("the count is cleared", async () =>
            await Table.Store.FindAsync(IdOf("it's 1"), "ring", Token) is { Attempts: 0, IsNew: false }
        );
        await Grain("it's 2").SetAsync(TimeSpan.Zero, Day);
        await AdvanceAsync(TimeSpan.Zero, "it's 2", 1);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_wrapper_of_the_table_sees_the_calls_of_grains_and_loses_no_tick()
    {
        var calls = new ConcurrentQueue<string>();
        await StartAsync(silo =>
        {
            var ours = silo.Services.Last(service => service.ServiceType == typeof(IReminderTable)).ImplementationFactory!;
            silo.Services.AddSingleton(services => TableWrapper.Around((IReminderTable)ours(services), calls));
        });
        await Grain("ada").SetAsync(TimeSpan.Zero, Day);
        await AdvanceAsync(TimeSpan.Zero, "ada", 1);

        await AdvanceAsync(2.5 * Day, "ada", 2);
        await Grain("ada").UnsetAsync();

        Assert.Equal(["StartAsync", "UpsertRow", "ReadRow", "RemoveRow"], calls);
    }

    private static GrainId IdOf(string key) => GrainId.Create("clock", key);

    private IClockGrain Grain(string key) => Silo.GetRequiredService<IGrainFactory>().GetGrain<IClockGrain>(key);

    /// <summary>Writes a row that no owner hears of.</summary>
    private async Task StoreAsync(ReminderRow row) => await (await Table.Store.RowsAsync(Token)).SetAsync(row, Token);

    private Task AdvanceAsync(TimeSpan time, string key, int ticks)
    {
        _clock.Advance(time);
        return Eventually.IsAsync($"{key} has had {ticks} ticks", () => Task.FromResult(_ticks.Of(key).Count == ticks));
    }

    private Task<IReadOnlyList<Finding>> ProblemsAsync() => Silo.GetRequiredService<TickProblems>().FindProblemsAsync(Token);

    private async Task<Finding> ProblemAsync(string name)
    {
        Finding? found = null;
        await Eventually.IsAsync(name, async () =>
            (found = (await ProblemsAsync()).SingleOrDefault(each => each.Kind == name)) is not null
        );
        return found!;
    }

    /// <summary>Returns once the silo has read all rows.</summary>
    private async Task RestartAsync(TimeSpan after)
    {
        await _nodes.StopAsync();
        _clock.Advance(after);
        await StartAsync();
        await Eventually.IsAsync("the rows are read", () => Task.FromResult(Silo.GetRequiredService<ReminderTicker>().IsLoaded));
    }

    private Task StartAsync(Action<ISiloBuilder>? configure = null) =>
        _nodes.StartAsync(
            (silo, node) =>
            {
                silo.UseWriteOnce(o => _nodes.Fill(o, node)).UseWriteOnce(o => o.Acceptors = 1).UseWriteOnceReminders();
                silo.Services.AddSingleton(_ticks).AddKeyedSingleton<TimeProvider>(ReminderTimeProviderNames.Reminders, _clock);
                configure?.Invoke(silo);
            }
        );

    public class TableWrapper : DispatchProxy
    {
        private Func<MethodInfo, object?[]?, object?>? _call;

        public static IReminderTable Around(IReminderTable table, ConcurrentQueue<string> calls)
        {
            var wrapper = Create<IReminderTable, TableWrapper>();
            ((TableWrapper)wrapper)._call = (method, arguments) =>
            {
                calls.Enqueue(method.Name);
                return method.Invoke(table, arguments);
            };
            return wrapper;
        }

        protected override object? Invoke(MethodInfo? targetMethod, object?[]? args) => _call!(targetMethod!, args);
    }
}
