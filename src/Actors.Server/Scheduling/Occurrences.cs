using System.Globalization;
using Actors.Log.Locks;
using Actors.Log.Locks.Leases;
using Actors.Operations;
using Actors.Protocol.Scheduling;

namespace Actors.Server.Scheduling;

/// <summary>The occurrences of a schedule as operators see them, with what the locks of all schedules tell of them.</summary>
internal sealed class Occurrences(string name, Schedule schedule, IReadOnlyList<(string Lock, LockGrant Grant)> locks)
{
    private const string Prefix = "abandoned";

    /// <summary>The lock that shows an abandoned job.</summary>
    public static string LockOfAbandoned(string schedule, DateTimeOffset planned, long token) =>
        $"{Prefix}/{token}/{planned.UtcTicks}/{schedule}";

    /// <summary>The latest comes first.</summary>
    public IReadOnlyList<OccurrenceStatus> All()
    {
        var holder = locks.Where(each => each.Lock == name).Select(each => HolderOf(each.Grant)).FirstOrDefault();
        return
        [
            .. from each in schedule.Occurrences.Reverse()
            let waits = each is { State: OccurrenceState.Waiting, Error: null } && holder is not null && holder != each
            select Show(each) with
            {
                WaitsFor = waits ? Times.ToOffset(holder!.Planned) : null,
            },
        ];
    }

    /// <summary>The jobs that were given up, and the cancelled ones whose silos still hold their locks.</summary>
    public IReadOnlyList<AbandonedJob> Abandoned() =>
        [
            .. from each in locks
            let cancelled = HolderOf(each.Grant) is { } holder && holder.IsCancelled() ? holder : null
            let planned = cancelled is null ? PlannedOf(each.Lock, name) : Times.ToOffset(cancelled.Planned)
            where planned is not null
            orderby planned
            select new AbandonedJob
            {
                Planned = planned.Value,
                Node = LockService.OwnerOf(each.Grant.Owner),
                HoldsLock = cancelled is not null,
            },
        ];

    public static OccurrenceStatus Show(Occurrence occurrence)
    {
        // The operator's attempt only serves to cancel.
        var isReal = !occurrence.IsOperators();
        return new()
        {
            Planned = Times.ToOffset(occurrence.Planned),
            State = isReal || !occurrence.IsOpen() ? occurrence.State : OccurrenceState.Waiting,
            Cancelled = occurrence.IsCancelled(),
            Attempts = isReal ? occurrence.Attempt : occurrence.Attempt - 1,
            Node = isReal && occurrence.Attempt > 0 ? occurrence.Node : null,
            StartedAt = isReal && occurrence.StartedAt is { } started ? Times.ToOffset(started) : null,
            EndedAt = occurrence.EndedAt is { } ended ? Times.ToOffset(ended) : null,
            Error = occurrence.Error,
        };
    }

    /// <summary>The occurrence whose abandoned job holds a lock; null if it is another lock, or one of another schedule.</summary>
    private static DateTimeOffset? PlannedOf(string lockName, string schedule) =>
        lockName.Split('/', 4) is [Prefix, _, var planned, var name]
        && name == schedule
        && long.TryParse(planned, CultureInfo.InvariantCulture, out var ticks)
            ? new DateTimeOffset(ticks, TimeSpan.Zero)
            : null;

    private Occurrence? HolderOf(LockGrant grant) => schedule.Occurrences.Find(each => each.Token == grant.Token && !each.IsOperators());
}
