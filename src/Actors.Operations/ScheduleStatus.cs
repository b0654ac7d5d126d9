using System.Text.Json.Serialization;
using Actors.Protocol.Scheduling;

namespace Actors.Operations;

/// <summary>A schedule and its latest occurrences.</summary>
public sealed record ScheduleStatus
{
    /// <summary>Its name.</summary>
    public required string Name { get; init; }

    /// <summary>The cron expression on the silo that answers; null if that lacks the schedule. Operators then get the expression of another
    /// running silo, if one has it.</summary>
    public string? Expression { get; init; }

    /// <summary>The time zone of the expression; null with it.</summary>
    public string? TimeZone { get; init; }

    /// <summary>When the next occurrence is planned, by the clock of the silo that answers; null while the schedule is paused, or if no
    /// further one is known.</summary>
    public DateTimeOffset? Next { get; init; }

    /// <summary>Whether an operator has paused it.</summary>
    public bool Paused { get; init; }

    /// <summary>All occurrences without a result, and the latest 20 with one. The latest comes first.</summary>
    public IReadOnlyList<OccurrenceStatus> Occurrences { get; init; } = [];

    /// <summary>The jobs that still run although their attempts are over, on all silos that answer; null if that is not known.</summary>
    public IReadOnlyList<AbandonedJob>? Abandoned { get; init; }

    /// <summary>The oldest occurrence that runs, or else the oldest that waits; null if all have a result.</summary>
    internal OccurrenceStatus? FirstOpen =>
        Occurrences.LastOrDefault(each => each.State == OccurrenceState.Running)
        ?? Occurrences.LastOrDefault(each => each.State == OccurrenceState.Waiting);
}

/// <summary>A job that has not ended with its attempt. The schedule ignores it; only its fencing token keeps it from harm.</summary>
public sealed record AbandonedJob
{
    /// <summary>The time for which its occurrence was planned.</summary>
    public DateTimeOffset Planned { get; init; }

    /// <summary>The silo on which it runs.</summary>
    public required string Node { get; init; }

    /// <summary>Whether the silo still holds the lock, for which the next occurrence waits unless they may overlap. After a cancellation
    /// that lasts up to 5 s.</summary>
    public bool HoldsLock { get; init; }

    /// <summary>For people: what it means.</summary>
    [JsonIgnore]
    public string Summary =>
        HoldsLock
            ? $"the job of {Planned:u} has not ended on {Node}, and keeps its lock for some seconds"
            : $"the job of {Planned:u} ignores its token and still runs on {Node}, until it returns or {Node} restarts. The schedule "
                + "goes on without it";
}

/// <summary>One occurrence of a schedule.</summary>
public sealed record OccurrenceStatus
{
    /// <summary>The time for which it was planned, or at which an operator asked for it.</summary>
    public DateTimeOffset Planned { get; init; }

    /// <summary>How it is.</summary>
    [JsonConverter(typeof(JsonStringEnumConverter<OccurrenceState>))]
    public OccurrenceState State { get; init; }

    /// <summary>Whether an operator has cancelled it. Then it has failed.</summary>
    public bool Cancelled { get; init; }

    /// <summary>The occurrence whose attempt keeps this one from beginning; null if none does.</summary>
    public DateTimeOffset? WaitsFor { get; init; }

    /// <summary>How many attempts have begun.</summary>
    public int Attempts { get; init; }

    /// <summary>The node of the latest attempt; null before the first one.</summary>
    public string? Node { get; init; }

    /// <summary>When the latest attempt began, by the clock of its node.</summary>
    public DateTimeOffset? StartedAt { get; init; }

    /// <summary>When it ended, by the clock of the node that noted it.</summary>
    public DateTimeOffset? EndedAt { get; init; }

    /// <summary>Why it failed; null if it did not.</summary>
    public string? Error { get; init; }

    /// <summary>For people: what became of it.</summary>
    [JsonIgnore]
    public string Summary =>
        State switch
        {
            OccurrenceState.Waiting when Error is not null => $"attempt {Attempts} failed, another one follows: {Error}",
            OccurrenceState.Waiting => WaitsFor is null ? "waits" : $"waits for the occurrence of {WaitsFor:u}",
            OccurrenceState.Running => $"attempt {Attempts} runs on {Node}",
            OccurrenceState.Done => Attempts > 1 ? $"done by {Node}, attempt {Attempts}" : $"done by {Node}",
            OccurrenceState.Failed when Cancelled => "cancelled by an operator",
            OccurrenceState.Failed when Attempts == 1 => $"failed: {Error}",
            OccurrenceState.Failed => $"failed, after {Attempts} attempts: {Error}",
            _ => "skipped, because its planned time was missed",
        };
}
