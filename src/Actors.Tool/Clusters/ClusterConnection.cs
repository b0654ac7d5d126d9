using Actors.Operations;

namespace Actors.Tool;

/// <summary>The registers of a cluster through any of its nodes.</summary>
internal sealed class ClusterConnection : IRegisterConnection
{
    private static readonly TimeSpan AttemptMax = TimeSpan.FromSeconds(3);

    private readonly IClusterAccess _cluster;

    private ClusterConnection(IClusterAccess cluster, IRegisters registers) => (_cluster, Registers) = (cluster, registers);

    public IRegisters Registers { get; }

    /// <param name="cluster">The cluster. It is disposed of with the connection.</param>
    /// <param name="timeout">How long a call may take.</param>
    /// <param name="cancellationToken">Ends the search for nodes.</param>
    /// <exception cref="UnreachableException">No node answers.</exception>
    public static async Task<ClusterConnection> ConnectAsync(
        IClusterAccess cluster,
        TimeSpan timeout,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        // It tells the other nodes: any of them can answer a call.
        await cluster.AskAsync(node => node.GetStatusAsync(cancellationToken), cancellationToken);
        var nodes = await cluster.FindAsync(cancellationToken);
        var registers = nodes.Select(node => new HttpRegisters(node.Http, timeout, time)).ToList();
        return new ClusterConnection(cluster, new FailoverRegisters(registers, timeout, AttemptMax, time));
    }

    public async Task<string> ProblemAsync(CancellationToken cancellationToken) =>
        string.Join(
            ' ',
            from node in (await _cluster.AskAsync(node => node.GetStatusAsync(cancellationToken), cancellationToken)).Nodes
            where node.Problem is not null
            select $"{node.Name}: {node.Cause}"
        );

    public ValueTask DisposeAsync()
    {
        _cluster.Dispose();
        return ValueTask.CompletedTask;
    }
}
