using System.Collections.Concurrent;

namespace Actors.Storage.RocksDb.Pacing;

/// <summary>A job's claim on the <see cref="WorkBudget"/>.</summary>
/// <param name="Share">The part of the time in which a lone job works beside busy callers.</param>
/// <param name="Weight">Jobs that rest at the same time divide the budget by their weights.</param>
internal sealed record JobPriority(double Share, int Weight)
{
    /// <summary>Restores redundancy, and must keep up with the callers' writes.</summary>
    public static readonly JobPriority CatchUp = new(1 / 2.0, 8);

    /// <summary>Copies or compares a whole store, for redundancy.</summary>
    public static readonly JobPriority Copy = new(1 / 4.0, 8);

    /// <summary>Like <see cref="Copy"/>, but all nodes may work at the same time.</summary>
    public static readonly JobPriority Inheritance = new(1 / 6.0, 8);

    /// <summary>The first seconds of an <see cref="Inheritance"/>.</summary>
    public static readonly JobPriority SlowStart = new(1 / 48.0, 8);

    /// <summary>A caller waits for the job, or its deadline is near.</summary>
    public static readonly JobPriority Urgent = new(1 / 2.0, 2);

    public static readonly JobPriority Low = new(1 / 8.0, 1);

    /// <summary>Only the job's rate limit applies.</summary>
    public static readonly JobPriority Unthrottled = new(1, 1);
}

/// <summary>Divides a node's time between its callers and all its background jobs. A job pays for each step afterwards, by resting. So a
/// step holds nothing that another job needs, even if the step hangs.</summary>
internal sealed class WorkBudget(TimeProvider time)
{
    /// <summary>A job rests a little even on an idle node, because only a resting job can tell callers from its own requests.</summary>
    private const double IdleShare = 0.98;

    /// <summary>From this utilization of the acceptors on, callers count as busy.</summary>
    public const double BusyUtilization = 0.25;

    private readonly ConcurrentDictionary<BackgroundJob, bool> _jobs = new();

    public TimeProvider Time => time;

    /// <summary>The total time that the acceptors have spent on requests. By default it is unknown, and callers count as busy.</summary>
    public Func<TimeSpan> BusyTime { get; set; } = () => time.GetElapsedTime(0);

    public ICollection<BackgroundJob> Jobs => _jobs.Keys;

    /// <summary>Begins the first step of a job, which runs until it is disposed of.</summary>
    public BackgroundJob Begin(string name, JobPriority priority)
    {
        var job = new BackgroundJob(name, this) { Priority = priority };
        _jobs[job] = true;
        return job;
    }

    public void End(BackgroundJob job) => _jobs.TryRemove(job, out _);

    /// <summary>How long a job must rest for each second of its work.</summary>
    public double RestFactorOf(BackgroundJob job, double utilization)
    {
        var (busyShare, weight) = job.Priority;
        var share = double.Lerp(Math.Max(IdleShare, busyShare), busyShare, Math.Min(1, utilization / BusyUtilization));
        var others = _jobs.Sum(other => other.Key != job && other.Key.IsResting ? other.Key.Priority.Weight : 0);
        return ((1 / share) - 1) * (weight + others) / weight;
    }
}
