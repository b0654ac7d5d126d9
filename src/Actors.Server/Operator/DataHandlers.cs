using Actors.Operations;
using Actors.Server.Data;
using Actors.Server.Node;
using Actors.Server.Singletons;

namespace Actors.Server.Operator;

/// <summary>The handlers of <see cref="DataOperations"/> and <see cref="ErasureOperations"/>.</summary>
internal static class DataHandlers
{
    /// <summary>A change goes on when its caller leaves, and the audit log must have the outcome.</summary>
    private static CancellationToken ToTheEnd => CancellationToken.None;

    public static void Add(Handlers handlers)
    {
        handlers.On(DataOperations.ListStates, async (page, silo) =>
            StateRows.Of(await Data(silo).ListStatesAsync(page.ToQuery(), page.After, page.Limit, page.Bytes, silo.Ended))
        );
        handlers.On(DataOperations.ListRegisters, async (page, silo) =>
            RegisterRows.Of(await Data(silo).ListRegistersAsync(page.Prefix, page.After, page.Limit, silo.Ended))
        );
        handlers.On(DataOperations.ListReminders, (page, silo) =>
            Data(silo).ListRemindersAsync(page.Prefix, page.After, page.Limit, silo.Ended)
        );
        handlers.On(DataOperations.ListClasses, (_, silo) => Data(silo).ListClassesAsync(silo.Ended));
        handlers.On(DataOperations.GetUsage, (count, silo) => Data(silo).GetUsageAsync(count.Recount, silo.Ended));
        handlers.On(DataOperations.CheckState, (edit, silo) => Data(silo).ChangeStateAsync(edit.ToChange(isDryRun: true), silo.Ended));
        handlers.On(DataOperations.ChangeState, (edit, silo) => Data(silo).ChangeStateAsync(edit.ToChange(isDryRun: false), ToTheEnd));
        handlers.On(DataOperations.CheckRevert, (batch, silo) => Data(silo).RevertAsync(batch.ToChanges(), isDryRun: true, silo.Ended));
        handlers.On(DataOperations.Revert, (batch, silo) => Data(silo).RevertAsync(batch.ToChanges(), isDryRun: false, ToTheEnd));
        handlers.On(DataOperations.CheckImport, (batch, silo) =>
            Data(silo).ImportAsync(batch.ToImports().ConvertAll(edit => edit.ToChange(isDryRun: true)), silo.Ended)
        );
        handlers.On(DataOperations.Import, (batch, silo) =>
            Data(silo).ImportAsync(batch.ToImports().ConvertAll(edit => edit.ToChange(isDryRun: false)), ToTheEnd)
        );
        handlers.On(DataOperations.CheckRename, (step, silo) =>
            Data(silo).RenameAsync(step.ToRename(), step.After, isDryRun: true, silo.Ended)
        );
        handlers.On(DataOperations.Rename, (step, silo) => Data(silo).RenameAsync(step.ToRename(), step.After, isDryRun: false, ToTheEnd));
        handlers.On(DataOperations.RemoveReminder, (asked, silo) => Data(silo).RemoveReminderAsync(asked.Grain, asked.Name, ToTheEnd));
        handlers.On(ErasureOperations.ListOthers, (_, silo) => silo.Get<RunningClasses>().ListOtherDataAsync(silo.Ended));
        handlers.On(ErasureOperations.ListSubscriptions, (page, silo) => silo.Get<StoredSubscriptions>().ListAsync(page.After, silo.Ended));
        handlers.On(ErasureOperations.ListLocks, (_, silo) =>
            StoredLocks.ListAsync(silo.Get<SiloRegisters>(), silo.Get<ShownLocks>(), silo.Ended)
        );
        handlers.On(ErasureOperations.ListLogs, async (asked, silo) =>
        {
            var page = await Data(silo).ListLogsAsync("", asked.After, limit: 100, silo.Ended);
            return new LogNamePage(page.Names, page.Next);
        });
        handlers.On(ErasureOperations.Unsubscribe, (asked, silo) => silo.Get<StoredSubscriptions>().RemoveAsync(asked, ToTheEnd));
        handlers.On(ErasureOperations.Deactivate, (asked, silo) => silo.Get<ActiveGrains>().EndAsync(asked.Grain));
    }

    private static ISiloData Data(SiloCall silo) => silo.Get<ISiloData>();
}
