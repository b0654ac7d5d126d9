using Actors.Operations;
using Actors.Protocol.Scheduling;

namespace Actors.Server.Scheduling;

/// <summary>A schedule that this process has.</summary>
internal sealed record OwnSchedule(string Name, string Expression, string TimeZone, ICalendar Calendar);

/// <summary>Shows and steers the schedules of one application.</summary>
internal sealed class ScheduleBoard(IEnumerable<OwnSchedule> jobs, ScheduleStore store) : ISchedules
{
    public async Task<IReadOnlyList<ScheduleStatus>> ListAsync(CancellationToken cancellationToken = default)
    {
        var table = await store.ReadAsync(cancellationToken);
        var locks = await store.Locks.Leases.FindAllAsync(cancellationToken);
        var added = jobs.ToDictionary(job => job.Name);
        return
        [
            .. from name in table.Schedules.Keys.Where(name => table.Find(name) is not null).Union(added.Keys).Order(StringComparer.Ordinal)
            let schedule = table.Find(name) ?? new Schedule()
            select Show(name, schedule, new Occurrences(name, schedule, locks), added.GetValueOrDefault(name)),
        ];
    }

    public Task<bool> RunAsync(string name, CancellationToken cancellationToken = default) =>
        SteerAsync(CommandFor(name) with { RunAt = store.Now }, cancellationToken);

    public async Task<bool> CancelAsync(string name, DateTimeOffset? planned = null, CancellationToken cancellationToken = default)
    {
        planned ??= (await ListAsync(cancellationToken)).FirstOrDefault(schedule => schedule.Name == name)?.FirstOpen?.Planned;
        while (planned is { } time && (await store.ReadAsync(cancellationToken)).Find(name)?.Find(Times.Of(time)) is { } seen)
        {
            if (Cancellation.StepFor(name, seen, store.Now) is not { } step)
                return seen.IsCancelled();
            // The history may have no room for it.
            if (await store.AskAsync(step, cancellationToken) && step.Ends is not null)
                return true;
        }
        return false;
    }

    public Task<bool> PauseAsync(string name, CancellationToken cancellationToken = default) =>
        SteerAsync(CommandFor(name) with { Pause = true }, cancellationToken);

    public Task<bool> ResumeAsync(string name, CancellationToken cancellationToken = default) =>
        SteerAsync(CommandFor(name) with { Pause = false }, cancellationToken);

    /// <summary>A silo that has the schedule would begin it anew, without its pause.</summary>
    public async Task<bool> RemoveAsync(string name, CancellationToken cancellationToken = default) =>
        jobs.All(job => job.Name != name)
        && !await store.IsDeclaredAsync(name, cancellationToken)
        && await store.AskAsync(CommandFor(name) with { Removes = true }, cancellationToken);

    /// <summary>The nodes tell the cluster of a new schedule just after their start. A call that comes before waits for that.</summary>
    private async Task<bool> SteerAsync(ScheduleCommand command, CancellationToken cancellationToken)
    {
        if (jobs.Any(job => job.Name == command.Schedule))
        {
            using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
            deadline.CancelAfter(ScheduleStore.LookAgain);
            await store
                .UntilAsync(command.Schedule, schedule => schedule is not null, deadline.Token)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        }
        return await store.AskAsync(command, cancellationToken);
    }

    private ScheduleCommand CommandFor(string name) => new(name, store.Nodes.Own);

    private ScheduleStatus Show(string name, Schedule schedule, Occurrences occurrences, OwnSchedule? added)
    {
        var from = schedule.Floor() > store.Now ? schedule.Floor() : store.Now;
        var next = added is null || schedule.IsPaused ? null : added.Calendar.Next(from);
        return new()
        {
            Name = name,
            Expression = added?.Expression,
            TimeZone = added?.TimeZone,
            Next = next is { } planned ? Times.ToOffset(planned) : null,
            Paused = schedule.IsPaused,
            Occurrences = occurrences.All(),
            Abandoned = occurrences.Abandoned(),
        };
    }
}
