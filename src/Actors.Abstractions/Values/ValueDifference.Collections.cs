using System.Collections;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json.Serialization.Metadata;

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
        var isStack = written.GetType().Name.Contains("Stack") && items.Count > 1;
        // A converter of the items does not excuse their order.
        isRead &= !(isStack && ClassFields.IsOfFramework(read.GetType()) && read.GetType().Name.Contains("Stack"));
        var declared = isRead && options.ContractOf(read.GetType()) is { Kind: JsonTypeInfoKind.Enumerable } list ? list.ElementType : null;
        for (var index = 0; index < items.Count; index++)
            if (!IsConverted(declared, items[index], others[index]) && Find(items[index], others[index], field, isRead) is { } difference)
                return IsUnordered(written) || IsUnordered(read) ? FindInUnordered(items[index..], others[index..], field, isRead)
                    : isStack && Find(items[index], others[^(index + 1)], field, isRead) is null
                        ? new("", "is a stack, and would come back in reverse order. Use a list.")
                    : difference.Inside($"[{index}]");
        return null;
    }

    /// <summary>Finds a partner for each item: by its key, and else by trying the others, first those that look alike.</summary>
    private Difference? FindInUnordered(List<object?> items, List<object?> others, FieldInfo? field, bool isRead)
    {
        var byKey = others.GroupBy(KeyOf).ToDictionary(same => same.Key, same => new Queue<object?>(same));
        var single = new List<object?>();
        foreach (var item in items)
            if (!byKey.TryGetValue(KeyOf(item), out var same) || !same.TryDequeue(out var other))
                single.Add(item);
            else if (Find(item, other, field, isRead) is { } difference)
                return difference.Inside("[…]");
        var open = byKey.Values.SelectMany(same => same).OrderBy(other => HashOf(other)).Reverse().ToList();
        foreach (var item in single.OrderBy(item => HashOf(item)))
        {
            var at = open.FindLastIndex(other => Find(item, other, field, isRead) is null);
            if (at < 0)
                return Find(item, open[^1], field, isRead)!.Inside("[…]");
            open.RemoveAt(at);
        }
        return null;
    }

    /// <summary>A hash of the numbers and texts near the top of a value, whatever the order of its collections.</summary>
    private static int HashOf(object? value, int depth = 4) =>
        value switch
        {
            string or Uri or (ValueType and IFormattable and IComparable) when ClassFields.IsOfFramework(value.GetType()) =>
                HashCode.Combine(value),
            _ when value is null || depth == 0 => 0,
            IEnumerable items => ItemsOf(items).Aggregate(0, (hash, item) => unchecked(hash + HashOf(item, depth - 1))),
            _ => ClassFields
                .WithData(value.GetType())
                .Aggregate(0, (hash, each) => HashCode.Combine(hash, HashOf(each.GetValue(value), depth - 1))),
        };

    /// <summary>An unset <c>ImmutableArray</c> throws when it is enumerated.</summary>
    private static List<object?> ItemsOf(IEnumerable items) =>
        items is ValueType && items.Equals(RuntimeHelpers.GetUninitializedObject(items.GetType())) ? [] : [.. items.Cast<object?>()];

    private static bool IsUnordered(IEnumerable items) =>
        items.GetType().Name is "ConcurrentBag`1" || Array.Exists(items.GetType().GetInterfaces(), each => Unordered.Contains(each.Name));

    private static ValueTuple<object?> KeyOf(object? item) =>
        new(item?.GetType() is { Name: "KeyValuePair`2" } entry ? entry.GetProperty("Key")!.GetValue(item) : item);
}
