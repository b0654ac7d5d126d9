using Actors.Runtime.Tracing;

namespace Actors.Server.Transport;

/// <summary>Applies the cuts of a demonstration to the calls that carry values past a node's proposer.</summary>
internal static class CutLinks
{
    /// <exception cref="TimeoutException">The messages between the two nodes are lost.</exception>
    public static void RequireLink(this INodeObserver observer, string node, string other)
    {
        if (observer.IsCut(node, other))
            throw new TimeoutException($"The link between '{node}' and '{other}' is cut off.");
    }
}
