using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Actors.Server.Declarations;

namespace Actors.Server.Reminders;

/// <summary>A reminder as the state machine stores it.</summary>
/// <param name="Schedule">When it is due.</param>
/// <param name="Version">The version of the table that set it. Unique to this reminder.</param>
internal sealed record StoredReminder(Schedule Schedule, long Version)
{
    /// <summary>Whether it has not ticked yet.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsNew { get; init; }

    public ReminderRow ToRow(GrainId grain, string name) => new(grain, name, Schedule, Version, IsNew);
}

/// <summary>The reminders of one grain.</summary>
/// <param name="Hash">The position of the grain on the ring of silos.</param>
/// <param name="Reminders">By name.</param>
internal sealed record GrainReminders(uint Hash, ImmutableDictionary<string, StoredReminder> Reminders)
{
    public static readonly ImmutableDictionary<string, StoredReminder> None = ImmutableDictionary<string, StoredReminder>.Empty;

    /// <summary>The id of the grain. Its text does not tell where a type with a slash ends, but its hash does.</summary>
    public GrainId IdOf(string grain) =>
        GrainId.Parse(grain) is var parsed && parsed.GetUniformHashCode() == Hash
            ? parsed
            : GrainTypes.ReadingsOf(grain).FirstOrDefault(id => id.GetUniformHashCode() == Hash, parsed);
}
