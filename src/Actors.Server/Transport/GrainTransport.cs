using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Runtime;
using Actors.Server.Calls;
using Orleans.Runtime.Messaging;

namespace Actors.Server.Transport;

/// <summary>Carries requests to the acceptors of other nodes by grain calls.</summary>
/// <param name="grains">Makes the grains.</param>
/// <param name="nodes">The nodes that are in the cluster.</param>
/// <param name="layout">The present layout of this node.</param>
/// <param name="time">The clock.</param>
internal sealed class GrainTransport(IGrainFactory grains, LiveNodes nodes, Func<ClusterLayout> layout, TimeProvider time)
    : IAcceptorTransport
{
    private readonly SilentPeers _silent = new(time);

    public async Task<AcceptorAnswer> SendAsync(string node, AcceptorRequest request, CancellationToken cancellationToken)
    {
        try
        {
            var batch = BatchCodec.Encode(request, layout());
            return BatchCodec.DecodeAnswer(await SendAsync(node, batch, cancellationToken).ConfigureAwait(false));
        }
        catch (OrleansException exception) when (NodeCalls.IsSilence(exception))
        {
            // The status and the errors of callers quote the message.
            throw new ConnectionFailedException($"{NodeCalls.CauseOf(exception)}.");
        }
    }

    /// <summary>Sends an encoded request, and returns the encoded answer.</summary>
    public Task<byte[]> SendAsync(string node, byte[] batch, CancellationToken cancellationToken)
    {
        nodes.Require(node);
        // The token is not passed on: cancelling would cost another message, and the node may process the batch anyway.
        return _silent.CallAsync(node, () => grains.GetGrain<IAcceptorBatchGrain>(node).ProcessAsync(batch), cancellationToken);
    }
}
