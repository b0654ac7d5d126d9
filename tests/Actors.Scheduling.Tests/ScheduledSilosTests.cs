using System.Collections.Concurrent;
using Actors.Protocol.Scheduling;
using Microsoft.Extensions.DependencyInjection;
using Orleans.TestingHost;

namespace Actors.Scheduling.Tests;

/// <summary>Schedules on silos, whose clocks are those of the machine.</summary>
public sealed class ScheduledSilosTests
{
    [Fact(Timeout = 600_000)]
    public async Task Silos_run_each_occurrence_once()
    {
        var begun = new ConcurrentQueue<ScheduledAttempt>();
        await using var cluster = new InProcessTestClusterBuilder(3)
            .UseWriteOnceInMemory()
            .ConfigureSilo(
                (_, silo) => silo.Services.AddSingleton(begun).AddSchedule<Job>("often", "* * * * * *", o => o.Missed = Missed.RunAll)
            )
            .Build();
        await cluster.DeployAsync(TestContext.Current.CancellationToken);
        await Eventually.IsAsync("several have run", () => Task.FromResult(begun.Count >= 5));
        var planned = begun.Select(attempt => attempt.Planned).ToList();
        Assert.Equal(Enumerable.Range(0, planned.Count).Select(second => planned[0].AddSeconds(second)), planned);
        var schedule = Assert.Single(
            await cluster.Silos[2].ServiceProvider.GetRequiredService<ISchedules>().ListAsync(TestContext.Current.CancellationToken)
        );
        Assert.Contains(schedule.Occurrences, occurrence => occurrence is { State: OccurrenceState.Done, Attempts: 1 });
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
