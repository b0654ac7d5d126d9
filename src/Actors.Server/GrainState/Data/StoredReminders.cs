using System.Text.Json;
using Actors.Operations;
using Actors.Protocol.Declarations;
using Actors.Server.Declarations;
using Actors.Server.Reminders;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Data;

/// <summary>Shows and changes the reminders in the registers, through a silo that has their table.</summary>
internal sealed class StoredReminders(
    IServiceProvider services,
    DeclaredSilos silos,
    DataServices others,
    IGrainFactory grains,
    ILocalSiloDetails local,
    IClusterManifestProvider manifests,
    [OwnClock] TimeProvider time
)
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    /// <summary>A silo with the table, this one if possible; null if none has it.</summary>
    public async Task<RunningSilo?> FindKeeperAsync(CancellationToken cancellationToken) =>
        services.GetService<IReminderTable>() is WriteOnceReminderTable
            ? new(local.Name, local.SiloAddress, manifests.LocalGrainManifest, silos.Own)
            : Array.Find(await silos.AllAsync(Patience, cancellationToken), silo =>
                silo.Declaration?.Find(FeatureKinds.Reminders)?.IsOurs() == true
            );

    /// <exception cref="NotSupportedException">No silo has the table.</exception>
    public async Task<RunningSilo> RequireKeeperAsync(CancellationToken cancellationToken) =>
        await FindKeeperAsync(cancellationToken)
        ?? throw new NotSupportedException("This application keeps no reminders in the registers: it does not call UseWriteOnceReminders.");

    /// <summary>One page of the reminders whose grains have a prefix.</summary>
    public async Task<ReminderPage> ListAsync(RunningSilo keeper, string prefix, string? after, int limit, CancellationToken token) =>
        keeper.Address.Equals(local.SiloAddress)
            ? await ReminderList.ReadAsync(services.GetRequiredService<WriteOnceReminderTable>(), prefix, after, limit, time, token)
            : JsonSerializer.Deserialize(
                await DataServices.AskAsync(keeper, () => others.Of(keeper)!.ListRemindersAsync(prefix, after, limit), token),
                OperatorJson.Default.ReminderPage
            )!;

    /// <inheritdoc cref="ILiveData.RemoveReminderAsync"/>
    public async Task<bool> RemoveAsync(string grain, string name, CancellationToken cancellationToken)
    {
        var keeper = await RequireKeeperAsync(cancellationToken);
        return GrainId.TryParse(grain, out var id)
            && name.Length > 0
            && await DataServices.AskAsync(
                keeper,
                () => grains.GetGrain<IDataGrain>(keeper.Name).RemoveReminderAsync(id, name),
                cancellationToken
            );
    }

    /// <inheritdoc cref="IDataService.MoveReminderAsync"/>
    public Task<bool> MoveAsync(RunningSilo keeper, ReminderStatus reminder, string target, bool overwrites) =>
        DataServices.AskAsync(
            keeper,
            () => others.Of(keeper)!.MoveReminderAsync(reminder.Grain, reminder.Name, target, reminder.Next, reminder.Period, overwrites),
            CancellationToken.None
        );

    /// <inheritdoc cref="IDataService.CountClasslessRemindersAsync"/>
    public async Task<Dictionary<string, int>> CountClasslessAsync(HashSet<string> classes, CancellationToken cancellationToken) =>
        await FindKeeperAsync(cancellationToken) is { } keeper
            ? await DataServices.AskAsync(keeper, () => others.Of(keeper)!.CountClasslessRemindersAsync(classes), cancellationToken)
            : [];
}
