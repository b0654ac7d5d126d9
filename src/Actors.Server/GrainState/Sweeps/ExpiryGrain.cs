using Actors.Server.Grains;
using Actors.Server.Node;
using Orleans.Concurrency;
using Orleans.GrainDirectory;
using Orleans.Placement;

namespace Actors.Server.Sweeps;

/// <summary>What silos ask each other so that states expire. The string key is the silo's name; it may be a guest.</summary>
[Alias("actors.expiry")]
internal interface IExpiryGrain : IGrainWithStringKey
{
    /// <summary>The silo's time, and the number of nodes in the cluster; 0 if the silo is none of them.</summary>
    [Alias("time")]
    Task<(DateTimeOffset Now, int Nodes)> ReadClockAsync();
}

/// <summary>Reads the clock by which states expire, and schedules of guests are due. A test cannot set that of the whole silo:
/// Orleans would declare silos dead.</summary>
internal delegate DateTimeOffset TimeOfDay();

/// <inheritdoc cref="IExpiryGrain"/>
[NodePlacement, GrainDirectory(NoGrainDirectory.Name), Immovable, Reentrant, GrainType("actors.expiry")]
internal sealed class ExpiryGrain(RegisterHost node, TimeOfDay now) : PinnedGrain(node), IExpiryGrain
{
    public Task<(DateTimeOffset Now, int Nodes)> ReadClockAsync() =>
        Task.FromResult((now(), RegisterHost.Nodes is var nodes && nodes.Contains(RegisterHost.Name) ? nodes.Count : 0));
}
