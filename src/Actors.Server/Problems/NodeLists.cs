using Actors.ClusterClient.Direct;
using Actors.ClusterClient.Tls;
using Actors.Infrastructure;
using Actors.Operations;
using Actors.Server.Clustering.Hosting;
using Actors.Server.Membership;
using Actors.Server.Transport;
using Microsoft.Extensions.Options;

namespace Actors.Server.Problems;

/// <summary>Fetches the list of problems that a node shares with all its callers.</summary>
internal sealed class NodeLists(
    ISiloMembership membership,
    IOptions<WriteOnceClusteringOptions> options,
    ProblemTimeouts timeouts,
    [OwnClock] TimeProvider time,
    HostResolver resolver,
    OwnTls tls
) : IDisposable
{
    private readonly HttpMessageHandler _way = NodeClient.NewHandler(
        options.Value.ConnectTimeout,
        tls.Certificates,
        byName: false,
        resolver
    );

    /// <summary>The list of the node that all silos ask; null if no node has one.</summary>
    /// <param name="before">Nodes that do not vote there come last: one that is paused would delay each answer.</param>
    public Task<ProblemList?> FindAsync(ProblemList? before)
    {
        var silent =
            from problem in before?.Problems ?? []
            where problem.Name is ProblemNames.NodeNotVoting or ProblemNames.NodeUnreachable
            select problem.Subject;
        return FindAsync(
            membership.Addresses.Keys.OrderBy(silent.Contains).ThenBy(node => node, StringComparer.Ordinal),
            CancellationToken.None
        );
    }

    /// <summary>The list of the first of these nodes that has one; null if none has.</summary>
    public async Task<ProblemList?> FindAsync(IEnumerable<string> nodes, CancellationToken cancellationToken)
    {
        foreach (var name in nodes)
        {
            if (!membership.Addresses.TryGetValue(name, out var address))
                continue;
            using var node = OperatorClient.At($"{address}", _way, tls.Certificates is not null, Uri.EscapeDataString(membership.Name));
            using var late = new CancellationTokenSource(timeouts.OfCluster, time);
            using var either = CancellationTokenSource.CreateLinkedTokenSource(late.Token, cancellationToken);
            try
            {
                return await node.CallAsync(NodeOperations.Problems, new(), either.Token);
            }
            catch (Exception exception) when (exception is UnreachableException or RefusedException or OperationCanceledException)
            {
                // The node is down, or its silo does not run.
                cancellationToken.ThrowIfCancellationRequested();
            }
        }
        return null;
    }

    public void Dispose() => _way.Dispose();
}
