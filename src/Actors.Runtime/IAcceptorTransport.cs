using Actors.Protocol.Node;

namespace Actors.Runtime;

/// <summary>Carries requests to the acceptors of other nodes.</summary>
internal interface IAcceptorTransport
{
    /// <summary>
    /// Completes with the answer, whose replies are in the order of the messages: see <see cref="AcceptorAnswer.Replies"/>. Any exception
    /// is a missing vote: the node may have processed the request or not. The caller has its own deadline and may stop waiting at any time.
    /// It may go on in a thread that also works for others, and must not block there.
    /// </summary>
    Task<AcceptorAnswer> SendAsync(string node, AcceptorRequest request, CancellationToken cancellationToken);
}
