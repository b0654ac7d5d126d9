using Actors.Protocol.Register;
using Actors.Server.Calls;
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
                .Select(async name =>
                    await host.Node.Inquiries.InspectAsync(name, key, cancellationToken) is { } state
                        ? new AcceptorView(name, state)
                        : new(name, null) { Reason = host.Node.WhySilent(name) }
                )
        );

    public async Task<IReadOnlyList<NodeView>> GetNodesAsync(CancellationToken cancellationToken = default) =>
        [
            .. from reply in await NodeCalls.AskAllAsync(
                host.Node.Layout.Nodes,
                AskAsync,
                options.Value.MessageTimeout,
                time,
                cancellationToken
            )
            select reply.Value ?? new NodeView(reply.Node, Answers: false, reply.Problem, null, null),
        ];

    private Task<NodeView> AskAsync(string name, CancellationToken _)
    {
        nodes.Require(name);
        return grains.GetGrain<IAcceptorBatchGrain>(name).DescribeAsync();
    }
}
