using Actors.Protocol.Node.Identity;
using Actors.Server.Background;
using Actors.Server.Membership;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Changes;

/// <summary>Finds out on a removed node when the others no longer need its stores: once the configuration without it is settled.</summary>
/// <param name="node">This node.</param>
/// <param name="identity">The cluster, once the node has found it.</param>
/// <param name="reconfiguration">The configuration that this node is in.</param>
/// <param name="logger">Tells the operator.</param>
internal sealed partial class Removal(
    string node,
    Func<ClusterIdentity> identity,
    Reconfiguration reconfiguration,
    ILogger logger,
    TimeProvider time
)
{
    private const string Done =
        "The cluster has removed this node, and the other nodes have copied its data. Stop it: its data directory may be deleted.";

    private volatile bool _isDone;

    private bool IsRemoved => IsRemovedIn(reconfiguration.Present);

    /// <summary>What an operator should know; null unless the node is removed.</summary>
    /// <param name="statusCommand">The command that shows the cluster.</param>
    public string? Describe(Func<string> statusCommand) =>
        !IsRemoved ? null
        : _isDone ? Done
        : $"The cluster has removed this node, and the other nodes may still need what it holds. Keep its data directory until "
            + $"the status says that it may be deleted: {statusCommand()}";

    /// <param name="registers">The registers of the clustering.</param>
    /// <param name="hasRegisters">Whether the node has a store for the application's registers.</param>
    public async Task RunAsync(RetryingRegisters registers, bool hasRegisters, CancellationToken stopping)
    {
        // The signal first: the stores may move at any moment.
        while (reconfiguration.Moved is var moved && !IsRemoved)
            await moved.WaitAsync(stopping);
        var failures = new Failures(time, failure => LogUnknown(node, failure.Reason), logger);
        await new Runner(time, stopping).RunAsync(new("removal", failures, token => LookAsync(registers, hasRegisters, token)));
    }

    private bool IsRemovedIn(ClusterConfiguration configuration) => configuration.Members?.Nodes.ContainsKey(node) == false;

    /// <summary>The conditions are those under which the other nodes delete registers: see <see cref="Cleaner"/>.</summary>
    private async Task<PassResult> LookAsync(RetryingRegisters registers, bool hasRegisters, CancellationToken cancellationToken)
    {
        var (present, first) = (reconfiguration.Present, identity());
        var proofs = present.ProofsOf(present.HeirsOf(first.ToLayout())).Select(proof => registers.ReadAsync(proof.Key, cancellationToken));
        if (!IsRemovedIn(present) || (await Task.WhenAll(proofs)).Contains(null))
            return new PassResult.Interrupted();
        var history = new StoreHistory(present, first.Nodes);
        if (hasRegisters && await history.AskAsync(static known => known.NodesWithout(), registers, cancellationToken) is [_, ..])
            return new PassResult.Interrupted();
        _isDone = true;
        LogDone(node);
        return new PassResult.Finished();
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Node {Node}: " + Done)]
    private partial void LogDone(string node);

    [LoggerMessage(Level = LogLevel.Debug, Message = "Node {Node} does not know whether the other nodes have copied its data: {Reason}")]
    private partial void LogUnknown(string node, string reason);
}
