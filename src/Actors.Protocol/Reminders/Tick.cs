namespace Actors.Protocol.Reminders;

/// <summary>The next tick of a reminder on an <see cref="Agenda{TKey}"/>, which alone changes it.</summary>
internal sealed class Tick<TKey>(TKey key, ClassShare share, uint hash, long number)
{
    public TKey Key => key;

    public ClassShare Share => share;

    public uint Hash => hash;

    /// <summary>Rises in the order in which the ticks were found.</summary>
    public long Number => number;

    /// <summary>What was read and delivered. After a notice, it has only the version that the notice has named, or 0 for several.</summary>
    public TickPlan Plan { get; set; }

    /// <summary>The number of the last page that had begun when the row was read; -1 after a notice.</summary>
    public long SeenIn { get; set; } = -1;

    /// <summary>Rises with each notice, which voids a read under way.</summary>
    public int Notices { get; set; }

    /// <summary>The earliest planned time that may be owed.</summary>
    public TimeSpan Due { get; set; } = TickPlan.Never;

    public TickState State { get; set; }

    /// <summary>When it is looked at next. During a pause, that is a time of the monotonic clock.</summary>
    public TimeSpan WakeAt { get; set; }

    /// <summary>The last tick that this silo has delivered.</summary>
    public (long Version, TimeSpan Sent) Delivered { get; set; }

    /// <summary>How that delivery is still to be stored.</summary>
    public TickRecord Record { get; set; }

    /// <summary>How often this silo has failed with it.</summary>
    public int Failures { get; set; }

    /// <summary>The time of the first of these attempts. The others repeat it.</summary>
    public TimeSpan FirstSent { get; set; }

    /// <summary>What the last failure was.</summary>
    public string? Cause { get; set; }

    /// <summary>How many silos had left when an attempt began that got no answer; -1 for one of an earlier owner; null for none.</summary>
    public int? LostIn { get; set; }

    /// <summary>The <see cref="TickPlan.Attempts"/> for which it has paused.</summary>
    public int PausedFor { get; set; }

    /// <summary>The earliest time that the marks must not reach. The row itself says that a first tick is owed.</summary>
    public TimeSpan Unmarked => Plan.IsNew ? Plan.After(Plan.Start) : Due;

    /// <summary>The failures were those of another tick.</summary>
    public void Forgive() => (Failures, LostIn, PausedFor) = (0, null, 0);
}

internal enum TickState
{
    /// <summary>In no queue: just made, or dropped.</summary>
    None,

    Waiting,

    /// <summary>Waits for its turn in the backlog, or for its next planned time.</summary>
    Late,

    Paused,

    /// <summary>Its <see cref="TickStep{TKey}"/> is under way.</summary>
    Busy,
}

internal enum TickRecord
{
    None,

    /// <summary>In the <see cref="TickProgress"/>.</summary>
    Mark,

    /// <summary>In the reminder's row.</summary>
    Note,
}

/// <summary>What the owner does next with a tick. Each step ends with one call of the agenda.</summary>
/// <param name="Tick">The tick.</param>
/// <param name="Kind">What to do.</param>
/// <param name="Plan">The tick's plan when the step began.</param>
/// <param name="Sent">The time that the grain is told.</param>
/// <param name="Notices">See <see cref="Tick{TKey}.Notices"/>.</param>
/// <param name="Departures">See <see cref="Tick{TKey}.LostIn"/>.</param>
internal sealed record TickStep<TKey>(Tick<TKey> Tick, StepKind Kind, TickPlan Plan, TimeSpan Sent, int Notices, int Departures);

internal enum StepKind
{
    /// <summary>Read the row.</summary>
    Read,

    Send,

    /// <summary>Count an attempt in the row, and then send. The tick may be what has killed a silo.</summary>
    AnnounceAndSend,
}

/// <summary>How an attempt has ended.</summary>
internal enum TickOutcome
{
    /// <summary>The handler has run, or a filter has answered for it.</summary>
    Delivered,

    /// <summary>The grain's activation or a filter has thrown.</summary>
    Refused,

    /// <summary>The grain's silo has not answered.</summary>
    Lost,

    /// <summary>The tick was not sent, or the row was not read.</summary>
    NotSent,
}
