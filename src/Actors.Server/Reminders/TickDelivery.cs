using System.Collections.Concurrent;
using Actors.Server.Calls;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Configuration;
using Orleans.Serialization.Invocation;

namespace Actors.Server.Reminders;

/// <summary>
/// Brings the ticks of reminders to their grains. Orleans sends a tick once: if the silo of the grain has just died, the tick is lost, and
/// the next one may be a day away. So a tick that was rejected is sent again until the grain has another silo. The table notes each first
/// tick. A timeout does not tell whether the grain has got that tick, so the grain's silo notes a slow one.
/// </summary>
internal sealed partial class TickDelivery(
    WriteOnceReminderTable table,
    IServiceProvider silo,
    IHostApplicationLifetime process,
    IOptions<SiloMessagingOptions> messaging,
    [OwnClock] TimeProvider time,
    ILogger<TickDelivery> logger
) : IOutgoingGrainCallFilter, IIncomingGrainCallFilter
{
    /// <summary>The key of the reminder's ETag in the request context of a first tick.</summary>
    private const string FirstKey = "Actors.FirstTick";

    private const int TimedOutMax = 100_000;

    /// <summary>The last pause. With those before it, the other silos have a minute to find a dead one.</summary>
    private static readonly TimeSpan PauseMax = TimeSpan.FromSeconds(32);

    private static readonly TimeSpan NoteWaitMax = TimeSpan.FromSeconds(5);

    /// <summary>The ETags of first ticks that have timed out. A second timeout counts as delivery, because silos of 0.6 and silos
    /// without reminders note nothing, and their slow handlers would run again and again.</summary>
    private readonly ConcurrentDictionary<string, bool> _timedOut = [];

    public Task Invoke(IOutgoingGrainCallContext context) =>
        context.Request.GetInterfaceType() == typeof(IRemindable) ? SendAsync(context) : context.Invoke();

    public Task Invoke(IIncomingGrainCallContext context) =>
        context.Request.GetInterfaceType() == typeof(IRemindable) ? ReceiveAsync(context) : context.Invoke();

    private async Task SendAsync(IOutgoingGrainCallContext context)
    {
        var (grain, reminder) = (context.TargetId, (string)context.Request.GetArgument(0)!);
        // Before the call, because the grain may set the reminder again while it runs.
        var first = table.TakeFirst(grain, reminder);
        if (first is not null)
            RequestContext.Set(FirstKey, first);
        try
        {
            await SendUntilReceivedAsync(context);
        }
        catch (Exception exception) when (IsRejection(exception) || table.Share?.HasClass(grain.Type) == false)
        {
            // The grain has not got it. If it was the first tick, the next silo that reads the table repeats it.
            first = null;
            throw;
        }
        catch (TimeoutException) when (first is not null)
        {
            if (_timedOut.Count >= TimedOutMax)
                _timedOut.Clear();
            first = _timedOut.TryAdd(first, true) ? null : first;
            throw;
        }
        finally
        {
            if (first is not null)
                await NoteBrieflyAsync(grain, reminder, first, (TickStatus)context.Request.GetArgument(1)!);
        }
    }

    private async Task SendUntilReceivedAsync(IOutgoingGrainCallContext context)
    {
        for (var pause = TimeSpan.FromSeconds(1); ; pause *= 2)
        {
            try
            {
                await context.Invoke();
                return;
            }
            catch (Exception exception)
                when (IsRejection(exception) && pause <= PauseMax && !process.ApplicationStopping.IsCancellationRequested)
            {
                // The grain had a silo that does not answer any more, or that is overloaded.
            }
            await Task.Delay(pause, time, process.ApplicationStopping)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
            if (await IsUnregisteredAsync(context))
            {
                context.Response = Response.Completed;
                return;
            }
        }
    }

    /// <summary>False if the table does not answer.</summary>
    private async Task<bool> IsUnregisteredAsync(IOutgoingGrainCallContext tick)
    {
        var asked = DelayedTicks.IsUnregisteredAsync(tick, silo).WaitAsync(process.ApplicationStopping);
        await ((Task)asked).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        return asked is { IsCompletedSuccessfully: true, Result: true };
    }

    /// <summary>If a call that the grain makes is rejected, the tick is not: it was received, and must not come again.</summary>
    private async Task ReceiveAsync(IIncomingGrainCallContext context)
    {
        try
        {
            await (RequestContext.Get(FirstKey) is string eTag ? ReceiveFirstAsync(context, eTag) : context.Invoke());
        }
        catch (Exception exception) when (IsRejection(exception))
        {
            throw new OrleansException(
                $"The grain has received the tick, and failed: {exception.Message}",
                new AggregateException(exception)
            );
        }
    }

    private async Task ReceiveFirstAsync(IIncomingGrainCallContext context, string eTag)
    {
        RequestContext.Remove(FirstKey);
        var (reminder, tick) = ((string)context.Request.GetArgument(0)!, (TickStatus)context.Request.GetArgument(1)!);
        var (call, timeout) = (context.Invoke(), messaging.Value.ResponseTimeout);
        await call.WaitAsync(timeout < PauseMax ? timeout : PauseMax, time)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        if (!call.IsCompleted || time.GetUtcNow().UtcDateTime - tick.CurrentTickTime > timeout / 2)
            await NoteBrieflyAsync(context.TargetId, reminder, eTag, tick);
        await call;
    }

    /// <summary>Also if the activation has failed, because its fence or the read of its state was shed.</summary>
    private static bool IsRejection(Exception exception) =>
        exception is OrleansMessageRejectionException
        || (exception.InnerException ?? exception) is UnknownOutcomeException { IsOverloaded: true };

    /// <summary>Orleans schedules the next tick, and deactivates the grains of a stopping silo, only when the call has ended. So a slow
    /// note continues in the background.</summary>
    private async Task NoteBrieflyAsync(GrainId grain, string reminder, string eTag, TickStatus tick) =>
        await NoteAsync(grain, reminder, eTag)
            .WaitAsync(tick.Period > TimeSpan.Zero && tick.Period / 10 < NoteWaitMax ? tick.Period / 10 : NoteWaitMax, time)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    private async Task NoteAsync(GrainId grain, string reminder, string eTag)
    {
        try
        {
            await table.NoteTickAsync(grain, reminder, eTag);
        }
        catch (Exception exception)
        {
            LogNotNoted(reminder, grain, exception);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Reminder '{Reminder}' of grain {Grain} has ticked for the first time, but that could not be stored. If this silo stops "
            + "before the next tick, another silo repeats the first one."
    )]
    private partial void LogNotNoted(string reminder, GrainId grain, Exception exception);
}
