using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Actors.Log.Machines;
using Actors.Protocol;

namespace Actors.Server.Upgrades;

/// <summary>All reminders of a <see cref="ReminderMachine"/>.</summary>
/// <param name="Version">How many reminders were ever set. A reminder's ETag is the version at which it was set.</param>
/// <param name="Grains">By the text of the grain's id.</param>
internal sealed record ReminderState(long Version, ImmutableDictionary<string, GrainReminders> Grains)
{
    /// <summary>The most bytes that a reminder takes in a snapshot, beside its name and the id of its grain.</summary>
    private const int ReminderBytes = 192;

    public static readonly ReminderState Empty = new(0, ImmutableDictionary<string, GrainReminders>.Empty);

    /// <summary>Part of the third rules. A replay must refuse the same commands, or later reminders would get other versions.</summary>
    public static readonly MachineQuota Quota = new(Bytes: 256L << 20, Keys: 1_000_000);

    // Null until computed.
    private Counted? _size;

    /// <summary>Whether the machine takes no more changes, because its reminders are converted to rows.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsFrozen { get; init; }

    /// <summary>What the reminders count against the quota. Computed from them, so it is not part of a snapshot.</summary>
    [JsonIgnore]
    public (long Bytes, int Keys) Size
    {
        get
        {
            var size = _size ??= new(
                Grains.Sum(grain => grain.Value.Reminders.Keys.Sum(name => SizeOf(grain.Key, name))),
                Grains.Values.Sum(grain => grain.Reminders.Count)
            );
            return (size.Bytes, size.Keys);
        }
    }

    /// <summary>The state after a command, and the result for its caller, by the first version of the rules.</summary>
    public (ReminderState State, ReminderResult Result) Apply(ReminderCommand command) =>
        command switch
        {
            { Grain: null } => (new ReminderState(Version, Empty.Grains), new ReminderResult(Done: true, Version)),
            { Set: { } schedule } => Set(command, new StoredReminder(schedule, Version + 1)),
            _ => Change(command, null),
        };

    /// <summary>The second version of the rules. It knows which reminders have not ticked yet.</summary>
    public (ReminderState State, ReminderResult Result) ApplyWithTicks(ReminderCommand command) =>
        command switch
        {
            { IsNew: true, Set: { } schedule } => Set(command, new StoredReminder(schedule, Version + 1) { IsNew = true }),
            { HasTicked: true } => Change(command, static reminder => reminder with { IsNew = false }),
            _ => Apply(command),
        };

    /// <summary>The third version of the rules. It has a quota.</summary>
    public (ReminderState State, ReminderResult Result) ApplyWithin(MachineQuota quota, ReminderCommand command) =>
        ApplyWithTicks(command) is var after && quota.Allows(Size, after.State.Size)
            ? after
            : (this, new ReminderResult(Done: false, Version) { OverQuota = true });

    /// <summary>A reminder of a grain; null if there is none.</summary>
    public StoredReminder? Find(string grain, string name) => Grains.GetValueOrDefault(grain)?.Reminders.GetValueOrDefault(name);

    private (ReminderState, ReminderResult) Set(ReminderCommand command, StoredReminder reminder)
    {
        var grain = Grains.GetValueOrDefault(command.Grain!) ?? new GrainReminders(command.Hash, GrainReminders.None);
        var size = SizeAfter(command, added: grain.Reminders.ContainsKey(command.Name) ? 0 : 1);
        grain = grain with { Reminders = grain.Reminders.SetItem(command.Name, reminder) };
        return (
            new ReminderState(reminder.Version, Grains.SetItem(command.Grain!, grain)) { _size = size },
            new ReminderResult(Done: true, reminder.Version)
        );
    }

    /// <summary>Changes a reminder if it has the right version; removes it if there is no <paramref name="change"/>.</summary>
    private (ReminderState, ReminderResult) Change(ReminderCommand command, Func<StoredReminder, StoredReminder>? change)
    {
        if (Find(command.Grain!, command.Name) is not { } reminder || reminder.Version != command.IfVersion)
            return (this, new ReminderResult(Done: false, Version));
        var grain = Grains[command.Grain!];
        grain = grain with
        {
            Reminders = change is null ? grain.Reminders.Remove(command.Name) : grain.Reminders.SetItem(command.Name, change(reminder)),
        };
        var grains = grain.Reminders.IsEmpty ? Grains.Remove(command.Grain!) : Grains.SetItem(command.Grain!, grain);
        var after = new ReminderState(Version, grains) { _size = SizeAfter(command, added: change is null ? -1 : 0) };
        return (after, new ReminderResult(Done: true, Version));
    }

    private Counted SizeAfter(ReminderCommand command, int added) =>
        new(Size.Bytes + (added * SizeOf(command.Grain!, command.Name)), Size.Keys + added);

    private static long SizeOf(string grain, string name) => ReminderBytes + JsonSize.Of(grain) + JsonSize.Of(name);

    // A class, because several threads may compute it.
    private sealed record Counted(long Bytes, int Keys);
}
