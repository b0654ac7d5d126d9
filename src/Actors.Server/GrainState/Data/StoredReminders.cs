using System.Text.Json;
using Actors.Infrastructure;
using Actors.Operations;
using Actors.Protocol.Declarations;
using Actors.Server.Background;
using Actors.Server.Declarations;
using Actors.Server.Features;
using Actors.Server.Reminders;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Data;

/// <summary>Shows and changes the reminders in the registers. Any silo can read rows. A change, or a read of their state machine, goes
/// through a <i>keeper</i>: a silo that has their table. While none runs, this silo opens the table for a time.</summary>
internal sealed class StoredReminders(
    IServiceProvider services,
    FeatureSilos silos,
    DataServices others,
    IGrainFactory grains,
    ReminderList list,
    [OwnClock] TimeProvider time
) : IDisposable
{
    private readonly Watched<ReminderStore> _tables = new(
        serviceId => new(services, serviceId, isOnlyShown: true, static () => null),
        time
    );

    /// <summary>A keeper that answers, this silo if possible; null if there is none.</summary>
    /// <param name="serviceId">That of the table; null for any.</param>
    public async Task<RunningSilo?> FindKeeperAsync(string? serviceId, CancellationToken cancellationToken) =>
        await silos.ChooseAsync((await silos.RunningAsync(FeatureKinds.Reminders, serviceId, cancellationToken))[""], cancellationToken);

    /// <summary>One page of the reminders whose grains have a prefix; null if no silo has ever had a table.</summary>
    public async Task<ReminderPage?> ListAsync(string prefix, string? after, int limit, CancellationToken token)
    {
        Paging.Require(limit);
        var pages = new List<ReminderPage>();
        foreach (var serviceId in await silos.ServiceIdsAsync(FeatureKinds.Reminders, token))
            pages.Add(await ListAsync(serviceId, prefix, after, limit, token));
        return pages.Count == 0 ? null : ReminderList.Join(pages, limit);
    }

    /// <summary>The same from one table.</summary>
    public async Task<ReminderPage> ListAsync(string serviceId, string prefix, string? after, int limit, CancellationToken token) =>
        await FindReaderAsync(serviceId, token) is { } keeper
            ? JsonSerializer.Deserialize(
                await keeper.AskAsync(() => others.Of(keeper)!.ListRemindersAsync(prefix, after, limit), token),
                OperatorJson.Default.ReminderPage
            )!
            : await list.ReadAsync(TableOf(serviceId), prefix, after, limit, token);

    /// <inheritdoc cref="ILiveData.RemoveReminderAsync"/>
    public async Task<bool> RemoveAsync(string grain, string name, CancellationToken cancellationToken)
    {
        if (await silos.ServiceIdsAsync(FeatureKinds.Reminders, cancellationToken) is not [_, ..] serviceIds)
            throw NoTable();
        if (!GrainId.TryParse(grain, out var id) || name.Length == 0)
            return false;
        foreach (var serviceId in serviceIds)
            if (await RemoveAsync(serviceId, id, name, cancellationToken))
                return true;
        return false;
    }

    public static NotSupportedException NoTable() =>
        new($"The cluster keeps no reminders in the registers: no silo has called UseWriteOnceReminders. {FeatureSilos.NotOfEarlier}");

    /// <inheritdoc cref="IDataService.MoveReminderAsync"/>
    public Task<bool> MoveAsync(RunningSilo keeper, ReminderStatus reminder, string target, bool overwrites) =>
        keeper.AskAsync(
            () => others.Of(keeper)!.MoveReminderAsync(reminder.Grain, reminder.Name, target, reminder.Next, reminder.Period, overwrites),
            CancellationToken.None
        );

    /// <inheritdoc cref="IDataService.CountClasslessRemindersAsync"/>
    public async Task<Dictionary<string, int>> CountClasslessAsync(HashSet<string> classes, CancellationToken cancellationToken) =>
        (await FindKeeperAsync(serviceId: null, cancellationToken))?.Declaration!.ServiceId is not { } serviceId ? []
        : await FindReaderAsync(serviceId, cancellationToken) is { } keeper
            ? await keeper.AskAsync(() => others.Of(keeper)!.CountClasslessRemindersAsync(classes), cancellationToken)
        : await ReminderList.CountClasslessAsync(TableOf(serviceId), classes, cancellationToken);

    public void Dispose() => _tables.CloseAfter(TimeSpan.Zero);

    private ReminderStore TableOf(string serviceId) =>
        silos.Own.ServiceId == serviceId && silos.Own.Find(FeatureKinds.Reminders)?.IsOurs() == true
            ? services.GetRequiredService<WriteOnceReminderTable>().Store
            : _tables.Look(serviceId);

    /// <summary>Another silo that has the state machine in memory; null if this silo reads by itself.</summary>
    private async Task<RunningSilo?> FindReaderAsync(string serviceId, CancellationToken cancellationToken) =>
        !await TableOf(serviceId).IsCopiedAsync(cancellationToken)
        && await FindKeeperAsync(serviceId, cancellationToken) is { } keeper
        && !silos.IsOwn(keeper)
            ? keeper
            : null;

    private async Task<bool> RemoveAsync(string serviceId, GrainId grain, string name, CancellationToken cancellationToken)
    {
        if (await FindKeeperAsync(serviceId, cancellationToken) is { } keeper)
            return await keeper.AskAsync(
                () => grains.GetGrain<IDataGrain>(keeper.Name).RemoveReminderAsync(grain, name),
                cancellationToken
            );
        var table = _tables.Look(serviceId);
        foreach (var id in GrainTypes.ReadingsOf($"{grain}"))
        {
            await table.SettleAsync(id, name, cancellationToken);
            while (await table.FindAsync(id, name, cancellationToken) is { } row)
                if (await table.RemoveAsync(id, name, row.Version, isScheduled: false, cancellationToken))
                    return true;
        }
        return false;
    }
}
