using Newtonsoft.Json;

namespace Actors.GrainState.Json;

/// <summary>
/// Writes one state. The JSON is that of Json.NET with Orleans' settings, and has what that leaves out: defaults, marked private members,
/// and the types of scalars in places of <c>object</c>. Each addition has a form that Json.NET reads no worse
/// than its own.
/// </summary>
/// <param name="shapes">How each type is stored.</param>
/// <param name="names">The names of classes.</param>
/// <param name="json">Takes the JSON.</param>
/// <param name="form">What to leave out, and what to hand over.</param>
internal sealed partial class StateWriter(Shapes shapes, StateTypeNames names, StateText json, StateForm form)
{
    private readonly WrittenObjects _objects = new();
    private bool _isUncertain;

    /// <summary>Whether the writer is inside a union or collection of F#.</summary>
    private bool _isInFSharp;

    public StatePath Path { get; } = new();

    /// <summary>Whether the types that were met prove that the state reads back equal.</summary>
    public bool IsCertain => form is { IsShort: false, Omitted: [] } && !_isUncertain && !_objects.HasRepeats;

    /// <summary>The types that System.Text.Json has written, each with its first path.</summary>
    public Dictionary<Type, string> Handed => field ??= [];

    /// <summary>Whether a value has a form that Json.NET alone cannot read.</summary>
    public bool HasOwnForm { get; private set; }

    private JsonSerializer Serializer => field ??= shapes.NewSerializer(_objects, form.IsIso);

    /// <inheritdoc cref="WrittenObjects.IdOf"/>
    public string? IdOf(object value) => _objects.IdOf(value);

    public bool HasHanded(Type type) => Handed.Count > 0 && Handed.Keys.Any(type.IsAssignableTo);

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
        var wasInFSharp = _isInFSharp;
        _isInFSharp |= shape.IsOfFSharp;
        if (place.IsForeignIn(shapes) || shape is ForeignShape)
            WriteForeign(value, place, declared);
        else if (Hands(declared.Type))
            WriteHanded(value, declared.Type, SystemTextJson.Mark);
        else if (shape != declared && Hands(shape.Type))
            WriteHanded(value, shape.Type, $"{SystemTextJson.Mark}:{names.NameOf(shape.Type)}");
        else if (shape is ScalarShape scalar)
            WriteScalar(value, scalar, declared);
        else if (Path.NeedsStack)
            WriteOnNewStack(value, place, initial, mayBeSkipped);
        else if (shape is UnionShape union)
            WriteUnion(value, union, declared);
        else if (_objects.Find(value, mayBeSkipped) is { } id)
            WriteReference(id);
        else if (shape is CollectionShape collection)
            WriteCollection(value, collection, place, initial?.Value, mayBeSkipped);
        else
            WriteObject(value, (ObjectShape)shape, place, initial, mayBeSkipped);
        _isInFSharp = wasInFSharp;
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
        HasOwnForm |= converter is ProtobufBytes;
        // Json.NET asks no converter of a declared class for a derived one, such as that of IPAddress.Loopback.
        var isAsked = converter is { CanWrite: true } && (place.Converter is not null || ForeignShape.IsExact(converter));
        json.Serialize(Serializer, value, place.Type, isAsked ? converter : null);
    }

    private bool Hands(Type type) => form.IsHanded(type) && (Handed.ContainsKey(type) || Handed.TryAdd(type, $"{Path}"));

    private void WriteHanded(object value, Type type, string name)
    {
        _isUncertain = true;
        HasOwnForm = true;
        json.WriteStartObject();
        WriteProperty(Metadata.Type, name);
        json.WritePropertyName(Metadata.Value);
        json.WriteRawValue(SystemTextJson.Write(value, type));
        json.WriteEndObject();
    }

    private void WriteUnion(object value, UnionShape shape, Shape declared)
    {
        _isUncertain |= declared != shape;
        var chosen = shape.CaseOf(value);
        json.WriteStartObject();
        WriteProperty(shape.CaseName, chosen.Name);
        if (chosen.Fields is not [])
        {
            json.WritePropertyName(shape.FieldsName);
            json.WriteStartArray();
            foreach (var (index, field) in chosen.Fields.Index())
            {
                Path.Enter(index);
                Write(field.GetValue(value), chosen.Places[index]);
                Path.Leave();
            }
            json.WriteEndArray();
        }
        json.WriteEndObject();
    }

    private void WriteScalar(object value, ScalarShape shape, Shape declared)
    {
        _isUncertain |= !shape.IsExact || (declared != shape && declared.Type != typeof(object));
        if (declared is ScalarShape || (shape.Untyped(value, _objects.HasIds) is var untyped && untyped == shape.Type))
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

/// <summary>One of the ways to write a state.</summary>
/// <param name="IsHanded">Whether System.Text.Json writes a type.</param>
internal sealed record StateForm(Func<Type, bool> IsHanded)
{
    /// <summary>Whether to leave out marked members, and defaults that the initializers give.</summary>
    public bool IsShort { get; init; }

    /// <summary>Whether tokens and converters write times in ISO 8601 too. Their readers do not get the format of the settings.</summary>
    public bool IsIso { get; init; }

    /// <summary>Members to leave out wherever Json.NET would skip them.</summary>
    public Member[] Omitted { get; init; } = [];
}
