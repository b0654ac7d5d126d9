using System.Reflection;
using System.Text.Json;
using Newtonsoft.Json.Serialization;

namespace Actors.Log.GrainStorage.Json;

internal sealed partial class StateReader
{
    /// <summary>A member that is missing keeps its initializer.</summary>
    private object ReadObject(JsonElement node, Header header, ObjectShape shape, Place place, Present present)
    {
        if (node.ValueKind is not JsonValueKind.Object || header.Content is not null)
            throw Mismatch(header.Content ?? node, shape);
        var isPresent =
            present.IsFixed
            || (present.IsOwn && present.Value!.GetType() == shape.Type && shape is { Arguments: [], Type.IsValueType: false });
        var target = Note(header.Id, isPresent ? present.Value! : shape.Create());
        var fresh = isPresent && present.Initial?.GetType() == target.GetType() ? present.Initial : shape.Fresh;
        List<Stored> body = [.. header.BodyOf(node).Select(property => Stored.Of(property, shape))];
        var last = new List<(Member Member, object? Value)>();
        var rest = shape.Arguments.Length == 0 || isPresent ? body : Construct(target, shape, body, place, last);
        Call(shape.Contract.OnDeserializingCallbacks, target);
        // Without private data, a computed member is made of the others.
        foreach (var stored in shape.HasPrivateData ? rest : rest.Where(IsSet).Concat(rest.Where(each => !IsSet(each))))
            if (stored.Member is { } member && member.Contract?.ShouldDeserialize?.Invoke(target) is not false)
                ReadMember(target, shape, member, stored.Node, place.Inside(member.Place), fresh, last);
        foreach (var (member, value) in last)
            if (!IsSame(member, member.Peek(target), value))
                member.Set(target, value);
        ReadMissing(target, shape, body);
        ReadUnknown(target, shape, rest);
        Call(shape.Contract.OnDeserializedCallbacks, target);
        return target;

        static bool IsSet(Stored stored) => stored.Member?.Access is not Access.Computed;
    }

    /// <summary>Calls the constructor, and returns the members that it does not take.</summary>
    private List<Stored> Construct(object target, ObjectShape shape, List<Stored> body, Place place, List<(Member, object?)> last)
    {
        var (rest, values) = (new List<Stored>(body), new object?[shape.Arguments.Length]);
        foreach (var (index, argument) in shape.Arguments.Index())
        {
            var at = rest.FindIndex(stored =>
                argument.Member is null
                    ? stored.Name.Equals(argument.Name, StringComparison.OrdinalIgnoreCase)
                    : stored.Member == argument.Member
            );
            if (at < 0)
            {
                values[index] = _objects.IsEarlier && !argument.IsPopulated ? null : argument.Default;
                continue;
            }
            Path.Enter(argument.Name);
            values[index] = Read(rest[at].Node, place.Inside(argument.Place));
            Path.Leave();
            rest.RemoveAt(at);
            // The constructor may change what it gets.
            if (argument.IsMember && !shape.IsChosenConstructor)
                last.Add((argument.Member!, values[index]));
        }
        try
        {
            shape.Construct(target, values);
        }
        catch (TargetInvocationException)
            when (!shape.NeedsConstructor && shape.Arguments.All(each => each.IsMember || each.Member is null))
        {
            // It refuses values that the object has had, such as after "with". The members alone make the object.
        }
        return rest;
    }

    private void ReadMember(
        object target,
        ObjectShape shape,
        Member member,
        JsonElement node,
        Place place,
        object? fresh,
        List<(Member, object?)> last
    )
    {
        var depth = Path.Depth;
        Path.Enter(member.Name);
        try
        {
            if (member.CanSet)
                Set(target, shape, member, node, place, fresh, last);
            else if (
                ContentOf(target, shape, member, fresh) is { } present
                && node.ValueKind is JsonValueKind.Object or JsonValueKind.Array
            )
                Read(node, place, present);
        }
        // Its writer has skipped this member when it read the state, so the state must open without it.
        catch (Exception exception)
            when (_objects.IsEarlier && member.Access is Access.Private && !_shapes.IsFilledByJsonNet(member.Peek(fresh)))
        {
            _warnings.Unreadable(shape.Type, member.Name, exception);
        }
        Path.ReturnTo(depth);
    }

