using Actors.Protocol.Node;
using Actors.Runtime;

namespace Actors.Server.Tests;

/// <summary>A way to the other nodes on which something happens before a batch is sent to a node.</summary>
internal sealed class Detour(IAcceptorTransport way, Func<string, AcceptorRequest, Task> before) : IAcceptorTransport
{
    public async Task<AcceptorAnswer> SendAsync(string node, AcceptorRequest request, CancellationToken cancellationToken)
    {
        await before(node, request).WaitAsync(cancellationToken);
        return await way.SendAsync(node, request, cancellationToken);
    }
}
