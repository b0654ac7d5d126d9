using System.Collections.Concurrent;
using Actors.Infrastructure;
using Actors.Operations;
using Actors.Protocol.Declarations;
using Actors.Server.Declarations;
using Actors.Server.Features;
using Actors.Server.Node;
using Actors.Server.Reminders;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Data;

/// <summary>Shows and changes the reminders in the registers. Any silo can read rows. A change goes through a <i>keeper</i>: a silo
/// that has their table. While none runs, this silo changes the rows itself.</summary>
internal sealed class StoredReminders(
    IServiceProvider services,
    FeatureSilos silos,
    DataServices others,
    IGrainFactory grains,
    ReminderList list
) : IDisposable
{
    private readonly ConcurrentDictionary<string, ReminderStore> _tables = [];

    /// <summary>A keeper that answers, this silo if possible; null if there is none.</summary>
    /// <param name="serviceId">That of the table; null for any.</param>
    public async Task<RunningSilo?> FindKeeperAsync(string? serviceId, CancellationToken cancellationToken) =>
        await silos.ChooseAsync((await silos.RunningAsync(FeatureKinds.Reminders, serviceId, cancellationToken))[""], cancellationToken);

    /// <summary>One page of the reminders whose grains have a prefix; null if no silo has ever had a table.</summary>
    public async Task<ReminderPage?> ListAsync(string prefix, string? after, int limit, CancellationToken token)
    {
        Paging.Require(limit);
        var pages = new List<ReminderPage>();
        foreach (var serviceId in await ServiceIdsAsync(token))
            pages.Add(await ListAsync(serviceId, prefix, after, limit, token));
        return pages.Count == 0 ? null : ReminderList.Join(pages, limit);
    }

    /// <summary>The same from one table.</summary>
    public Task<ReminderPage> ListAsync(string serviceId, string prefix, string? after, int limit, CancellationToken token) =>
        list.ReadAsync(TableOf(serviceId), prefix, after, limit, token);

    /// <inheritdoc cref="ILiveData.RemoveReminderAsync"/>
    public async Task<bool> RemoveAsync(string grain, string name, CancellationToken cancellationToken)
    {
        if (await ServiceIdsAsync(cancellationToken) is not [_, ..] serviceIds)
            throw NoTable();
        if (!GrainId.TryParse(grain, out var id) || name.Length == 0)
            return false;
        foreach (var serviceId in serviceIds)
            if (await RemoveAsync(serviceId, id, name, cancellationToken))
                return true;
        return false;
    }

    public static NotSupportedException NoTable() =>
        new("The cluster keeps no reminders in the registers: no silo has called UseWriteOnceReminders.");

    /// <inheritdoc cref="IDataService.MoveReminderAsync"/>
    public Task<bool> MoveAsync(RunningSilo keeper, ReminderStatus reminder, string target, bool overwrites) =>
        keeper.AskAsync(
            () => others.Of(keeper)!.MoveReminderAsync(reminder.Grain, reminder.Name, target, reminder.Next, reminder.Period, overwrites),
            CancellationToken.None
        );

    /// <inheritdoc cref="ReminderList.CountClasslessAsync"/>
    public async Task<Dictionary<string, int>> CountClasslessAsync(HashSet<string> classes, CancellationToken cancellationToken) =>
        (await FindKeeperAsync(serviceId: null, cancellationToken))?.Declaration!.ServiceId is not { } serviceId
            ? []
            : await ReminderList.CountClasslessAsync(TableOf(serviceId), classes, cancellationToken);

    public void Dispose()
    {
        foreach (var table in _tables.Values)
            table.Dispose();
    }

    /// <summary>A cluster from before the roster shows its ServiceIds only in the names of its logs, until its application runs.</summary>
    private async Task<IReadOnlyList<string>> ServiceIdsAsync(CancellationToken token)
    {
        if (await silos.ServiceIdsAsync(FeatureKinds.Reminders, token) is [_, ..] declared)
            return declared;
        var (scope, registers) = (
            ServiceScope.Of(Feature.Of(FeatureKinds.Reminders))!,
            services.GetRequiredService<SiloRegisters>().Registers
        );
        var logs = await LogListing.ReadAsync(request => registers.ReadRangeAsync(request, token), scope.Prefix, null, limit: 1000);
        return [.. logs.Names.Select(log => scope.ServiceIdIn(log, silos.Own.ServiceId)).OfType<string>().Distinct()];
    }

    private ReminderStore TableOf(string serviceId) =>
        silos.Own.ServiceId == serviceId && silos.Own.Find(FeatureKinds.Reminders)?.IsOurs() == true
            ? services.GetRequiredService<WriteOnceReminderTable>().Store
            : _tables.GetOrAdd(serviceId, Open);

    private ReminderStore Open(string serviceId) =>
        new(services, serviceId, isOnlyShown: true, async token =>
            (await silos.RunningAsync(FeatureKinds.Reminders, serviceId, token))[""].Count()
        );

    private async Task<bool> RemoveAsync(string serviceId, GrainId grain, string name, CancellationToken cancellationToken)
    {
        if (await FindKeeperAsync(serviceId, cancellationToken) is { } keeper)
            return await keeper.AskAsync(
                () => grains.GetGrain<IDataGrain>(keeper.Name).RemoveReminderAsync(grain, name),
                cancellationToken
            );
        var table = TableOf(serviceId);
        foreach (var id in GrainTypes.ReadingsOf($"{grain}"))
            while (await table.SettleAsync(id, name, cancellationToken) is { } row)
                if (
                    await (await table.RowsAsync(cancellationToken)).RemoveAsync(id, name, row.Version, cancellationToken) is { } found
                    && found.Version == row.Version
                )
                    return true;
        return false;
    }
}
