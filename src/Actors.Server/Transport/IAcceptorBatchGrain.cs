using Actors.Protocol.Register;

namespace Actors.Server.Transport;

/// <summary>Calls between nodes to each other's acceptors. The string key is the node's name.</summary>
[Alias("actors.acceptor")]
internal interface IAcceptorBatchGrain : IGrainWithStringKey
{
    /// <summary>Processes a batch of messages, and replies once all changes are durable.</summary>
    /// <param name="batch">A request in the wire format of the engine.</param>
    /// <returns>The answer, in the same format.</returns>
    [Alias("process")]
    Task<byte[]> ProcessAsync([Immutable] byte[] batch);

    /// <summary>The winner of a register as soon as this node knows it; null after some seconds without one. Then ask again.</summary>
    [Alias("wait")]
    Task<Proposal?> WaitAsync(string key);

    /// <summary>Reads one page of a list from this node's store: see <see cref="Protocol.Node.Listing.NodeRange"/>.</summary>
    /// <param name="request">In the form of <see cref="Protocol.Node.Listing.RangeCodec"/>.</param>
    /// <param name="epoch">The epoch of the caller.</param>
    /// <param name="layout">The fingerprint of its layout. A node with another one refuses.</param>
    [Alias("range")]
    Task<(byte[] Page, bool Inherits)> ReadRangeAsync([Immutable] byte[] request, long epoch, long layout);

    /// <inheritdoc cref="IAcceptorGrain.DescribeAsync"/>
    [Alias("describe")]
    Task<NodeView> DescribeAsync();
}
