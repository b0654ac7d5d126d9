namespace Actors.Simulation.Reminders;

/// <summary>What a sabotaged <see cref="TickingSilo"/> does wrong.</summary>
internal enum ReminderMistake
{
    None,

    /// <summary>Ticks without its lease.</summary>
    NoLease,

    /// <summary>Takes over before the earlier owner's lease has ended.</summary>
    NoWait,

    /// <summary>Writes a change without asking whether it is still a member.</summary>
    NoFence,

    /// <summary>Confirms a removal before the owner has answered.</summary>
    EarlyAnswer,

    /// <summary>Begins a share as if all its past ticks had come.</summary>
    ForgetProgress,

    /// <summary>Stores the present time as each mark.</summary>
    MarkNow,

    /// <summary>Takes a tick without an answer for delivered.</summary>
    TrustLost,

    /// <summary>Counts no attempts.</summary>
    NoAnnouncement,

    /// <summary>Stops without storing its progress.</summary>
    NoLastStore,
}
