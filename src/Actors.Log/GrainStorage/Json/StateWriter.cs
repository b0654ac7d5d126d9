using Newtonsoft.Json;
using Newtonsoft.Json.Serialization;

namespace Actors.Log.GrainStorage.Json;

/// <summary>
/// Writes one state. The JSON is that of Json.NET with Orleans' settings, and has what that leaves out: defaults, marked private members,
/// and the types of scalars in places of <c>object</c>. Each addition has a form that Json.NET, and so a silo of release 0.4, reads no
/// worse than its own.
/// </summary>
/// <param name="shapes">How each type is stored.</param>
/// <param name="names">The names of classes.</param>
/// <param name="json">Takes the JSON.</param>
/// <param name="isShort">Whether to leave out marked members, and defaults that the initializers give.</param>
internal sealed partial class StateWriter(Shapes shapes, StateTypeNames names, JsonWriter json, bool isShort)
{
    private readonly WrittenObjects _objects = new();
    private bool _isUncertain;

    public StatePath Path { get; } = new();

    /// <summary>Whether the types that were met prove that the state reads back equal.</summary>
    public bool IsCertain => !isShort && !_isUncertain && !_objects.HasRepeats;

    private JsonSerializer Serializer => field ??= shapes.NewSerializer(_objects);

    /// <param name="value">The value.</param>
    /// <param name="place">Where it is.</param>
    /// <param name="initial">What a reader finds there before it reads.</param>
    /// <param name="mayBeSkipped">Whether Json.NET cannot set the place.</param>
    public void Write(object? value, Place place, object? initial = null, bool mayBeSkipped = false)
    {
        if (value is null)
        {
            json.WriteNull();
            return;
        }
        var declared = shapes.Of(place.Type);
        var shape = value.GetType() == place.Type ? declared : shapes.Of(value);
        if (place.Converter is not null || declared is ForeignShape || shape is ForeignShape)
            WriteForeign(value, place, declared);
        else if (shape is ScalarShape scalar)
            WriteScalar(value, scalar, declared);
        else if (Path.NeedsStack)
            WriteOnNewStack(value, place, initial, mayBeSkipped);
        else if (_objects.Find(value, mayBeSkipped) is { } id)
            WriteReference(id);
        else if (shape is CollectionShape collection)
            WriteCollection(value, collection, place, initial, mayBeSkipped);
        else
            WriteObject(value, (ObjectShape)shape, place, initial, mayBeSkipped);
    }

    private void WriteOnNewStack(object value, Place place, object? initial, bool mayBeSkipped) =>
        StatePath.OnNewStack(() =>
        {
            Write(value, place, initial, mayBeSkipped);
            return true;
        });

    private void WriteForeign(object value, Place place, Shape declared)
    {
        var converter = place.Converter ?? (declared as ForeignShape)?.Converter;
        var isExact = ForeignShape.IsExact(converter);
        _isUncertain |= !isExact;
        // Json.NET asks no converter of a declared class for a derived one, such as that of IPAddress.Loopback.
        if (converter is { CanWrite: true } && (isExact || place.Converter is not null))
            converter.WriteJson(json, value, Serializer);
        else
            Serializer.Serialize(json, value, place.Type);
    }

    private void WriteScalar(object value, ScalarShape shape, Shape declared)
    {
        _isUncertain |= !shape.IsExact;
        if (declared is ScalarShape || (shape.Untyped(value) is var untyped && untyped == shape.Type))
        {
            shape.Write(json, value, () => Serializer);
            return;
        }
        // Json.NET takes "$value" for its primitives only, and makes a date of a string before it looks at the type. For such values,
        // "$type" is what it would make of the bare value, and "$id", which it ignores here, is the real type.
        var isKnown = shape is { IsText: false } && value is not string && names.CanRead(shape.Type);
        _isUncertain |= !names.CanRead(shape.Type);
        Begin(isKnown ? null : names.NameOf(shape.Type), isKnown ? shape.Type : untyped);
        json.WritePropertyName(Metadata.Value);
        shape.Write(json, value, () => Serializer);
        json.WriteEndObject();
    }

    private void WriteReference(string id)
    {
        json.WriteStartObject();
        WriteProperty(Metadata.Ref, id);
        json.WriteEndObject();
    }

