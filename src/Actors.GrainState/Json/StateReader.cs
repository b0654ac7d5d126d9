using System.Dynamic;
using System.Text.Json;
using Newtonsoft.Json;
using JsonSerializer = Newtonsoft.Json.JsonSerializer;

namespace Actors.GrainState.Json;

/// <summary>Reads one state, of <see cref="StateWriter"/> or of an earlier release.</summary>
internal sealed partial class StateReader
{
    private readonly Shapes _shapes;
    private readonly StateTypeNames _names;
    private readonly StateWarnings _warnings;
    private readonly StoredObjects _objects;

    /// <summary>The objects and collections that have their stored content, or are getting it.</summary>
    private readonly HashSet<object> _filled = new(ReferenceEqualityComparer.Instance);

    /// <summary>Whether the state names each class, as release 0.3 does.</summary>
    private bool _namesAll;

    /// <summary>Whether the reader is inside a union or collection of F#, where release 0.6 has left out defaults.</summary>
    private bool _isInFSharp;

    public StateReader(Shapes shapes, StateTypeNames names, StateWarnings warnings, JsonElement root) =>
        (_shapes, _names, _warnings, _objects) = (shapes, names, warnings, new(root, node => Read(node, new(typeof(object)))));

    public StatePath Path { get; } = new();

    private JsonSerializer Serializer => field ??= _shapes.NewSerializer(_objects);

    /// <summary>The object that was read under an id; null if there is none.</summary>
    public object? ObjectOf(string id) => _objects.Find(id);

    public object? ReadState(JsonElement root, Place place)
    {
        (_root, _state, _class) = (root, place.Type, place.Type);
        var state = Read(root, place);
        _unsettled?.ForEach(static each => each.Shape.Fill(each.Collection, each.Items));
        Report.Links = _carries ? LinksOfCarried() : null;
        return state;
    }

    /// <summary>The value of a place: a new one, or the present one with the stored content.</summary>
    private object? Read(JsonElement node, Place place, Present present = default)
    {
        var (declared, kind) = (place.In(_shapes), node.ValueKind);
        if (kind is JsonValueKind.Null)
            return ReadNull(node, place);
        if (declared is ScalarShape plain && place.Converter is null && kind is not JsonValueKind.Object)
            return ReadScalar(node, plain, null);
        var wasInFSharp = _isInFSharp;
        _isInFSharp |= declared.IsOfFSharp;
        var value =
            Path.NeedsStack ? ReadOnNewStack(node, place, present)
            : Header.Of(node) is var header && header.IsHanded ? ReadHanded(header, declared, present)
            : place.IsForeignIn(_shapes) ? ReadForeign(node, place, declared, present)
            : ReadByHeader(node, header, place, declared, present);
        _isInFSharp = wasInFSharp;
        return value;
    }

    private object? ReadByHeader(JsonElement node, Header header, Place place, Shape declared, Present present)
    {
        // Earlier releases gave no id to a dictionary without a setter, so this may be its first key.
        if (declared is IDictionaryShape && header.Id is not (null or [>= '0' and <= '9', ..]))
            header = default;
        if (header.Reference is { } reference && (declared is not IDictionaryShape || _objects.NodeOf(reference) is not null))
            return Follow(reference, place);
        if (header.Id is { } id && header.Content is null && _objects.Find(id) is { } known)
            return known;
        var named = ClassOf(ref header, declared, present);
        _namesAll |= Path.Depth == 0 && named is not null;
        // The member cannot get an object of another class.
        if (present.IsFixed && named is ObjectShape && !named.Type.IsInstanceOfType(present.Value))
            return present.Value;
        if (named is null && IsUntyped(node, header, declared, present))
            return ReadUntyped(node) is var value && declared.Type.IsInstanceOfType(value) ? value : throw Mismatch(node, declared);
        _showsStateWriter |= header.Id is null && node.ValueKind is JsonValueKind.Object && IsUnlikeJsonNet(named ?? declared);
        return (named ?? declared) switch
        {
            ForeignShape foreign => ReadForeign(node, place, foreign, present),
            UnionShape union => ReadUnion(node, union),
            ScalarShape scalar => ReadScalar(header.Content ?? node, scalar, header.Id),
            CollectionShape collection => ReadCollection(node, header, collection, named is not null, place, present),
            var shape => ReadObject(node, header, (ObjectShape)shape, place, present),
        };
    }

