using System.Text.Json;

namespace Actors.GrainState.Json;

/// <summary>A property of a stored object, and how far a reader has come with it.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Member">The member of this name; null if the class has none.</param>
/// <param name="Node">Its JSON.</param>
/// <param name="IsDefault">Whether it stands for the default of its type, and not for a null that a converter has written.</param>
internal sealed record StoredMember(string Name, Member? Member, JsonElement Node, bool IsDefault = false)
{
    /// <summary>Whether it is not to be read in its turn, as when the constructor has taken it.</summary>
    public bool IsTaken { get; set; }

    /// <summary>Whether its member must have <see cref="Value"/> in the end.</summary>
    public bool IsKept { get; private set; }

    public object? Value { get; private set; }

    public void Keep(object? value) => (IsKept, Value) = (true, value);

    public static List<StoredMember> AllOf(JsonElement node, Header header, ObjectShape shape)
    {
        var all = new List<StoredMember>(shape.Members.Length);
        for (var body = header.BodyOf(node); body.MoveNext(); )
            // Most objects have all their members, in order.
            all.Add(
                all.Count < shape.Members.Length && shape.Members[all.Count] is var next && body.Current.Is(next.Name)
                    ? new(next.Name, next, body.Current.Value)
                    : Of(body.Current, shape)
            );
        for (var index = 0; index < all.Count; index++)
            if (
                all[index].Member is null
                && shape.FindRespelled(all[index].Name) is { } member
                && !all.Exists(each => each.Member == member)
            )
                all[index] = all[index] with { Member = member };
        return all;
    }

    private static StoredMember Of(JsonProperty property, ObjectShape shape)
    {
        var name = property.Key();
        var isDefault = name.StartsWith(Metadata.DefaultPrefix, StringComparison.Ordinal);
        name = isDefault ? name[Metadata.DefaultPrefix.Length..] : name;
        return new(name, shape.Find(name), property.Value, isDefault);
    }
}
