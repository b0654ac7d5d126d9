using Actors.Values;

namespace Actors.GrainState.Json;

internal sealed partial class StateDifference
{
    private string? FindInCollection(object written, object read, CollectionShape shape, CollectionShape other, Place place)
    {
        if (shape.IsUnset(written) || other.IsUnset(read))
            return shape.IsUnset(written) == other.IsUnset(read) ? null : Changed(written, read);
        var (items, others) = (shape.ItemsOf(written).ToList(), other.ItemsOf(read).ToList());
        if (items.Count != others.Count)
            return $"{_path} has {items.Count} items, and would come back with {others.Count}. The keys of a set or dictionary must "
                + "differ in what is stored of them, by the comparer of the member's initializer.";
        var map = other is IDictionaryShape ? shape as IDictionaryShape : null;
        var inside = place.Inside(map?.Value ?? shape.Item);
        var difference = shape.IsUnordered
            ? FindInUnordered([.. Entries(items, map)], [.. Entries(others, map is null ? null : (IDictionaryShape)other)], map, inside)
            : items.Select((item, index) => FindInItem(index, item, others[index], inside)).FirstOrDefault(each => each is not null);
        if (difference is not null || SkipsFields)
            return difference;
        CheckComparer(written, read, shape, other);
        if (shape != other)
            return null;
        return shape.OwnFields.FirstOrDefault(field => ClassFields.IsPublic(field) && IsLost(field, written, read)) is { } lost
            ? $"{_path} is a collection, so its '{ClassFields.NameOf(lost)}' would be lost. Make the collection a member beside it."
            : FindInFields(written, read, shape, shape.OwnFields);
    }

    /// <summary>Finds a partner for each entry: by its key, and else by trying the others, first that at the same position.</summary>
    private string? FindInUnordered(List<Entry> entries, List<Entry> others, IDictionaryShape? map, Place place)
    {
        var byKey = others.GroupBy(other => ValueTuple.Create(other.Key)).ToDictionary(same => same.Key, same => new Stack<Entry>(same));
        var single = new List<Entry>();
        foreach (var entry in entries)
        {
            var key = entry.Key is null ? null : partnerOf?.Invoke(entry.Key) ?? entry.Key;
            if (byKey.TryGetValue(new(key), out var same) && same.TryPeek(out var other) && FindInEntry(entry, other, map, place) is null)
                same.Pop();
            else
                single.Add(entry);
        }
        var open = byKey.Values.SelectMany(same => same).OrderByDescending(other => other.Index).ToList();
        foreach (var entry in single)
        {
            _searches++;
            var at = open.FindLastIndex(other => FindInEntry(entry, other, map, place) is null);
            _searches--;
            if (at < 0)
                return FindInEntry(entry, open.Find(other => Equals(other.Key, entry.Key)) ?? open[^1], map, place);
            open.RemoveAt(at);
        }
        return null;
    }

    private string? FindInEntry(Entry written, Entry read, IDictionaryShape? map, Place place)
    {
        if (map is null)
            return FindInItem(written.Index, written.Key, read.Key, place);
        _path.EnterKey(written.Key!);
        var difference = Try(written.Key, read.Key, map.Key.Place) ?? Try(written.Value, read.Value, place);
        _path.Leave();
        return difference;
    }

    private string? FindInItem(int index, object? written, object? read, Place place)
    {
        _path.Enter(index);
        var difference = Try(written, read, place);
        _path.Leave();
        return difference;
    }

    private static IEnumerable<Entry> Entries(List<object?> items, IDictionaryShape? map) =>
        items.Select((item, index) => map?.Split(item) is var (key, value) ? new(index, key, value) : new Entry(index, item, null));

    /// <summary>An entry of a dictionary, or an item of a set as a key without a value.</summary>
    private sealed record Entry(int Index, object? Key, object? Value);
}
