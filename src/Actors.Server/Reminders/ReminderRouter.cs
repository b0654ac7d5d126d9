using Actors.Protocol.Declarations;
using Actors.Server.Declarations;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Orleans.Configuration;
using Orleans.Runtime.Services;
using Orleans.Timers;

namespace Actors.Server.Reminders;

/// <summary>Takes what a grain asks of its reminders to the silo that owns them. It also serves on a silo that has no reminders
/// itself.</summary>
internal sealed class ReminderRouter(IServiceProvider services) : GrainServiceClient<IReminderService>(services), IReminderRegistry
{
    private readonly ReminderShare _share = services.GetRequiredService<ReminderShare>();
    private readonly SiloAddress? _own = services.GetService<IReminderTable>() is null
        ? null
        : services.GetRequiredService<ILocalSiloDetails>().SiloAddress;
    private readonly TimeSpan _periodMin = services.GetRequiredService<IOptions<ReminderOptions>>().Value.MinimumReminderPeriod;
    private readonly string _serviceId = services.GetRequiredService<IOptions<ClusterOptions>>().Value.ServiceId;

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
        var owner = await FindOwnerAsync(callingGrainId, cancellationToken);
        if (PeriodMinAt(owner) is var least && period < least)
            throw new ArgumentException(
                $"Reminder '{reminderName}' has a period of {period}. The minimum is {least}: ReminderOptions.MinimumReminderPeriod.",
                nameof(period)
            );
        return await ServiceAt(owner).RegisterOrUpdateReminder(callingGrainId, reminderName, dueTime, period, cancellationToken);
    }

    public async Task UnregisterReminder(GrainId callingGrainId, IGrainReminder reminder, CancellationToken cancellationToken) =>
        await ServiceAt(await FindOwnerAsync(callingGrainId, cancellationToken)).UnregisterReminder(reminder, cancellationToken);

    public async Task<IGrainReminder?> GetReminder(GrainId callingGrainId, string reminderName, CancellationToken cancellationToken)
    {
        RequireName(reminderName);
        return await ServiceAt(await FindOwnerAsync(callingGrainId, cancellationToken))
            .GetReminder(callingGrainId, reminderName, cancellationToken);
    }

    public async Task<List<IGrainReminder>> GetReminders(GrainId callingGrainId, CancellationToken cancellationToken) =>
        await ServiceAt(await FindOwnerAsync(callingGrainId, cancellationToken)).GetReminders(callingGrainId, cancellationToken);

    private static void RequireName(string reminderName) => ArgumentException.ThrowIfNullOrEmpty(reminderName ?? "", nameof(reminderName));

    /// <summary>Null for this silo, if it is the last one with the table and stops.</summary>
    private async Task<RunningSilo?> FindOwnerAsync(GrainId grain, CancellationToken cancellationToken) =>
        (await _share.FindOwnersAsync(cancellationToken)).OwnerOf(grain) is var owner && (owner is not null || _own is not null)
            ? owner
            : throw new OrleansConfigurationException(
                $"Grain {grain} uses reminders, but its silo has none, and no active silo with ServiceId '{_serviceId}' can keep them. "
                    + "Add silo.UseWriteOnceReminders(), or another reminder service, to this silo."
            );

    private IReminderService ServiceAt(RunningSilo? owner) => GetGrainService(owner?.Address ?? _own!);

    /// <summary>A silo without reminders has hardly set their options.</summary>
    private TimeSpan PeriodMinAt(RunningSilo? owner) =>
        (_own is null ? owner?.Declaration?.Find(FeatureKinds.Reminders)?.TimeOf(nameof(ReminderOptions.MinimumReminderPeriod)) : null)
        ?? _periodMin;
}
