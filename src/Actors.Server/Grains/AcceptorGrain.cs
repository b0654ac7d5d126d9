using Actors.Protocol.Register;
using Actors.Server.Node;
using Actors.Server.Transport;
using Actors.Server.Upgrades;
using Orleans.Concurrency;
using Orleans.GrainDirectory;
using Orleans.Placement;

namespace Actors.Server.Grains;

/// <summary>The acceptors of a node, for other nodes and for inspection.</summary>
[NodePlacement, GrainDirectory(NoGrainDirectory.Name), Immovable, KeepAlive, Reentrant, FirstFormat]
internal sealed class AcceptorGrain(RegisterHost node, AcceptorEndpoint endpoint) : PinnedGrain(node), IAcceptorGrain, IAcceptorBatchGrain
{
    public Task<byte[]> ProcessAsync(byte[] batch) => endpoint.ProcessAsync(batch);

    public Task<Proposal?> WaitAsync(string key) => RegisterHost.LongPollAsync(new RegisterKey(key), CancellationToken.None);

    public Task<(byte[] Page, bool Inherits)> ReadRangeAsync(byte[] request, long epoch, long layout) =>
        endpoint.ReadRangeAsync(request, epoch, layout);

    public Task<NodeView> DescribeAsync() => Task.FromResult(endpoint.Describe());

    public Task<AcceptorState> InspectAsync(string key) => RegisterHost.Node.HoldsAsync(new RegisterKey(key));
}
