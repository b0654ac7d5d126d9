using System.Collections.Concurrent;
using System.Runtime.ExceptionServices;
using Actors.Protocol.Reminders;
using Actors.Runtime;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Orleans.GrainReferences;
using Orleans.Metadata;

namespace Actors.Server.Reminders;

/// <summary>Makes one attempt to bring a tick to its grain, and finds out whether the handler has run: see
/// <see cref="TickReceipt"/>.</summary>
internal sealed partial class TickDelivery(
    IServiceProvider silo,
    OrleansReminders orleans,
    ILocalSiloDetails own,
    [OwnClock] TimeProvider time,
    ILogger<TickDelivery> logger
)
{
    /// <summary>A handler without a report for so long has lost its silo.</summary>
    private static readonly TimeSpan SilenceMax = 3 * TickReceipt.ReportPeriod;

    private static readonly TimeSpan LookPeriod = TimeSpan.FromMilliseconds(250);

    private readonly ConcurrentDictionary<long, Handler> _handlers = [];
    private readonly GrainInterfaceType _remindable = silo.GetRequiredService<GrainInterfaceTypeResolver>()
        .GetGrainInterfaceType(typeof(IRemindable));
    private readonly LogThrottle _throttle = new(time);
    private long _attempts;

    private GrainReferenceActivator References => field ??= silo.GetRequiredService<GrainReferenceActivator>();

    /// <summary>Sends the tick before it yields.</summary>
    /// <param name="step">The tick.</param>
    /// <param name="stopping">Ends the wait for a handler that has outlasted the response timeout.</param>
    /// <returns>The outcome, and the name of the exception.</returns>
    public async Task<(TickOutcome Outcome, string? Cause)> SendAsync(TickStep<ReminderKey> step, CancellationToken stopping)
    {
        var (key, plan, began, handler) = (step.Tick.Key, step.Plan, time.GetTimestamp(), new Handler());
        var status = new TickStatus(new(plan.Start.Ticks, DateTimeKind.Utc), plan.Period, new(step.Sent.Ticks, DateTimeKind.Utc));
        // A filter may throw after the handler. A report of each success would double the messages.
        var mark = new TickMark((-2 * ++_attempts) - (plan.IsNew || step.Tick.Failures > 0 ? 1 : 0), own.SiloAddress);
        _handlers[mark.Number] = handler;
        try
        {
            mark.Set(key.Grain);
            orleans.OnSending(key, status, step.Sent - plan.Latest(step.Sent));
            await ((IRemindable)References.CreateReference(key.Grain, _remindable)).ReceiveReminder(
                key.Name,
                status,
                CancellationToken.None
            );
            orleans.OnCompleted(key, status);
            return (TickOutcome.Delivered, null);
        }
        catch (Exception exception)
        {
            orleans.OnFailed(key, status, exception);
            // The next tick stands for this one, if the silo dies after that.
            while (
                exception is TimeoutException
                && Runs(handler)
                && time.GetElapsedTime(began) < plan.Period
                && !stopping.IsCancellationRequested
            )
                await Task.Delay(LookPeriod, time, CancellationToken.None);
            var isLost = exception is TimeoutException or OrleansMessageRejectionException;
            if (handler.HasEnded || (Runs(handler) && exception is not OrleansMessageRejectionException))
            {
                LogFailed(key.Name, key.Grain, exception);
                return (TickOutcome.Delivered, null);
            }
            if (_throttle.IsDue($"{key.Grain.Type}"))
                LogRepeated(key.Name, key.Grain, exception);
            return (isLost ? TickOutcome.Lost : TickOutcome.Refused, exception.GetType().Name);
        }
        finally
        {
            _handlers.TryRemove(mark.Number, out _);
        }
    }

    /// <inheritdoc cref="IFirstTickService"/>
    public void OnReport(long report)
    {
        if (!_handlers.TryGetValue(-Math.Abs(report), out var handler))
            return;
        if (report > 0)
            handler.HasEnded = true;
        else
            Volatile.Write(ref handler.RanAt, time.GetTimestamp());
    }

    private bool Runs(Handler handler) =>
        !handler.HasEnded && Volatile.Read(ref handler.RanAt) is not 0 and var at && time.GetElapsedTime(at) < SilenceMax;

    [LoggerMessage(Level = LogLevel.Error, Message = "A tick of reminder '{Reminder}' has reached grain {Grain}, and has failed there.")]
    private partial void LogFailed(string reminder, GrainId grain, Exception exception);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "A tick of reminder '{Reminder}' has not reached the handler of grain {Grain}, and will be repeated."
    )]
    private partial void LogRepeated(string reminder, GrainId grain, Exception exception);

    private sealed class Handler
    {
        public long RanAt;
        public volatile bool HasEnded;
    }
}

/// <summary>Throws the exception that an outgoing filter has set as the answer to a tick. Orleans ignores it in a call without a
/// result.</summary>
internal sealed class TickRefusals : IOutgoingGrainCallFilter
{
    public Task Invoke(IOutgoingGrainCallContext context) =>
        context.Request.GetInterfaceType() == typeof(IRemindable) ? SendAsync(context) : context.Invoke();

    private static async Task SendAsync(IOutgoingGrainCallContext context)
    {
        await context.Invoke();
        if (context.Response?.Exception is { } answer)
            ExceptionDispatchInfo.Throw(answer);
    }
}
