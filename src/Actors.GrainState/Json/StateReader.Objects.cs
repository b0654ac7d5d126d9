using System.Reflection;
using System.Text.Json;
using Actors.Values;
using Newtonsoft.Json.Linq;
using Newtonsoft.Json.Serialization;
using Required = Newtonsoft.Json.Required;

namespace Actors.GrainState.Json;

internal sealed partial class StateReader
{
    /// <summary>A member that is missing keeps its initializer.</summary>
    private object ReadObject(JsonElement node, Header header, ObjectShape shape, Place place, Present present)
    {
        if (node.ValueKind is not JsonValueKind.Object || header.Content is not null)
            throw Mismatch(header.Content ?? node, shape);
        var isPresent = present.IsFixed || (present.IsOwn && present.Value!.GetType() == shape.Type && shape.Arguments is []);
        var value = Note(header.Id, isPresent ? present.Value! : shape.Create());
        var target = new Target(value, shape, place, isPresent ? present.Initial : null, StoredMember.AllOf(node, header, shape));
        Found?.UnionWith(target.Body.Select(stored => stored.Member).OfType<Member>());
        var outer = _class;
        if (!isPresent && shape.Arguments is not [])
            Construct(target);
        Call(shape.Contract.OnDeserializingCallbacks, value);
        var late = _objects.IsEarlier && shape.HasCallbacks ? TakeSkipped(target) : null;
        ReadMembers(target);
        ReadMissing(target);
        CheckRequired(target);
        ReadUnknown(target);
        if (Path.Depth == 0 && value is not ValueType)
            Report.IsAlien |= AlienJson.Is(header, shape, target.Body, ExpectsIds && shape.Contract.IsReference is not false);
        Call(shape.Contract.OnDeserializedCallbacks, value);
        if (late is not null)
            ReadSkipped(target, late);
        _class = outer;
        return shape.ConstantLike(value) is { } constant ? Note(header.Id, constant) : value;
    }

    /// <summary>Calls the constructor with the members that it takes.</summary>
    private void Construct(Target target)
    {
        var shape = target.Shape;
        var values = new object?[shape.Arguments.Length];
        for (var index = 0; index < values.Length; index++)
        {
            var argument = shape.Arguments[index];
            if (target.Find(argument) is not { } stored)
            {
                values[index] = (_objects.IsEarlier || _isInFSharp) && !argument.IsPopulated ? null : argument.Default;
                continue;
            }
            Path.Enter(argument.Name);
            _class = shape.Type;
            values[index] = stored.IsDefault ? null : ReadValue(argument.Member, stored.Node, target.Place.Inside(argument.Place));
            Path.Leave();
            stored.IsTaken = true;
            // The constructor may change what it gets.
            if (argument.IsMember && !shape.IsChosenConstructor)
                stored.Keep(values[index] ?? argument.Member!.Default);
        }
        try
        {
            shape.Construct(target.Value, values);
        }
        catch (TargetInvocationException exception)
            when (!MemoryShortage.Is(exception)
                && !shape.NeedsConstructor
                && shape.Arguments.All(each => each.IsMember || each.Member is null)
            )
        {
            // It refuses values that the object has had, such as after "with". The members alone make the object.
        }
    }

    /// <summary>A callback may compute the members that the writer's release could not set, by adding to their initializers.</summary>
    private List<(StoredMember Stored, object? Before)> TakeSkipped(Target target)
    {
        var skipped = target.Body.Where(stored => stored is { IsTaken: false, Member: { } member } && IsSkipped(target, member)).ToList();
        skipped.ForEach(stored => stored.IsTaken = true);
        return [.. skipped.Select(stored => (stored, stored.Member!.Peek(target.Value)))];
    }

    private void ReadSkipped(Target target, List<(StoredMember Stored, object? Before)> skipped)
    {
        var untouched = skipped.Where(each => Equals(each.Before, each.Stored.Member!.Peek(target.Value))).Select(each => each.Stored);
        var rest = target with { Body = [.. untouched] };
        rest.Body.ForEach(stored => stored.IsTaken = false);
        ReadMembers(rest);
    }

    private bool IsSkipped(Target target, Member member) => _shapes.IsSkippedByJsonNet(member, target.Initial);

    private void ReadMissing(Target target)
    {
        foreach (var member in target.Shape.Members)
            if (member is { IsArgument: false, CanSet: true } && _shapes.IsPopulated(member) && !target.Has(member))
                member.Set(
                    target.Value,
                    member.Contract!.DefaultValue is IConvertible value ? new JValue(value).ToObject(member.Place.Type) : member.Default
                );
            else if (member.Access is Access.Marked && !target.Has(member))
                ReadFromProperty(target, member);
    }

