using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Actors.Protocol.Activations;

/// <summary>The one registered activation of each grain. A state machine: commands are applied in one order on all silos.</summary>
/// <param name="Leases">The silos that have registered activations, and the lengths of their leases.</param>
/// <param name="Grains">The entries, by grain.</param>
internal sealed record DirectoryState(ImmutableDictionary<string, TimeSpan> Leases, ImmutableDictionary<string, DirectoryEntry> Grains)
{
    /// <summary>The most bytes that an entry takes in a snapshot, beside the id of its grain. It is the same for every silo, so a grain
    /// can move in a full directory.</summary>
    private const int EntryBytes = 160;

    // Negative until computed.
    private long _bytes = -1;

    /// <summary>What the entries count against the quota. Computed from them, so it is not part of a snapshot.</summary>
    [JsonIgnore]
    public (long Bytes, int Keys) Size => (_bytes >= 0 ? _bytes : _bytes = Grains.Keys.Sum(SizeOf), Grains.Count);

    /// <summary>A directory without entries.</summary>
    public static DirectoryState Empty { get; } =
        new(ImmutableDictionary<string, TimeSpan>.Empty, ImmutableDictionary<string, DirectoryEntry>.Empty);

    /// <summary>The state after a command, by the first version of the rules.</summary>
    /// <inheritdoc cref="Apply(DirectoryCommand, int)" path="/returns"/>
    public (DirectoryState State, DirectoryEntry? Other) Apply(DirectoryCommand command) => Apply(command, rules: 1);

    /// <summary>The state after a command.</summary>
    /// <param name="rules">The version of the rules. By version 1, an activation that registers from another silo replaces its own entry.
    /// By version 2, the first entry stays.</param>
    /// <returns>The new state. Also the entry that the grain has and that therefore did not change; null if the command took full
    /// effect.</returns>
    public (DirectoryState State, DirectoryEntry? Other) Apply(DirectoryCommand command, int rules)
    {
        var state = command.Outwaited is { } silo ? WithoutSilo(silo) : this;
        if (command.Grain is not { } grain)
            return (state, null);
        var present = state.Grains.GetValueOrDefault(grain);
        if (present is not null && present.Activation != command.Previous && !IsSame(present, command.Entry, rules))
            return (state, present);
        return (
            command.Entry is { } entry
                ? state.With(grain, entry, command.Lease)
                : state.Without(state.Leases, present is null ? [] : [grain]),
            null
        );
    }

    /// <summary>The state after several commands, in order, by the first version of the rules.</summary>
    /// <inheritdoc cref="Apply(IReadOnlyList{DirectoryCommand}, int, Func{DirectoryState, DirectoryState, bool})" path="/returns"/>
    public (DirectoryState State, IReadOnlyList<DirectoryEntry?> Others) Apply(IReadOnlyList<DirectoryCommand> commands) =>
        Apply(commands, rules: 1);

    /// <summary>The state after several commands, in order.</summary>
    /// <param name="rules">See <see cref="Apply(DirectoryCommand, int)"/>.</param>
    /// <param name="allows">Whether the quota allows a change from one state to another; null for rules without a quota.</param>
    /// <returns>The new state. Also, for each command, what it returns alone, or <see cref="DirectoryEntry.Refused"/>.</returns>
    public (DirectoryState State, IReadOnlyList<DirectoryEntry?> Others) Apply(
        IReadOnlyList<DirectoryCommand> commands,
        int rules,
        Func<DirectoryState, DirectoryState, bool>? allows = null
    )
    {
        var (state, others) = (this, new DirectoryEntry?[commands.Count]);
        for (var i = 0; i < others.Length; i++)
        {
            var (after, other) = state.Apply(commands[i], rules);
            (state, others[i]) = allows?.Invoke(state, after) == false ? (state, DirectoryEntry.Refused) : (after, other);
        }
        return (state, others);
    }

    /// <summary>An activation registers again if it did not get the answer.</summary>
    private static bool IsSame(DirectoryEntry present, DirectoryEntry? entry, int rules) =>
        present.Activation == entry?.Activation && (rules == 1 || present.Silo == entry.Silo);

    private DirectoryState With(string grain, DirectoryEntry entry, TimeSpan lease) =>
        new(Leases.SetItem(entry.Silo, lease), Grains.SetItem(grain, entry))
        {
            _bytes = Size.Bytes + (Grains.ContainsKey(grain) ? 0 : SizeOf(grain)),
        };

    private DirectoryState WithoutSilo(string silo) =>
        Leases.ContainsKey(silo)
            ? Without(Leases.Remove(silo), [.. Grains.Where(grain => grain.Value.Silo == silo).Select(grain => grain.Key)])
            : this;

    private DirectoryState Without(ImmutableDictionary<string, TimeSpan> leases, IReadOnlyList<string> grains) =>
        new(leases, Grains.RemoveRange(grains)) { _bytes = Size.Bytes - grains.Sum(SizeOf) };

    private static long SizeOf(string grain) => EntryBytes + JsonSize.Of(grain);
}

/// <summary>
/// Changes the directory, in this order: it removes the entries of a dead silo, then one entry of a grain, and then registers an
/// activation if the grain has none. A command carries no time, because the nodes that apply it have different clocks.
/// </summary>
/// <param name="Grain">The grain; null for none.</param>
/// <param name="Entry">The activation to register; null for none.</param>
/// <param name="Lease">The length of the lease of the silo in <paramref name="Entry"/>.</param>
/// <param name="Previous">The activation of the grain that has ended. An entry of another activation stays.</param>
/// <param name="Outwaited">A dead silo whose lease is over: the sender has waited for it (<see cref="DeadSilos"/>).</param>
internal sealed record DirectoryCommand(
    string? Grain,
    DirectoryEntry? Entry = null,
    TimeSpan Lease = default,
    Guid? Previous = null,
    string? Outwaited = null
);

/// <summary>The registered activation of a grain.</summary>
/// <param name="Silo">The silo of the activation.</param>
/// <param name="Activation">The id of the activation.</param>
/// <param name="Version">The version of the membership table that the silo knew when it registered the activation.</param>
internal sealed record DirectoryEntry(string Silo, Guid Activation, long Version)
{
    /// <summary>The result of a command for which the directory has no room. It has changed nothing.</summary>
    public static DirectoryEntry Refused { get; } = new("", Guid.Empty, 0);

    /// <summary>The silo of the activation. There are few silos and many entries, so all entries of a silo share one string.</summary>
    public string Silo { get; } = string.Intern(Silo);
}
