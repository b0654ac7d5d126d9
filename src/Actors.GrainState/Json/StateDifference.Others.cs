using System.Collections;
using System.Reflection;
using System.Text.Json.Serialization;
using Actors.Values;

namespace Actors.GrainState.Json;

// Values that another serializer has read.
internal sealed partial class StateDifference
{
    /// <summary>How many sets are looking for the partners of their items. A difference then only rules out a partner.</summary>
    private int _searches;

    /// <summary>What <see cref="Comparison.Members"/> has found.</summary>
    public HashSet<MemberChange> Changes => field ??= [];

    /// <summary>Whether System.Text.Json has written a value. By default, also any value whose members show nothing.</summary>
    public Func<Type, bool> IsHanded { get; init; } = type => shapes.IsListed(type) || shapes.Of(type) is ObjectShape { IsOpaque: true };

    /// <summary>Whether nothing differs, and each shared object of the first state is shared in the other state too.</summary>
    public bool IsCopy(object? written, object? read, Place place)
    {
        var objects = new HashSet<object>(ReferenceEqualityComparer.Instance);
        return Find(written, read, place) is null
            && _met.Keys.Select(pair => pair.Written)
                .Where(each => shapes.Of(each) is ObjectShape or (CollectionShape { IsMutable: true } and IDictionaryShape))
                .All(objects.Add);
    }

    private string? FindInHanded(object written, object? read)
    {
        if (SystemTextJson.Compare(written, read, IsExcused) is not { } difference)
            return null;
        _isUnstorable = true;
        var lost = difference.Path is "" ? "data" : $"'{difference.Path.TrimStart('.')}'";
        return $"{_path} is a {written.GetType()}, of which System.Text.Json would lose {lost}. Make System.Text.Json keep the data with "
            + "[JsonInclude] or [JsonDerivedType], or give the type a converter of Json.NET.";

        bool IsExcused(FieldInfo? field, object one, object other)
        {
            if (ValueDifference.IsText(other.GetType()))
                return FindInText(one, other, new(typeof(object)), field) is null;
            if (one is IEnumerable && shapes.Of(one) is CollectionShape items && shapes.Of(other) is CollectionShape others)
                CheckComparer(one, other, items, others, field);
            return false;
        }
    }

    /// <summary>System.Text.Json makes a <c>JsonElement</c> of each value in a place of <c>object</c>.</summary>
    private string? FindInText(object written, object read, Place place, FieldInfo? field = null)
    {
        if (!SystemTextJson.AreSame(written, read))
            return Changed(written, read);
        if (!ValueDifference.IsText(written.GetType()))
            Note(LossKind.Untyped, place.Type, field);
        return null;
    }

    private MemberChange ChangeOf(Member member, ObjectShape shape, object? written, object? read)
    {
        var isUnset = member.IsDefault(read) || Strict.AreSame(shape.Initial.Of(member).Value, read, member.Place);
        var mayBeIntended =
            shape.HasCallbacks
            || (member.Access is Access.Public && shape.Type.IsAssignableTo(typeof(IJsonOnDeserialized)))
            || member.Place.Converter is not null
            || (IsEmpty(written) && IsEmpty(read));
        return new(member, isUnset && !mayBeIntended, member.Place.In(shapes) is ScalarShape);

        // Many encodings do not tell null from empty.
        static bool IsEmpty(object? value) =>
            value is null || (value is not ValueType && value is IEnumerable items && !items.Cast<object>().Any());
    }
}

/// <summary>A member that another serializer gives another value.</summary>
/// <param name="Member">The member; null for the state as a whole.</param>
/// <param name="IsDropped">Whether the member has its default or its initializer, without a callback or converter that intends so.</param>
/// <param name="IsScalar">Whether the member is a number, a text or the like.</param>
internal sealed record MemberChange(Member? Member, bool IsDropped, bool IsScalar)
{
    public Loss ToLoss(Type state) => new(LossKind.BySerializer, Member?.Owner ?? state, Member?.Name ?? "");

    public override string ToString() => Member is null ? "the content of the state" : $"'{Member.Name}' of {Member.Owner}";
}