    private object? ReadOnNewStack(JsonElement node, Place place, Present present) =>
        StatePath.OnNewStack(() => Read(node, place, present));

    private object? Follow(string id, Place place)
    {
        _referencesFollowed++;
        return _objects.Find(id)
            ?? (
                _objects.NodeOf(id) is { } node ? Read(node, place)
                : _objects.IsEarlier ? null
                : throw new JsonSerializationException($"The value refers to the object '{id}', which the state does not have.")
            );
    }

    /// <summary>The class that a stored value names; null if it names none that counts.</summary>
    private Shape? ClassOf(ref Header header, Shape declared, Present present)
    {
        if (header.TypeName is not { } name)
            return null;
        // These classes are the application's choice, and not the stored state's.
        if (name == _names.NameOf(declared.Type))
            return declared;
        if (declared is CollectionShape { Class: var usual } && name == _names.NameOf(usual))
            return _shapes.Of(usual);
        if (present.IsFixed && name == _names.NameOf(present.Value!.GetType()))
            return _shapes.Of(present.Value);
        try
        {
            var type = _names.Find(name);
            return declared.Type.IsAssignableFrom(type)
                ? _shapes.Of(type)
                : throw new JsonSerializationException($"The stored {type} is not a {declared.Type}. Declare a type that can hold it.");
        }
        // Release 0.4 has confirmed "$type" as a key.
        catch (JsonSerializationException) when (!_namesAll && declared is IDictionaryShape map && map.Value.Type.IsInstanceOfType(name))
        {
            header = header with { TypeName = null, Content = null };
            return null;
        }
        catch (JsonSerializationException) when (_isInExpando && declared.Type == typeof(object))
        {
            return _shapes.Of(header.Content is null ? typeof(ExpandoObject) : typeof(List<object>));
        }
        // Earlier releases have confirmed the names of queries, and of collections of plain classes.
        catch (JsonSerializationException) when (_objects.IsEarlier && declared is CollectionShape { Type.IsInterface: true })
        {
            return null;
        }
    }

    private object? ReadScalar(JsonElement node, ScalarShape shape, string? realType)
    {
        if (realType is not null && node.ValueKind is not JsonValueKind.Object)
            shape = _shapes.Of(_names.Find(realType)) as ScalarShape ?? shape;
        try
        {
            var value = shape.Read(node);
            if (!Conversions.IsPlain(node, value))
                CheckConversion(node.ValueKind is JsonValueKind.String ? node.Text() : node.GetRawText(), value!);
            return value;
        }
        catch (Exception exception) when (exception is Newtonsoft.Json.JsonException or FormatException or OverflowException)
        {
            throw Mismatch(node, shape);
        }
    }

    private static JsonSerializationException Mismatch(JsonElement node, Shape shape) =>
        new(
            $"The stored {node.ValueKind.ToString().ToLowerInvariant()} is not a {shape.Type}. Declare the type that it was written with, "
                + "or give the member a [JsonConverter] that reads both."
        );
}

/// <summary>What a member has before its stored value is read.</summary>
/// <param name="Value">Its value; null for none.</param>
/// <param name="Initial">What the samples of its owner have there.</param>
/// <param name="IsOwn">Whether the value may be changed. One that an initializer shares with other objects may not.</param>
/// <param name="IsFixed">Whether the member cannot get another value.</param>
internal readonly record struct Present(object? Value, Initial? Initial = null, bool IsOwn = false, bool IsFixed = false);
