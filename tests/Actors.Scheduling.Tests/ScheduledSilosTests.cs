using System.Collections.Concurrent;
using Actors.Protocol.Scheduling;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Scheduling.Tests;

/// <summary>Schedules on silos, whose clocks are those of the machine.</summary>
public sealed class ScheduledSilosTests
{
    [Fact(Timeout = 600_000)]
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

    private sealed class Job(ConcurrentQueue<ScheduledAttempt> begun) : IScheduledJob
    {
        public Task ExecuteAsync(ScheduledAttempt attempt, CancellationToken lost)
        {
            begun.Enqueue(attempt);
            return Task.CompletedTask;
        }
    }
}
