using Actors.Pages.Seats;
using Actors.Protocol.Register;

namespace Actors.Silo.Nodes;

/// <summary>The nodes of this process, for callers that need a particular node.</summary>
internal sealed class LocalSeats(LocalNodes nodes, LocalStatus status) : INodeChooser
{
    private readonly Dictionary<string, LocalNode> _nodes = nodes.All.ToDictionary(node => node.Name);

    public IReadOnlyList<string> Nodes { get; } = [.. nodes.All.Select(node => node.Name)];

    public bool IsRunning(string node) => _nodes[node].Services is not null;

    public async Task<T> AskAsync<T>(string node, Func<NodeAccess, CancellationToken, Task<T>> call, CancellationToken cancellationToken)
    {
        if (_nodes[node].Services is not { } running)
            throw new NoQuorumException($"Node {node} does not run.");
        using var either = CancellationTokenSource.CreateLinkedTokenSource(running.Stopping, cancellationToken);
        try
        {
            return await call(new NodeAccess(running.Grains, running.Registers), either.Token);
        }
        catch (Exception exception) when (!cancellationToken.IsCancellationRequested && running.HasStopped(exception))
        {
            throw new UnknownOutcomeException($"Node {node} stopped during the call.", "The call may still take effect.", exception);
        }
    }

    public IReadOnlyList<string> AcceptorsOf(RegisterKey key)
    {
        var layout = status.Layout;
        return [.. layout.AcceptorsOf(key).Order().Select(acceptor => layout.Nodes[acceptor])];
    }
}
