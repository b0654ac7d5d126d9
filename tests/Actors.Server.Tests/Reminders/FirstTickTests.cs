using System.Collections.Concurrent;
using System.Diagnostics;
using Actors.Infrastructure;
using Actors.Server.Reminders;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Orleans.Configuration;
using Orleans.Runtime.Placement;
using Orleans.Storage;

namespace Actors.Server.Tests;

/// <summary>A first tick is repeated until its handler has begun, and no longer.</summary>
public sealed class FirstTickTests
{
    private static readonly TimeSpan Year = TimeSpan.FromDays(365);

    private static readonly string[] Filters = ["early outgoing", "late outgoing", "early incoming", "late incoming", "grain's filter"];

    private static CancellationToken End => TestContext.Current.CancellationToken;

    /// <summary>Only n1 has reminders.</summary>
    [Theory(Timeout = Hang.AfterMs)]
    [InlineData("n1")]
    [InlineData("n2")]
    public async Task The_handler_begins_once_whatever_fails_before_it_in_it_or_after_it(string home)
    {
        await using var cluster = SiloCluster.Prepare();
        await Task.WhenAll(
            cluster.StartWithAsync("n1", silo => Filtered(silo, hasReminders: true).AddOutgoingGrainCallFilter(SendHome)),
            cluster.StartWithAsync("n2", silo => Filtered(silo, hasReminders: false)),
            cluster.StartWithAsync("n3", silo => Filtered(silo, hasReminders: false))
        );
        var table = TableOf(cluster.Services("n1"));
        // Each handler has its own exception. A throw clears the stack trace of a shared one, which then looks like a filter's refusal.
        Func<Exception>[] failures =
        [
            () => new UnauthorizedAccessException(),
            () => new TimeoutException(),
            () => new OperationCanceledException(),
            () => new SiloUnavailableException(),
            () => new InconsistentStateException(),
            () => UnknownOutcomeException.Overloaded("Shed."),
            () => new OrleansException("Shed.", UnknownOutcomeException.Overloaded("Shed.")),
            () => new OwnException(),
        ];
        Sleeper[] sleepers =
        [
            new("constructor"),
            new("activation"),
            .. Filters.Select(filter => new Sleeper(filter) { RefusalsMax = 2 }),
            .. Filters.Select(filter => new Sleeper($"{filter} afterwards")),
            .. Filters.Select(filter => new Sleeper($"{filter} hides exceptions") { Handler = () => throw failures[0]() }),
            .. Filters.Select(filter => new Sleeper($"{filter} answers")),
            .. Filters[..2].Select(filter => new Sleeper($"{filter} leaves the scheduler") { Handler = () => throw failures[0]() }),
            .. Filters[3..].Select(filter => new Sleeper($"{filter} clears the context") { Handler = () => throw failures[0]() }),
            .. failures.Select(failure => new Sleeper($"throws {failure().GetType().Name}") { Handler = () => throw failure() }),
            .. failures.Select(failure => new Sleeper($"faults {failure().GetType().Name}")
            {
                Handler = () => Task.FromException(failure()),
            }),
        ];

        await SetAsync(cluster.Grains("n1"), sleepers);

        await AssertEachBeganOnceAsync(table, sleepers);
        var late = cluster.Services("n1").GetRequiredService<Diagnostics.ApplicationMeter>().Read().LateTicks;
        Assert.InRange(late, Filters.Length, sleepers.Length);

        Task SendHome(IOutgoingGrainCallContext call)
        {
            if (Sleeper.Of(call.TargetId) is not null)
                RequestContext.Set(
                    IPlacementDirector.PlacementHintKey,
                    cluster.Services(home).GetRequiredService<ILocalSiloDetails>().SiloAddress
                );
            return call.Invoke();
        }
    }

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task A_slow_handler_has_begun_and_a_slow_filter_has_not()
    {
        var timedOut = new ConcurrentDictionary<string, TaskCompletionSource>();
        await using var cluster = await SiloCluster.StartAsync(1, 1, silo: silo =>
            Filtered(silo, hasReminders: true)
                .AddOutgoingGrainCallFilter(WatchAsync)
                .Configure<SiloMessagingOptions>(o => o.ResponseTimeout = TimeSpan.FromSeconds(10))
        );
        var table = TableOf(cluster.Services("n1"));
        Sleeper[] sleepers = [new("slow handler") { Handler = TimeoutAsync }, .. Filters[2..].Select(Hesitating)];

        await SetAsync(cluster.Grains("n1"), sleepers);

        await AssertEachBeganOnceAsync(table, sleepers);

        Sleeper Hesitating(string filter) => new(filter) { Hesitation = TimeoutAsync };

        Task TimeoutAsync() => TimeoutOf(cluster.Services("n1").GetRequiredService<IGrainContextAccessor>().GrainContext.GrainId).Task;

        TaskCompletionSource TimeoutOf(GrainId grain) => timedOut.GetOrAdd($"{grain}", _ => new());

        async Task WatchAsync(IOutgoingGrainCallContext call)
        {
            try
            {
                await call.Invoke();
            }
            catch (TimeoutException)
            {
                TimeoutOf(call.TargetId).TrySetResult();
                throw;
            }
        }
    }

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task Repeats_slow_down_become_a_problem_and_end_with_the_reminder()
    {
        await using var cluster = await SiloCluster.StartAsync(1, 1, silo: silo => Filtered(silo, hasReminders: true));
        var (silo, grains, watch) = (cluster.Services("n1"), cluster.Grains("n1"), Stopwatch.StartNew());
        var table = TableOf(silo);
        Sleeper[] sleepers = [Refusing(), Refusing(), Refusing()];
        var (removed, postponed, renewed) = (sleepers[0], sleepers[1], sleepers[2]);
        await SetAsync(grains, sleepers);

        await Eventually.IsAsync("the status has the problem", async () => await ProblemsAsync() is [_]);
        var problem = Assert.Single(await ProblemsAsync());
        Assert.Equal("sleeper", problem.Subject);
        Assert.Contains(nameof(UnauthorizedAccessException), problem.Detail, StringComparison.Ordinal);
        Assert.All(sleepers, sleeper => Assert.InRange(sleeper.Refused, 1, 2 + Math.Log2(watch.Elapsed.TotalSeconds)));

        await removed.In(grains).UnsetAsync();
        await postponed.In(grains).SetAsync(Year, Year);
        await renewed.In(grains).SetAsync(TimeSpan.Zero, 2 * Year);
        foreach (var sleeper in sleepers)
            sleeper.RefusalsMax = 0;
        await AssertEachBeganOnceAsync(table, [renewed]);
        await Eventually.IsAsync("the problem ends", async () => await ProblemsAsync() is []);
        Assert.Equal([2 * Year], sleepers.SelectMany(sleeper => sleeper.Ticks));

        async Task<List<Finding>> ProblemsAsync() =>
            [
                .. (await Task.WhenAll(silo.GetServices<IProblemSource>().Select(source => source.FindProblemsAsync(End))))
                    .SelectMany(findings => findings)
                    .Where(finding => finding.Kind == "reminder-delayed"),
            ];
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_next_owner_takes_over_the_repeats_when_a_silo_joins_or_stops()
    {
        await using var cluster = SiloCluster.Prepare();
        await Task.WhenAll(
            cluster.StartWithAsync("n1", silo => Filtered(silo, hasReminders: true)),
            cluster.StartWithAsync("n2", silo => Filtered(silo, hasReminders: false)),
            cluster.StartWithAsync("n3", silo => Filtered(silo, hasReminders: false))
        );
        var sleepers = Enumerable.Range(0, 20).Select(_ => Refusing()).ToArray();
        await SetAsync(cluster.Grains("n1"), sleepers);
        await Eventually.IsAsync(() => sleepers.All(sleeper => sleeper.Refused > 0));

        await cluster.StopAsync("n2");
        await cluster.StartWithAsync("n2", silo => Filtered(silo, hasReminders: true));
        await cluster.StopAsync("n1");
        foreach (var sleeper in sleepers)
            sleeper.RefusalsMax = 0;

        await AssertEachBeganOnceAsync(TableOf(cluster.Services("n2")), sleepers);
    }

    /// <summary>The inactive grains cannot read their state. The handler of the active one fails to write.</summary>
    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task No_first_tick_is_lost_or_doubled_without_a_quorum()
    {
        await using var nodes = new NodeSet();
        await nodes.StartAsync((silo, node) => silo.UseWriteOnce(o => nodes.Fill(o, node)).ConfigureServices(WithoutSleepers));
        var (outage, failed, held) = (new TaskCompletionSource(), new ConcurrentDictionary<GrainId, bool>(), 0);
        await nodes.StartGuestAsync("guest", silo =>
            silo.UseWriteOnceReminders().AddWriteOnceGrainStorageAsDefault().AddOutgoingGrainCallFilter(HoldAsync)
        );
        var (guest, grains) = (nodes.Services("guest"), nodes.Services("guest").GetRequiredService<IGrainFactory>());
        var table = TableOf(guest);
        var inactive = Enumerable.Range(0, 60).Select(_ => new Sleeper()).ToArray();
        var active = new Sleeper("active")
        {
            Handler = () => guest.GetRequiredService<IRegisters>().WriteOnce<int>("tick").TryInitializeAsync(1),
        };
        await SetAsync(grains, [.. inactive, active]);
        await active.In(grains).WakeAsync();
        await Eventually.IsAsync(() => Volatile.Read(ref held) == inactive.Length + 1);

        await Task.WhenAll(nodes.KillAsync("n2"), nodes.KillAsync("n3"));
        outage.SetResult();
        await Eventually.IsAsync(() => failed.Count == inactive.Length + 1);
        await Task.WhenAll(RestartAsync("n2"), RestartAsync("n3"));

        await AssertEachBeganOnceAsync(table, [.. inactive, active]);

        static void WithoutSleepers(IServiceCollection services) =>
            services.PostConfigure<GrainTypeOptions>(o => o.Classes.Remove(typeof(SleeperGrain)));

        Task RestartAsync(string node) =>
            nodes.StartAsync(
                node,
                SiloHosts.Build(host =>
                    host.UseOrleans(silo => silo.UseWriteOnce(o => nodes.Fill(o, node)).ConfigureServices(WithoutSleepers))
                )
            );

        async Task HoldAsync(IOutgoingGrainCallContext call)
        {
            var isTick = call.Request.GetInterfaceType() == typeof(IRemindable);
            if (isTick)
            {
                Interlocked.Increment(ref held);
                await outage.Task;
            }
            try
            {
                await call.Invoke();
            }
            catch (Exception) when (isTick)
            {
                failed[call.TargetId] = true;
                throw;
            }
        }
    }

    private static Sleeper Refusing() => new("late incoming") { RefusalsMax = int.MaxValue };

    private static ISiloBuilder Filtered(ISiloBuilder silo, bool hasReminders)
    {
        silo.Services.Insert(0, ServiceDescriptor.Singleton<IIncomingGrainCallFilter>(new FirstFilter()));
        silo.AddOutgoingGrainCallFilter(call => Sleeper.FilterAsync("early outgoing", call, call.Invoke));
        if (hasReminders)
            silo.UseWriteOnceReminders();
        return silo.AddWriteOnceGrainStorageAsDefault()
            .AddOutgoingGrainCallFilter(call => Sleeper.FilterAsync("late outgoing", call, call.Invoke))
            .AddIncomingGrainCallFilter(call => Sleeper.FilterAsync("late incoming", call, call.Invoke));
    }

    private static WriteOnceReminderTable TableOf(IServiceProvider silo) => silo.GetRequiredService<WriteOnceReminderTable>();

    private static Task SetAsync(IGrainFactory grains, Sleeper[] sleepers) =>
        Task.WhenAll(sleepers.Select(sleeper => sleeper.In(grains).SetAsync(TimeSpan.Zero, Year)));

    /// <summary>Once the table has noted a tick, no silo sends it again.</summary>
    private static async Task AssertEachBeganOnceAsync(WriteOnceReminderTable table, Sleeper[] sleepers)
    {
        await Eventually.IsAsync(
            () => $"the ticks are noted. Wrong so far: {string.Join(", ", Wrong())}",
            async () =>
            {
                var stored = sleepers.Select(sleeper => table.Store.FindAsync(GrainId.Create("sleeper", sleeper.Key), "wake", End));
                return Array.TrueForAll(await Task.WhenAll(stored), row => !row!.IsNew);
            }
        );
        Assert.Equal("", string.Join(", ", Wrong()));

        IEnumerable<string> Wrong() =>
            sleepers.Where(sleeper => sleeper.Ticks.Count != 1).Select(sleeper => $"{sleeper.Obstacle}: {sleeper.Ticks.Count}");
    }

    private sealed class FirstFilter : IIncomingGrainCallFilter
    {
        public Task Invoke(IIncomingGrainCallContext context) => Sleeper.FilterAsync("early incoming", context, context.Invoke);
    }

    /// <summary>Orleans has no serializer for it.</summary>
    private sealed class OwnException : Exception;
}
