namespace Actors.Protocol.Reminders;

/// <summary>The bounds and the pace of an <see cref="Agenda{TKey}"/>. Simulations use smaller ones.</summary>
/// <param name="Refresh">How often all rows are read again.</param>
/// <param name="Window">Ticks within this time are kept in memory.</param>
internal sealed record AgendaLimits(TimeSpan Refresh, TimeSpan Window)
{
    /// <summary>With so many unanswered <see cref="TickPlan.Attempts"/>, a tick counts as the cause of deaths.</summary>
    public const int DeadlyAttempts = 2;

    /// <summary>A tick that is later than this belongs to the backlog.</summary>
    public static readonly TimeSpan LateAfter = TimeSpan.FromSeconds(5);

    /// <summary>Ticks that were left in the store are read so long before their time.</summary>
    public static readonly TimeSpan Lead = TimeSpan.FromSeconds(10);

    /// <summary>The least time between two reads of a stretch, and for how long a late tick takes up a turn.</summary>
    public static readonly TimeSpan Beat = TimeSpan.FromSeconds(1);

    /// <summary>Once a class has so many ticks in memory, it keeps only those that are nearly due. With half as many more, it keeps
    /// no further ones.</summary>
    public int Crowded { get; init; } = 150_000;

    /// <summary>With so many overdue ticks of a class in memory, the others stay in the store.</summary>
    public int Backlog { get; init; } = 2000;

    /// <summary>How many late ticks are under way at once.</summary>
    public int Turns { get; init; } = 64;

    /// <summary>The progress is stored after so many late ticks. So a deadly tick is among the next owner's first ones.</summary>
    public int Unstored { get; init; } = 4000;

    /// <summary>How many inherited ticks of a class are announced.</summary>
    public int Suspects => 2 * Unstored;

    /// <summary>The pause of a tick that has not reached its handler.</summary>
    public static TimeSpan RetryPause(int failures, TimeSpan period) =>
        ClassShare.Min(
            Beat * Math.Pow(2, Math.Min(failures - 1, 9)),
            ClassShare.Min(TimeSpan.FromMinutes(5), period > TimeSpan.Zero ? period : TickPlan.Never)
        );

    /// <summary>The pause of a tick that has killed silos: 1, 4 and 16 minutes, and then an hour.</summary>
    public static TimeSpan DeadlyPause(int attempts) => TimeSpan.FromMinutes(Math.Min(Math.Pow(4, attempts - DeadlyAttempts), 60));

    /// <summary>Whether every owner reads a new row before this tick, even without a notice.</summary>
    public bool IsDistant(TimeSpan due, TimeSpan now) => (due - now - TimeSpan.FromMinutes(1)) / 2 > Window;
}
