using System.Text.Json.Serialization;
using Actors.Log.Machines;

namespace Actors.Log.Locks;

/// <summary>Acquires, renews, releases or ends locks. It carries no time: no node's clock decides what another node holds.</summary>
/// <param name="Name">The lock; empty for a group.</param>
/// <param name="Owner">The owner that acquires the lock.</param>
/// <param name="Token">The grant to renew or release, or the group to renew.</param>
/// <param name="Lease">The duration for which to acquire or renew the lock.</param>
/// <param name="Over">Grants that are over, by lock: the sender has seen each of them unrenewed for its whole term. They end before the
/// action, unless they have changed since. Null for none.</param>
/// <param name="At">The sender's time of day, only in entries of earlier versions. Such an entry also ends a grant that has
/// expired by that time.</param>
/// <param name="Outwaited">The earlier form of <paramref name="Over"/>, for the same lock only.</param>
/// <param name="Quota">The most that may be held after the command; null in entries of earlier versions, which have no bounds.</param>
internal sealed record LockCommand(
    LockAction Action,
    string Name,
    string Owner = "",
    long Token = 0,
    TimeSpan Lease = default,
    IReadOnlyDictionary<string, LockHold>? Over = null,
    DateTimeOffset? At = null,
    LockHold? Outwaited = null,
    MachineQuota? Quota = null
)
{
    /// <summary>The grants that join the group, unless they have ended. Null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<LockToken>? Join { get; init; }

    /// <summary>The grants that leave the group without this renewal: their holders no longer rely on them. Null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<LockToken>? Leave { get; init; }

    /// <summary>Changes nothing, because no grant has token 0. Its result is the grant at its place in the log.</summary>
    public static LockCommand Look(string name) => new(LockAction.Release, name);
}

/// <summary>A grant of a lock, whichever of its renewals.</summary>
internal readonly record struct LockToken(string Name, long Token);

/// <summary>An action on a lock. Part of the log's format: the numbers never change.</summary>
internal enum LockAction
{
    /// <summary>Take it if it is free, or renew it if the owner has it.</summary>
    Acquire = 0,

    /// <summary>Extend the lease.</summary>
    Renew = 1,

    /// <summary>Release the lock.</summary>
    Release = 2,

    /// <summary>Only end the grants of <see cref="LockCommand.Over"/>.</summary>
    End = 3,

    /// <summary>Extend the leases of all grants of a <see cref="LockGroup"/>. The first version of the rules does not have it.</summary>
    RenewGroup = 4,
}

/// <summary>A grant as the log records it. No two grants or renewals of a lock are equal, so a command can name exactly the one that its
/// sender has seen.</summary>
/// <param name="Owner">The holder, by the name it gave.</param>
/// <param name="Token">The fencing token.</param>
/// <param name="Lease">The duration for which it was acquired or last renewed.</param>
/// <param name="Renewal">Rises with each renewal.</param>
/// <param name="ExpiresAt">A time of day, only in grants of earlier versions.</param>
internal sealed record LockHold(string Owner, long Token, TimeSpan Lease, long Renewal = 0, DateTimeOffset? ExpiresAt = null)
{
    /// <summary>The group with which it is renewed; 0 for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long Group { get; init; }
}

/// <summary>Grants of one process that one command renews, however many they are.</summary>
/// <param name="Lease">The duration for which it was last renewed.</param>
/// <param name="Renewal">How often it was renewed.</param>
/// <param name="Locks">The number of its grants. It ends with the last one.</param>
internal sealed record LockGroup(TimeSpan Lease, long Renewal, int Locks);

/// <summary>The result of a command, the same on every node.</summary>
/// <param name="Done">Whether it was done.</param>
/// <param name="Grant">The present grant of the lock; null if it is free.</param>
/// <param name="OverQuota">Whether the lock is free, but there is no room for another grant.</param>
internal sealed record LockChange(bool Done, LockHold? Grant, bool OverQuota = false);
