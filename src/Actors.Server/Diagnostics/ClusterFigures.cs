using Actors.Server.Calls;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Actors.Server.Transport;
using Microsoft.Extensions.Options;

namespace Actors.Server.Diagnostics;

/// <summary>Asks every node for its figures.</summary>
internal sealed class ClusterFigures(
    IGrainFactory grains,
    RegisterHost silo,
    LiveNodes nodes,
    IClusterManifestProvider manifests,
    IOptions<WriteOnceOptions> options,
    [OwnClock] TimeProvider time
) : IClusterFigures
{
    public IReadOnlyList<string> Guests => nodes.GuestsIn(manifests.Current);

    public async Task<IReadOnlyList<NodeReport>> AskAsync(CancellationToken cancellationToken = default) =>
        [
            .. from reply in await NodeCalls.AskAllAsync(Nodes, AskAsync, options.Value.MessageTimeout, time, cancellationToken)
            select reply.Failure is { } failure
                ? new NodeReport(reply.Node, $"Node {reply.Node} does not answer ({NodeCalls.CauseOf(failure)}).", null)
                : new NodeReport(reply.Node, reply.Value!.NotVotingReason, reply.Value),
        ];

    /// <summary>A guest knows those that it is configured with.</summary>
    private IEnumerable<string> Nodes => silo.IsRunning ? silo.Node.Layout.Nodes : options.Value.Nodes;

    private Task<NodeFigures> AskAsync(string node, CancellationToken _)
    {
        nodes.Require(node);
        return grains.GetGrain<INodeFiguresGrain>(node).FiguresAsync();
    }
}
