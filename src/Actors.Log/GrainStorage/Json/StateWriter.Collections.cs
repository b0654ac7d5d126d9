namespace Actors.Log.GrainStorage.Json;

internal sealed partial class StateWriter
{
    private void WriteCollection(object value, CollectionShape own, Place place, object? initial, bool mayBeSkipped)
    {
        if (own.IsUnset(value))
        {
            _isUncertain |= place.Type != own.Type;
            json.WriteNull();
            return;
        }
        var declared = shapes.Of(place.Type) as CollectionShape;
        var first = initial is null ? null : shapes.Of(initial) as CollectionShape;
        var unnamed = first is not null && first.CanFill(initial!) ? first.Class : declared?.Class;
        var isNamed = (own.Type != declared?.Class || own.Type != unnamed) && NeedsName(own, declared);
        var shape = isNamed || own.Type == unnamed ? own : declared!;
        _isUncertain |=
            !shape.CanCreate
            || own.Fields.Length > 0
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

    private void WriteSequence(object value, CollectionShape shape, bool isNamed, Place place)
    {
        if (isNamed)
        {
            Begin(null, shape.Type);
            json.WritePropertyName(Metadata.Values);
        }
        // An item may have changed since it was added to a set.
        _isUncertain |= shape.IsUnordered && shapes.Of(shape.Item.Type) is not ScalarShape;
        var item = shape is IDictionaryShape ? new Place(shape.Item.Type) : place.Inside(shape.Item);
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
        foreach (var (index, item) in items.Index())
        {
            Path.Enter(index);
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
        var (entries, type) = (new List<(string Name, object? Value)>(), dictionary.KeyType);
        var isText = DictionaryKeys.IsExact(type) || type.IsAssignableFrom(typeof(string));
        foreach (var (key, item) in shape.ItemsOf(value).Select(dictionary.Split))
        {
            if (!isText && !DictionaryKeys.ReadsBack(key, type))
                return null;
            _isUncertain |= !DictionaryKeys.IsExact(type) && key is not string && (isText || shapes.Of(type) is not ScalarShape);
            entries.Add((DictionaryKeys.NameOf(key, type), item));
        }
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
