using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Actors.Log.Machines;

namespace Actors.Log.Locks;

/// <summary>All held locks. The state contains no time: a grant ends by a release, or by a command that names it as over.</summary>
/// <param name="LastToken">The greatest token ever given.</param>
/// <param name="Held">By name.</param>
internal sealed record LockState(long LastToken, ImmutableDictionary<string, LockHold> Held)
{
    public static readonly LockState Empty = new(0, ImmutableDictionary<string, LockHold>.Empty);

    // Negative until computed.
    private long _bytes = -1;

    /// <summary>By name, and without the renewals of their groups: see <see cref="GrantOf"/>.</summary>
    public ImmutableDictionary<string, LockHold> Held
    {
        get;
        init => (field, _bytes) = (value, -1);
    } = Held ?? throw new ArgumentNullException(nameof(Held));

    /// <summary>The groups that have grants; null if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableDictionary<long, LockGroup>? Groups { get; init; }

    /// <summary>The size as <see cref="MachineQuota.Bytes"/> counts it. Computed from the grants, so it is not part of a
    /// snapshot.</summary>
    [JsonIgnore]
    public long Bytes => _bytes >= 0 ? _bytes : _bytes = Held.Sum(held => SizeOf(held.Key, held.Value));

    /// <summary>The present grant of a lock; null if it is free. A renewal of its group makes another grant, as one of its own
    /// does.</summary>
    public LockHold? GrantOf(string name) =>
        Held.GetValueOrDefault(name) is var grant && grant is not null && Groups?.GetValueOrDefault(grant.Group) is { } group
            ? grant with
            {
                Renewal = grant.Renewal + group.Renewal,
            }
            : grant;

    /// <summary>What a grant counts in <see cref="Bytes"/>.</summary>
    public static long SizeOf(string name, LockHold grant) =>
        MachineQuota.BytesPerKey + MachineQuota.SizeOf(name) + MachineQuota.SizeOf(grant.Owner);

    /// <summary>The state after a command, and the result for its caller, by the first version of the rules.</summary>
    public (LockState State, LockChange Result) Apply(LockCommand command)
    {
        // No lock service writes such a command. It has no effect, and ends no grant either.
        ArgumentException.ThrowIfNullOrEmpty(command.Name);
        ArgumentNullException.ThrowIfNull(command.Owner);
        return WithoutOver(command).Act(command);
    }

    /// <summary>The second version of the rules. It has groups.</summary>
    public (LockState State, LockChange Result) ApplyWithGroups(LockCommand command) =>
        command.Action == LockAction.RenewGroup ? (RenewGroup(command), new LockChange(true, null)) : Apply(command);

    /// <summary>The state after a restore. The processes of the holders may have lost their locks since the backup.</summary>
    public LockState Restored(long least) => Empty with { LastToken = Math.Max(LastToken, least) };

    private LockState RenewGroup(LockCommand command)
    {
        var (after, id) = (this, command.Token);
        ArgumentNullException.ThrowIfNull(command.Name);
        ArgumentOutOfRangeException.ThrowIfZero(id);
        // By their tokens: since the sender has looked, another owner may have taken one of these locks.
        foreach (var (name, token) in command.Leave ?? [])
            if (after.GrantOf(name) is { } grant && grant.Token == token && grant.Group == id)
                after = after.With(name, grant with { Renewal = grant.Renewal + 1, Group = 0 });
        foreach (var (name, token) in command.Join ?? [])
            if (after.GrantOf(name) is { } grant && grant.Token == token && grant.Group != id)
                after = after.With(name, new LockHold(grant.Owner, token, command.Lease, grant.Renewal + 1) { Group = id });
        return after.WithGroup(id, group => new LockGroup(command.Lease, group.Renewal + 1, group.Locks));
    }

    private (LockState, LockChange) Act(LockCommand command)
    {
        var held = GrantOf(command.Name);
        return command.Action switch
        {
            LockAction.Acquire when held is null => GrantNew(command),
            // The answer to the owner's first attempt may have been lost.
            LockAction.Acquire when held.Owner == command.Owner => Renew(command, held),
            LockAction.Renew when held?.Token == command.Token => Renew(command, held),
            LockAction.Release when held?.Token == command.Token => (Without(command.Name), new LockChange(true, null)),
            _ => (this, new LockChange(false, held)),
        };
    }

    // Earlier versions tell renewals apart by their time of day only.
    private (LockState, LockChange) Renew(LockCommand command, LockHold held) =>
        Grant(command, held.Owner, held.Token, command.At is null ? held.Renewal + 1 : 0);

    private (LockState, LockChange) GrantNew(LockCommand command)
    {
        var (after, change) = Grant(command, command.Owner, LastToken + 1, 0);
        return command.Quota?.Allows((Bytes, Held.Count), (after.Bytes, after.Held.Count)) == false
            ? (this, new LockChange(false, null, OverQuota: true))
            : (after, change);
    }

    private (LockState, LockChange) Grant(LockCommand command, string owner, long token, long renewal)
    {
        var grant = new LockHold(owner, token, command.Lease, renewal, command.At + command.Lease);
        return (With(command.Name, grant), new LockChange(true, grant));
    }

    /// <summary>Ends exactly the grants that the sender has seen. A renewal makes another grant, on which the holder relies.</summary>
    private LockState WithoutOver(LockCommand command)
    {
        var after = this;
        foreach (var (name, grant) in command.Over ?? ImmutableDictionary<string, LockHold>.Empty)
            if (after.GrantOf(name) == grant)
                after = after.Without(name);
        var isOver = after.GrantOf(command.Name) is { } own && (own == command.Outwaited || own.ExpiresAt <= command.At);
        return isOver ? after.Without(command.Name) : after;
    }

    private LockState With(string name, LockHold grant)
    {
        var rest = Without(name).WithGroup(grant.Group, static group => group with { Locks = group.Locks + 1 });
        return rest with
        {
            LastToken = Math.Max(LastToken, grant.Token),
            Held = rest.Held.Add(name, grant),
            _bytes = rest.Bytes + SizeOf(name, grant),
        };
    }

    private LockState Without(string name) =>
        Held.TryGetValue(name, out var grant)
            ? WithGroup(grant.Group, static group => group with { Locks = group.Locks - 1 }) with
            {
                Held = Held.Remove(name),
                _bytes = Bytes - SizeOf(name, grant),
            }
            : this;

    private LockState WithGroup(long id, Func<LockGroup, LockGroup> change)
    {
        if (id == 0)
            return this;
        var groups = Groups ?? ImmutableDictionary<long, LockGroup>.Empty;
        var group = change(groups.GetValueOrDefault(id) ?? new LockGroup(default, 0, 0));
        groups = group.Locks > 0 ? groups.SetItem(id, group) : groups.Remove(id);
        return this with { Groups = groups.IsEmpty ? null : groups };
    }
}
