using System.Collections;
using System.Reflection;
using Actors.Values;

namespace Actors.GrainState.Json;

// What no member stores: private fields, and the comparers of collections.
internal sealed partial class StateDifference
{
    private const int ShownMax = 20;

    /// <summary>The losses that the application can prevent in its own classes.</summary>
    private Dictionary<Loss, (string Fact, string Remedy)>? _avoidable;

    /// <summary>Names each loss that the application can prevent, with its remedy; null if there is none.</summary>
    public string? Avoidable =>
        _avoidable is null
            ? null
            : string.Join(
                ' ',
                _avoidable
                    .Values.Take(ShownMax)
                    .GroupBy(each => each.Remedy)
                    .SelectMany(same => same.Select(each => each.Fact).Append(same.Key))
            );

    private string? FindInFields(object written, object read, Shape shape, FieldInfo[] fields)
    {
        var kind = shape is ObjectShape { IsOptIn: true } ? LossKind.NotOptedIn : LossKind.NotStored;
        foreach (var field in fields)
        {
            var loss = new Loss(kind, shape.Type, ClassFields.NameOf(field));
            // A read may rebuild the field of one object, and lose that of the next.
            var isSettled = Losses.Contains(loss) && (_avoidable?.ContainsKey(loss) is true || !CanMark(field, shape));
            if (isSettled || !IsLost(field, written, read))
                continue;
            if (comparison is not Comparison.Refused)
                return Changed(written, read);
            Losses.Add(loss);
            if (!CanMark(field, shape) || IsRebuilt(field, field.GetValue(written), field.GetValue(read), shape))
                continue;
            _path.Enter(loss.Member);
            (_avoidable ??= [])[loss] = ($"{_path} of {shape.Type} has a value that is not stored.", RemedyOf(field, shape));
            _path.Leave();
        }
        return null;
    }

    /// <summary>An object that only the reader has made is most likely a cache.</summary>
    private bool IsLost(FieldInfo field, object written, object read) =>
        !field.FieldType.IsPointer
        && (field.GetValue(written), field.GetValue(read)) is var (one, other)
        && (one is not null || other is string or ValueType)
        && !Strict.AreSame(one, other, new(field.FieldType));

    /// <summary>Whether the read has made the field's value, although that value differs from the written one.</summary>
    private bool IsRebuilt(FieldInfo field, object? written, object? read, Shape shape)
    {
        if (read is null)
            return false;
        // The field leads to a stored object, whose own losses are judged there.
        if (written is not null && partnerOf?.Invoke(written) == read)
            return true;
        if (shape is not ObjectShape { Initial: { Value: { } sample, Other: { } other } } owner || Has(sample, read))
            return false;
        // An object of a library has caches of its own.
        if (read is not (ValueType or IEnumerable))
            return !OwnCode.Declares(read.GetType()) && written?.GetType() == read.GetType() && written.ToString() == read.ToString();
        // An initializer such as Guid.NewGuid() is not the work of a callback, and neither is "??= []".
        return owner.HasCallbacks && Has(other, field.GetValue(sample)) && CountOf(read) >= CountOf(written);

        bool Has(object made, object? value) => Strict.AreSame(field.GetValue(made), value, new(field.FieldType));

        static int CountOf(object? value) => value is IEnumerable items and not ValueType ? items.Cast<object>().Count() : 0;
    }

    /// <summary>A collection without a comparer may get that of its initializer, as its class asks. The ordinal comparer finds the same
    /// strings as the default, so its loss counts only if the items come back in another order.</summary>
    private void CheckComparer(object items, object others, CollectionShape shape, CollectionShape other, FieldInfo? field = null)
    {
        var (written, read) = (shape.ComparerOf(items), other.ComparerOf(others));
        // Each object may make a comparer of its own.
        if (Equals(written, read) || (written is not StringComparer && written?.GetType() == read?.GetType()))
            return;
        if (IsUsual(written) && IsUsual(read) && !shape.IsSorted)
            return;
        var loss = Note(LossKind.NoComparer, shape.Type, field);
        var isLost =
            !IsUsual(written) || (written is not null && shape.IsSorted && !KeysOf(items, shape).SequenceEqual(KeysOf(others, other)));
        if (isLost && (loss.Member is "" || OwnCode.Declares(loss.Class)))
            (_avoidable ??= []).TryAdd(
                loss,
                (
                    $"{_path} has a comparer that is not stored.",
                    "Pass the comparer in the member's initializer, or derive a collection class whose constructor passes it."
                )
            );

        static bool IsUsual(object? comparer) => comparer is null || comparer.Equals(StringComparer.Ordinal);

        static IEnumerable<object?> KeysOf(object collection, CollectionShape shape) =>
            shape.ItemsOf(collection).Select(item => shape is IDictionaryShape map ? map.Split(item).Key : item);
    }

    /// <summary>Whether the application has written the field, and has not told any serializer to ignore it.</summary>
    private static bool CanMark(FieldInfo field, Shape shape) =>
        OwnCode.Declares(field.DeclaringType!) && shape is not ObjectShape { IsProtobuf: true } && !ClassFields.IsIgnoredByAny(field);

    private static string RemedyOf(FieldInfo field, Shape shape)
    {
        var isProperty = field.Name.EndsWith(">k__BackingField", StringComparison.Ordinal);
        if (!isProperty && field.Name.StartsWith('<'))
            return "Assign the constructor's parameter to a field. Mark that field with [Id(n)] to store it, or with [NonSerialized] if it "
                + "is a cache.";
        var (noun, ignore) = isProperty ? ("property", "[JsonIgnore]") : ("field", "[NonSerialized]");
        var store = shape switch
        {
            CollectionShape => "make the collection a member beside it, in a class that is no collection",
            ObjectShape { IsOptIn: true } => "add [DataMember] or [JsonProperty], because [Id(n)] is not enough in this class",
            _ => "mark it with [Id(n)]",
        };
        return $"To store such a {noun}, {store}. If the {noun} is a cache that need not last, mark it with {ignore}.";
    }
}
