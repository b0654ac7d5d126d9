using Microsoft.Extensions.Logging;
using Orleans.Services;

namespace Actors.Server.Reminders;

/// <summary>Stands at the address of Orleans' reminder service. It is the sender of ticks, and takes the calls of silos that do not write
/// rows themselves.</summary>
internal sealed class ReminderService(GrainId id, Silo silo, ILoggerFactory loggers, ReminderRouter router, ReminderTicker ticker)
    : GrainService(id, silo, loggers),
        IReminderService
{
    public override Task Init(IServiceProvider serviceProvider)
    {
        ticker.RunOn(TaskScheduler.Current);
        return Task.CompletedTask;
    }

    public override Task Start()
    {
        ticker.Start();
        return Task.CompletedTask;
    }

    public override Task Stop() => ticker.StopAsync();

    public Task<IGrainReminder> RegisterOrUpdateReminder(GrainId grainId, string reminderName, TimeSpan dueTime, TimeSpan period) =>
        router.RegisterAsync(new(grainId, reminderName), dueTime, period, CancellationToken.None);

    public Task UnregisterReminder(IGrainReminder reminder) => router.UnregisterReminder(OrleansReminders.Open(reminder).Grain, reminder);

    public Task<IGrainReminder?> GetReminder(GrainId grainId, string reminderName) => router.GetReminder(grainId, reminderName);

    public Task<List<IGrainReminder>> GetReminders(GrainId grainId) => router.GetReminders(grainId);
}

/// <summary>Tells the owner of a reminder that another silo has changed it.</summary>
/// <remarks>Orleans derives the address of a service from the full name of its interface: do not rename or move these.</remarks>
[Alias("actors.reminder-owner")]
internal interface IReminderOwnerService : IGrainService
{
    /// <inheritdoc cref="ReminderTicker.OnChangedAsync"/>
    [Alias("changed")]
    Task<bool> OnChangedAsync(GrainId grain, string name, long replaced, long version, TimeSpan due, bool endsTicks);
}

/// <inheritdoc cref="IReminderOwnerService"/>
internal sealed class ReminderOwnerService(GrainId id, Silo silo, ILoggerFactory loggers, ReminderTicker ticker)
    : GrainService(id, silo, loggers),
        IReminderOwnerService
{
    public Task<bool> OnChangedAsync(GrainId grain, string name, long replaced, long version, TimeSpan due, bool endsTicks) =>
        ticker.OnChangedAsync(new(grain, name), new(replaced, version, due), endsTicks);
}

/// <summary>The same between this release and 0.9, whose notices name no reminder.</summary>
[Alias("actors.reminder-notices")]
internal interface IReminderNoticeService : IGrainService
{
    /// <param name="due">The soonest tick that the changes have added or removed.</param>
    [Alias("changed")]
    Task OnChangedAsync(DateTime due);
}

/// <inheritdoc cref="IReminderNoticeService"/>
internal sealed class ReminderNoticeService(GrainId id, Silo silo, ILoggerFactory loggers, ReminderTicker ticker)
    : GrainService(id, silo, loggers),
        IReminderNoticeService
{
    public Task OnChangedAsync(DateTime due) => ticker.ReadAgainAsync(new(due.Ticks));
}

/// <summary>Tells the sender of a tick about its handler. The tick's own result cannot: an activation, a call filter and a handler may all
/// throw the same exception. The call needs no quorum.</summary>
[Alias("actors.first-ticks")]
internal interface IFirstTickService : IGrainService
{
    /// <param name="grain">The reminder's grain.</param>
    /// <param name="reminder">The reminder's name.</param>
    /// <param name="report">See <see cref="TickMark"/>.</param>
    [Alias("begun")]
    Task OnBegunAsync(GrainId grain, string reminder, long report);
}

/// <inheritdoc cref="IFirstTickService"/>
internal sealed class FirstTickService(GrainId id, Silo silo, ILoggerFactory loggers, TickDelivery delivery)
    : GrainService(id, silo, loggers),
        IFirstTickService
{
    public Task OnBegunAsync(GrainId grain, string reminder, long report)
    {
        delivery.OnReport(report);
        return Task.CompletedTask;
    }
}
