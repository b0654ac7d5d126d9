using System.Collections;
using System.Runtime.CompilerServices;
using System.Text.Json;

namespace Actors.GrainState.Json;

internal sealed partial class StateReader
{
    private void ReadMembers(Target target)
    {
        // Without private data, a computed member is made of the others.
        var isDerived = !target.Shape.HasPrivateData;
        foreach (var stored in target.Body)
            if (!isDerived || stored.Member?.Access is not Access.Computed)
                ReadMember(target, stored);
        foreach (var stored in target.Body)
            if (isDerived && stored.Member?.Access is Access.Computed)
                ReadMember(target, stored);
        if (target.IsUnsettled)
            foreach (var stored in target.Body)
                if (stored.IsKept && !IsAlready(target.Value, stored.Member!, stored.Value))
                    stored.Member!.Set(target.Value, stored.Value);
    }

    private void ReadMember(Target target, StoredMember stored)
    {
        if (stored is not { IsTaken: false, Member: { } member } || member.Contract?.ShouldDeserialize?.Invoke(target.Value) is false)
            return;
        var (place, depth) = (target.Place.Inside(member.Place), Path.Depth);
        Path.Enter(member);
        _class = target.Shape.Type;
        try
        {
            if (member.CanSet)
                Set(target, stored, member, place);
            else if (stored.Node.ValueKind is JsonValueKind.Object or JsonValueKind.Array && ContentOf(target, member) is { } present)
            {
                target.IsUnsettled = true;
                Read(stored.Node, place, present);
            }
        }
        // Its writer has skipped this member when it read the state, so the state must open without it.
        catch (Exception exception) when (_objects.IsEarlier && IsSkipped(target, member) && !MemoryShortage.Is(exception))
        {
            _warnings.Say([new(LossKind.NotRead, target.Shape.Type, member.Name)], exception);
        }
        Path.ReturnTo(depth);
    }

    private void Set(Target target, StoredMember stored, Member member, Place place)
    {
        // The member was nullable when it was written.
        if (stored is { Node.ValueKind: JsonValueKind.Null, IsDefault: false } && member.Default is IConvertible)
        {
            Report.MisplacedNull ??= $"{Path}";
            return;
        }
        var isScalar = place.In(_shapes) is ScalarShape && place.Converter is null;
        var before = isScalar && member.IsPlain ? null : member.Peek(target.Value);
        var present = before is null || isScalar ? default : PresentOf(target, member, before);
        var value = stored.IsDefault ? member.Default : ReadValue(member, stored.Node, place, present);
        target.IsUnsettled |= present.IsOwn;
        if (member.IsPlain)
        {
            stored.Keep(value);
            // It may be a constant, or a view of another member, which must stay one.
            if (member.Access is Access.Public || before is null || present.IsOwn && before is not IEnumerable)
                member.Set(target.Value, value);
            else
                target.IsUnsettled = true;
        }
        // A getter may return a copy, and a setter may refuse the default with which its member begins.
        else if (
            target.WasSet(member)
            || (member.IsDefault(value) ? !member.IsDefault(before) || !member.IsWritten(target.Value) : value != member.Peek(target.Value))
        )
            member.Set(target.Value, value);
    }

    private Present PresentOf(Target target, Member member, object before)
    {
        // Json.NET makes a new object here, so a default that an earlier release has left out must not meet this one's values.
        if (
            member.IsReplaced
            || (_shapes.Replaces && _objects.IsEarlier && member.Access is Access.Public)
            || (target.Shape.Arguments is not [] && member.Access is Access.Public)
            || _filled.Contains(before)
        )
            return new(before);
        var initial = target.Initial.Of(member);
        // A constructor may need real arguments to get this far, so that the samples tell nothing.
        var isOwn = initial.Value is null
            ? _shapes.Of(before) is CollectionShape items && items.CanFill(before) && !items.ItemsOf(before).Any()
            : initial.IsOwn && !initial.IsCopy;
        return new(before, initial, isOwn);
    }

    /// <summary>What a computed member returns, if the stored content belongs into it. It is asked only if the samples allow that: it may
    /// look up an object that all grains share, or cache what it computes of an incomplete one.</summary>
    private Present? ContentOf(Target target, Member member)
    {
        var initial = target.Initial.Of(member);
        var mayBeOwn = initial.Value is null ? target.Shape.HasPrivateData : initial.IsOwn && _shapes.IsFillable(initial.Value);
        if (!mayBeOwn || member.Peek(target.Value) is not { } value || !_shapes.IsFillable(value) || _filled.Contains(value))
            return null;
        var isOwn = initial.Value is null
            ? target.Shape.Holds(target.Value, value)
            : !initial.IsCopy || (target.Shape.HasPrivateData && value != member.Peek(target.Value));
        return isOwn ? new(value, initial, IsOwn: true, IsFixed: true) : null;
    }

    /// <summary>Whether a member has an object with the stored content. It may have more, which is not stored.</summary>
    private bool IsAlready(object owner, Member member, object? value) =>
        value is not (null or IConvertible)
        && member.Place.In(_shapes) is not ScalarShape { IsExact: true }
        && member.Peek(owner) is { } present
        && (
            RuntimeHelpers.Equals(present, value)
            || (present.GetType() == value.GetType() || !_shapes.IsFillable(present)) && AreSame(value, present, member.Place)
        );

    private bool AreSame(object? stored, object? present, Place place) =>
        new StateDifference(_shapes, Comparison.Stored).Find(stored, present, place) is null;
}
