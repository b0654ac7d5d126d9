using System.Collections;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace Actors.Values;

internal sealed partial class ValueDifference
{
    private static readonly string[] Unordered = ["IDictionary", "IDictionary`2", "IReadOnlyDictionary`2", "ISet`1", "IReadOnlySet`1"];

    private Difference? FindInItems(IEnumerable written, IEnumerable read, FieldInfo? field, bool isRead)
    {
        if (written is byte[] bytes && read is byte[] copy)
            return bytes.AsSpan().SequenceEqual(copy) ? null : new("", Changed);
        var (items, others) = (ItemsOf(written), ItemsOf(read));
        if (items.Count != others.Count)
            return new("", $"has {items.Count} items, and would come back with {others.Count}. {KeepIt}");
        for (var index = 0; index < items.Count; index++)
            if (Find(items[index], others[index], field, isRead) is { } difference)
                return IsUnordered(written) || IsUnordered(read) ? FindInUnordered(items[index..], others[index..], field, isRead)
                    : written.GetType().Name.Contains("Stack") && Find(items[index], others[^(index + 1)], field, isRead) is null
                        ? new("", "is a stack, and would come back in reverse order. Use a list.")
                    : difference.Inside($"[{index}]");
        return null;
    }

    /// <summary>Finds a partner for each item: by its key, and else by trying the others.</summary>
    private Difference? FindInUnordered(List<object?> items, List<object?> others, FieldInfo? field, bool isRead)
    {
        var byKey = others.GroupBy(KeyOf).ToDictionary(same => same.Key, same => new Queue<object?>(same));
        var single = new List<object?>();
        foreach (var item in items)
            if (!byKey.TryGetValue(KeyOf(item), out var same) || !same.TryDequeue(out var other))
                single.Add(item);
            else if (Find(item, other, field, isRead) is { } difference)
                return difference.Inside("[…]");
        var open = byKey.Values.SelectMany(same => same).Reverse().ToList();
        foreach (var item in single)
        {
            var at = open.FindLastIndex(other => Find(item, other, field, isRead) is null);
            if (at < 0)
                return Find(item, open[^1], field, isRead)!.Inside("[…]");
            open.RemoveAt(at);
        }
        return null;
    }

    /// <summary>An unset <c>ImmutableArray</c> throws when it is enumerated.</summary>
    private static List<object?> ItemsOf(IEnumerable items) =>
        items is ValueType && items.Equals(RuntimeHelpers.GetUninitializedObject(items.GetType())) ? [] : [.. items.Cast<object?>()];

    private static bool IsUnordered(IEnumerable items) =>
        items.GetType().Name is "ConcurrentBag`1" || Array.Exists(items.GetType().GetInterfaces(), each => Unordered.Contains(each.Name));

    private static ValueTuple<object?> KeyOf(object? item) =>
        new(item?.GetType() is { Name: "KeyValuePair`2" } entry ? entry.GetProperty("Key")!.GetValue(item) : item);
}