    private void WriteObject(object value, ObjectShape shape, Place place, object? initial, bool mayBeSkipped)
    {
        var isNamed = shape != shapes.Of(place.Type);
        _isUncertain |= !shape.IsPlain || (isNamed && !names.CanRead(shape.Type));
        Call(shape.Contract.OnSerializingCallbacks, value);
        Begin(shape.Type.IsValueType ? null : _objects.Add(value, mayBeSkipped), isNamed ? shape.Type : null);
        // The reader may fill the object that an initializer has made, or make a new one.
        var filled = initial?.GetType() == shape.Type ? initial : null;
        foreach (var member in shape.Members)
        {
            Path.Enter(member.Name);
            if (member.IsWritten(value) && !(isShort && member.Access is Access.Marked))
                WriteMember(value, shape, member, place.Inside(member.Place), filled);
            Path.Leave();
        }
        foreach (var (name, extra) in shape.Contract.ExtensionDataGetter?.Invoke(value) ?? [])
        {
            _isUncertain = true;
            json.WritePropertyName((string)name);
            Write(extra, new(shape.Contract.ExtensionDataValueType ?? typeof(object)));
        }
        json.WriteEndObject();
        Call(shape.Contract.OnSerializedCallbacks, value);
    }

    private void WriteMember(object owner, ObjectShape shape, Member member, Place place, object? filled)
    {
        var isComputed = member is { Access: Access.Computed, IsArgument: false };
        var value = isComputed ? member.Peek(owner) : member.Get(owner);
        var declared = shapes.Of(place.Type);
        if (isComputed && (member.IsDefault(value) || (declared is not ScalarShape && !HasContent(owner, shape, member, value))))
            return;
        if (member.IsDefault(value) && !member.IsPopulated && WriteDefault(shape, member, place, filled))
            return;
        _isUncertain |= isComputed && declared is not ScalarShape;
        var initial = declared is ScalarShape || member.IsArgument ? null : member.Peek(filled ?? shape.Fresh);
        var wasInSkipped = _objects.IsInSkipped;
        var mayBeSkipped = member.Access is not Access.Public && !member.IsArgument;
        _objects.IsInSkipped |=
            member.Access is Access.Marked || (mayBeSkipped && !isShort && shape.Arguments is [] && !shapes.IsFilledByJsonNet(initial));
        json.WritePropertyName(member.Name);
        Write(value, place, initial, mayBeSkipped);
        _objects.IsInSkipped = wasInSkipped;
    }

    /// <summary>Writes a default that needs a form of its own, or leaves it out. Returns false if it is written like any value.</summary>
    private bool WriteDefault(ObjectShape shape, Member member, Place place, object? filled)
    {
        // A converter may not take null, and the default of a struct may be unusable.
        var declared = shapes.Of(place.Type);
        var isOpaque = member.Default is null
            ? place.Converter is not null || declared is ForeignShape
            : member.Default is not IConvertible
                && (place.Converter is not null || declared is not (ScalarShape { IsExact: true } or ObjectShape { IsPlain: true }));
        if (!isOpaque && !isShort && !member.OmitsDefault)
            return false;
        if (IsDefaultIn(shape.Fresh) && IsDefaultIn(filled))
            _isUncertain |= shape.Fresh is null || member.IsArgument;
        else if (isOpaque)
        {
            json.WritePropertyName(Metadata.DefaultPrefix + member.Name);
            json.WriteNull();
        }
        else
            return false;
        return true;

        bool IsDefaultIn(object? owner) => member.Peek(owner) is not { } value || member.IsDefault(value);
    }

    /// <summary>Whether a computed value may be stored nowhere else: it is not another member, or made of the others.</summary>
    private bool HasContent(object owner, ObjectShape shape, Member member, object? value) =>
        (shape.HasPrivateData || ReferenceEquals(value, member.Peek(owner)))
        && value is not Delegate
        && !_objects.Has(value!)
        && !ReferenceEquals(value, member.Peek(shape.Fresh))
        && !shape.Members.Any(other => other.Access is Access.Public or Access.Private && ReferenceEquals(value, other.Peek(owner)));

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
        json.WritePropertyName(name);
        json.WriteValue(value);
    }

    private void Call(IList<SerializationCallback> callbacks, object value)
    {
        for (var index = 0; index < callbacks.Count; index++)
            callbacks[index](value, Serializer.Context);
    }
}
