using System.Reflection;
using System.Runtime.CompilerServices;
using Newtonsoft.Json;
using Newtonsoft.Json.Linq;

namespace Actors.Log.GrainStorage.Json;

/// <summary>Compares a state with what was read back from its JSON, member by member.</summary>
/// <param name="shapes">How each type is stored.</param>
/// <param name="warnings">Hears of what cannot be stored; what the application's converters and callbacks change is accepted. Null to
/// count both as differences.</param>
internal sealed class StateDifference(Shapes shapes, StateWarnings? warnings)
{
    private readonly StatePath _path = new();

    /// <summary>The objects that are taken for equal while they are compared: a state may have cycles.</summary>
    private readonly OrderedDictionary<Pair, bool> _met = [];

    /// <summary>The first difference, with its path and its remedy; null if there is none.</summary>
    public string? Find(object? written, object? read, Place place)
    {
        if (written == read || (written is JValue { Value: null } && read is null))
            return null;
        if (written is null || read is null)
            return Changed(written, read);
        if (_path.NeedsStack)
            return FindOnNewStack(written, read, place);
        var (shape, other) = (shapes.Of(written), shapes.Of(read));
        if (written is JToken token)
            return JsonConvert.SerializeObject(read) == token.ToString(Formatting.None) ? null : Changed(written, read);
        if (place.Converter is not null || shapes.Of(place.Type) is ForeignShape || (shape is ForeignShape && shape == other))
            return warnings is not null || written.Equals(read) ? null : Changed(written, read);
        if (shape is ScalarShape scalar && shape == other)
            return scalar.AreSame(written, read) ? null : Changed(written, read);
        if (written is not ValueType && !_met.TryAdd(new(written, read), true))
            return null;
        return shape is CollectionShape items && other is CollectionShape others ? FindInCollection(written, read, items, others, place)
            : shape is ObjectShape members && shape == other ? FindInObject(written, read, members, place)
            : Changed(written, read);
    }

    private string? FindOnNewStack(object written, object read, Place place) => StatePath.OnNewStack(() => Find(written, read, place));

    private string? FindInObject(object written, object read, ObjectShape shape, Place place)
    {
        if (ClassMembers.IsOfThreads(shape.Type))
            return null;
        if (warnings is null || !shape.HasCallbacks)
            foreach (var member in shape.Members.Where(member => member.IsWritten(written)))
                if (FindInMember(written, read, shape, member, place) is { } difference)
                    return difference;
        // The application cannot mark the fields of such a class, so a loss that shows is one of the whole value.
        if (
            shape is { IsFramework: true, Unstored.Length: > 0 }
            && written is not ITuple
            && !shape.Members.Any(member => member.IsArgument)
        )
            if (written.ToString() != read.ToString())
                return Unstorable(shape);
        return FindInFields(written, read, shape.Type, shape.Unstored);
    }

    private string? FindInMember(object written, object read, ObjectShape shape, Member member, Place place)
    {
        if (member is { Access: Access.Computed, IsArgument: false })
            return shape.IsFramework && shapes.Of(member.Place.Type) is ScalarShape && !Equals(member.Peek(written), member.Peek(read))
                ? Unstorable(shape)
                : null;
        _path.Enter(member.Name);
        var difference = Find(member.Peek(written), member.Peek(read), place.Inside(member.Place));
        _path.Leave();
        return difference;
    }

    private string? FindInFields(object written, object read, Type type, IEnumerable<FieldInfo> fields)
    {
        var lost = fields
            .Where(field => warnings?.HasNamed(type, Member.NameOf(field)) is not true && IsLost(field, written, read))
            .ToList();
        warnings?.Unstored(type, lost.Select(Member.NameOf));
        return warnings is null && lost.Count > 0 ? Changed(written, read) : null;
    }

    private bool IsLost(FieldInfo field, object written, object read)
    {
        var (one, other) = (field.GetValue(written), field.GetValue(read));
        if (one is null || field.FieldType.IsPointer)
            return false;
        try
        {
            var strict = warnings is null ? this : new StateDifference(shapes, null);
            return strict.Try(one, other, new(field.FieldType)) is not null;
        }
        catch (Exception)
        {
            // A private field may have any class, also one that cannot be looked at.
            return true;
        }
    }

