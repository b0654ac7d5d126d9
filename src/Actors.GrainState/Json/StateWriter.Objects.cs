using Newtonsoft.Json;
using Newtonsoft.Json.Serialization;

namespace Actors.GrainState.Json;

internal sealed partial class StateWriter
{
    private void WriteObject(object value, ObjectShape shape, Place place, Initial? initial, bool mayBeSkipped)
    {
        var isNamed = shape != place.In(shapes);
        _isUncertain |= !shape.IsPlain || (isNamed && !names.CanRead(shape.Type));
        Call(shape.Contract.OnSerializingCallbacks, value);
        Begin(value is ValueType ? null : _objects.Add(value, mayBeSkipped), isNamed ? shape.Type : null);
        // The reader may fill the object that an initializer has made, or make a new one.
        var filled = initial?.Value?.GetType() == shape.Type ? initial : null;
        foreach (var member in shape.Members)
        {
            Path.Enter(member);
            if (member.IsWritten(value) && !IsOmitted(shape, member, filled))
                WriteMember(value, shape, member, place.Inside(member.Place), filled);
            Path.Leave();
        }
        if (shape.Contract.ExtensionDataGetter?.Invoke(value) is { } extras)
            foreach (var (name, extra) in extras)
            {
                _isUncertain = true;
                json.WritePropertyName((string)name);
                Write(extra, new(shape.Contract.ExtensionDataValueType ?? typeof(object)));
            }
        json.WriteEndObject();
        Call(shape.Contract.OnSerializedCallbacks, value);
    }

    private bool IsOmitted(ObjectShape shape, Member member, Initial? filled) =>
        (form.IsShort && member.Access is Access.Marked)
        || (form.Omitted is not [] && form.Omitted.Contains(member) && shapes.IsSkippedByJsonNet(member, filled ?? shape.Initial));

    private void WriteMember(object owner, ObjectShape shape, Member member, Place place, Initial? filled)
    {
        var value = member.IsComputed ? member.Peek(owner) : member.Get(owner);
        var isScalar = place.In(shapes) is ScalarShape;
        // The reader warns of it.
        _isUncertain |= value is null && member.Required is Required.Always;
        if (
            member.IsComputed
            && (member.IsDefault(value) ? !ShowsDefault(shape, member, place) : !isScalar && !HasContent(owner, shape, member, value!))
        )
            return;
        if (member.IsDefault(value) && !member.IsPopulated && WriteDefault(shape, member, place, filled))
            return;
        _isUncertain |= member.IsComputed && !isScalar;
        var initial = isScalar || member.IsArgument ? null : (filled ?? shape.Initial).Of(member);
        var (wasInSkipped, mayBeSkipped) = (_objects.IsInSkipped, member.Access is not Access.Public && !member.IsArgument);
        _objects.IsInSkipped |=
            member.Access is Access.Marked
            || (mayBeSkipped && !form.IsShort && shape.Arguments is [] && !shapes.IsFilledByJsonNet(initial?.Value));
        json.WritePropertyName(member.Name, member.NeedsEscapes);
        Write(value, place, initial, mayBeSkipped);
        _objects.IsInSkipped = wasInSkipped;
    }

    /// <summary>No reader needs a computed zero or false, but SQL would take a missing one for null.</summary>
    private bool ShowsDefault(ObjectShape shape, Member member, Place place) =>
        member is { Default: IConvertible, OmitsDefault: false } && !form.IsShort && !shape.IsProtobuf && !place.IsForeignIn(shapes);

    /// <summary>Writes a default that needs a form of its own, or leaves it out. Returns false if it is written like any value.</summary>
    private bool WriteDefault(ObjectShape shape, Member member, Place place, Initial? filled)
    {
        // A converter may not take null, and the default of a struct may be unusable. Json.NET populates a missing member, and
        // skips a null.
        var isOpaque = member.Default switch
        {
            null => place.IsForeignIn(shapes) || (shapes.IsPopulated(member) && !IsDefaultIn(shape.Initial)),
            IConvertible => Hands(place.Type),
            _ => place.Converter is not null || place.In(shapes) is not (ScalarShape { IsExact: true } or ObjectShape { IsPlain: true }),
        };
        // The samples do not tell what a constructor makes of other arguments.
        var mayOmit = form.IsShort || member.OmitsDefault || (isOpaque && (shape.Arguments is [] || member.IsArgument));
        if (mayOmit && IsDefaultIn(shape.Initial) && IsDefaultIn(filled))
        {
            _isUncertain |= shape.Arguments is not [];
            return true;
        }
        if (isOpaque)
        {
            json.WritePropertyName(Metadata.DefaultPrefix + member.Name);
            json.WriteNull();
        }
        return isOpaque;

        bool IsDefaultIn(Initial? owner) => owner?.Of(member).Value is not { } value || member.IsDefault(value);
    }

    /// <summary>Whether a computed value may be stored nowhere else: it is not another member, or made of the others.</summary>
    private bool HasContent(object owner, ObjectShape shape, Member member, object value) =>
        (shape.HasPrivateData || value == member.Peek(owner))
        && value is not Delegate
        && _objects.IdOf(value) is null
        && value != shape.Initial.Of(member).Value
        && !shape.Members.Any(other => other.Access is Access.Public or Access.Private && value == other.Peek(owner));

    private void Call(IList<SerializationCallback> callbacks, object value)
    {
        for (var index = 0; index < callbacks.Count; index++)
            callbacks[index](value, Serializer.Context);
    }
}
