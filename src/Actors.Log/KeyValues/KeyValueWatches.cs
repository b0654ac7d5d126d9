using System.Runtime.CompilerServices;
using Actors.Log.Machines;

namespace Actors.Log.KeyValues;

/// <summary>A watch of a map that has begun.</summary>
internal sealed class KeyValueWatch : IAsyncEnumerable<KeyValueChange>
{
    private readonly KeyValueHistory _history;
    private readonly IAsyncEnumerable<KeyValueChange> _changes;

    public KeyValueWatch(KeyValueHistory history, Func<KeyValueWatch, IAsyncEnumerable<KeyValueChange>> changes) =>
        (_history, _changes) = (history, changes(this));

    /// <summary>Whether it begins with items that are present.</summary>
    public bool HasPresent { get; init; }

    /// <summary>Null until it has shown the items that are present, and the changes that were read from the log.</summary>
    public PrefixWatcher? Watcher { get; set; }

    /// <summary>While its caller waits for a change: the present version of the map, at which another watch can go on. Otherwise
    /// null.</summary>
    public long? Reached => Watcher is { } watcher ? _history.VersionIfWaiting(watcher) : null;

    public IAsyncEnumerator<KeyValueChange> GetAsyncEnumerator(CancellationToken cancellationToken = default) =>
        _changes.GetAsyncEnumerator(cancellationToken);
}

/// <summary>The watches of a map.</summary>
/// <param name="rules">Makes the machine that reads older changes from the log.</param>
/// <param name="history">The latest changes.</param>
/// <param name="query">The present state. Linearizable.</param>
/// <param name="demand">Learns of each watcher.</param>
internal sealed class KeyValueWatches(
    KeyValueMachine rules,
    KeyValueHistory history,
    Func<CancellationToken, Task<StateAt<KeyValueState>>> query,
    SlotDemand? demand = null
)
{
    // One at a time: the next watcher probably finds what this one has read.
    private readonly SemaphoreSlim _replaying = new(1);

    // The log has no changes from before this version, and will never have them again.
    private long _floor;

    /// <summary>Begins with the items that are present, and goes on with all changes.</summary>
    public async Task<KeyValueWatch> BeginAsync(string prefix, CancellationToken cancellationToken)
    {
        await query(cancellationToken).ConfigureAwait(false);
        var (state, place) = history.Join();
        return new(history, watch => FollowAsync(watch, prefix, new(Present(state, prefix)), place, long.MinValue, cancellationToken))
        {
            HasPresent = state.List(prefix).Any(),
        };
    }

    /// <summary>Begins with the first change after a version.</summary>
    public async Task<KeyValueWatch> ResumeAsync(string prefix, long after, CancellationToken cancellationToken)
    {
        await RequireAsync(after, cancellationToken).ConfigureAwait(false);
        var (older, place) = history.Find(after) is { } found
            ? ([], found)
            : await ReadBackAsync(prefix, after, cancellationToken).ConfigureAwait(false);
        return new(history, watch => FollowAsync(watch, prefix, new(Drain(older)), place, after, cancellationToken));
    }

    private static IEnumerable<KeyValueChange> Present(KeyValueState state, string prefix)
    {
        KeyValueEntry? last = null;
        foreach (var entry in state.List(prefix))
        {
            if (last is not null)
                yield return new KeyValueChange(KeyValueChangeKind.Present, last.Key, last.Item, 0, HasMore: true);
            last = entry;
        }
        if (last is not null)
            yield return new KeyValueChange(KeyValueChangeKind.Present, last.Key, last.Item, state.Version, HasMore: false);
    }

    /// <summary>Forgets the changes as they are shown.</summary>
    private static IEnumerable<KeyValueChange> Drain(Queue<KeyValueChange> changes)
    {
        while (changes.TryDequeue(out var change))
            yield return change;
    }

    /// <summary>Shows some first changes, and then all from a place on, except those up to a version.</summary>
    private async IAsyncEnumerable<KeyValueChange> FollowAsync(
        KeyValueWatch watch,
        string prefix,
        StrongBox<IEnumerable<KeyValueChange>> first,
        long place,
        long after,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        foreach (var change in first.Value!)
        {
            yield return change;
            // By the first version of the rules, a later removal has the same version as what is present.
            if (change.Kind != KeyValueChangeKind.Present)
                after = change.Version;
        }
        // A watch lasts long, and must not keep an old state of the map.
        first.Value = [];
        using var waiter = demand?.Join();
        var watcher = watch.Watcher = history.Watch(prefix);
        // Once for all waits.
        await using var stop = cancellationToken.UnsafeRegister(static watcher => ((PrefixWatcher)watcher!).Stop(), watcher);
        try
        {
            while (true)
            {
                cancellationToken.ThrowIfCancellationRequested();
                ValueTask<long>? next;
                foreach (var change in history.Read(watcher, after, ref place, out next))
                    yield return change;
                if (next is { } wait)
                    place = await wait.ConfigureAwait(false);
            }
        }
        finally
        {
            history.Leave(watcher);
        }
    }

    private async Task RequireAsync(long after, CancellationToken cancellationToken)
    {
        var state = (await query(cancellationToken).ConfigureAwait(false)).State;
        if (after > state.Version)
            throw KeyValueHistoryException.Unknown(rules.Name, after, state.Version);
        if (after < state.Since)
            throw KeyValueHistoryException.TooOld(rules.Name, after);
    }

    /// <summary>Reads the changes after a version from the log, and finds the place of those that follow.</summary>
    private async Task<(Queue<KeyValueChange> Older, long Place)> ReadBackAsync(
        string prefix,
        long after,
        CancellationToken cancellationToken
    )
    {
        if (after < Volatile.Read(ref _floor))
            throw KeyValueHistoryException.TooOld(rules.Name, after);
        await _replaying.WaitAsync(cancellationToken).ConfigureAwait(false);
        try
        {
            if (history.Find(after) is { } found)
                return ([], found);
            var place = history.Join().Place;
            var replay = new KeyValueReplay();
            await using (var machine = rules.New(MachineRole.Replay, replay))
                await machine.QueryAsync(cancellationToken).ConfigureAwait(false);
            Volatile.Write(ref _floor, Math.Max(_floor, replay.Floor));
            if (after < _floor)
                throw KeyValueHistoryException.TooOld(rules.Name, after);
            history.Prepend(replay);
            return (new Queue<KeyValueChange>(replay.After(prefix, after)), place);
        }
        catch (LogTrimmedException)
        {
            throw KeyValueHistoryException.TooOld(rules.Name, after);
        }
        finally
        {
            _replaying.Release();
        }
    }
}
