using Actors.Server.Declarations;
using Actors.Server.Grains;
using Actors.Server.Reminders;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Concurrency;
using Orleans.GrainDirectory;
using Orleans.Placement;
using Orleans.Timers;

namespace Actors.Server.Data;

/// <summary>Removes reminders on one silo. The string key is the silo's name; it may be a guest.</summary>
[Alias("actors.data")]
internal interface IDataGrain : IGrainWithStringKey
{
    /// <inheritdoc cref="Operations.ILiveData.RemoveReminderAsync"/>
    [Alias("remove-reminder")]
    Task<bool> RemoveReminderAsync(GrainId grain, string name);
}

/// <inheritdoc cref="IDataGrain"/>
[NodePlacement, GrainDirectory(NoGrainDirectory.Name), Immovable, Reentrant, GrainType("actors.data")]
internal sealed class DataGrain : Grain, IDataGrain
{
    /// <summary>Only a grain may call Orleans' registry.</summary>
    public async Task<bool> RemoveReminderAsync(GrainId grain, string name)
    {
        var reminders = ServiceProvider.GetRequiredService<IReminderRegistry>();
        foreach (var id in GrainTypes.ReadingsOf($"{grain}"))
        {
            if (ServiceProvider.GetService<WriteOnceReminderTable>() is { } table)
                await table.Store.SettleAsync(id, name, CancellationToken.None);
            if (await reminders.GetReminder(id, name) is not { } reminder)
                continue;
            await reminders.UnregisterReminder(id, reminder);
            return true;
        }
        return false;
    }
}
