using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Actors.Server.Upgrades;

/// <summary>A reminder as the state machine stores it.</summary>
/// <param name="Schedule">When it is due.</param>
/// <param name="Version">The version of the table that set it. Unique to this reminder.</param>
internal sealed record StoredReminder(StoredSchedule Schedule, long Version)
{
    /// <summary>Whether it has not ticked yet.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsNew { get; init; }
}

/// <summary>When a reminder is due: first at <paramref name="StartAt"/>, then every <paramref name="Period"/>.</summary>
internal sealed record StoredSchedule(DateTime StartAt, TimeSpan Period);

/// <summary>The reminders of one grain.</summary>
/// <param name="Hash">The position of the grain on the ring of silos.</param>
/// <param name="Reminders">By name.</param>
internal sealed record GrainReminders(uint Hash, ImmutableDictionary<string, StoredReminder> Reminders)
{
    public static readonly ImmutableDictionary<string, StoredReminder> None = ImmutableDictionary<string, StoredReminder>.Empty;
}
