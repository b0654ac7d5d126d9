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
        await Task.WhenAll(Nodes.Select(node => AskAsync(node, cancellationToken)));

    /// <summary>A guest knows those that it is configured with.</summary>
    private IEnumerable<string> Nodes => silo.IsRunning ? silo.Node.Layout.Nodes : options.Value.Nodes;

    private async Task<NodeReport> AskAsync(string node, CancellationToken cancellationToken)
    {
        try
        {
            nodes.Require(node);
            var figures = await grains
                .GetGrain<INodeFiguresGrain>(node)
                .FiguresAsync()
                .WaitAsync(options.Value.MessageTimeout, time, cancellationToken);
            return new NodeReport(node, figures.NotVotingReason, figures);
        }
        catch (Exception exception) when (!cancellationToken.IsCancellationRequested)
        {
            return new NodeReport(node, LiveNodes.ReasonOf(node, exception), null);
        }
    }
}
