using Actors.Server.Grains;
using Actors.Server.Node;
using Orleans.Concurrency;
using Orleans.GrainDirectory;
using Orleans.Placement;

namespace Actors.Server.Diagnostics;

/// <summary>Shows the figures of one node. The string key is the node's name; the grain runs on that node and nowhere else.</summary>
[Alias("actors.node-observer")]
internal interface INodeFiguresGrain : IGrainWithStringKey
{
    /// <summary>What the node has counted since its start.</summary>
    [Alias("figures")]
    Task<NodeFigures> FiguresAsync();
}

/// <inheritdoc cref="INodeFiguresGrain"/>
[NodePlacement, GrainDirectory(NoGrainDirectory.Name), Immovable, Reentrant, GrainType("nodeobserver")]
internal sealed class NodeFiguresGrain(RegisterHost node, AdmissionCounts admission) : PinnedGrain(node), INodeFiguresGrain
{
    public Task<NodeFigures> FiguresAsync()
    {
        var counts = RegisterHost.Node.Metrics!.Counts;
        return Task.FromResult(
            new NodeFigures(
                counts.Uptime,
                RegisterHost.Node.NotVotingReason,
                counts.Suspected,
                counts.FastDecisions,
                counts.ClassicDecisions,
                counts.NoQuorum,
                counts.Unknown,
                [.. counts.Durations.Select(bucket => new DurationBucket(bucket.UpTo, bucket.Count))],
                counts.StoreWrites,
                counts.StoreWriteTime,
                counts.AcceptorBatches,
                counts.AcceptorMessages,
                counts.PeerBatches,
                counts.PeerMessages,
                counts.Decided,
                counts.StoreBytes,
                RegisterHost.Node.Layout.Quorums.Acceptors,
                RegisterHost.Inherits
            )
            {
                ProcessorTime = NodeFigures.OwnProcessorTime,
                Queued = admission.Admitted,
                QueuedMs = admission.WaitMs,
                Shed = admission.Shed,
            }
        );
    }
}
