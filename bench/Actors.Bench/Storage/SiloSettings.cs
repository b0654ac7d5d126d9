using Actors.Bench.Places;

namespace Actors.Bench.Storage;

/// <summary>The argument of a <see cref="SiloProcess"/>.</summary>
/// <param name="Node">Which silo, from 0: three nodes, and then three guests.</param>
/// <param name="Directory">Its data.</param>
/// <param name="HasRedis">Whether it also has the storage of <see cref="RedisServer"/>.</param>
/// <param name="Postgres">The storages of <see cref="PostgresServers"/> that it also has.</param>
/// <param name="IsPlaced">Whether the silos are in the places of a <see cref="DelayedNetwork"/>.</param>
/// <param name="Sweeps">Whether it sweeps as often as by default, or only after a start.</param>
internal sealed record SiloSettings(int Node, string Directory, bool HasRedis, IReadOnlyList<string> Postgres, bool IsPlaced, bool Sweeps)
{
    public const int Count = 3;

    private const int BasePort = 7600,
        PortsPerSilo = 10;

    /// <summary>Those of <see cref="SiloFeeds"/> that it has.</summary>
    public IReadOnlyList<string> Feeds { get; init; } = [];

    /// <summary>Whether it runs without Actors.</summary>
    public bool IsPlain { get; init; }

    /// <summary>Whether it has the runtime settings of .NET, instead of those of <c>actors-node</c>.</summary>
    public bool HasDefaultRuntime { get; init; }

    /// <summary>Whether it has the storage of <see cref="ValkeyServers"/>.</summary>
    public bool HasValkey { get; init; }

    public bool HasTransactions { get; init; }

    /// <summary>Whether it also has the storage of <see cref="SiloWork"/>.</summary>
    public bool HasWork { get; init; }

    /// <summary>Whether only <see cref="SiloRepairs"/> starts repairs.</summary>
    public bool RepairsOnOrder { get; init; }

    /// <summary>Whether it is a fourth node, which waits to be added.</summary>
    public bool Joins { get; init; }

    /// <summary>The storage that <c>--overload</c> measures; null in other runs.</summary>
    public string? Overloaded { get; init; }

    public bool IsGuest => Node >= Count && !Joins;

    public static int PortOf(int node) => BasePort + (node * PortsPerSilo);

    /// <summary>The address of a silo that is in no network of its own.</summary>
    public static string LoopbackOf(int node) => $"127.0.0.1:{PortOf(node)}";

    /// <summary>Where a silo takes orders. A file reaches into other networks, and the path of a socket must be short.</summary>
    /// <param name="node">The silo.</param>
    /// <param name="temp">Its directory for temporary files; null for that of this process.</param>
    public static string SocketOf(int node, string? temp = null) =>
        Path.Combine(temp ?? Path.GetTempPath(), $"actors-bench-{PortOf(node)}");

    public string AddressOf(int node) => IsPlaced ? $"{DelayedNetwork.Addresses[node]}:{PortOf(node)}" : LoopbackOf(node);
}
