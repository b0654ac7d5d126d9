namespace Actors.Protocol.Reminders;

/// <summary>One registration of a reminder, and what its row knows of its ticks. Times count from the year 1, in UTC.</summary>
/// <param name="Version">Differs for each registration, and is above 0. Versions have no order.</param>
/// <param name="Start">The time of the first tick.</param>
/// <param name="Period">The time between ticks. Without one, there is only the first tick.</param>
/// <param name="IsNew">Whether the first tick is owed, whatever the <see cref="TickProgress"/> says.</param>
/// <param name="Done">No tick up to this time is owed; zero if that is unknown.</param>
/// <param name="Attempts">How often the owed tick was announced and sent without an answer.</param>
internal readonly record struct TickPlan(long Version, TimeSpan Start, TimeSpan Period, bool IsNew, TimeSpan Done, int Attempts)
{
    public static readonly TimeSpan Never = TimeSpan.MaxValue;

    /// <summary>The first planned time after a moment.</summary>
    public TimeSpan After(TimeSpan moment) =>
        moment < Start ? Start
        : Period > TimeSpan.Zero && Latest(moment) is var latest && Period < Never - latest ? latest + Period
        : Never;

    /// <summary>The last planned time up to a moment, or else the start.</summary>
    public TimeSpan Latest(TimeSpan moment) =>
        moment < Start || Period <= TimeSpan.Zero ? Start : moment - new TimeSpan((moment - Start).Ticks % Period.Ticks);

    /// <summary>After a tick that was sent at a moment. It stands for all that were planned until then.</summary>
    public TickPlan Delivered(TimeSpan sent) => this with { IsNew = false, Done = sent, Attempts = 0 };
}

/// <summary>Tells the owner of a reminder that its row may have changed. Notices may come late and in any order, so the owner reads the row
/// before it sends a tick.</summary>
/// <param name="Replaced">The version that the change has ended; 0 if there was none, or if the outcome is unknown.</param>
/// <param name="Version">The new version; 0 after a removal, or if the outcome is unknown.</param>
/// <param name="Due">The next tick of the new version; <see cref="TickPlan.Never"/> after a removal.</param>
internal readonly record struct ChangeNotice(long Replaced, long Version, TimeSpan Due);
