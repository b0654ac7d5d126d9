using Actors.Protocol.Register;
using Actors.Server.Node;
using Orleans.Concurrency;
using Orleans.GrainDirectory;
using Orleans.Placement;

namespace Actors.Server.Grains;

/// <summary>The proposer of a node, for callers that need this particular node.</summary>
[NodePlacement, GrainDirectory(NoGrainDirectory.Name), Immovable, KeepAlive, Reentrant]
internal sealed class ProposerGrain(RegisterHost node) : PinnedGrain(node), IProposerGrain
{
    public Task<Outcome> ProposeAsync(string key, Proposal proposal) => RegisterHost.ProposeAsync(new RegisterKey(key), proposal);

    public Task<Outcome> ReadAsync(string key) => RegisterHost.ReadAsync(new RegisterKey(key));

    public Task<long> GetIncarnationAsync() => Task.FromResult(RegisterHost.Node.Incarnation);
}
