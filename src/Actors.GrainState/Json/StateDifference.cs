using System.Reflection;
using System.Runtime.CompilerServices;
using Actors.Values;
using Newtonsoft.Json;
using Newtonsoft.Json.Linq;

namespace Actors.GrainState.Json;

/// <summary>What counts as a difference between two values.</summary>
internal enum Comparison
{
    /// <summary>All that a reader sets.</summary>
    Stored,

    /// <summary>All that cannot be stored. The rest is noted as a <see cref="Loss"/>, and refuses the write only if it is
    /// <see cref="StateDifference.Avoidable"/>.</summary>
    Refused,

    /// <summary>Each field.</summary>
    Everything,

    /// <summary>As <see cref="Stored"/>, but it notes each <see cref="MemberChange"/> and goes on.</summary>
    Members,
}

/// <summary>Compares a state with what was read back from its JSON, member by member.</summary>
/// <param name="shapes">How each type is stored.</param>
/// <param name="comparison">What counts.</param>
/// <param name="partnerOf">The object that was read for a written one; null if it is not known.</param>
internal sealed partial class StateDifference(Shapes shapes, Comparison comparison, Func<object, object?>? partnerOf = null)
{
    private readonly StatePath _path = new();

    /// <summary>The objects that are taken for equal while they are compared: a state may have cycles.</summary>
    private readonly OrderedDictionary<Pair, bool> _met = [];

    /// <summary>Whether the difference is one of a type, which no callback has caused.</summary>
    private bool _isUnstorable;

    public HashSet<Loss> Losses => field ??= [];

    /// <summary>The members on the way to a difference, also to one that is excused.</summary>
    public HashSet<Member> Suspects => field ??= [];

    /// <summary>One for the whole state, since each object may have a field that leads back to all the others.</summary>
    private StateDifference Strict => field ??= IsStrict ? this : new(shapes, Comparison.Everything, partnerOf) { IsHanded = IsHanded };

    private bool IsStrict => comparison is Comparison.Everything;

    private bool SkipsFields => comparison is Comparison.Stored or Comparison.Members;

    /// <summary>The first difference, with its path and its remedy; null if there is none.</summary>
    public string? Find(object? written, object? read, Place place)
    {
        if (written == read || (written ?? read) is JValue { Value: null } && (written is null || read is null))
            return null;
        if (written is JToken token && read is not null)
            return JsonConvert.SerializeObject(read) == token.ToString(Formatting.None) ? null : Changed(written, read);
        if (_path.NeedsStack)
            return FindOnNewStack(written, read, place);
        if (comparison is Comparison.Members && written is not null && read is not null && ValueDifference.IsText(read.GetType()))
            return FindInText(written, read, place);
        if (written is not null && !place.IsForeignIn(shapes) && IsHanded(written.GetType()))
            return FindInHanded(written, read);
        var (shape, other) = (written is null ? null : shapes.Of(written), read is null ? null : shapes.Of(read));
        if (!IsStrict && (place.IsForeignIn(shapes) || (shape is ForeignShape && shape == other)))
            return Strict.AreSame(written, read, place) ? null : Excuse(LossKind.Changed, place.Type, Changed(written, read));
        if (written is null || read is null)
            return Changed(written, read);
        if (shape is ScalarShape scalar && shape == other)
            return !scalar.AreSame(written, read) && !(written is ValueType && RuntimeHelpers.Equals(written, read))
                    ? Changed(written, read)
                : SpellingOf(written) != SpellingOf(read) ? Excuse(LossKind.Changed, shape.Type, Changed(written, read))
                : null;
        if (written is not ValueType && !_met.TryAdd(new(written, read), true))
            return null;
        return shape is CollectionShape items && other is CollectionShape others ? FindInCollection(written, read, items, others, place)
            : (shape is ForeignShape || place.IsForeignIn(shapes)) && !shape!.IsRecord && written.Equals(read) ? null
            : shape != other ? Changed(written, read)
            : shape is ObjectShape members ? FindInObject(written, read, members, place)
            : shape is UnionShape union ? FindInUnion(written, read, union)
            : FindInForeign(written, read, (ForeignShape)shape!);
    }

    /// <summary>Equal addresses may differ in their fragment, their user and more.</summary>
    private static (string, bool)? SpellingOf(object value) => value is Uri uri ? (uri.OriginalString, uri.IsAbsoluteUri) : null;

    private string? FindOnNewStack(object? written, object? read, Place place) => StatePath.OnNewStack(() => Find(written, read, place));

    private string? FindInUnion(object written, object read, UnionShape shape) =>
        shape.CaseOf(written) is var chosen && chosen != shape.CaseOf(read)
            ? Changed(written, read)
            : chosen
                .Fields.Select((field, index) => FindInItem(index, field.GetValue(written), field.GetValue(read), chosen.Places[index]))
                .FirstOrDefault(difference => difference is not null);

