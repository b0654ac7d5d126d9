using Actors.Operations;
using Actors.Server.Clustering;
using Microsoft.AspNetCore.Http;

namespace Actors.Server.Operator;

/// <summary>Changes of the nodes and backups, as operators ask for them over HTTP: on the port of each node, and on that of the demo
/// server. All calls throw <see cref="OperatorException"/> if the cluster refuses.</summary>
/// <param name="find">Finds a node that runs; throws <see cref="ClusteringException"/> if there is none.</param>
internal sealed class OperatorCalls(Func<NodeOperator> find)
{
    /// <inheritdoc cref="IClusterOperator.ReplaceAtAsync"/>
    public Task ReplaceAsync(string node, string? address, bool othersMayBeDown, CancellationToken cancellationToken)
    {
        const string title = "The node is not replaced";
        return ChangeAsync(title, OperatorProblems.NotReplaceable, async cluster =>
        {
            var names = await cluster.FindNamesAsync(cancellationToken);
            return names.Contains(node)
                ? address is null
                    ? await cluster.ReplaceAsync(node, othersMayBeDown, cancellationToken)
                    : await cluster.ReplaceAtAsync(node, address, othersMayBeDown, cancellationToken)
                : throw new OperatorException(
                    StatusCodes.Status404NotFound,
                    OperatorProblems.NodeNotFound,
                    title,
                    $"The nodes are {string.Join(", ", names)}."
                );
        });
    }

    /// <inheritdoc cref="IClusterOperator.AddAsync"/>
    public Task AddAsync(string node, string address, bool othersMayBeDown, CancellationToken cancellationToken) =>
        ChangeAsync("The node is not added", OperatorProblems.NotChangeable, cluster =>
            cluster.AddAsync(node, address, othersMayBeDown, cancellationToken)
        );

    /// <inheritdoc cref="IClusterOperator.RemoveAsync"/>
    public Task RemoveAsync(string node, bool othersMayBeDown, CancellationToken cancellationToken) =>
        ChangeAsync("The node is not removed", OperatorProblems.NotChangeable, cluster =>
            cluster.RemoveAsync(node, othersMayBeDown, cancellationToken)
        );

    /// <inheritdoc cref="IClusterOperator.SetAcceptorsAsync"/>
    public Task SetAcceptorsAsync(int acceptors, bool othersMayBeDown, CancellationToken cancellationToken) =>
        ChangeAsync("The number of acceptors does not change", OperatorProblems.NotChangeable, cluster =>
            cluster.SetAcceptorsAsync(acceptors, othersMayBeDown, cancellationToken)
        );

    /// <inheritdoc cref="IBackupNode.BeginBackupAsync"/>
    public Task<BackupHeader> BeginBackupAsync(CancellationToken cancellationToken) =>
        BackUpAsync(node => node.BeginBackupAsync(cancellationToken));

    /// <inheritdoc cref="IBackupNode.ReadBackupAsync"/>
    public async Task<byte[]> ReadBackupAsync(Guid backup, string? after, CancellationToken cancellationToken) =>
        await BackUpAsync(node => node.ReadBackupAsync(backup, after, cancellationToken))
        ?? throw NoBackup(
            StatusCodes.Status404NotFound,
            OperatorProblems.NotFound,
            "This node does not keep that backup. Begin a new one."
        );

    /// <inheritdoc cref="IBackupNode.EndBackupAsync"/>
    public Task EndBackupAsync(Guid backup, CancellationToken cancellationToken) =>
        BackUpAsync(node => node.EndBackupAsync(backup, cancellationToken));

    /// <inheritdoc cref="IBackupNode.BeginRestoreAsync"/>
    public Task<BegunRestore> BeginRestoreAsync(Guid backup, int format, CancellationToken cancellationToken) =>
        BackUpAsync(node => node.BeginRestoreAsync(backup, format, cancellationToken));

    /// <inheritdoc cref="IBackupNode.RestoreAsync"/>
    public Task RestoreAsync(Guid restore, ReadOnlyMemory<byte> page, CancellationToken cancellationToken) =>
        BackUpAsync(node => node.RestoreAsync(restore, page, cancellationToken));

    /// <inheritdoc cref="IBackupNode.EndRestoreAsync"/>
    public Task EndRestoreAsync(Guid restore, CancellationToken cancellationToken) =>
        BackUpAsync(node => node.EndRestoreAsync(restore, cancellationToken));

    /// <param name="title">What is not done if the cluster refuses.</param>
    /// <param name="type">The type of that problem.</param>
    /// <param name="change">Does it; returns why not.</param>
    private async Task ChangeAsync(string title, string type, Func<NodeOperator, Task<string?>> change)
    {
        string? refusal;
        try
        {
            refusal = await change(find());
        }
        // The node may be starting or stopping.
        catch (Exception exception) when (exception is ClusteringException or InvalidOperationException)
        {
            throw new OperatorException(StatusCodes.Status503ServiceUnavailable, OperatorProblems.NoQuorum, title, exception.Message);
        }
        if (refusal is not null)
            throw new OperatorException(StatusCodes.Status409Conflict, type, title, refusal);
    }

    private async Task BackUpAsync(Func<IBackupNode, Task> call) =>
        await BackUpAsync(async node =>
        {
            await call(node);
            return true;
        });

    private async Task<T> BackUpAsync<T>(Func<IBackupNode, Task<T>> call)
    {
        try
        {
            return await call(find());
        }
        catch (Exception exception) when (exception is ClusteringException or BackupException)
        {
            throw NoBackup(StatusCodes.Status503ServiceUnavailable, OperatorProblems.NoBackup, exception.Message);
        }
        catch (InvalidDataException exception)
        {
            throw NoBackup(StatusCodes.Status400BadRequest, OperatorProblems.MalformedRequest, exception.Message);
        }
    }

    private static OperatorException NoBackup(int status, string type, string reason) => new(status, type, "There is no backup", reason);
}
