using Actors.Operations;
using Actors.Protocol.Node;
using Actors.Protocol.Register;
using Actors.Server.Backups;
using Actors.Server.Clustering;
using Microsoft.AspNetCore.Http;

namespace Actors.Server.Operator;

/// <summary>The handlers of <see cref="BackupOperations"/>.</summary>
internal static class BackupHandlers
{
    public static void Add(Handlers handlers)
    {
        handlers.OnChange(BackupOperations.Expect, (interval, silo) => silo.Node.LastBackup.ExpectAsync(interval.Every));
        handlers.On(BackupOperations.Promote, (_, silo) => silo.Node.OwnBackups.AskAsync(timeline => timeline.PromoteAsync(silo.Ended)));
        handlers.OnStep(BackupOperations.Begin, async (_, silo) => (await silo.Node.Backups.BeginAsync(silo.Ended)).Cut.Header);
        handlers.OnStep(BackupOperations.BeginCut, (cut, silo) => silo.Node.Chains.BeginAsync(cut.Body, silo.Ended));
        handlers.OnStep(BackupOperations.FindPosition, (backup, silo) => Task.FromResult(silo.Node.Backups.PositionOf(backup.Id)));
        handlers.OnStep(BackupOperations.Read, (asked, silo) =>
            silo.Node.Backups.ReadAsync(asked.Id, asked.After is null ? null : new RegisterKey(asked.After), silo.Ended)
        );
        handlers.OnStep(BackupOperations.End, (backup, silo) => DoneAsync(silo.Node.Backups.EndAsync(backup.Id, silo.Ended)));
        handlers.On(BackupOperations.FindRestoreWaits, FindRestoreWaitsAsync);
        handlers.OnStep(BackupOperations.BeginRestore, async (restore, silo) =>
        {
            var attempt = await silo.Node.Restores.BeginAsync(restore.Backup, restore.Format, restore.Drill, silo.Ended);
            return new BegunRestore(attempt.Id, attempt.Logs is null);
        });
        handlers.OnStep(BackupOperations.RestorePart, (part, silo) =>
            DoneAsync(silo.Node.Restores.RestoreAsync(part.Id, PageCodec.Decode(part.Body.Span), silo.Ended))
        );
        handlers.OnStep(BackupOperations.VerifyPart, (part, silo) =>
            DoneAsync(silo.Node.Restores.VerifyAsync(part.Id, PageCodec.Decode(part.Body.Span), silo.Ended))
        );
        handlers.OnStep(BackupOperations.EndRestore, (restore, silo) => DoneAsync(silo.Node.Restores.EndAsync(restore.Id, silo.Ended)));
    }

    private static async Task<string[]> FindRestoreWaitsAsync(Nothing request, SiloCall silo) =>
        ClusterRestores.FindWaits(silo.Node.Cluster.Nodes, await silo.Node.Reporter.DescribeAllAsync(silo.Ended));

    private static void OnStep<TRequest, TResult>(
        this Handlers handlers,
        Operation<TRequest, TResult> step,
        Func<TRequest, SiloCall, Task<TResult>> handle
    )
        where TRequest : notnull => handlers.On(step, async (request, silo) =>
        {
            try
            {
                return await handle(request, silo);
            }
            catch (Exception exception) when (exception is ClusteringException or BadHttpRequestException)
            {
                throw new BackupException(exception.Message, exception);
            }
        });

    private static async Task<Nothing> DoneAsync(Task step)
    {
        await step;
        return new();
    }
}
