using System.Collections.Concurrent;
using Actors.Operations;
using Actors.Storage.RocksDb.Pacing;

namespace Actors.Server.Background;

/// <summary>Runs the background jobs of a node on one clock and one budget, and lists them for operators.</summary>
internal sealed class Scheduler([OwnClock] TimeProvider time)
{
    /// <summary>Shorter runs would only make the list flicker.</summary>
    private static readonly TimeSpan ListedAfter = TimeSpan.FromSeconds(1);

    private readonly ConcurrentDictionary<string, Failures> _failures = new();

    /// <summary>A node has no callers until its registers run.</summary>
    public WorkBudget Budget { get; } = new(time) { BusyTime = () => TimeSpan.Zero };

    /// <summary>A runner whose routines are listed while they fail.</summary>
    public Runner Until(CancellationToken stopping) => new(time, stopping, routine => _failures[routine.Subject] = routine.Failures);

    /// <inheritdoc cref="WorkBudget.Begin"/>
    /// <param name="name">The subject of the job's routine, if it has one.</param>
    public BackgroundJob Begin(string name, JobPriority priority) => Budget.Begin(name, priority);

    /// <summary>Whether a task ends in time, with any result.</summary>
    public async Task<bool> EndsWithinAsync(Task task, TimeSpan timeout, CancellationToken cancellationToken) =>
        await Task.WhenAny(task, Task.Delay(timeout, time, cancellationToken)) == task;

    /// <summary>The jobs that run, or wait for a retry.</summary>
    public IReadOnlyList<BackgroundJobStatus> List()
    {
        var running =
            from job in Budget.Jobs
            let progress = job.Progress()
            where progress is not null && job.Elapsed >= ListedAfter
            select StatusOf(job.Name, progress, job.Error);
        var failed = _failures.Keys.Select(name => StatusOf(name, "waits for a retry", null)).Where(job => job.LastError is not null);
        return [.. running.UnionBy(failed, job => job.Name).OrderBy(job => job.Name, StringComparer.Ordinal)];
    }

    private BackgroundJobStatus StatusOf(string name, string progress, string? error) =>
        new()
        {
            Name = name,
            Progress = progress,
            LastError = error ?? _failures.GetValueOrDefault(name)?.Find(name)?.Reason,
        };
}
