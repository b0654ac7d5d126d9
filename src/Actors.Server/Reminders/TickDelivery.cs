using System.Runtime.ExceptionServices;
using Actors.Server.Calls;
using Actors.Server.Timelines;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Orleans.Serialization.Invocation;

namespace Actors.Server.Reminders;

/// <summary>
/// Brings the ticks of reminders to their grains. Orleans sends a tick once: if the call fails, the tick is lost, and the next one may be a
/// year away. So a first tick is repeated until it succeeds, or <see cref="TickReceipt"/> reports that its handler has begun. A later tick
/// is repeated only after a rejection, until the grain has another silo.
/// </summary>
internal sealed class TickDelivery(
    WriteOnceReminderTable table,
    TickProblems problems,
    LateTicks late,
    IServiceProvider silo,
    IHostApplicationLifetime process,
    [OwnClock] TimeProvider time
) : IOutgoingGrainCallFilter
{
    /// <summary>Stays on the scheduler of Orleans' reminder service, which is the sender of each repeat.</summary>
    private const ConfigureAwaitOptions Quietly = ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext;

    private static readonly TimeSpan PauseMin = TimeSpan.FromSeconds(1);

    /// <summary>The last pause of a later tick. With those before it, the other silos have a minute to find a dead one.</summary>
    private static readonly TimeSpan LaterPauseMax = TimeSpan.FromSeconds(32);

    private static readonly TimeSpan FirstPauseMax = TimeSpan.FromMinutes(5);

    private static readonly TimeSpan NoteWaitMax = TimeSpan.FromSeconds(5);

    /// <summary>Comes before the application's filters, so that it sees their exceptions, and each repeat passes them.</summary>
    public static void Add(IServiceCollection silo)
    {
        silo.TryAddSingleton<LateTicks>();
        var drill = silo.FirstOrDefault(static service => !service.IsKeyedService && service.ImplementationType == typeof(DrillCalls));
        silo.Insert(drill is null ? 0 : silo.IndexOf(drill) + 1, ServiceDescriptor.Singleton<IOutgoingGrainCallFilter, TickDelivery>());
    }

    /// <summary>Whether Orleans has rejected the call, or the activation has failed because its fence or state read was shed.</summary>
    public static bool IsRejection(Exception exception) =>
        exception is OrleansMessageRejectionException
        || (exception.InnerException ?? exception) is UnknownOutcomeException { IsOverloaded: true };

    public Task Invoke(IOutgoingGrainCallContext context)
    {
        if (context.Request.GetInterfaceType() != typeof(IRemindable))
            return context.Invoke();
        if (context.SourceId?.IsSystemTarget() != true)
            return SendLaterAsync(context);
        // Orleans goes on ticking a reminder that has moved to another silo, until it has read the share again.
        if (table.Share?.Ticks(context.TargetId) == false && context.SourceContext?.GrainInstance is IReminderService)
        {
            context.Response = Response.Completed;
            return Task.CompletedTask;
        }
        return table.FirstTicks.Find(context.TargetId, (string)context.Request.GetArgument(0)!) is { IsDelivered: false } first
            ? SendFirstAsync(context, first, StatusOf(context).Period)
            : SendLaterAsync(context);
    }

    private static TickStatus StatusOf(IOutgoingGrainCallContext tick) => (TickStatus)tick.Request.GetArgument(1)!;

    private async Task SendFirstAsync(IOutgoingGrainCallContext context, FirstTick first, TimeSpan period)
    {
        try
        {
            await RepeatAsync(context, first, period > TimeSpan.Zero && period < FirstPauseMax ? period : FirstPauseMax);
        }
        finally
        {
            problems.Forget(first);
            // Orleans schedules the next tick, and deactivates the grains of a stopping silo, only when the call has ended. So a slow note
            // continues in the background.
            if (first.IsDelivered)
                await table
                    .NoteTickAsync(first.Grain, first.Name, first.Version)
                    .WaitAsync(period > TimeSpan.Zero && period / 10 < NoteWaitMax ? period / 10 : NoteWaitMax, time)
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task RepeatAsync(IOutgoingGrainCallContext context, FirstTick first, TimeSpan pauseMax)
    {
        var mark = new FirstTickMark(first.Version, silo.GetRequiredService<ILocalSiloDetails>().SiloAddress);
        using var delivery = late.Follow(StatusOf(context), first.DueAt);
        for (var pause = PauseMin; ; pause = 2 * pause < pauseMax ? 2 * pause : pauseMax)
        {
            try
            {
                mark.Set(first.Grain);
                context.Response = null;
                await context.Invoke();
                // A filter may answer with an exception instead of throwing it.
                if (context.Response?.Exception is { } answer)
                    ExceptionDispatchInfo.Throw(answer);
                first.IsDelivered = true;
                return;
            }
            catch (Exception exception)
            {
                // A rejection is never the handler's. If the handler has begun, its silo has died since.
                if (IsRejection(exception))
                    first.HasBegun = false;
                else if (first.HasBegun)
                {
                    first.IsDelivered = true;
                    throw;
                }
                problems.OnFailed(first, exception);
                delivery.OnLate();
            }
            var isOwed = await IsOwedAfterAsync(first, pause);
            first.IsDelivered = first.HasBegun;
            if (!isOwed || first.IsDelivered)
            {
                context.Response = Response.Completed;
                return;
            }
        }
    }

    /// <summary>Pauses, and goes on until the table answers: without a quorum, most repeats would only fill the log. False if the reminder
    /// was removed or set again, if another silo owns it, or if this one stops.</summary>
    private async Task<bool> IsOwedAfterAsync(FirstTick first, TimeSpan pause)
    {
        var stopping = process.ApplicationStopping;
        while (true)
        {
            await first.Ended.WaitAsync(pause, time, stopping).ConfigureAwait(Quietly);
            if (first.Ended.IsCompleted || first.HasBegun || stopping.IsCancellationRequested)
                return false;
            var asked = table.IsOwedAsync(first, stopping).WaitAsync(stopping);
            await ((Task)asked).ConfigureAwait(Quietly);
            if (asked.IsCompletedSuccessfully)
                return await asked;
        }
    }

    private async Task SendLaterAsync(IOutgoingGrainCallContext context)
    {
        using var delivery = late.Follow(StatusOf(context));
        for (var pause = PauseMin; ; pause *= 2)
        {
            try
            {
                await context.Invoke();
                return;
            }
            catch (Exception exception)
                when (IsRejection(exception) && pause <= LaterPauseMax && !process.ApplicationStopping.IsCancellationRequested)
            {
                // The grain had a silo that does not answer any more, or that is overloaded.
                delivery.OnLate();
            }
            await Task.Delay(pause, time, process.ApplicationStopping).ConfigureAwait(Quietly);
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
        await ((Task)asked).ConfigureAwait(Quietly);
        return asked is { IsCompletedSuccessfully: true, Result: true };
    }
}
