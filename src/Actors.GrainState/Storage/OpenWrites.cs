using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Actors.GrainState.Versions;
using Actors.Runtime;

namespace Actors.GrainState.Storage;

/// <summary>
/// Says which reads must settle the open writes of their state. A write with unknown outcome may have left a vote on a node that a read
/// does not ask, so it can still win after that read. <see cref="StateLog.TakeAsync"/> ends this at the cost of a decision, which only
/// the readers pay that take their read as final:
/// <list type="bullet">
/// <item>the writer itself, which reads to learn the outcome;</item>
/// <item>a transactional state: without the commit record, it tells the other participants to abort;</item>
/// <item>a <c>JournaledGrain</c>: it would take the late write of its predecessor for its own, and confirm events that are not
/// stored;</item>
/// <item>the subscriptions of a stream: one that is listed and resumed must not vanish.</item>
/// </list>
/// </summary>
internal sealed class OpenWrites
{
    private static readonly ConditionalWeakTable<IGrainContext, SettledLogs> Settled = [];

    // By log, because a JournaledGrain reads with another object than it has written.
    private readonly ConcurrentDictionary<string, long> _slots = new();

    /// <summary>A write on this silo has ended, and may still win the next slot of its position.</summary>
    public void OnUnknown(StatePosition position, IGrainContext? writer)
    {
        var open = KeyValuePair.Create(position.Log.Name, position.Next);
        var isNew = _slots.TryAdd(open.Key, open.Value);
        _slots[open.Key] = open.Value;
        if (isNew && writer is not null)
            _ = ForgetAsync(open.Key, writer.Deactivated);
    }

    /// <summary>The logs that an activation has settled; null if it needs none.</summary>
    public static SettledLogs? SettledBy(IGrainContext? activation, StateKind kind) =>
        activation is null || kind is StateKind.Plain ? null : Settled.GetOrAdd(activation, static _ => new());

    /// <summary>Whether there is an activation, and it has yet to settle a log.</summary>
    public static bool IsUnsettled(IGrainContext? activation, StateLog log) =>
        activation is not null && !(Settled.TryGetValue(activation, out var settled) && settled.ContainsKey(log.Name));

    /// <summary>Settles what a reader must not leave open, and returns the version that is the latest then. An activation does so once for
    /// its predecessors: otherwise one that reads after a conflict would take the state back from its successor.</summary>
    /// <exception cref="RegisterException">The outcome is unknown.</exception>
    public async ValueTask<StateVersion> SettleAsync(StateLog log, StateVersion latest, StateKind kind, SettledLogs? settled)
    {
        var isOwn = _slots.TryGetValue(log.Name, out var slot);
        // Each new stream would pay, and a subscription that comes late is listed from then on.
        var isFinal = kind is StateKind.Subscriptions ? StateRecord.IsState(latest.Record) : kind is not StateKind.Plain;
        var isOpen = (isOwn && latest.End <= slot) || (isFinal && settled?.ContainsKey(log.Name) != true);
        // A caller that has just taken the state has settled all.
        if (isOpen && latest.Won is null)
            latest = await log.TakeAsync(latest).ConfigureAwait(false);
        if (isOwn)
            _slots.TryRemove(KeyValuePair.Create(log.Name, slot));
        settled?.TryAdd(log.Name, true);
        return latest;
    }

    private async Task ForgetAsync(string log, Task deactivated)
    {
        await Detached.FromCaller();
        await deactivated.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _slots.TryRemove(log, out _);
    }

    /// <summary>The names of the logs that one activation has settled.</summary>
    internal sealed class SettledLogs() : ConcurrentDictionary<string, bool>(concurrencyLevel: 1, capacity: 1);
}
