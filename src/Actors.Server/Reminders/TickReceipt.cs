using Actors.ClusterClient.Orleans10;
using Actors.Runtime;
using Actors.Server.Calls;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Reminders;

/// <summary>The counterpart of <see cref="TickDelivery"/> on the grain's silo, which may have no reminders itself. Reports that the handler
/// of a first tick has begun.</summary>
internal sealed partial class TickReceipt(IServiceProvider silo, [OwnClock] TimeProvider time, ILogger<TickReceipt> logger)
    : IIncomingGrainCallFilter
{
    /// <summary>Shorter than the sender's first pause, so that the report of a slow handler comes before a repeat.</summary>
    private static readonly TimeSpan LookPeriod = TimeSpan.FromMilliseconds(500);

    private static readonly TimeSpan ReportWaitMax = TimeSpan.FromSeconds(5);

    private readonly LogThrottle _throttle = new(time);

    private WriteOnceReminderTable? Table => silo.GetService<WriteOnceReminderTable>();

    public Task Invoke(IIncomingGrainCallContext context) =>
        context.Request.GetInterfaceType() == typeof(IRemindable) ? ReceiveAsync(context) : context.Invoke();

    /// <summary>If a call that the grain makes is rejected, the tick is not: it was received, and must not come again.</summary>
    private async Task ReceiveAsync(IIncomingGrainCallContext context)
    {
        var first = FirstTickMark.Take(context);
        try
        {
            await (first is null ? context.Invoke() : ReceiveFirstAsync(context, first));
        }
        catch (Exception exception)
            when (TickDelivery.IsRejection(exception) && context.HasBegun() && (first is not null || Table is not null))
        {
            throw new OrleansException(
                $"The grain has received the tick, and failed: {exception.Message}",
                new AggregateException(exception)
            );
        }
    }

    private async Task ReceiveFirstAsync(IIncomingGrainCallContext context, FirstTickMark first)
    {
        const ConfigureAwaitOptions Quietly = ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext;
        var call = context.Invoke();
        do await call.WaitAsync(LookPeriod, time).ConfigureAwait(Quietly);
        while (!call.IsCompleted && !context.HasBegun());
        if (context.HasBegun())
        {
            var report = ReportAsync(context.TargetId, (string)context.Request.GetArgument(0)!, first);
            await call.ConfigureAwait(Quietly);
            // The sender must have the report before the exception.
            if (!call.IsCompletedSuccessfully)
                await report.WaitAsync(ReportWaitMax, time).ConfigureAwait(Quietly);
        }
        await call;
    }

    /// <summary>A sender that cannot be told reads the table before it repeats the tick.</summary>
    private async Task ReportAsync(GrainId grain, string reminder, FirstTickMark first)
    {
        if (!await TryTellAsync(grain, reminder, first) && Table is { } table)
            await table.NoteTickAsync(grain, reminder, first.Version);
    }

    private async Task<bool> TryTellAsync(GrainId grain, string reminder, FirstTickMark first)
    {
        var sender = first.Sender;
        try
        {
            await (
                sender.Equals(silo.GetRequiredService<ILocalSiloDetails>().SiloAddress)
                    ? Table!.OnBegunAsync(grain, reminder, first.Version)
                    : silo.GetRequiredService<SiloService<IFirstTickService>>().At(sender).OnBegunAsync(grain, reminder, first.Version)
            );
            return true;
        }
        catch (Exception exception)
        {
            if (_throttle.IsDue(nameof(LogNotTold)))
                LogNotTold(reminder, grain, sender, exception);
            return false;
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Grain {Grain} has received the first tick of reminder '{Reminder}', but silo {Sender} could not be notified. The tick "
            + "may be repeated."
    )]
    private partial void LogNotTold(string reminder, GrainId grain, SiloAddress sender, Exception exception);
}
