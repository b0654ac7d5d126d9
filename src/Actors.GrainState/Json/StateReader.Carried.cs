using System.Text.Json;
using Actors.GrainState.Transactions;

namespace Actors.GrainState.Json;

internal sealed partial class StateReader
{
    /// <summary>Each object keeps its own path, so a long chain would need the square of its length.</summary>
    private const int CarriedDepthMax = 100;

    private JsonElement _root;
    private Type _state = typeof(object);
    private bool _carries;

    private void Carry(Target target, IEnumerable<StoredMember> unknown)
    {
        object?[]? path = Path.Depth <= CarriedDepthMax ? [.. Path.Steps] : null;
        var type = target.Value.GetType();
        var owner =
            path is not null && (path.All(CarriedCopies.IsName) || (TransactionRecords.Is(_state) && CarriedCopies.IsPrepared(path)))
                ? new CarriedOwner(path, type, _names.NameOf(type), _shapes.Of(type) != target.Place.In(_shapes), IdsOf(path))
                : null;
        _carries |= owner is not null;
        foreach (var stored in unknown)
            // Other serializers have metadata of their own.
            if (owner is not null && stored.Name is not ['$', ..])
                Report.Carried.Add(new(owner, stored.Name, stored.Node.Clone(), stored.IsDefault, stored.Node.HasData()));
            else if (stored.Node.HasData())
                Report.Uncarried.Add(new(LossKind.NoMember, type, stored.Name));
    }

    private string?[] IdsOf(object?[] path) => [.. CarriedOwner.Follow(path, _root, _objects)?.Select(node => Header.Of(node).Id) ?? []];

    /// <summary>Call it after the read, which makes the objects that the carried members share.</summary>
    private CarriedLinks LinksOfCarried() =>
        new(_root, Report.Carried.Select(member => member.Value), _objects, read =>
            _shapes.Of(read) is ObjectShape && IsDerived(read.GetType()) ? _names.NameOf(read.GetType()) : null
        );

    private static bool IsDerived(Type type) =>
        type.BaseType != typeof(object) || type.GetInterfaces().Any(each => each.Namespace?.Split('.')[0] is not "System");
}