    private void Set(
        object target,
        ObjectShape shape,
        Member member,
        JsonElement node,
        Place place,
        object? fresh,
        List<(Member, object?)> last
    )
    {
        var isScalar = _shapes.Of(place.Type) is ScalarShape && place.Converter is null;
        // The member was nullable when it was written.
        if (node.ValueKind is JsonValueKind.Null && member.Default is IConvertible)
            return;
        var before = isScalar && member.IsPlain ? null : member.Peek(target);
        var initial = before is null || isScalar ? null : member.Peek(fresh);
        var isOwn = before is not null && fresh is not null && before != initial && !_filled.Contains(before);
        // Json.NET makes a new object here, so a default that an earlier release has left out must not meet this one's values.
        isOwn &= !member.IsReplaced && (shape.Arguments is [] || member.Access is not Access.Public);
        var value = Read(node, place, new(before, initial, isOwn, IsFixed: false));
        // A getter may return a copy, and a setter may refuse the default with which its member begins.
        if (
            !member.IsPlain
            && (member.IsDefault(value) ? member.IsDefault(before) && member.IsWritten(target) : value == member.Peek(target))
        )
            return;
        if (member.IsPlain && member.Access is not Access.Public && before is not null && !isScalar)
        {
            // It may be a view of another member, which must stay one.
            last.Add((member, value));
            return;
        }
        member.Set(target, value);
        if (shape.HasSetterCode && member.IsPlain)
            last.Add((member, value));
    }

    /// <summary>What a computed member returns, if the stored content belongs into it.</summary>
    private Present? ContentOf(object target, ObjectShape shape, Member member, object? fresh) =>
        _shapes.Of(member.Place.Type) is not ScalarShape
        && member.Peek(target) is { } value
        && _shapes.IsFillable(value)
        && !_filled.Contains(value)
        && member.Peek(fresh) is var initial
        && value != initial
        && (shape.HasPrivateData || value == member.Peek(target))
            ? new(value, initial, IsOwn: true, IsFixed: true)
            : null;

    private bool IsSame(Member member, object? present, object? value) =>
        present == value
        || (
            (present?.GetType() == value?.GetType() || !_shapes.IsFillable(present))
            && new StateDifference(_shapes, null).Find(value, present, member.Place) is null
        );

    private void ReadMissing(object target, ObjectShape shape, List<Stored> body)
    {
        foreach (var member in shape.Members)
            if (member is { IsPopulated: true, IsArgument: false, CanSet: true } && !body.Exists(stored => stored.Member == member))
                member.Set(target, member.Contract!.DefaultValue is IConvertible value ? ChangeType(value, member) : member.Default);
            else if (member.Access is Access.Marked && !body.Exists(stored => stored.Member == member))
                ReadFromProperty(target, member, body);

        object? ChangeType(IConvertible value, Member member) => Newtonsoft.Json.Linq.JToken.FromObject(value).ToObject(member.Place.Type);
    }

    /// <summary>A field that was not stored gets the stored value of the property that shows it, such as <c>_lines</c> of
    /// <c>Lines</c>.</summary>
    private void ReadFromProperty(object target, Member field, List<Stored> body)
    {
        var name = field.Name.StartsWith("m_", StringComparison.Ordinal) ? field.Name[2..] : field.Name.TrimStart('_');
        var shown = body.Find(stored =>
            stored.Member?.Access is Access.Computed && stored.Name.Equals(name, StringComparison.OrdinalIgnoreCase)
        );
        var (before, depth) = (field.Peek(target), Path.Depth);
        if (shown.Member is null || (before is not null && _filled.Contains(before)))
            return;
        try
        {
            var value = Read(shown.Node, field.Place, new(before, null, IsOwn: false, IsFixed: false));
            field.Set(target, value);
            if (new StateDifference(_shapes, null).Find(value, shown.Member.Peek(target), field.Place) is not null)
                field.Set(target, before);
        }
        catch (Newtonsoft.Json.JsonException)
        {
            // The property shows something else.
            Path.ReturnTo(depth);
        }
    }

    private void ReadUnknown(object target, ObjectShape shape, List<Stored> body)
    {
        if (body.TrueForAll(static stored => stored.Member is not null))
            return;
        var unknown = body.Where(stored => stored.Member is null && shape.Contract.Properties.GetClosestMatchProperty(stored.Name) is null);
        if (shape.Contract.ExtensionDataSetter is not { } keep)
            _warnings.Unknown(shape.Type, unknown.Where(stored => stored.Node.HasData()).Select(stored => stored.Name));
        else
            foreach (var stored in unknown)
                keep(target, stored.Name, Read(stored.Node, new(shape.Contract.ExtensionDataValueType ?? typeof(object))));
    }

    private void Call(IList<SerializationCallback> callbacks, object value)
    {
        for (var index = 0; index < callbacks.Count; index++)
            callbacks[index](value, Serializer.Context);
    }

    /// <summary>A property of a stored object, and the member of its name.</summary>
    private readonly record struct Stored(string Name, Member? Member, JsonElement Node)
    {
        public static Stored Of(System.Text.Json.JsonProperty property, ObjectShape shape)
        {
            var name = property.Key();
            name = name.StartsWith(Metadata.DefaultPrefix, StringComparison.Ordinal) ? name[Metadata.DefaultPrefix.Length..] : name;
            return new(name, shape.Find(name), property.Value);
        }
    }
}
