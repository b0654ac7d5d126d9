using Actors.Bench.Load;

namespace Actors.Bench.Systems;

/// <summary>Servers that agree on something, and their client.</summary>
internal interface IMeasuredSystem : IServers
{
    /// <summary>The loads that its clients can make.</summary>
    IReadOnlyCollection<Workload> Workloads { get; }

    /// <summary>Whether its servers compile their code while they run, and so need a long warm-up.</summary>
    bool Compiles => true;

    /// <summary>The version of the measured server.</summary>
    /// <exception cref="BenchException">It is not installed, or not built.</exception>
    Task<string> VersionAsync(CancellationToken cancellationToken);

    /// <summary>A client connected to all three servers. Before it returns, all of them have answered it.</summary>
    Task<IMeasuredClient> ConnectAsync(CancellationToken cancellationToken);

    /// <summary>Which server to kill: the leader of a system that has one.</summary>
    /// <param name="round">The round of the run; a system without a leader takes its servers in turn.</param>
    /// <param name="cancellationToken">Gives up.</param>
    /// <returns>An index into <see cref="IServers.Servers"/>.</returns>
    Task<int> PickVictimAsync(int round, CancellationToken cancellationToken);
}
