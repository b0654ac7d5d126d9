using Actors.Operations;
using Actors.Protocol.Node.Backups;

namespace Actors.Tool;

/// <summary>Has one node make a backup, or restore it, from begin to end: no other node can go on with it.</summary>
internal sealed class BackupRoute(IClusterAccess cluster) : IBackupNode
{
    private IBackupNode? _node;

    public async Task<BackupHeader> BeginBackupAsync(CancellationToken cancellationToken) =>
        await (_node = (await cluster.FindAsync(cancellationToken))[0]).BeginBackupAsync(cancellationToken);

    /// <summary>Any node can make a cut. The first may be down, removed or without its disk, so the others are asked too.</summary>
    public async Task<BegunCut> BeginCutAsync(CutRequest request, CancellationToken cancellationToken)
    {
        // The status tells the other nodes.
        if (request.Parent is null || (await cluster.FindAsync(cancellationToken)).Count == 1)
            await cluster.AskAsync(node => node.GetStatusAsync(cancellationToken), cancellationToken);
        try
        {
            return await cluster.AskAsync(node => (_node = node).BeginCutAsync(request, cancellationToken), cancellationToken);
        }
        catch (BackupException)
        {
            foreach (var node in (await cluster.FindAsync(cancellationToken)).Skip(1))
                try
                {
                    return await (_node = node).BeginCutAsync(request, cancellationToken);
                }
                catch (Exception exception) when (exception is BackupException or UnreachableException)
                {
                    // The first refusal is reported.
                }
            throw;
        }
    }

    public Task<ChainPosition?> FindPositionAsync(Guid backup, CancellationToken cancellationToken) =>
        _node!.FindPositionAsync(backup, cancellationToken);

    /// <summary>An interrupted run does not tell which node made its backup, so all are asked.</summary>
    public async Task<byte[]?> ReadBackupAsync(Guid backup, string? after, CancellationToken cancellationToken)
    {
        if (_node is not null)
            return await _node.ReadBackupAsync(backup, after, cancellationToken);
        await cluster.AskAsync(node => node.GetStatusAsync(cancellationToken), cancellationToken);
        foreach (var node in await cluster.FindAsync(cancellationToken))
        {
            try
            {
                if (await node.ReadBackupAsync(backup, after, cancellationToken) is not { } page)
                    continue;
                _node = node;
                return page;
            }
            catch (UnreachableException)
            {
                // Without the node that made it, the backup begins anew.
            }
        }
        return null;
    }

    public Task EndBackupAsync(Guid backup, CancellationToken cancellationToken) => _node!.EndBackupAsync(backup, cancellationToken);

    public async Task<BegunRestore> BeginRestoreAsync(Guid backup, int format, bool isDrill, CancellationToken cancellationToken) =>
        await (_node = (await cluster.FindAsync(cancellationToken))[0]).BeginRestoreAsync(backup, format, isDrill, cancellationToken);

    public Task RestoreAsync(Guid restore, ReadOnlyMemory<byte> page, CancellationToken cancellationToken) =>
        _node!.RestoreAsync(restore, page, cancellationToken);

    public Task VerifyRestoredAsync(Guid restore, ReadOnlyMemory<byte> page, CancellationToken cancellationToken) =>
        _node!.VerifyRestoredAsync(restore, page, cancellationToken);

    public Task EndRestoreAsync(Guid restore, CancellationToken cancellationToken) => _node!.EndRestoreAsync(restore, cancellationToken);
}
