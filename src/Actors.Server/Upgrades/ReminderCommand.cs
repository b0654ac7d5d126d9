using System.Text.Json.Serialization;

namespace Actors.Server.Upgrades;

/// <summary>Sets or removes a reminder, notes its first tick, removes all, or freezes the machine.</summary>
/// <param name="Grain">The text of the grain's id; null to remove the reminders of all grains.</param>
/// <param name="Hash">The uniform hash of the grain's id.</param>
/// <param name="Name">The name of the reminder.</param>
/// <param name="Set">The schedule to set; null to remove the reminder.</param>
/// <param name="IfVersion">The version that the reminder must have to be removed, or to have ticked.</param>
internal sealed record ReminderCommand(string? Grain, uint Hash, string Name, StoredSchedule? Set, long? IfVersion = null)
{
    /// <summary>With <see cref="Set"/>: the reminder has not ticked yet. A copy of another table's reminder may have.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsNew { get; init; }

    /// <summary>The reminder stays, and has ticked. The first version of the rules does not know this, and would remove the
    /// reminder. It has no new ones, so nothing sends this to it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasTicked { get; init; }

    /// <summary>This command and all later ones change no reminder: see <see cref="ReminderState.IsFrozen"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Freezes { get; init; }
}

/// <summary>The result of a command.</summary>
/// <param name="Done">Whether it took effect. A removal does only if the reminder exists with the right version.</param>
/// <param name="Version">The version of the table afterwards. A reminder that was set has the same.</param>
internal readonly record struct ReminderResult(bool Done, long Version)
{
    /// <summary>Whether the table has no room for another reminder.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool OverQuota { get; init; }

    /// <inheritdoc cref="ReminderState.IsFrozen"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsFrozen { get; init; }
}