    private string? FindInCollection(object written, object read, CollectionShape shape, CollectionShape other, Place place)
    {
        if (shape.IsUnset(written) || other.IsUnset(read))
            return shape.IsUnset(written) == other.IsUnset(read) ? null : Changed(written, read);
        var (items, others) = (shape.ItemsOf(written).ToList(), other.ItemsOf(read).ToList());
        if (items.Count != others.Count)
            return $"{_path} has {items.Count} items, and would come back with {others.Count}. The keys of a set or dictionary must "
                + "differ in what is stored of them, by the comparer of the member's initializer.";
        var difference = shape.IsUnordered
            ? FindInUnordered(items, others, shape, other as IDictionaryShape, place)
            : items
                .Select((item, index) => FindInItem(index, item, others[index], place.Inside(shape.Item)))
                .FirstOrDefault(each => each is not null);
        if (difference is not null)
            return difference;
        if (!AreAlike(shape.ComparerOf(written), other.ComparerOf(read)))
            warnings?.Comparer(shape.Type, _path.ToString());
        if (shape != other)
            return null;
        return shape.Fields.FirstOrDefault(field => ClassMembers.IsPublic(field) && IsLost(field, written, read)) is { } lost
            ? $"{_path} is a collection, so its '{Member.NameOf(lost)}' would be lost. Make the collection a member beside it."
            : FindInFields(written, read, shape.Type, shape.Fields);
    }

    private string? FindInUnordered(List<object?> items, List<object?> others, CollectionShape shape, IDictionaryShape? map, Place place)
    {
        var dictionary = map is null ? null : shape as IDictionaryShape;
        var byKey = Enumerable.Range(0, others.Count).ToLookup(index => dictionary is null ? others[index] : map!.Split(others[index]).Key);
        var taken = new bool[others.Count];
        foreach (var (index, item) in items.Index())
        {
            // A key without an equality of its own is most likely at the same position.
            var equal = byKey[dictionary is null ? item : dictionary.Split(item).Key];
            var candidates = (equal.Any() ? equal : Enumerable.Range(0, others.Count).Prepend(index)).Where(each => !taken[each]);
            string? first = null;
            if (candidates.Cast<int?>().FirstOrDefault(each => Matches(index, item, others[each!.Value], ref first)) is not { } found)
                return first ?? Changed(item, null);
            taken[found] = true;
        }
        return null;

        bool Matches(int index, object? item, object? other, ref string? first)
        {
            var difference = dictionary is null
                ? FindInItem(index, item, other, place.Inside(shape.Item))
                : FindInEntry(dictionary.Split(item), map!.Split(other), dictionary, place);
            first ??= difference;
            return difference is null;
        }
    }

    private string? FindInItem(int index, object? written, object? read, Place place)
    {
        _path.Enter(index);
        var difference = Try(written, read, place);
        _path.Leave();
        return difference;
    }

    private string? FindInEntry((object Key, object? Value) written, (object Key, object? Value) read, IDictionaryShape shape, Place place)
    {
        _path.EnterKey(written.Key);
        var difference = Try(written.Key, read.Key, new(shape.KeyType)) ?? Try(written.Value, read.Value, place.Inside(shape.Value));
        _path.Leave();
        return difference;
    }

    /// <summary>Forgets the objects that it has met if it finds a difference, so that other partners can be tried.</summary>
    private string? Try(object? written, object? read, Place place)
    {
        var met = _met.Count;
        var difference = Find(written, read, place);
        while (difference is not null && _met.Count > met)
            _met.RemoveAt(_met.Count - 1);
        return difference;
    }

    /// <summary>Each object may make a comparer of its own, and the ordinal one finds the same strings as the default.</summary>
    private static bool AreAlike(object? written, object? read) =>
        Equals(written, read)
        || Equals(written ?? read, StringComparer.Ordinal) && (written is null || read is null)
        || (written is not StringComparer && written?.GetType() == read?.GetType());

    /// <summary>Values stay out of it: the message goes to logs and callers.</summary>
    private string Changed(object? written, object? read) =>
        written?.GetType() == read?.GetType() || written is null || read is null
            ? $"{_path} would come back {(read is null ? "as null" : "with another value")}. Its setter, or the constructor, must keep "
                + "the value that it gets. If it need not be stored, mark it with [JsonIgnore]."
            : $"{_path} is a {written.GetType()}, and would come back as a {read.GetType()}. Declare its type.";

    private string Unstorable(Shape shape) =>
        $"{_path} is a {shape.Type}, whose content is not stored. Use another type, give the member a [JsonConverter], or mark it with "
        + "[JsonIgnore].";

    private readonly record struct Pair(object Written, object Read)
    {
        public bool Equals(Pair other) => Written == other.Written && Read == other.Read;

        public override int GetHashCode() => HashCode.Combine(RuntimeHelpers.GetHashCode(Written), RuntimeHelpers.GetHashCode(Read));
    }
}
