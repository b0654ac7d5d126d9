namespace Actors.Silo.Tests;

/// <summary>The contracts at the demo server.</summary>
public static class AtSilo
{
    [Collection(SharedSiloCollection.Name)]
    public sealed class Registers(SharedSilo silo) : RegisterContract(Door.At(silo.Url));

    [Collection(SharedSiloCollection.Name)]
    public sealed class Keys(SharedSilo silo) : KeyContract(Door.At(silo.Url));

    [Collection(SharedSiloCollection.Name)]
    public sealed class Items(SharedSilo silo) : ItemContract(Door.At(silo.Url));

    [Collection(SharedSiloCollection.Name)]
    public sealed class Maps(SharedSilo silo) : MapContract(Door.At(silo.Url));

    [Collection(SharedSiloCollection.Name)]
    public sealed class Locks(SharedSilo silo) : LockContract(Door.At(silo.Url));

    [Collection(SharedSiloCollection.Name)]
    public sealed class Nodes(SharedSilo silo) : ClusterContract(Door.At(silo.Url));
}

/// <summary>The contracts at the operator port of a node, which only shows locks.</summary>
public static class AtOperatorPort
{
    [Collection(SharedSiloCollection.Name)]
    public sealed class Registers(SharedSilo silo) : RegisterContract(Door.OperatorPortOf(silo));

    [Collection(SharedSiloCollection.Name)]
    public sealed class Keys(SharedSilo silo) : KeyContract(Door.OperatorPortOf(silo));

    [Collection(SharedSiloCollection.Name)]
    public sealed class Items(SharedSilo silo) : ItemContract(Door.OperatorPortOf(silo));

    [Collection(SharedSiloCollection.Name)]
    public sealed class Maps(SharedSilo silo) : MapContract(Door.OperatorPortOf(silo));

    [Collection(SharedSiloCollection.Name)]
    public sealed class Nodes(SharedSilo silo) : ClusterContract(Door.OperatorPortOf(silo));
}

/// <summary>The contracts at an application that maps the API.</summary>
public static class AtApplication
{
    [Collection(MappedApi.Name)]
    public sealed class Registers(MappedApi api) : RegisterContract(Door.At(api.Url));

    [Collection(MappedApi.Name)]
    public sealed class Keys(MappedApi api) : KeyContract(Door.At(api.Url));

    [Collection(MappedApi.Name)]
    public sealed class Items(MappedApi api) : ItemContract(Door.At(api.Url));

    [Collection(MappedApi.Name)]
    public sealed class Maps(MappedApi api) : MapContract(Door.At(api.Url));

    [Collection(MappedApi.Name)]
    public sealed class Locks(MappedApi api) : LockContract(Door.At(api.Url));

    [Collection(MappedApi.Name)]
    public sealed class Nodes : ClusterContract
    {
        public Nodes(MappedApi api)
            : base(Door.At(api.Url)) => Assert.SkipUnless(api.HasNodes, $"Registers in memory have no nodes: set {MappedApi.Variable}.");
    }
}
