using System.Globalization;
using Actors.Log.KeyValues;

namespace Actors.Torture.Maps;

/// <summary>
/// Judges what several processes saw of one map: a watch is a run of the changes, in order, once each; a list is the map at one version;
/// confirmed writes are among the changes; no call sees less than an earlier one; nothing expires early.
/// </summary>
internal sealed class MapJudge
{
    private readonly List<MapEvent> _events = [];
    private readonly SortedDictionary<long, MapCell> _changes = [];
    private readonly Dictionary<long, long> _seenAt = [];
    private readonly Dictionary<string, List<long>> _versions = [];
    private readonly List<string> _anomalies = [];

    // The last version that a watch of all keys has seen. Of what came later, some may be missing.
    private long _last;

    /// <summary>How many changes, lists and watches there were.</summary>
    public string Summary =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{_changes.Count} changes, "
                + $"{_changes.Values.Count(change => change.Change == KeyValueChangeKind.Expired)} expiries, "
                + $"{Of(MapEventKind.Write).Count()} writes, {Of(MapEventKind.List).Count()} lists, "
                + $"{Of(MapEventKind.Watch).Count()} watches"
        );

    /// <summary>Adds an event. Those of one watch must come in its order.</summary>
    public void Add(MapEvent seen)
    {
        _events.Add(seen);
        if (seen is not { Kind: MapEventKind.Change, Version: { } version, Cells: [var change] })
            return;
        if (!_changes.TryAdd(version, change) && _changes[version] != change)
            _anomalies.Add($"Version {version} was {_changes[version]} for one watch, and {change} for {seen.By}.");
        if (seen.Prefix.Length == 0)
            _last = Math.Max(_last, version);
        _seenAt[version] = Math.Min(_seenAt.GetValueOrDefault(version, long.MaxValue), seen.Ended);
    }

    /// <summary>What is wrong.</summary>
    public IReadOnlyList<string> Check()
    {
        foreach (var watch in _events.Where(seen => seen.Kind is MapEventKind.Watch or MapEventKind.Change).GroupBy(seen => seen.By))
            CheckWatch(watch);
        CheckLists();
        CheckWrites();
        CheckOrder();
        return _anomalies;
    }

    private void CheckWatch(IEnumerable<MapEvent> watch)
    {
        long? last = null;
        foreach (var seen in watch)
        {
            // A watch that began where nothing was has no version before its first change.
            if (seen.Kind == MapEventKind.Change && last is not null && NextOf(seen.Prefix, last.Value) is var next && next != seen.Version)
                _anomalies.Add($"Watch {seen.By} saw version {seen.Version} after {last}, and the next change was {next}.");
            last = seen.Version;
        }
    }

    /// <summary>The first version after another one that changed a key with a prefix.</summary>
    private long? NextOf(string prefix, long version)
    {
        if (!_versions.TryGetValue(prefix, out var versions))
            _versions[prefix] = versions = [
                .. _changes.Where(change => change.Value.Key.StartsWith(prefix, StringComparison.Ordinal)).Select(change => change.Key),
            ];
        var index = versions.BinarySearch(version + 1);
        index = index < 0 ? ~index : index;
        return index < versions.Count ? versions[index] : null;
    }

    /// <summary>All changes up to a list must be known. Versions without a change are those that no watch has seen.</summary>
    private void CheckLists()
    {
        var state = new Dictionary<string, MapCell>();
        using var changes = _changes.GetEnumerator();
        var (more, known) = (changes.MoveNext(), 0L);
        foreach (
            var list in _events
                .Where(seen => seen.Kind is MapEventKind.List or MapEventKind.Watch && seen.Cells is not null)
                .OrderBy(seen => seen.Version)
        )
        {
            for (; more && changes.Current.Key <= list.Version; more = changes.MoveNext())
            {
                if (changes.Current.Key != ++known)
                {
                    if (known > _last)
                        return;
                    _anomalies.Add($"No watch has seen version {known}, so lists from there on cannot be judged.");
                    return;
                }
                state[changes.Current.Value.Key] = changes.Current.Value;
            }
            var expected = state
                .Values.Where(cell => cell.Value is not null && cell.Key.StartsWith(list.Prefix, StringComparison.Ordinal))
                .OrderBy(cell => cell.Key, StringComparer.Ordinal)
                .Select(cell => cell with { Change = null });
            if (list.Version <= known && !list.Cells!.SequenceEqual(expected))
                _anomalies.Add($"{list.By} lists '{list.Prefix}' at version {list.Version} as no state of the map.");
        }
    }

    private void CheckWrites()
    {
        var expiries = new Dictionary<long, MapEvent>();
        var lists = Of(MapEventKind.List).Select(list => list.Version ?? 0).ToHashSet();
        foreach (var write in Of(MapEventKind.Write))
        {
            foreach (var cell in write.Cells!.Where(cell => cell.Version <= _last))
            {
                expiries[cell.Version!.Value] = write;
                if (_changes.GetValueOrDefault(cell.Version.Value) != cell)
                    _anomalies.Add($"{write.By} was told of {cell}, and no watch has seen it.");
            }
            if (write.Cells is [{ Version: { } first }, .., { Version: { } end }])
                for (var version = first; version < end; version++)
                    if (lists.Contains(version))
                        _anomalies.Add($"A list shows version {version}, in the middle of a transaction of {write.By}.");
        }
        var items = new Dictionary<string, long>();
        foreach (var (version, change) in _changes)
        {
            if (change.Change == KeyValueChangeKind.Expired && expiries.GetValueOrDefault(items.GetValueOrDefault(change.Key)) is { } write)
                if (write.ExpiresAfter is not { } after || _seenAt[version] - write.Began < after.TotalNanoseconds)
                    _anomalies.Add($"'{change.Key}' has expired at version {version}, too early for {write.By}.");
            items[change.Key] = version;
        }
    }

    /// <summary>What a call has learned, every later call knows.</summary>
    private void CheckOrder()
    {
        var calls = _events.Where(seen => seen.Kind is MapEventKind.List or MapEventKind.Write).ToList();
        using var ended = calls.OrderBy(call => call.Ended).GetEnumerator();
        var (more, least) = (ended.MoveNext(), 0L);
        foreach (var call in calls.OrderBy(call => call.Began))
        {
            for (; more && ended.Current.Ended < call.Began; more = ended.MoveNext())
                least = Math.Max(least, ended.Current.Version ?? 0);
            if (call.Version < least)
                _anomalies.Add($"{call.By} was at version {call.Version}, after another call had ended at version {least}.");
        }
    }

    private IEnumerable<MapEvent> Of(MapEventKind kind) => _events.Where(seen => seen.Kind == kind);
}
