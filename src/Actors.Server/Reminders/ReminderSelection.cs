using Actors.Protocol.Reminders;

namespace Actors.Server.Reminders;

/// <summary>The reminders that a read wants.</summary>
/// <param name="Has">Whether it wants those of a grain.</param>
/// <param name="PartsOf">The parts of the ring that have all such grains of a class.</param>
internal sealed record ReminderSelection(Func<GrainId, bool> Has, Func<string, IEnumerable<RingPart>> PartsOf)
{
    /// <summary>The only grain; null if there may be several.</summary>
    public GrainId? Grain { get; private init; }

    public static ReminderSelection Of(GrainId grain) =>
        new(grain.Equals, _ => [new(grain.GetUniformHashCode(), grain.GetUniformHashCode())]) { Grain = grain };

    public static ReminderSelection Of(RingPart[] parts) =>
        new(grain => grain.GetUniformHashCode() is var hash && Array.Exists(parts, part => part.Has(hash)), _ => parts);

    /// <summary>Grains by the text of their ids, anywhere on the ring.</summary>
    /// <param name="has">Whether it wants a grain.</param>
    /// <param name="mayHave">Whether a class may have such a grain.</param>
    public static ReminderSelection Where(Func<string, bool> has, Func<string, bool> mayHave) =>
        new(grain => has($"{grain}"), type => mayHave(type) ? RingPart.Whole : []);
}
