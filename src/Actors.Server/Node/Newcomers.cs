using Actors.ClusterClient.Direct;
using Actors.Infrastructure;
using Actors.Operations;
using Actors.Protocol.Node.Identity;

namespace Actors.Server.Node;

/// <summary>The nodes that wait until the cluster adds them. Such a node is not ready, so it holds up rolling updates.</summary>
/// <param name="isNode">Whether the cluster has a node of this name.</param>
/// <param name="time">The clock.</param>
internal sealed class Newcomers(Func<string, bool> isNode, TimeProvider time) : IProblemSource
{
    /// <summary>Until then, the wait is a notice: an operator or a job is about to add the node.</summary>
    public static readonly TimeSpan LateAfter = TimeSpan.FromMinutes(2);

    /// <summary>A waiting node asks several times a second, or once in each timeout while another node is silent.</summary>
    public static readonly TimeSpan GoneAfter = TimeSpan.FromSeconds(30);

    private const int CountMax = 64;

    private readonly Dictionary<string, Waiting> _waiting = [];

    /// <summary>Records a request of a waiting node. Ignores an invalid name or address.</summary>
    public void Note(string node, string address)
    {
        if (ClusterLayout.ProblemOf(node) is not null || !NodeAddress.TryParse(address, out var parsed))
            return;
        lock (_waiting)
        {
            Forget();
            var since = _waiting.GetValueOrDefault(node)?.Since;
            if (since is not null || _waiting.Count < CountMax)
                _waiting[node] = new(parsed, since ?? time.GetUtcNow(), time.GetTimestamp());
        }
    }

    public Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken)
    {
        lock (_waiting)
        {
            Forget();
            return Task.FromResult<IReadOnlyList<Finding>>([.. _waiting.Select(each => FindingOf(each.Key, each.Value))]);
        }
    }

    private Finding FindingOf(string node, Waiting waiting) =>
        new(
            time.GetUtcNow() - waiting.Since < LateAfter ? ProblemNames.NodeJoining : ProblemNames.NodeNotAdded,
            node,
            "The node runs, and waits until the cluster adds it. Until then it is not ready, which holds up a rolling update.",
            "With the Helm chart, read the log of the job that adds the node. Otherwise stop the node, or run: "
                + $"actors add {node}={ShellText.Quote($"{waiting.Address}")}",
            waiting.Since
        );

    private void Forget()
    {
        foreach (var (node, waiting) in _waiting)
            if (time.GetElapsedTime(waiting.AskedAt) >= GoneAfter || isNode(node))
                _waiting.Remove(node);
    }

    private sealed record Waiting(NodeAddress Address, DateTimeOffset Since, long AskedAt);
}