    /// <summary>Json.NET would refuse the state. But release 0.5 has confirmed and opened such states, so they stay readable.</summary>
    private void CheckRequired(Target target)
    {
        foreach (var member in target.Shape.Members)
            if (member is { Required: Required.Always or Required.AllowNull, IsComputed: false } && !target.Meets(member))
                _warnings.Say([new(LossKind.Required, target.Shape.Type, member.Name)]);
    }

    /// <summary>A field that was not stored gets the stored value of the property that shows it, such as <c>_lines</c> of
    /// <c>Lines</c>.</summary>
    private void ReadFromProperty(Target target, Member field)
    {
        var shown = target.Body.Find(stored => stored.Member?.Access is Access.Computed && ClassFields.IsBehind(field.Name, stored.Name));
        var (before, depth) = (field.Peek(target.Value), Path.Depth);
        if (shown is null || (before is not null && _filled.Contains(before)))
            return;
        var misfits = Report.Misfits.Count;
        Path.Enter(field);
        try
        {
            var value = Read(shown.Node, field.Place, new(before));
            field.Set(target.Value, value);
            if (AreSame(value, shown.Member!.Peek(target.Value), field.Place))
                return;
            field.Set(target.Value, before);
        }
        catch (Newtonsoft.Json.JsonException exception) when (!MemoryShortage.Is(exception))
        {
            // The value does not fit the field.
        }
        finally
        {
            Path.ReturnTo(depth);
        }
        // The property shows something else.
        while (Report.Misfits.Count > misfits)
            Report.Misfits.RemoveAt(misfits);
    }

    private void ReadUnknown(Target target)
    {
        if (target.Body.Exists(IsUnknown))
            ReadUnknown(target, target.Shape.Contract, target.Body.Where(IsUnknown));

        static bool IsUnknown(StoredMember stored) => stored is { Member: null, IsTaken: false };
    }

    private void ReadUnknown(Target target, JsonObjectContract contract, IEnumerable<StoredMember> unknown)
    {
        unknown = unknown.Where(stored => contract.Properties.GetClosestMatchProperty(stored.Name) is null);
        if (contract.ExtensionDataSetter is not { } keep)
            ReportUnknown(target, unknown);
        else
            foreach (var stored in unknown)
            {
                Path.EnterKey(stored.Name);
                keep(target.Value, stored.Name, Read(stored.Node, new(contract.ExtensionDataValueType ?? typeof(object))));
                Path.Leave();
            }
    }

    private void Call(IList<SerializationCallback> callbacks, object value)
    {
        for (var index = 0; index < callbacks.Count; index++)
            callbacks[index](value, Serializer.Context);
    }

    /// <summary>An object that is getting its stored members.</summary>
    /// <param name="Value">The object.</param>
    /// <param name="Shape">The class whose members are stored.</param>
    /// <param name="Place">Where it is.</param>
    /// <param name="Given">The samples of that place, if its initializer has made the object.</param>
    /// <param name="Body">What is stored.</param>
    private sealed record Target(object Value, ObjectShape Shape, Place Place, Initial? Given, List<StoredMember> Body)
    {
        /// <summary>Whether a member may lack its stored value at the end. It may wait for the others; or a constructor, a setter or the
        /// handler of a collection's event may change it.</summary>
        public bool IsUnsettled { get; set; } = Shape.Arguments is not [] || Shape.HasSetterCode;

        public Initial Initial => Given?.Value?.GetType() == Value.GetType() ? Given : Shape.Initial;

        public bool Has(Member member) => Body.Exists(stored => stored.Member == member);

        /// <summary>Whether a protobuf message had an optional member or a case of a oneof, which counts even with its default.</summary>
        public bool WasSet(Member member) =>
            Shape.IsProtobuf
            && Body.Exists(stored =>
                stored.Node.ValueKind is JsonValueKind.True
                && stored.Member is { IsComputed: true } flag
                && flag.Info.Name == $"Has{member.Info.Name}"
            );

        /// <summary>Whether a required member is stored as its attribute demands.</summary>
        public bool Meets(Member member) =>
            Body.Find(stored => stored.Member == member) is { Node.ValueKind: var kind }
            && (kind is not JsonValueKind.Null || member.Required is Required.AllowNull || member.Default is not null);

        public StoredMember? Find(Argument argument)
        {
            foreach (var stored in Body)
                if (stored.Member == argument.Member && (stored.Member is not null || ClassMembers.AreAlike(stored.Name, argument.Name)))
                    return stored;
            return null;
        }
    }
}
