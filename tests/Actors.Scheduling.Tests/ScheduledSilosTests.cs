using System.Collections.Concurrent;
using System.Text.Json;
using Actors.Protocol.Log;
using Actors.Protocol.Register;
using Actors.Protocol.Scheduling;
using Actors.Server.Scheduling;
using Actors.Server.Sharing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Scheduling.Tests;

/// <summary>Schedules on silos, whose clocks are those of the machine.</summary>
public sealed class ScheduledSilosTests
{
    [Fact(Timeout = Hang.AfterMs)]
    public async Task Silos_run_each_occurrence_once()
    {
        var begun = new ConcurrentQueue<ScheduledAttempt>();
        await using var cluster = await TestClusters.DeployAsync(silo =>
            silo.Services.AddSingleton(begun).AddSchedule<Job>("often", "* * * * * *", o => o.Missed = Missed.RunAll)
        );
        await Eventually.IsAsync("several have run", () => Task.FromResult(begun.Count >= 5));
        var planned = begun.Select(attempt => attempt.Planned).ToList();
        Assert.Equal(Enumerable.Range(0, planned.Count).Select(second => planned[0].AddSeconds(second)), planned);
        var schedule = Assert.Single(
            await cluster.Services("n3").GetRequiredService<ISchedules>().ListAsync(TestContext.Current.CancellationToken)
        );
        Assert.Contains(schedule.Occurrences, occurrence => occurrence is { State: OccurrenceState.Done, Attempts: 1 });
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_schedule_runs_on_the_silos_that_have_it_and_follows_their_expression()
    {
        var begun = new ConcurrentQueue<ScheduledAttempt>();
        await using var cluster = SiloCluster.Prepare();
        await Task.WhenAll(cluster.StartAsync("n1"), cluster.StartAsync("n2"), StartAsync("n3", "*/2 * * * * *"));
        await RunsAsync("one of three nodes has it", isEven: true);

        await cluster.StopAsync("n2");
        await StartAsync("n2", "1-59/2 * * * * *");
        await RunsAsync("a canary has another expression", isEven: true);
        Assert.All(begun, attempt => Assert.True(IsEven(attempt)));

        await cluster.StopAsync("n3");
        await RunsAsync("only the canary has it", isEven: false);

        static bool IsEven(ScheduledAttempt attempt) => attempt.Planned.Second % 2 == 0;

        Task StartAsync(string node, string expression) =>
            cluster.StartWithAsync(node, silo => silo.Services.AddSingleton(begun).AddSchedule<Job>("often", expression));

        Task RunsAsync(string when, bool isEven)
        {
            var now = DateTimeOffset.UtcNow;
            return Eventually.IsAsync($"it runs while {when}", () =>
                Task.FromResult(begun.Any(each => each.Planned > now && IsEven(each) == isEven))
            );
        }
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_schedule_is_not_removed_while_another_silo_has_it()
    {
        await using var cluster = SiloCluster.Prepare();
        await Task.WhenAll(cluster.Nodes.Select(node => cluster.StartWithAsync(node, silo => Add(silo, $"of-{node}"))));
        var (schedules, token) = (cluster.Services("n1").GetRequiredService<ISchedules>(), TestContext.Current.CancellationToken);
        var silos = cluster.Services("n1").GetRequiredService<KnownSilos>();
        await Eventually.IsAsync("n1 knows all", () => Task.FromResult(silos.Current.Silos.Count == 3));
        await Eventually.IsAsync("it is paused", () => schedules.PauseAsync("of-n3", token));

        Assert.False(await schedules.RemoveAsync("of-n3", token));
        Assert.True((await schedules.ListAsync(token)).Single(schedule => schedule.Name == "of-n3").Paused);

        await cluster.StopAsync("n3");
        await Eventually.IsAsync("it is removed", () => schedules.RemoveAsync("of-n3", token));

        static void Add(ISiloBuilder silo, string name) =>
            silo.Services.AddSingleton(new ConcurrentQueue<ScheduledAttempt>()).AddSchedule<Job>(name, "0 0 29 2 *");
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task One_silo_with_fewer_attempts_does_not_use_up_an_occurrence()
    {
        var begun = new ConcurrentQueue<ScheduledAttempt>();
        await using var cluster = SiloCluster.Prepare();
        await Task.WhenAll(cluster.Nodes.Select(node => cluster.StartWithAsync(node, silo => Add(silo, attempts: node == "n1" ? 3 : 1))));
        var (schedules, token) = (cluster.Services("n2").GetRequiredService<ISchedules>(), TestContext.Current.CancellationToken);
        var silos = cluster.Services("n2").GetRequiredService<KnownSilos>();
        await Eventually.IsAsync("n2 knows all", () => Task.FromResult(silos.Current.Silos.Count == 3));
        await Eventually.IsAsync("all have told of it", async () =>
            (await cluster.Services("n2").GetRequiredService<ScheduleStore>().ReadAsync(token)).Find("rare")?.Known.Count == 3
        );
        Assert.True(await schedules.RunAsync("rare", token));
        await Eventually.IsAsync("it has failed", async () =>
            (await schedules.ListAsync(token))[0].Occurrences is [{ State: OccurrenceState.Failed }]
        );
        Assert.Equal(3, begun.Count);

        void Add(ISiloBuilder silo, int attempts) =>
            silo
                .Services.AddSingleton(begun)
                .AddSchedule<FailingJob>("rare", "0 0 29 2 *", o =>
                    (o.Attempts, o.RetryDelay, o.Lease) = (attempts, TimeSpan.Zero, TimeSpan.FromHours(1))
                );
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task If_a_node_lacks_a_schedule_one_silo_reports_each_occurrence()
    {
        var begun = new ConcurrentQueue<ScheduledAttempt>();
        await using var cluster = SiloCluster.Prepare(nodes: 5);
        await Task.WhenAll([cluster.StartAsync("n1"), .. cluster.Nodes.Skip(1).Select(node => cluster.StartWithAsync(node, Add))]);
        var log = $"schedules/{cluster.Services("n1").GetRequiredService<IOptions<ClusterOptions>>().Value.ServiceId}";
        var (registers, reports, next) = (cluster.Registers("n1"), new List<TimeSpan>(), 0);
        // On a busy machine, a report may be so late that another silo stands in.
        await Eventually.IsAsync("five occurrences in a row have one report each", async () =>
        {
            for (
                ;
                (await registers.ReadAsync(new SlotKey(log, next).Key, TestContext.Current.CancellationToken)).Proposal is { } slot;
                next++
            )
                reports.AddRange(SlotBatch.Decode(slot.Value).Entries.Select(ReportedIn).OfType<TimeSpan>());
            return reports.CountBy(static planned => planned).Select(static each => each.Value).ToList() is [.., 1, 1, 1, 1, 1, _];
        });
        Assert.NotEmpty(begun);

        void Add(ISiloBuilder silo) => silo.Services.AddSingleton(begun).AddSchedule<Job>("often", "* * * * * *");

        static TimeSpan? ReportedIn(LogEntry entry) =>
            entry.Payload.Span.IndexOf("\"due\""u8) < 0
                ? null
                : JsonSerializer.Deserialize<ScheduleCommand>(entry.Payload.Span, ScheduleStore.Options.Json)!.Due!.Report?.First;
    }

    private sealed class FailingJob(ConcurrentQueue<ScheduledAttempt> begun) : IScheduledJob
    {
        public Task ExecuteAsync(ScheduledAttempt attempt, CancellationToken lost)
        {
            begun.Enqueue(attempt);
            throw new InvalidOperationException("It always fails.");
        }
    }

    private sealed class Job(ConcurrentQueue<ScheduledAttempt> begun) : IScheduledJob
    {
        public Task ExecuteAsync(ScheduledAttempt attempt, CancellationToken lost)
        {
            begun.Enqueue(attempt);
            return Task.CompletedTask;
        }
    }
}
