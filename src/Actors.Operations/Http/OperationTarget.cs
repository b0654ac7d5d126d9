using Actors.Protocol.Node.Backups;

namespace Actors.Operations;

/// <summary>One call of an operation.</summary>
internal sealed record OperationCall(Operation Operation, object Request, CancellationToken Ended)
{
    /// <summary>Gets the interim results: see <see cref="Operation.HasProgress"/>.</summary>
    public Func<object, Task> Progress { get; init; } = _ => Task.CompletedTask;
}

/// <summary>Carries out operations, in this process or at a node. Backups and reverts run on any target.</summary>
internal abstract class OperationTarget : IBackupNode, ILiveData
{
    public abstract Task<object?> InvokeAsync(OperationCall call);

    public async Task<TResult> CallAsync<TRequest, TResult>(
        Operation<TRequest, TResult> operation,
        TRequest request,
        CancellationToken token,
        Action<TResult>? progress = null
    )
        where TRequest : notnull
    {
        return (TResult)(await InvokeAsync(new(operation, request, token) { Progress = ReportAsync }))!;

        Task ReportAsync(object interim)
        {
            progress?.Invoke((TResult)interim);
            return Task.CompletedTask;
        }
    }

    /// <returns>Why the cluster refuses the change; null if the cluster accepts it.</returns>
    public async Task<string?> ChangeAsync<TRequest>(Change<TRequest> change, TRequest request, CancellationToken token)
        where TRequest : notnull => (await CallAsync(change, request, token))?.Reason;

    public async Task<CompactionStatus> CompactAsync(Action<CompactionStatus> show, CancellationToken token) =>
        await CallAsync(NodeOperations.Compact, new(), token, show) is { IsOver: true } status
            ? status
            : throw new UnreachableException("The node has stopped during the compaction.");

    public Task<BackupHeader> BeginBackupAsync(CancellationToken token) => CallAsync(BackupOperations.Begin, new(), token);

    public Task<BegunCut> BeginCutAsync(CutRequest request, CancellationToken token) =>
        CallAsync(BackupOperations.BeginCut, new(request), token);

    public Task<ChainPosition?> FindPositionAsync(Guid backup, CancellationToken token) =>
        CallAsync(BackupOperations.FindPosition, new(backup), token);

    public Task<byte[]?> ReadBackupAsync(Guid backup, string? after, CancellationToken token) =>
        CallAsync(BackupOperations.Read, new(backup, after), token);

    public Task EndBackupAsync(Guid backup, CancellationToken token) => CallAsync(BackupOperations.End, new(backup), token);

    public Task<BegunRestore> BeginRestoreAsync(Guid backup, int format, bool isDrill, CancellationToken token) =>
        CallAsync(BackupOperations.BeginRestore, new(backup, format, isDrill), token);

    public Task RestoreAsync(Guid restore, ReadOnlyMemory<byte> page, CancellationToken token) =>
        CallAsync(BackupOperations.RestorePart, new(restore, page), token);

    public Task VerifyRestoredAsync(Guid restore, ReadOnlyMemory<byte> page, CancellationToken token) =>
        CallAsync(BackupOperations.VerifyPart, new(restore, page), token);

    public Task EndRestoreAsync(Guid restore, CancellationToken token) => CallAsync(BackupOperations.EndRestore, new(restore), token);

    public async Task<StatePage> ListStatesAsync(StateQuery query, string? after, int limit, bool withBytes, CancellationToken token)
    {
        var request = new DataOperations.States(query.Prefix, after, limit, query.State, query.Storage, query.IsExact, withBytes);
        return (await CallAsync(DataOperations.ListStates, request, token)).ToPage();
    }

    public Task<Usage> GetUsageAsync(bool recount, CancellationToken token) => CallAsync(DataOperations.GetUsage, new(recount), token);

    public async Task<RegisterListPage> ListRegistersAsync(string prefix, string? after, int limit, CancellationToken token) =>
        (await CallAsync(DataOperations.ListRegisters, new(prefix, after, limit), token)).ToPage();

    public Task<GrainClass[]> ListClassesAsync(CancellationToken token) => CallAsync(DataOperations.ListClasses, new(), token);

    public Task<ReminderPage> ListRemindersAsync(string prefix, string? after, int limit, CancellationToken token) =>
        CallAsync(DataOperations.ListReminders, new(prefix, after, limit), token);

    public Task<bool> RemoveReminderAsync(string grain, string name, CancellationToken token) =>
        CallAsync(DataOperations.RemoveReminder, new(grain, name), token);

    public Task<StateChangeResult> ChangeStateAsync(StateChange change, CancellationToken token) =>
        CallAsync(
            change.IsDryRun ? DataOperations.CheckState : DataOperations.ChangeState,
            new(StateRow.Of(change), change.MayHaveMore, change.IgnoresTransactions),
            token
        );

    public Task<StateChangeResult[]> RevertAsync(IReadOnlyList<StateChange> changes, bool isDryRun, CancellationToken token)
    {
        var rows = new StateRows([.. changes.Select(StateRow.Of)], null, 0);
        return CallAsync(isDryRun ? DataOperations.CheckRevert : DataOperations.Revert, new(rows), token).WaitAsync(token);
    }

    public Task<StateChangeResult[]> ImportAsync(IReadOnlyList<StateChange> changes, CancellationToken token)
    {
        var rows = new StateRows([.. changes.Select(StateRow.Of)], null, 0);
        return CallAsync(changes[0].IsDryRun ? DataOperations.CheckImport : DataOperations.Import, new(rows), token);
    }

    public Task<RenameStep> RenameAsync(TypeRename rename, string? after, bool isDryRun, CancellationToken token) =>
        CallAsync(
            isDryRun ? DataOperations.CheckRename : DataOperations.Rename,
            new(rename.From, rename.To, after, rename.Overwrites, rename.IgnoresTransactions, rename.FromState, rename.ToState),
            token
        );
}
