using System.Collections;
using System.Dynamic;
using System.Text.Json;

namespace Actors.GrainState.Json;

internal sealed partial class StateReader
{
    /// <summary>The sets and dictionaries with keys that may have been incomplete when they were added: a state may have cycles.</summary>
    private List<(CollectionShape Shape, object Collection, List<object?> Items)>? _unsettled;
    private int _referencesFollowed;

    /// <summary>Whether the reader is inside an <c>ExpandoObject</c>, which stands for each class that no silo allows.</summary>
    private bool _isInExpando;

    /// <summary>The collection of an initializer keeps its class, comparer and event handlers, and loses its items.</summary>
    private object? ReadCollection(JsonElement node, Header header, CollectionShape shape, bool isNamed, Place place, Present present)
    {
        var first = present.Value is null ? null : _shapes.Of(present.Value) as CollectionShape;
        var fits = first is not null && first.CanFill(present.Value!) && (!isNamed || present.IsFixed || first.Type == shape.Type);
        var made = fits && (present.IsOwn || first!.IsMutable) ? first! : shape;
        var comparer = first?.ComparerOf(present.Value!);
        var empty = fits && present.IsOwn ? present.Value : made.CreateEmpty(comparer);
        if (empty is not null)
            Note(header.Id, empty);
        // A list of cats can be a sequence of animals, and a dictionary one of pairs.
        var stored = made is IDictionaryShape == shape is IDictionaryShape ? made : shape;
        var isList = stored is not IDictionaryShape || header.Id is null;
        var content = isList && header.Content is { } inner ? inner : node;
        if (content.ValueKind is JsonValueKind.String && shape.Item.Type == typeof(byte) && shape.Type.IsInterface)
            return content.GetBytesFromBase64();
        if (shape.Type is { IsArray: true, IsSZArray: false })
            return ReadGrid(content, shape, place);
        var followed = _referencesFollowed;
        var items =
            stored is IDictionaryShape dictionary && (content.ValueKind is not JsonValueKind.Array || header is { Id: not null })
                ? ReadEntries(node, header, dictionary, place)
                : ReadItems(content, stored, stored is IDictionaryShape ? stored.Item : place.Inside(stored.Item));
        if (empty is null)
            return Note(header.Id, made.Create(items, comparer));
        made.Fill(empty, items);
        if (made is IDictionaryShape map && made.IsPlain && _referencesFollowed == followed && (empty as ICollection)?.Count < items.Count)
            ReportMerged(map);
        if (
            _referencesFollowed > followed
            && made.IsUnordered
            && ((made as IDictionaryShape)?.Key.Place ?? made.Item).In(_shapes) is not ScalarShape
        )
            (_unsettled ??= []).Add((made, empty, items));
        return empty;
    }

    private List<object?> ReadItems(JsonElement node, CollectionShape shape, Place place)
    {
        var items = new List<object?>(node.ValueKind is JsonValueKind.Array ? node.GetArrayLength() : throw Mismatch(node, shape));
        foreach (var item in node.EnumerateArray())
        {
            Path.Enter(items.Count);
            items.Add(Read(item, place));
            Path.Leave();
        }
        return items;
    }

    private List<object?> ReadEntries(JsonElement node, Header header, IDictionaryShape shape, Place place)
    {
        var items = new List<object?>(
            node.ValueKind is JsonValueKind.Object ? node.GetPropertyCount() : throw Mismatch(node, (Shape)shape)
        );
        var (inside, wasInExpando) = (place.Inside(shape.Value), _isInExpando);
        _isInExpando |= ((Shape)shape).Type == typeof(ExpandoObject);
        for (var body = header.BodyOf(node); body.MoveNext(); )
        {
            var name = body.Current.Key();
            Path.EnterKey(name);
            var key = shape.Key.Parse(name, formats: Formatted.HasFlag(FormattedDates.Keys) ? _shapes.Formats : null);
            if (!shape.Key.IsExact)
                CheckConversion(name, key);
            items.Add(shape.Pair(key, Read(body.Current.Value, inside)));
            Path.Leave();
        }
        _isInExpando = wasInExpando;
        return items;
    }

    private Array ReadGrid(JsonElement node, CollectionShape shape, Place place)
    {
        var lengths = new int[shape.Type.GetArrayRank()];
        List<JsonElement> rows = [node];
        for (var rank = 0; rank < lengths.Length; rank++)
        {
            lengths[rank] = rows is [var row, ..] ? row.GetArrayLength() : 0;
            rows =
            [
                .. rows.SelectMany(each => each.GetArrayLength() == lengths[rank] ? each.EnumerateArray() : throw Mismatch(node, shape)),
            ];
        }
        var (grid, indexes) = (Array.CreateInstanceFromArrayType(shape.Type, lengths), new int[lengths.Length]);
        foreach (var cell in rows)
        {
            grid.SetValue(Read(cell, place.Inside(shape.Item)), indexes);
            for (var rank = lengths.Length - 1; rank >= 0 && ++indexes[rank] == lengths[rank]; rank--)
                indexes[rank] = 0;
        }
        return grid;
    }

    private object Note(string? id, object value)
    {
        _objects.Add(id, value);
        _filled.Add(value);
        return value;
    }
}
