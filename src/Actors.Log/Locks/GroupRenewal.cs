using Actors.Protocol;
using Actors.Protocol.Log;

namespace Actors.Log.Locks;

/// <summary>
/// One renewal of all locks that a process holds with one lease. Its commands name only what differs between these locks and their group in
/// the log. So a renewal also repairs what a failed release or an earlier renewal of unknown outcome has left.
/// </summary>
/// <param name="group">The group: a fencing token that was given to this process, so no other process has the same.</param>
/// <param name="lease">The lease of its locks.</param>
/// <param name="held">The locks on which the process relies, each with its token.</param>
internal sealed class GroupRenewal(long group, TimeSpan lease, IReadOnlyList<LockToken> held)
{
    /// <summary>The most bytes of JSON that a lock takes in a command beside its name, and that all locks of a command may take.</summary>
    private const int LockBytes = 50,
        LocksBytesMax = SlotBatch.BytesMax - 1024;

    /// <summary>The commands, usually one. Each renews the whole group.</summary>
    /// <param name="known">The locks as the process knows them. The state may be old.</param>
    public IEnumerable<LockCommand> Commands(LockState known)
    {
        var joining = held.Where(each => !IsRenewed(each, known)).ToList();
        var changes = joining.Select(each => (Lock: each, Joins: true));
        if (known.Groups?.GetValueOrDefault(group)?.Locks > held.Count - joining.Count)
            changes = changes.Concat(Members(known).Except(held).Select(each => (each, false)));
        var (join, leave, bytes) = (new List<LockToken>(), new List<LockToken>(), 0L);
        foreach (var (each, joins) in changes)
        {
            var size = LockBytes + JsonSize.Of(each.Name);
            if ((bytes += size) > LocksBytesMax)
            {
                yield return Command(join, leave);
                (join, leave, bytes) = ([], [], size);
            }
            (joins ? join : leave).Add(each);
        }
        yield return Command(join, leave);
    }

    /// <summary>Whether the holder may count the lease of a lock from before the first command. The answer to a command does not tell: a
    /// lock may have been taken before it.</summary>
    /// <param name="each">The lock.</param>
    /// <param name="after">A state with at least one of the commands.</param>
    public bool IsRenewed(LockToken each, LockState after) =>
        after.Held.GetValueOrDefault(each.Name) is { } grant && (grant.Token, grant.Group) == (each.Token, group);

    /// <summary>Whether the grant of a lock has ended.</summary>
    /// <inheritdoc cref="IsRenewed" path="/param"/>
    public static bool IsLost(LockToken each, LockState after) => after.Held.GetValueOrDefault(each.Name)?.Token != each.Token;

    private IEnumerable<LockToken> Members(LockState state) =>
        state.Held.Where(each => each.Value.Group == group).Select(each => new LockToken(each.Key, each.Value.Token));

    private LockCommand Command(List<LockToken> join, List<LockToken> leave) =>
        new(LockAction.RenewGroup, Name: "", Token: group, Lease: lease)
        {
            Join = join is [] ? null : join,
            Leave = leave is [] ? null : leave,
        };
}