    private string? FindInObject(object written, object read, ObjectShape shape, Place place)
    {
        if (ClassFields.IsOfThreads(shape.Type))
            return null;
        foreach (var member in shape.Members)
        {
            if (!member.IsWritten(written) || (member.IsComputed && !IsFilled(written, shape, member)))
                continue;
            _path.Enter(member);
            var difference = Try(member.Peek(written), member.Peek(read), place.Inside(member.Place));
            if (difference is not null && shape.HasCallbacks && !_isUnstorable)
                difference = Excuse(LossKind.Changed, shape.Type, difference);
            _path.Leave();
            if (difference is null)
                continue;
            Suspects.Add(member);
            if (comparison is not Comparison.Members || _searches > 0)
                return difference;
            Changes.Add(ChangeOf(member, shape, member.Peek(written), member.Peek(read)));
        }
        if (comparison is Comparison.Stored && shape.Contract.ExtensionDataGetter is { } extras)
            return Find(extras(written)?.ToDictionary() ?? [], extras(read)?.ToDictionary() ?? [], new(typeof(object)));
        if (SkipsFields)
            return null;
        // The writer has asked each property, which may have filled a cache.
        foreach (var member in shape.Members.Where(member => member.IsComputed && shape.Unstored is not []))
            member.Peek(read);
        _isUnstorable = shape.IsFramework
            ? ShowsLoss(written, read, shape)
            : shape.IsOpaque && shape.Unstored.Any(field => IsLost(field, written, read));
        return _isUnstorable
            ? $"{_path} is a {shape.Type}, whose content is not stored. Use another type, give the member a [JsonConverter], or mark it "
                + "with [JsonIgnore]."
            : FindInFields(written, read, shape, shape.Unstored);
    }

    /// <summary>Whether a computed member stands for a private field that a reader fills. Other comparisons see that field.</summary>
    private bool IsFilled(object written, ObjectShape shape, Member member) =>
        SkipsFields && member.Peek(written) is var value && shapes.IsFillable(value) && shape.Holds(written, value!);

    /// <summary>The application cannot mark the fields of a class of .NET, so a loss that shows is one of the whole value.</summary>
    private bool ShowsLoss(object written, object read, ObjectShape shape) =>
        shape.Members.Any(member =>
            member.IsComputed && member.Place.In(shapes) is ScalarShape && !Equals(member.Peek(written), member.Peek(read))
        )
        || (
            shape.Unstored.Length > 0
            && written is not ITuple
            && !shape.Members.Any(member => member.IsArgument)
            && written.ToString() != read.ToString()
        );

    /// <summary>The fields of .NET's classes have caches and handles, so their text stands for them.</summary>
    private string? FindInForeign(object written, object read, ForeignShape shape) =>
        ((shape.IsFramework || written is Exception) && written.ToString() != read.ToString()) || DataTables.Differ(written, read)
            ? Changed(written, read)
            : FindInFields(written, read, shape, shape.OwnFields);

    private bool AreSame(object? written, object? read, Place place)
    {
        var depth = _path.Depth;
        try
        {
            return Try(written, read, place) is null;
        }
        catch (Exception exception) when (!MemoryShortage.Is(exception))
        {
            // A private field may have any class, also one that cannot be looked at.
            _path.ReturnTo(depth);
            return false;
        }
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

    /// <summary>Notes a difference that refuses no write. The state itself is no member.</summary>
    private string? Excuse(LossKind kind, Type type, string? difference)
    {
        if (comparison is not Comparison.Refused)
            return difference;
        if (kind is LossKind.Changed)
            Suspects.UnionWith(_path.Members);
        Note(kind, type);
        return null;
    }

    /// <param name="field">The field that has the value, inside a value of System.Text.Json.</param>
    private Loss Note(LossKind kind, Type type, FieldInfo? field = null)
    {
        Loss loss =
            field is not null ? new(kind, field.DeclaringType!, ClassFields.NameOf(field))
            : _path.Members.LastOrDefault() is { } member ? new(kind, member.Owner, member.Name)
            : new(kind, type, "");
        Losses.Add(loss);
        return loss;
    }

    /// <summary>Values stay out of it: the message goes to logs and callers.</summary>
    private string Changed(object? written, object? read) =>
        written?.GetType() == read?.GetType() || written is null || read is null
            ? $"{_path} would come back {(read is null ? "as null" : "with another value")}. Its setter, or the constructor, must keep "
                + "the value that it gets. If it need not be stored, mark it with [JsonIgnore]."
            : $"{_path} is a {written.GetType()}, and would come back as a {read.GetType()}. Declare its type.";

    private readonly record struct Pair(object Written, object Read)
    {
        public bool Equals(Pair other) => Written == other.Written && Read == other.Read;

        public override int GetHashCode() => HashCode.Combine(RuntimeHelpers.GetHashCode(Written), RuntimeHelpers.GetHashCode(Read));
    }
}
