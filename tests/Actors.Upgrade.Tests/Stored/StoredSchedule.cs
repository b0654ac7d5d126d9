using Actors.Protocol.Scheduling;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Upgrade.Tests.Stored;

/// <summary>A schedule that an operator has paused, and has run once.</summary>
internal sealed class StoredSchedule : IScheduledJob
{
    private const string Name = "closing";

    public static StoredThing Thing { get; } = new("schedule", "paused, 1 done", WriteAsync, FindAsync) { Since = "0.4" };

    public static void Configure(ISiloBuilder silo) => silo.Services.AddSchedule<StoredSchedule>(Name, "0 0 29 2 *");

    public Task ExecuteAsync(ScheduledAttempt attempt, CancellationToken lost) => Task.CompletedTask;

    private static async Task WriteAsync(IServiceProvider services)
    {
        var schedules = services.GetRequiredService<ISchedules>();
        await Eventually.IsAsync("the cluster knows the schedule", () => schedules.PauseAsync(Name));
        Assert.True(await schedules.RunAsync(Name));
        await Eventually.IsAsync("the occurrence is done", async () => await FindAsync(services) == Thing.Text);
    }

    private static async Task<string?> FindAsync(IServiceProvider services)
    {
        var schedule = (await services.GetRequiredService<ISchedules>().ListAsync()).Single(each => each.Name == Name);
        return $"{(schedule.Paused ? "paused" : "active")}, {schedule.Occurrences.Count(each => each.State == OccurrenceState.Done)} done";
    }
}
