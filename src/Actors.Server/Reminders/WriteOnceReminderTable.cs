using Actors.Protocol.Reminders;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Orleans.Configuration;
using Orleans.Reminders;

namespace Actors.Server.Reminders;

/// <summary>Orleans' view of the <see cref="ReminderStore"/> of one <see cref="ClusterOptions.ServiceId"/>. It tells the owner of a
/// reminder of each change.</summary>
/// <param name="services">Those of the silo, which needs this table. So its own parts are looked up later.</param>
internal sealed class WriteOnceReminderTable(
    IServiceProvider services,
    IOptions<ClusterOptions> cluster,
    IOptions<ReminderOptions> options,
    [FromKeyedServices(ReminderTimeProviderNames.Reminders)] TimeProvider calendar,
    IReminderSilos silos
) : IReminderTable, IDisposable
{
    private readonly Lazy<ReminderStore> _store = new(() =>
        new(services, cluster.Value.ServiceId, isOnlyShown: false, silos.CountEarlierAsync)
    );

    private volatile Task _looking = Task.CompletedTask;

    /// <summary>Whether a grain makes the call, perhaps through a wrapper of this table. All other callers copy reminders, whose past ticks
    /// have come.</summary>
    public static AsyncLocal<bool> IsRegistration { get; } = new();

    public ReminderStore Store => _store.Value;

    public AgendaLimits Limits { get; } = new(options.Value.RefreshReminderListPeriod, options.Value.ReminderLoadingWindow);

    public TimeSpan Now => new(calendar.GetUtcNow().UtcTicks);

    /// <summary>A silo without reminders has hardly set their options, so it cannot tell which ticks are distant.</summary>
    private bool KnowsLimits => services.GetService<IReminderTable>() is not null;

    public Task<ReminderTableData> ReadRows(GrainId grainId) => ReadRows(grainId, default);

    public Task<ReminderTableData> ReadRows(uint begin, uint end) => ReadRows(begin, end, default);

    public Task<ReminderEntry?> ReadRow(GrainId grainId, string reminderName) => ReadRow(grainId, reminderName, default);

    public Task<string?> UpsertRow(ReminderEntry entry) => UpsertRow(entry, default);

    public Task<bool> RemoveRow(GrainId grainId, string reminderName, string eTag) => RemoveRow(grainId, reminderName, eTag, default);

    public Task TestOnlyClearTable() => TestOnlyClearTable(default);

    public Task<ReminderTableData> ReadRows(GrainId grainId, CancellationToken cancellationToken) =>
        ReadAsync(ReminderSelection.Of(grainId), cancellationToken);

    public Task<ReminderTableData> ReadRows(uint begin, uint end, CancellationToken cancellationToken) =>
        ReadAsync(ReminderSelection.Of(RingPart.Between(begin, end)), cancellationToken);

    public async Task<ReminderEntry?> ReadRow(GrainId grainId, string reminderName, CancellationToken cancellationToken) =>
        (await Store.FindAsync(grainId, reminderName, cancellationToken))?.ToEntry();

    public async Task<string?> UpsertRow(ReminderEntry entry, CancellationToken cancellationToken)
    {
        var (key, now) = (new ReminderKey(entry.GrainId, entry.ReminderName), Now);
        var isNew = IsRegistration.Value || entry.StartAt.Ticks > now.Ticks;
        var row = new ReminderRow(key.Grain, key.Name, new(entry.StartAt, entry.Period), ReminderRow.NewVersion(), isNew)
        {
            Done = isNew ? TimeSpan.Zero : now,
        };
        var due = isNew ? row.Plan.Start : row.Plan.After(now);
        var before = await ChangeAsync(key, due, rows => rows.SetAsync(row, cancellationToken), cancellationToken);
        if (before is not null || !Limits.IsDistant(due, Now) || !KnowsLimits)
            await silos
                .TellAsync(key, new(before?.Version ?? 0, row.Version, due), endsTicks: before is not null)
                .WaitAsync(cancellationToken);
        return row.ETag;
    }

    public async Task<bool> RemoveRow(GrainId grainId, string reminderName, string eTag, CancellationToken cancellationToken)
    {
        var (key, version) = (new ReminderKey(grainId, reminderName), ReminderRow.VersionOf(eTag));
        var found = await ChangeAsync(
            key,
            TickPlan.Never,
            rows => rows.RemoveAsync(grainId, reminderName, version, cancellationToken),
            cancellationToken
        );
        // A look now and then finds a grain that removes many reminders, and has them purged.
        if (_looking.IsCompleted && Random.Shared.Next(ReminderStore.RemovedMax) == 0)
            (_looking = Store.ReadAsync(ReminderSelection.Of(grainId), static _ => { }, CancellationToken.None)).Ignore();
        // Also without a row: an earlier call may have removed it, and failed.
        if (found is null || found.Version == version)
            await silos.TellAsync(key, new(found?.Version ?? 0, Version: 0, TickPlan.Never), endsTicks: true).WaitAsync(cancellationToken);
        return found is not null && found.Version == version;
    }

    public async Task TestOnlyClearTable(CancellationToken cancellationToken)
    {
        var all = await ReadAsync(ReminderSelection.Of(RingPart.Whole), cancellationToken);
        await Parallel.ForEachAsync(all.Reminders, cancellationToken, async (entry, token) =>
            await RemoveRow(entry.GrainId, entry.ReminderName, entry.ETag!, token)
        );
    }

    public void Dispose()
    {
        if (_store.IsValueCreated)
            Store.Dispose();
    }

    private async Task<ReminderTableData> ReadAsync(ReminderSelection selection, CancellationToken cancellationToken)
    {
        var entries = new List<ReminderEntry>();
        await Store.ReadAsync(selection, row => entries.Add(row.ToEntry()), cancellationToken);
        return new(entries);
    }

    /// <summary>A change that fails may have won, so its owner is told too.</summary>
    private async Task<ReminderRow?> ChangeAsync(
        ReminderKey key,
        TimeSpan due,
        Func<ReminderRows, Task<ReminderRow?>> change,
        CancellationToken token
    )
    {
        var rows = await Store.RowsAsync(token);
        try
        {
            return await change(rows);
        }
        catch (Exception exception) when (exception is not (ArgumentException or UnknownOutcomeException { IsOverloaded: true }))
        {
            silos.TellAsync(key, new(Replaced: 0, Version: 0, due), endsTicks: false).Ignore();
            throw;
        }
    }
}
