using System.Text.Json;

namespace Actors.GrainState.Json;

/// <summary>The members of a stored state that its class lacks. They are kept by their path, because <c>with</c> and Orleans copy
/// objects. An item of a collection has no lasting path, so its members are not among them.</summary>
/// <param name="Members">In the order of their objects.</param>
/// <param name="Links">The objects that they share with the rest of the state.</param>
/// <param name="Copies">The values in the record of a transactional state; null for any other state.</param>
/// <param name="Warnings">Hears of the members that are dropped.</param>
internal sealed record CarriedMembers(List<CarriedMember> Members, CarriedLinks Links, CarriedCopies? Copies, StateWarnings Warnings)
{
    /// <summary>The classes that lack the members.</summary>
    public IEnumerable<Type> Classes => Members.Select(member => member.Owner.Class);

    /// <summary>What is lost if they are dropped.</summary>
    public IEnumerable<Loss> Losses => Members.Where(member => member.HasData).Select(member => member.Loss);

    /// <summary>Reports that a write drops them.</summary>
    public void Warn() => Warnings.Say(Losses);

    /// <summary>The members at the paths that they have in the next state.</summary>
    public CarriedMembers For(object? state) =>
        CarriedCopies.Of(state) is { } next && Copies is not null
            ? this with
            {
                Members = Copies.Move(Members, next),
                Copies = next,
            }
            : this;
}

/// <summary>A stored member that its class lacks.</summary>
/// <param name="IsDefault">See <see cref="StoredMember.IsDefault"/>.</param>
/// <param name="HasData">Whether its loss is reported. A default is carried too: the other class may have an initializer.</param>
internal sealed record CarriedMember(CarriedOwner Owner, string Name, JsonElement Value, bool IsDefault, bool HasData)
{
    public Loss Loss => new(LossKind.NoMember, Owner.Class, Name);
}

/// <summary>An object with a <see cref="CarriedMember"/>.</summary>
/// <param name="Path">See <see cref="StatePath.Steps"/>.</param>
/// <param name="Class">Its class.</param>
/// <param name="TypeName">The name of that class in JSON.</param>
/// <param name="IsNamed">Whether its place declares another class.</param>
/// <param name="Ids">The stored ids of the object and of those above it, from the object upwards.</param>
internal sealed record CarriedOwner(object?[] Path, Type Class, string TypeName, bool IsNamed, string?[] Ids)
{
    /// <summary>Whether a written object is of this class. The members of a card do not belong to the voucher in its place.</summary>
    public bool Is(JsonElement node) =>
        node.ValueKind is JsonValueKind.Object
        && Header.Of(node) is { Content: null, Reference: null, TypeName: var name }
        && (name is null ? !IsNamed : name == TypeName);

    /// <summary>The value at a path and those above it, from the value upwards; null if there is none.</summary>
    public static List<JsonElement>? Follow(object?[] path, JsonElement root, StoredObjects objects)
    {
        List<JsonElement> nodes = [root];
        foreach (var step in path)
        {
            if (ChildOf(nodes[^1], step) is not { } child)
                return null;
            nodes.Add(Header.Of(child).Reference is { } id ? objects.NodeOf(id) ?? child : child);
        }
        nodes.Reverse();
        return nodes;
    }

    /// <summary>Whether a name in JSON stands for a step. Another serializer may spell it in its own way.</summary>
    public static bool Names(string key, object? step) =>
        step is Member member
            ? member.IsSpelled(key)
            : step is string name && string.Equals(Member.Joined(key), Member.Joined(name), StringComparison.OrdinalIgnoreCase);

    private static JsonElement? ChildOf(JsonElement node, object? step)
    {
        if (step is int index)
            return (Header.Of(node).Content ?? node) is { ValueKind: JsonValueKind.Array } items && index < items.GetArrayLength()
                ? items[index]
                : null;
        if (node.ValueKind is not JsonValueKind.Object)
            return null;
        var name = (step as Member)?.Name ?? $"{step}";
        var alike = node.EnumerateObject().Where(each => each.Key() == name).Concat(node.EnumerateObject().Where(IsSpelled));
        return alike.Select(each => (JsonElement?)each.Value).FirstOrDefault();

        bool IsSpelled(JsonProperty property) => Names(property.Key(), step);
    }
}
