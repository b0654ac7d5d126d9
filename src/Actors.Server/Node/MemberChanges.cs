using Actors.ClusterClient.Direct;
using Actors.Infrastructure;
using Actors.Protocol.Node.Identity;
using Actors.Server.Changes;
using Actors.Server.Clustering;
using Actors.Server.Clustering.Hosting;
using Actors.Server.Transport;

namespace Actors.Server.Node;

/// <summary>Replaces, adds and removes nodes, and sets their zones and the number of acceptors, at an operator's request.</summary>
internal sealed class MemberChanges(
    WriteOnceClusteringOptions options,
    KnownCluster cluster,
    MembershipStore store,
    MembershipPaxos paxos,
    NodeReporter reporter
)
{
    /// <inheritdoc cref="IClusterOperator.ReplaceAsync"/>
    public Task<string?> ReplaceAsync(string node, bool othersMayBeDown = false, CancellationToken cancellationToken = default) =>
        ChangeAsync(change => change.ReplaceAsync(node, null, cancellationToken), othersMayBeDown, cancellationToken);

    /// <inheritdoc cref="IClusterOperator.ReplaceAtAsync"/>
    public async Task<string?> ReplaceAtAsync(
        string node,
        string address,
        bool othersMayBeDown = false,
        CancellationToken cancellationToken = default
    )
    {
        if (!NodeAddress.TryParse(address, out var parsed))
            return $"'{address}' is not host:port.";
        var transport = options.ToTransport(parsed);
        var found = await cluster.Peers.DescribeAsync(node, transport, cancellationToken);
        return await ChangeAsync(
            change => change.ReplaceAsync(node, transport, cancellationToken),
            othersMayBeDown,
            cancellationToken,
            found
        );
    }

    /// <inheritdoc cref="IClusterOperator.AddAsync"/>
    public async Task<string?> AddAsync(
        string node,
        string address,
        bool othersMayBeDown = false,
        CancellationToken cancellationToken = default
    )
    {
        if (ClusterLayout.ProblemOf(node) is { } problem)
            return problem;
        if (!NodeAddress.TryParse(address, out var parsed))
            return $"'{address}' is not host:port.";
        var transport = options.ToTransport(parsed);
        var newcomer = await cluster.Peers.DescribeAsync(node, transport, cancellationToken);
        return await ChangeAsync(
            change => change.AddAsync(node, transport, newcomer, cancellationToken),
            othersMayBeDown,
            cancellationToken
        );
    }

    /// <inheritdoc cref="IClusterOperator.RemoveAsync"/>
    public Task<string?> RemoveAsync(string node, bool othersMayBeDown = false, CancellationToken cancellationToken = default) =>
        ChangeAsync(change => change.RemoveAsync(node, cancellationToken), othersMayBeDown, cancellationToken);

    /// <inheritdoc cref="IClusterOperator.SetAcceptorsAsync"/>
    public Task<string?> SetAcceptorsAsync(int acceptors, bool othersMayBeDown = false, CancellationToken cancellationToken = default) =>
        ChangeAsync(change => change.SetAcceptorsAsync(acceptors, cancellationToken), othersMayBeDown, cancellationToken);

    /// <inheritdoc cref="IClusterOperator.SetZonesAsync"/>
    public Task<string?> SetZonesAsync(IReadOnlyDictionary<string, string>? zones = null, CancellationToken cancellationToken = default) =>
        store.AreOthersRunning
            ? ChangeAsync(change => change.SetZonesAsync(zones, cancellationToken), othersMayBeDown: false, cancellationToken)
            : throw new InvalidOperationException("This node is starting or stopping. Retry, or ask another node.").Expected();

    /// <summary>Retries if an automatic change of the format has taken the epoch that the change was meant for.</summary>
    private async Task<string?> ChangeAsync(
        Func<NodeChange, Task<string?>> change,
        bool othersMayBeDown,
        CancellationToken cancellationToken,
        NodeDescription? elsewhere = null
    )
    {
        while (true)
        {
            var format = cluster.Configuration.Format;
            var refusal = await change(await BeginChangeAsync(othersMayBeDown, elsewhere, cancellationToken));
            if (refusal is null || cluster.Configuration.Format == format)
                return refusal;
        }
    }

    private async Task<NodeChange> BeginChangeAsync(
        bool othersMayBeDown,
        NodeDescription? elsewhere,
        CancellationToken cancellationToken
    ) =>
        new(
            cluster.Reconfiguration,
            paxos.Identity,
            cluster.Members,
            [
                .. (await reporter.DescribeAllAsync(cancellationToken)).Where(node => node.Node != elsewhere?.Node),
                .. elsewhere is null ? [] : new[] { elsewhere },
            ],
            othersMayBeDown,
            cluster.CommandOf("status"),
            cluster.Peers
        );
}
