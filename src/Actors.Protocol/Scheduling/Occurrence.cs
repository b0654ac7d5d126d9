namespace Actors.Protocol.Scheduling;

/// <summary>One occurrence of a schedule.</summary>
/// <param name="Planned">The time for which it was planned. No other occurrence of the schedule has it.</param>
internal sealed record Occurrence(TimeSpan Planned)
{
    /// <summary>How many attempts in a row make the pause before the next one longer.</summary>
    private const int LongerPausesMax = 10;

    /// <summary>No timer waits much longer than a month.</summary>
    private static readonly TimeSpan PauseMax = TimeSpan.FromDays(1);

    /// <summary>How it is.</summary>
    public OccurrenceState State { get; init; }

    /// <summary>The node that makes the latest attempt, or is to make the first one; null if any node may make the next one at
    /// once.</summary>
    public string? Node { get; init; }

    /// <summary>The number of attempts that have begun.</summary>
    public int Attempt { get; init; }

    /// <summary>The fencing token of the latest attempt.</summary>
    public long Token { get; init; }

    /// <summary>When the latest attempt began, by the clock of its node.</summary>
    public TimeSpan? StartedAt { get; init; }

    /// <summary>When the latest attempt ended, by the clock of the node that says so.</summary>
    public TimeSpan? EndedAt { get; init; }

    /// <summary>Why the latest attempt failed.</summary>
    public string? Error { get; init; }

    /// <summary>Whether it has no result yet.</summary>
    public bool IsOpen() => State is OccurrenceState.Waiting or OccurrenceState.Running;

    /// <summary>
    /// How long a node that sees this waits before it asks for the lock. After a failure the pause doubles each time, up to a day.
    /// The node of the latest attempt goes first: the others ask only if it does not.
    /// </summary>
    /// <param name="pause">The pause after the first failure.</param>
    /// <param name="lease">The lease of the lock.</param>
    public TimeSpan DelayOf(string node, TimeSpan pause, TimeSpan lease)
    {
        var delay = State == OccurrenceState.Waiting && Error is not null ? Longer(pause) : TimeSpan.Zero;
        return Node is null || Node == node ? delay : delay + lease;
    }

    /// <summary>The holder of the lock begins an attempt.</summary>
    /// <returns>The occurrence, and whether the attempt has begun.</returns>
    public (Occurrence Next, bool Done) Begin(string node, AttemptBegin begin)
    {
        // The answer to the first request may have been lost.
        if (begin.Token == Token)
            return (this, State == OccurrenceState.Running && Node == node);
        if (!IsOpen() || begin.Token < Token)
            return (this, false);
        // The lock has passed on, so the attempt before has died. It counts as a failure, and the pause comes first.
        if (State == OccurrenceState.Running)
            return (
                Fail($"Node '{Node}' has ended or lost its lock during the attempt.", begin.At, begin.AttemptsMax) with
                {
                    Node = node,
                },
                false
            );
        var next = this with
        {
            State = OccurrenceState.Running,
            Node = node,
            Attempt = Attempt + 1,
            Token = begin.Token,
            StartedAt = begin.At,
            EndedAt = null,
            Error = null,
        };
        return (next, true);
    }

    /// <summary>The first result counts. A later attempt may have begun meanwhile, but work that is done stays done.</summary>
    /// <returns>The occurrence, and whether this was its result.</returns>
    public (Occurrence Next, bool Done) End(string node, AttemptEnd end)
    {
        if (!IsOpen() || end.Token > Token)
            return (this, false);
        if (end.Error is null)
            return (this with { State = OccurrenceState.Done, Node = node, EndedAt = end.At, Error = null }, true);
        // A later attempt decides what becomes of the occurrence.
        if (end.Token < Token || State != OccurrenceState.Running)
            return (this, false);
        return (
            end.IsInterrupted
                ? this with
                {
                    State = OccurrenceState.Waiting,
                    Node = null,
                    Attempt = Attempt - 1,
                    EndedAt = end.At,
                }
                : Fail(end.Error, end.At, end.AttemptsMax),
            true
        );
    }

    private TimeSpan Longer(TimeSpan pause) =>
        pause * (1 << Math.Min(Attempt - 1, LongerPausesMax)) is var longer && longer < PauseMax ? longer : PauseMax;

    private Occurrence Fail(string error, TimeSpan at, int attemptsMax) =>
        this with
        {
            State = Attempt < attemptsMax ? OccurrenceState.Waiting : OccurrenceState.Failed,
            EndedAt = at,
            Error = error,
        };
}

/// <summary>How an occurrence is. Part of the format of the log: the numbers never change.</summary>
public enum OccurrenceState
{
    /// <summary>It waits for its next attempt.</summary>
    Waiting = 0,

    /// <summary>An attempt is under way.</summary>
    Running = 1,

    /// <summary>The work is done.</summary>
    Done = 2,

    /// <summary>All attempts have failed.</summary>
    Failed = 3,

    /// <summary>It was due too late, and was left out.</summary>
    Missed = 4,
}
