using Actors.Protocol.Log;

namespace Actors.Simulation.Logs;

/// <summary>
/// The guarantees of a log. Every node applies the same slots with the same entries, in order and without a gap. No entry is applied twice.
/// If a caller was told that its entry is in the log, the entry is there at the end, also for a node that begins anew. All nodes find the
/// same places for snapshots. A withdrawn entry takes effect after the next one of its process only if several slots were under way, or if
/// an appender has not answered it in time.
/// </summary>
internal sealed class LogChecker(Action<string, string> report)
{
    private readonly Dictionary<long, int[]> _applied = [];
    private readonly Dictionary<int, long> _places = [];
    private readonly Dictionary<long, int[]> _states = [];
    private readonly Dictionary<long, bool> _snapshotPlaces = [];
    private readonly HashSet<int> _told = [];
    private readonly Dictionary<int, int> _unanswered = [];
    private readonly List<(int Withdrawn, int Later)> _followed = [];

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

    /// <summary>Entries are forwarded (1), or answered in time (-1).</summary>
    public void OnForwarded(SlotBatch batch, int open)
    {
        foreach (var append in batch.Entries.Select(LogWriter.AppendOf))
            _unanswered[append] = _unanswered.GetValueOrDefault(append) + open;
    }

    /// <summary>A process that has one slot under way at a time has confirmed the append that followed a withdrawn one.</summary>
    public void OnFollowed(int withdrawn, int later) => _followed.Add((withdrawn, later));

    /// <summary>The world has ended, and this is the state of a node that has caught up.</summary>
    public void OnEnd(string node, IReadOnlyList<int> state)
    {
        foreach (var lost in _told.Except(state).Take(1))
            report("Lost", $"append {lost} was told to be in the log, and {node} does not have it");
        var order = state.ToList();
        foreach (var (withdrawn, later) in _followed)
            if (_unanswered.GetValueOrDefault(withdrawn) == 0 && order.IndexOf(withdrawn) > order.IndexOf(later))
                report("Late", $"append {withdrawn} was withdrawn, and took effect after append {later} of the same process");
    }

    private static string Text(int[] entries) => string.Join(", ", entries);
}
