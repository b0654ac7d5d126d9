using Newtonsoft.Json;

namespace Actors.GrainState.Json;

/// <summary>
/// Writes one state. The JSON is that of Json.NET with Orleans' settings, and has what that leaves out: defaults, marked private members,
/// and the types of scalars in places of <c>object</c>. Each addition has a form that Json.NET, and so a silo of release 0.4, reads no
/// worse than its own.
/// </summary>
/// <param name="shapes">How each type is stored.</param>
/// <param name="names">The names of classes.</param>
/// <param name="json">Takes the JSON.</param>
/// <param name="isShort">Whether to leave out marked members, and defaults that the initializers give.</param>
/// <param name="omitted">Members to leave out wherever Json.NET would skip them.</param>
internal sealed partial class StateWriter(Shapes shapes, StateTypeNames names, StateText json, bool isShort, Member[] omitted)
{
    private readonly WrittenObjects _objects = new();
    private bool _isUncertain;

    public StatePath Path { get; } = new();

    /// <summary>Whether the types that were met prove that the state reads back equal.</summary>
    public bool IsCertain => !isShort && omitted is [] && !_isUncertain && !_objects.HasRepeats;

    private JsonSerializer Serializer => field ??= shapes.NewSerializer(_objects);

    /// <inheritdoc cref="WrittenObjects.IdOf"/>
    public string? IdOf(object value) => _objects.IdOf(value);

    /// <param name="value">The value.</param>
    /// <param name="place">Where it is.</param>
    /// <param name="initial">What a reader finds there before it reads.</param>
    /// <param name="mayBeSkipped">Whether Json.NET cannot set the place.</param>
    public void Write(object? value, Place place, Initial? initial = null, bool mayBeSkipped = false)
    {
        var declared = place.In(shapes);
        if (value is null)
        {
            // A converter may make something of it.
            _isUncertain |= place.IsForeignIn(shapes) && !ForeignShape.IsExact(place.Converter ?? ((ForeignShape)declared).Converter);
            json.WriteNull();
            return;
        }
        var shape = value.GetType() == declared.Type ? declared : shapes.Of(value);
        if (place.IsForeignIn(shapes) || shape is ForeignShape)
            WriteForeign(value, place, declared);
        else if (shape is ScalarShape scalar)
            WriteScalar(value, scalar, declared);
        else if (Path.NeedsStack)
            WriteOnNewStack(value, place, initial, mayBeSkipped);
        else if (_objects.Find(value, mayBeSkipped) is { } id)
            WriteReference(id);
        else if (shape is CollectionShape collection)
            WriteCollection(value, collection, place, initial?.Value, mayBeSkipped);
        else
            WriteObject(value, (ObjectShape)shape, place, initial, mayBeSkipped);
    }

    private void WriteOnNewStack(object value, Place place, Initial? initial, bool mayBeSkipped) =>
        StatePath.OnNewStack(() =>
        {
            Write(value, place, initial, mayBeSkipped);
            return true;
        });

    private void WriteForeign(object value, Place place, Shape declared)
    {
        var converter = place.Converter ?? (declared as ForeignShape)?.Converter;
        _isUncertain |= !ForeignShape.IsExact(converter, value);
        // Json.NET asks no converter of a declared class for a derived one, such as that of IPAddress.Loopback.
        var isAsked = converter is { CanWrite: true } && (place.Converter is not null || ForeignShape.IsExact(converter));
        json.Serialize(Serializer, value, place.Type, isAsked ? converter : null);
    }

    private void WriteScalar(object value, ScalarShape shape, Shape declared)
    {
        _isUncertain |= !shape.IsExact || (declared != shape && declared.Type != typeof(object));
        if (declared is ScalarShape || (shape.Untyped(value) is var untyped && untyped == shape.Type))
        {
            shape.Write(json, value);
            return;
        }
        // Json.NET takes "$value" for its primitives only, and makes a date of a string before it looks at the type. For such values,
        // "$type" is what it would make of the bare value, and "$id", which it ignores here, is the real type.
        var isKnown = shape is { IsText: false } && value is not string && names.CanRead(shape.Type);
        _isUncertain |= !names.CanRead(shape.Type);
        Begin(isKnown ? null : names.NameOf(shape.Type), isKnown ? shape.Type : untyped);
        json.WritePropertyName(Metadata.Value);
        shape.Write(json, value);
        json.WriteEndObject();
    }

    private void WriteReference(string id)
    {
        json.WriteStartObject();
        WriteProperty(Metadata.Ref, id);
        json.WriteEndObject();
    }

    private void Begin(string? id, Type? type)
    {
        json.WriteStartObject();
        if (id is not null)
            WriteProperty(Metadata.Id, id);
        if (type is not null)
            WriteProperty(Metadata.Type, names.NameOf(type));
    }

    private void WriteProperty(string name, string value)
    {
        json.WritePropertyName(name, escape: false);
        json.WriteValue(value);
    }
}
