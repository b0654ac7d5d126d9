using Actors.Protocol.Register;
using Actors.Server.Hosting;
using Actors.Server.Transport;
using Microsoft.Extensions.Options;

namespace Actors.Server.Node;

/// <summary>Inspects the acceptors and the nodes of the cluster from a node, on the path that decisions take.</summary>
internal sealed class NodeInspector(
    RegisterHost host,
    IGrainFactory grains,
    LiveNodes nodes,
    IOptions<WriteOnceOptions> options,
    [OwnClock] TimeProvider time
) : IClusterInspector
{
    public async Task<IReadOnlyList<AcceptorView>> GetAcceptorsAsync(RegisterKey key, CancellationToken cancellationToken = default) =>
        await Task.WhenAll(
            host.AcceptorsOf(key)
                .Select(async name => new AcceptorView(name, await host.Node.Inquiries.InspectAsync(name, key, cancellationToken)))
        );

    public async Task<IReadOnlyList<NodeView>> GetNodesAsync(CancellationToken cancellationToken = default) =>
        await Task.WhenAll(host.Node.Layout.Nodes.Select(name => DescribeAsync(name, cancellationToken)));

    private async Task<NodeView> DescribeAsync(string name, CancellationToken cancellationToken)
    {
        try
        {
            nodes.Require(name);
            var described = grains.GetGrain<IAcceptorBatchGrain>(name).DescribeAsync();
            return await described.WaitAsync(options.Value.MessageTimeout, time, cancellationToken);
        }
        catch (Exception exception) when (!cancellationToken.IsCancellationRequested)
        {
            return new NodeView(name, Answers: false, LiveNodes.ReasonOf(name, exception), null, null);
        }
    }
}
