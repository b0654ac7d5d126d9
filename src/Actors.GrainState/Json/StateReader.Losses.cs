using System.Text.Json;

namespace Actors.GrainState.Json;

internal sealed partial class StateReader
{
    /// <summary>The class of the innermost object that is being read, or else of the state.</summary>
    private Type _class = typeof(object);

    public ReadReport Report { get; } = new();

    /// <summary>Whether the storage's serializer gives each object an id, so that JSON without ids has another writer.</summary>
    public bool ExpectsIds { get; init; } = true;

    /// <summary>Takes the members that the state has a value for; null if they are not needed.</summary>
    public HashSet<Member>? Found { get; init; }

    /// <summary>Takes the members that only another serializer can read; null if such a member ends the read.</summary>
    public HashSet<Member>? Unread { get; init; }

    private void CheckConversion(string stored, object value)
    {
        Report.Dates |= Conversions.OrderOf(stored, value);
        if (Conversions.IsGuess(stored, value, _shapes.Formats))
            ReportConversion($"{Path} is an ambiguous number or date.");
        else if (Conversions.IsRounded(stored, value))
            ReportConversion(Conversions.IsNearest(stored, value) ? null : $"{Path} has a number that a {value.GetType()} cannot hold.");
    }

    /// <summary>Numbers as keys merge only if the dictionary was retyped. Other keys may have been stored by the present class.</summary>
    private void ReportMerged(IDictionaryShape shape) =>
        ReportConversion(
            Type.GetTypeCode(shape.Key.Place.Type) is >= TypeCode.SByte and <= TypeCode.Decimal
                ? $"{Path} has keys that are the same {shape.Key.Place.Type}."
                : null
        );

    /// <param name="misfit">Why the read must be refused; null if it may go on.</param>
    private void ReportConversion(string? misfit)
    {
        var loss = new Loss(LossKind.Converted, _class, Path.LastName);
        Report.Losses.Add(loss);
        if (misfit is not null)
            Report.Misfits.TryAdd(loss, misfit);
    }

    private void ReportUnknown(Target target, IEnumerable<StoredMember> unknown)
    {
        Carry(target, unknown);
        // Other serializers have metadata of their own.
        foreach (var stored in unknown.Where(each => each.Node.HasData() && (Found is null || each.Name is not ['$', ..])))
        {
            Report.Losses.Add(new(LossKind.NoMember, target.Value.GetType(), stored.Name));
            Report.HasOtherNames |= target.Shape.Members.Any(member => !member.IsComputed && !target.Has(member));
        }
    }

    private object? ReadValue(Member? member, JsonElement node, Place place, Present present = default)
    {
        if (Unread is null || member is null)
            return Read(node, place, present);
        var depth = Path.Depth;
        try
        {
            if (!Unread.Contains(member))
                return Read(node, place, present);
        }
        catch (Exception exception) when ((member.Access is Access.Public || member.IsArgument) && !MemoryShortage.Is(exception))
        {
            Path.ReturnTo(depth);
            Unread.Add(member);
        }
        return DefaultOf(place.Type);
    }
}
