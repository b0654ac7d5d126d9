using System.Text.Json;
using Actors.Infrastructure;
using Actors.Operations;
using Actors.Protocol.Declarations;
using Actors.Server.Background;
using Actors.Server.Declarations;
using Actors.Server.Features;
using Actors.Server.Reminders;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Data;

/// <summary>Shows and changes the reminders in the registers, through a <i>keeper</i>: a silo that has their table. While none runs,
/// this silo opens the table for a time.</summary>
internal sealed class StoredReminders(
    IServiceProvider services,
    FeatureSilos silos,
    DataServices others,
    IGrainFactory grains,
    [OwnClock] TimeProvider time,
    ILoggerFactory loggers
) : IDisposable
{
    private readonly Watched<WriteOnceReminderTable> _tables = new(
        serviceId => new(services, Options.Create(new ClusterOptions { ServiceId = serviceId }), time, loggers) { IsOnlyShown = true },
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
            pages.Add(
                await FindKeeperAsync(serviceId, token) is { } keeper
                    ? await ListAsync(keeper, prefix, after, limit, token)
                    : await ReminderList.ReadAsync(_tables.Look(serviceId), prefix, after, limit, time, token)
            );
        return pages.Count == 0 ? null : ReminderList.Join(pages, limit);
    }

    /// <summary>The same from one keeper.</summary>
    public async Task<ReminderPage> ListAsync(RunningSilo keeper, string prefix, string? after, int limit, CancellationToken token) =>
        silos.IsOwn(keeper)
            ? await ReminderList.ReadAsync(services.GetRequiredService<WriteOnceReminderTable>(), prefix, after, limit, time, token)
            : JsonSerializer.Deserialize(
                await keeper.AskAsync(() => others.Of(keeper)!.ListRemindersAsync(prefix, after, limit), token),
                OperatorJson.Default.ReminderPage
            )!;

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
        await FindKeeperAsync(serviceId: null, cancellationToken) is { } keeper
            ? await keeper.AskAsync(() => others.Of(keeper)!.CountClasslessRemindersAsync(classes), cancellationToken)
            : [];

    public void Dispose() => _tables.CloseAfter(TimeSpan.Zero);

    private async Task<bool> RemoveAsync(string serviceId, GrainId grain, string name, CancellationToken cancellationToken)
    {
        if (await FindKeeperAsync(serviceId, cancellationToken) is { } keeper)
            return await keeper.AskAsync(
                () => grains.GetGrain<IDataGrain>(keeper.Name).RemoveReminderAsync(grain, name),
                cancellationToken
            );
        var table = _tables.Look(serviceId);
        await table.SettleAsync(grain, name, cancellationToken);
        while (await table.ReadRow(grain, name, cancellationToken) is { } row)
            if (await table.RemoveRow(grain, name, row.ETag!, cancellationToken))
                return true;
        return false;
    }
}
