using Actors.Protocol.Declarations;
using Actors.Server.Calls;
using Actors.Server.Declarations;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Orleans.Configuration;
using Orleans.Reminders;
using Orleans.Runtime.Services;
using Orleans.Timers;

namespace Actors.Server.Reminders;

/// <summary>Does what a grain asks of its reminders. The grain's own silo writes the rows, so no call that has failed waits in a socket. It
/// also serves on a silo that has no reminders itself.</summary>
internal sealed class ReminderRouter(IServiceProvider services) : GrainServiceClient<IReminderService>(services), IReminderRegistry
{
    private readonly IServiceProvider _services = services;
    private readonly ReminderShare _share = services.GetRequiredService<ReminderShare>();
    private readonly OrleansReminders _orleans = services.GetRequiredService<OrleansReminders>();
    private readonly IReminderTable? _own = services.GetService<IReminderTable>();
    private readonly TimeProvider _calendar = services.GetRequiredKeyedService<TimeProvider>(ReminderTimeProviderNames.Reminders);
    private readonly TimeSpan _periodMin = services.GetRequiredService<IOptions<ReminderOptions>>().Value.MinimumReminderPeriod;

    private IReminderTable Table => field ??= _own ?? _services.GetRequiredService<WriteOnceReminderTable>();

    private SiloService<IReminderOwnerService> Owners => field ??= _services.GetRequiredService<SiloService<IReminderOwnerService>>();

    public Task<IGrainReminder> RegisterOrUpdateReminder(GrainId callingGrainId, string reminderName, TimeSpan dueTime, TimeSpan period) =>
        RegisterOrUpdateReminder(callingGrainId, reminderName, dueTime, period, default);

    public Task UnregisterReminder(GrainId callingGrainId, IGrainReminder reminder) =>
        UnregisterReminder(callingGrainId, reminder, default);

    public Task<IGrainReminder?> GetReminder(GrainId callingGrainId, string reminderName) =>
        GetReminder(callingGrainId, reminderName, default);

    public Task<List<IGrainReminder>> GetReminders(GrainId callingGrainId) => GetReminders(callingGrainId, default);

    public async Task<IGrainReminder> RegisterOrUpdateReminder(
        GrainId callingGrainId,
        string reminderName,
        TimeSpan dueTime,
        TimeSpan period,
        CancellationToken cancellationToken
    )
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(dueTime, TimeSpan.Zero);
        ArgumentOutOfRangeException.ThrowIfLessThan(period, TimeSpan.Zero);
        RequireName(reminderName);
        if (PeriodMinAt(await FindOwnerAsync(callingGrainId, cancellationToken)) is var least && period < least)
            throw new ArgumentException(
                $"Reminder '{reminderName}' has a period of {period}. The minimum is {least}: ReminderOptions.MinimumReminderPeriod.",
                nameof(period)
            );
        return await RegisterAsync(new(callingGrainId, reminderName), dueTime, period, cancellationToken);
    }

    /// <summary>A registration whose arguments were checked.</summary>
    public async Task<IGrainReminder> RegisterAsync(ReminderKey key, TimeSpan dueTime, TimeSpan period, CancellationToken cancellationToken)
    {
        if (EarlierService(await FindOwnerAsync(key.Grain, cancellationToken)) is { } earlier)
            return await earlier.RegisterOrUpdateReminder(key.Grain, key.Name, dueTime, period, cancellationToken);
        var entry = new ReminderEntry
        {
            GrainId = key.Grain,
            ReminderName = key.Name,
            StartAt = _calendar.GetUtcNow().UtcDateTime + dueTime,
            Period = period,
        };
        WriteOnceReminderTable.IsRegistration.Value = true;
        entry.ETag = await Table.UpsertRow(entry, cancellationToken)
            ?? throw new ReminderException($"The table has refused reminder '{key.Name}' of grain {key.Grain}. Try again.");
        _orleans.OnRegistered(key);
        return OrleansReminders.HandleOf(entry);
    }

    public async Task UnregisterReminder(GrainId callingGrainId, IGrainReminder reminder, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(reminder);
        var ((grain, eTag), name) = (OrleansReminders.Open(reminder), reminder.ReminderName);
        if (EarlierService(await FindOwnerAsync(grain, cancellationToken)) is { } earlier)
            await earlier.UnregisterReminder(reminder, cancellationToken);
        else if (await Table.RemoveRow(grain, name, eTag, cancellationToken) || await Table.ReadRow(grain, name, cancellationToken) is null)
            _orleans.OnUnregistered(new(grain, name));
        else
            throw new ReminderException(
                $"Reminder '{name}' of grain {grain} has been set again since this handle was made: tag mismatch. Get the present handle "
                    + "with GetReminder."
            );
    }

    public async Task<IGrainReminder?> GetReminder(GrainId callingGrainId, string reminderName, CancellationToken cancellationToken)
    {
        RequireName(reminderName);
        await FindOwnerAsync(callingGrainId, cancellationToken);
        return await Table.ReadRow(callingGrainId, reminderName, cancellationToken) is { } entry ? OrleansReminders.HandleOf(entry) : null;
    }

    public async Task<List<IGrainReminder>> GetReminders(GrainId callingGrainId, CancellationToken cancellationToken)
    {
        await FindOwnerAsync(callingGrainId, cancellationToken);
        return [.. (await Table.ReadRows(callingGrainId, cancellationToken)).Reminders.Select(OrleansReminders.HandleOf)];
    }

    private static void RequireName(string reminderName) => ArgumentException.ThrowIfNullOrEmpty(reminderName ?? "", nameof(reminderName));

    /// <summary>Another silo with the table while the owner is unknown; null if this silo is the last one, and stops.</summary>
    private async ValueTask<RunningSilo?> FindOwnerAsync(GrainId grain, CancellationToken cancellationToken) =>
        (await _share.FindOwnersAsync(cancellationToken)) is var owners && (_own is not null || owners.Silos.Any())
            ? owners.OwnerOf(grain) is { HasAnswered: true } owner
                ? owner
                : owners.Silos.FirstOrDefault()
            : throw new OrleansConfigurationException(
                $"Grain {grain} uses reminders, but its silo has none, and no active silo with ServiceId "
                    + $"'{_services.GetRequiredService<IOptions<ClusterOptions>>().Value.ServiceId}' can keep them. "
                    + "Add silo.UseWriteOnceReminders(), or another reminder service, to this silo."
            );

    /// <summary>An owner of release 0.9 ticks only what it has written itself, until it has read all its rows again.</summary>
    private IReminderService? EarlierService(RunningSilo? owner) =>
        owner is null || Owners.RunsIn(owner.Manifest) ? null : GetGrainService(owner.Address);

    /// <summary>A silo without reminders has hardly set their options.</summary>
    private TimeSpan PeriodMinAt(RunningSilo? owner) =>
        (_own is null ? owner?.Declaration?.Find(FeatureKinds.Reminders)?.TimeOf(nameof(ReminderOptions.MinimumReminderPeriod)) : null)
        ?? _periodMin;
}
