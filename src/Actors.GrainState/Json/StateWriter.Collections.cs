using Newtonsoft.Json;

namespace Actors.GrainState.Json;

internal sealed partial class StateWriter
{
    /// <summary>More items than the largest state has room for. It ends a sequence that has no end.</summary>
    private const int ItemsMax = 10_000_000;

    private int _items;

    private void WriteCollection(object value, CollectionShape own, Place place, object? initial, bool mayBeSkipped)
    {
        if (own.IsUnset(value))
        {
            _isUncertain |= place.Type != own.Type;
            json.WriteNull();
            return;
        }
        var declared = place.In(shapes) as CollectionShape;
        var first = initial is null ? null : shapes.Of(initial) as CollectionShape;
        var unnamed = first is not null && first.CanFill(initial!) ? first.Class : declared?.Class;
        var isNamed =
            (own.Type != declared?.Class || own.Type != unnamed) && (NeedsName(own, declared) || NeedsClass(own, declared!, unnamed!));
        var shape = isNamed || own.Type == unnamed ? own : declared!;
        _isUncertain |=
            !shape.CanCreate
            || !own.IsPlain
            || (isNamed ? !names.CanRead(own.Type) : own.Type != unnamed && shapes.Of(unnamed!) is CollectionShape { IsUnordered: true })
            || !Equals(own.ComparerOf(value), first?.ComparerOf(initial!));
        // Without a name, a reader may know the declared types only.
        var items = isNamed ? own : declared!;
        if (items is IDictionaryShape dictionary && NamesOf(value, items, dictionary) is { } keys)
            WriteDictionary(value, items, keys, isNamed, place, mayBeSkipped);
        else
            WriteSequence(value, items, isNamed, place);
    }

    /// <summary>An interface may hold a query, or a list whose name no silo would accept. The reader makes a collection of its
    /// own.</summary>
    private bool NeedsName(CollectionShape own, CollectionShape? declared) =>
        declared is not { CanCreate: true }
        || (own.CanCreate && names.CanRead(own.Type))
        || !(declared.Type.IsInterface || declared == own || (own.IsFramework && !own.Type.IsVisible) || own.Type.IsArray);

    /// <summary>Whether the reader's own collection would treat the next item differently: a list for a set, or one that does not
    /// sort.</summary>
    private bool NeedsClass(CollectionShape own, CollectionShape declared, Type unnamed) =>
        declared.HasAdd
        && own.CanCreate
        && own.Type != unnamed
        && (own.IsSorted || (own.IsUnordered && shapes.Of(unnamed) is CollectionShape { IsUnordered: false }));

    private void WriteSequence(object value, CollectionShape shape, bool isNamed, Place place)
    {
        if (isNamed)
        {
            Begin(null, shape.Type);
            json.WritePropertyName(Metadata.Values);
        }
        HasOwnForm |= _isInFSharp && shape is IDictionaryShape;
        // An item may have changed since it was added to a set.
        _isUncertain |= shape.IsUnordered && shape.Item.In(shapes) is not ScalarShape;
        var item = shape is IDictionaryShape ? shape.Item : place.Inside(shape.Item);
        if (value is Array { Rank: > 1 } grid)
            WriteRows(grid, item, []);
        else
            WriteItems(shape.ItemsOf(value), item);
        if (isNamed)
            json.WriteEndObject();
    }

    private void WriteItems(IEnumerable<object?> items, Place place)
    {
        json.WriteStartArray();
        var index = 0;
        foreach (var item in items)
        {
            if (++_items > ItemsMax)
                throw new JsonSerializationException($"The state would have more than {ItemsMax} items. Split the state.");
            Path.Enter(index++);
            Write(item, place);
            Path.Leave();
        }
        json.WriteEndArray();
    }

    private void WriteRows(Array grid, Place place, int[] row)
    {
        var indexes = Enumerable.Range(grid.GetLowerBound(row.Length), grid.GetLength(row.Length));
        if (row.Length == grid.Rank - 1)
        {
            WriteItems(indexes.Select(index => grid.GetValue([.. row, index])), place);
            return;
        }
        json.WriteStartArray();
        foreach (var index in indexes)
            WriteRows(grid, place, [.. row, index]);
        json.WriteEndArray();
    }

    /// <summary>The entries under their names; null if a name would not read back, so that they are stored as a list of pairs.</summary>
    private List<(string Name, object? Value)>? NamesOf(object value, CollectionShape shape, IDictionaryShape dictionary)
    {
        var (entries, keys) = (new List<(string Name, object? Value)>(), dictionary.Key);
        foreach (var pair in shape.ItemsOf(value))
        {
            var (key, item) = dictionary.Split(pair);
            if (keys.NameOf(key) is not { } name)
                return null;
            // A class may have more than its name tells.
            _isUncertain |= key is not string && (key is not ValueType || keys.Place.In(shapes) is not ScalarShape);
            entries.Add((name, item));
        }
        // Only the first key can be taken for metadata, and these dictionaries do not keep the order of their entries.
        if (entries is [(['$', ..], _), ..] && value.GetType().Namespace is "System.Collections.Immutable")
            entries = [.. entries.OrderBy(entry => entry.Name.StartsWith('$'))];
        return entries is [(Metadata.Type, _), ..] ? null : entries;
    }

    private void WriteDictionary(
        object value,
        CollectionShape shape,
        List<(string Name, object? Value)> entries,
        bool isNamed,
        Place place,
        bool mayBeSkipped
    )
    {
        // Json.NET refuses the id of a dictionary that takes its entries when it is made. But only behind an id is "$ref" a key.
        var hasId = shape.IsMutable || entries is [(['$', ..], _), ..];
        Begin(hasId ? _objects.Add(value, mayBeSkipped) : null, isNamed ? shape.Type : null);
        var inside = place.Inside(((IDictionaryShape)shape).Value);
        foreach (var (name, item) in entries)
        {
            Path.EnterKey(name);
            json.WritePropertyName(name);
            Write(item, inside);
            Path.Leave();
        }
        json.WriteEndObject();
    }
}
