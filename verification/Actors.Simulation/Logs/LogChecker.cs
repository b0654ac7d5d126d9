using Actors.Protocol.Log;

namespace Actors.Simulation.Logs;

/// <summary>
/// The guarantees of a log. Every node applies the same slots with the same entries, in order and without a gap. No entry is applied twice.
/// If a caller was told that its entry is in the log, the entry is there at the end, also for a node that begins anew. All nodes find the
/// same places for snapshots. A failed call takes effect before the later calls of its process, or never.
/// </summary>
internal sealed class LogChecker(Action<string, string> report)
{
    private readonly Dictionary<long, int[]> _applied = [];
    private readonly Dictionary<int, long> _places = [];
    private readonly Dictionary<long, int[]> _states = [];
    private readonly Dictionary<long, bool> _snapshotPlaces = [];
    private readonly HashSet<int> _told = [];
    private readonly List<(string Process, int Append)> _failed = [];

    // For each append, its process and the number of calls that had failed before it. Null if several processes have made it.
    private readonly Dictionary<int, (string Process, int Failed)?> _calls = [];

    /// <summary>A node applies a slot.</summary>
    /// <param name="node">The node.</param>
    /// <param name="expected">The slot whose turn it is on that node.</param>
    /// <param name="slot">The slot.</param>
    /// <param name="entries">The entries that it applies.</param>
    public void OnApplied(string node, long expected, long slot, int[] entries)
    {
        if (slot != expected)
            report("Order", $"{node} applies slot {slot} when it is the turn of slot {expected}");
        if (!_applied.TryAdd(slot, entries))
        {
            if (!_applied[slot].SequenceEqual(entries))
                report("Prefix", $"{node} applies [{Text(entries)}] of slot {slot}; another applied [{Text(_applied[slot])}]");
            return;
        }
        foreach (var entry in entries)
            if (!_places.TryAdd(entry, slot))
                report("Once", $"append {entry} is applied with slot {_places[entry]} and again with slot {slot}");
    }

    /// <summary>A node has applied all slots below one.</summary>
    public void OnState(string node, LogSnapshot snapshot)
    {
        if (!_states.TryAdd(snapshot.Next, [.. snapshot.State]) && !_states[snapshot.Next].SequenceEqual(snapshot.State))
            report("State", $"{node} has another state before slot {snapshot.Next} than others");
    }

    /// <summary>A node has applied all slots below one, and may take a snapshot there or not.</summary>
    public void OnPlace(string node, long next, bool isPlace)
    {
        if (!_snapshotPlaces.TryAdd(next, isPlace) && _snapshotPlaces[next] != isPlace)
            report("Place", $"before slot {next}, {node} {(isPlace ? "may" : "may not")} take a snapshot, unlike others");
    }

    /// <summary>A caller was told that its append is in the log.</summary>
    public void OnTold(int append, AppliedEntry applied)
    {
        _told.Add(append);
        if (!_places.TryGetValue(append, out var slot) || slot != applied.FirstSlot)
            report("Told", $"append {append} was told that it is in slot {applied.FirstSlot}");
    }

    /// <summary>A producer has told a caller that its append is in a slot, or in an earlier one.</summary>
    /// <param name="firstOpen">The first slot that is undecided now.</param>
    public void OnToldByProducer(int append, long slot, long firstOpen)
    {
        _told.Add(append);
        if (slot >= firstOpen)
            report("Told", $"append {append} was told that it is in slot {slot} or before, while slot {firstOpen} is undecided");
    }

    /// <summary>A caller makes an append, or repeats it.</summary>
    public void OnCalled(string process, int append)
    {
        if (!_calls.TryAdd(append, (process, _failed.Count)) && _calls[append]?.Process != process)
            _calls[append] = null;
    }

    /// <summary>A caller gives up an append, and never repeats it.</summary>
    public void OnFailed(string process, int append) => _failed.Add((process, append));

    /// <summary>The world has ended, and this is the state of a node that has caught up.</summary>
    public void OnEnd(string node, IReadOnlyList<int> state)
    {
        foreach (var lost in _told.Except(state).Take(1))
            report("Lost", $"append {lost} was told to be in the log, and {node} does not have it");
        var order = state.ToList();
        foreach (var (place, later) in order.Index())
            if (_calls[later] is var (process, before))
                foreach (var (_, failed) in _failed.Take(before).Where(each => each.Process == process))
                    if (order.IndexOf(failed, place) >= 0)
                        report("Late", $"append {failed} has failed, and took effect after the later append {later} of {process}");
    }

    private static string Text(int[] entries) => string.Join(", ", entries);
}
