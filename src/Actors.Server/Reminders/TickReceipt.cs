using Actors.ClusterClient.Orleans10;
using Actors.Runtime;
using Actors.Server.Calls;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Reminders;

/// <summary>What the request context says about a tick.</summary>
/// <param name="Number">Names the attempt, and is the report that its handler runs. It is negative, and odd if the sender wants a report
/// even of a quick success. A silo of 0.9 sends the reminder's ETag, and wants that back in every case.</param>
/// <param name="Sender">The message loses its own sender if a call filter leaves the scheduler.</param>
internal readonly record struct TickMark(long Number, SiloAddress Sender)
{
    private const string Key = "Actors.FirstTickOf";

    public bool WantsReport => Number > 0 || Number % 2 != 0;

    /// <summary>The report that the handler has ended.</summary>
    public long Ended => Math.Abs(Number);

    /// <param name="grain">The tick's target. Its activation inherits the mark, and may call other grains.</param>
    public void Set(GrainId grain) => RequestContext.Set(Key, (grain, Number, Sender));

    /// <summary>Removes the mark, which the handler's own calls would inherit. Null if there is none, or an inherited one.</summary>
    public static TickMark? Take(IIncomingGrainCallContext tick)
    {
        var mark = RequestContext.Get(Key);
        RequestContext.Remove(Key);
        return mark is ValueTuple<GrainId, long, SiloAddress>(var grain, var number, var sender) && grain == tick.TargetId
            ? new(number, sender)
            : null;
    }
}

/// <summary>The counterpart of <see cref="TickDelivery"/> on the grain's silo, which may have no reminders itself. Reports on handlers that
/// are slow or fail.</summary>
internal sealed partial class TickReceipt(IServiceProvider silo, [OwnClock] TimeProvider time, ILogger<TickReceipt> logger)
    : IIncomingGrainCallFilter
{
    /// <summary>The time between the reports that a handler runs, and how long a report is awaited.</summary>
    public static readonly TimeSpan ReportPeriod = TimeSpan.FromSeconds(5);

    private const ConfigureAwaitOptions Quietly = ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext;

    private static readonly TimeSpan LookPeriod = TimeSpan.FromMilliseconds(500);

    private readonly LogThrottle _throttle = new(time);

    public Task Invoke(IIncomingGrainCallContext context) =>
        context.Request.GetInterfaceType() == typeof(IRemindable) ? ReceiveAsync(context) : context.Invoke();

    private async Task ReceiveAsync(IIncomingGrainCallContext context)
    {
        var (taken, call, isSlow) = (TickMark.Take(context), context.Invoke(), false);
        if (taken is { } mark)
        {
            while (!call.IsCompleted)
            {
                await call.WaitAsync(isSlow ? ReportPeriod : LookPeriod, time).ConfigureAwait(Quietly);
                if (!call.IsCompleted && (isSlow = context.HasBegun()))
                    ReportAsync(context, mark.Sender, mark.Number).Ignore();
            }
            // The sender must have the report before the answer.
            if ((isSlow || mark.WantsReport || !call.IsCompletedSuccessfully) && context.HasBegun())
                await ReportAsync(context, mark.Sender, mark.Ended).WaitAsync(ReportPeriod, time).ConfigureAwait(Quietly);
        }
        await call;
    }

    private async Task ReportAsync(IIncomingGrainCallContext tick, SiloAddress sender, long report)
    {
        var (grain, reminder) = (tick.TargetId, (string)tick.Request.GetArgument(0)!);
        try
        {
            if (sender.Equals(silo.GetRequiredService<ILocalSiloDetails>().SiloAddress))
                silo.GetRequiredService<TickDelivery>().OnReport(report);
            else
                await silo.GetRequiredService<SiloService<IFirstTickService>>().At(sender).OnBegunAsync(grain, reminder, report);
        }
        catch (Exception exception)
        {
            if (_throttle.IsDue(nameof(LogNotTold)))
                LogNotTold(reminder, grain, sender, exception);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Grain {Grain} has received a tick of reminder '{Reminder}', but silo {Sender} could not be notified. The tick may be "
            + "repeated."
    )]
    private partial void LogNotTold(string reminder, GrainId grain, SiloAddress sender, Exception exception);
}
