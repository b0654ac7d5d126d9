using System.Collections.Concurrent;
using Actors.Infrastructure;
using Actors.Runtime;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Reminders;

/// <summary>Reports the grain types whose first ticks this silo repeats. The problems leave out exception messages, which may
/// contain data of the application.</summary>
internal sealed partial class TickProblems([OwnClock] TimeProvider time, ILogger<TickDelivery> logger) : IProblemSource
{
    private static readonly TimeSpan DelayedAfter = TimeSpan.FromSeconds(30);

    private readonly ConcurrentDictionary<FirstTick, (DateTimeOffset Since, Type Exception)> _failing = [];
    private readonly LogThrottle _throttle = new(time);

    public void OnFailed(FirstTick tick, Exception exception)
    {
        _failing[tick] = (_failing.TryGetValue(tick, out var before) ? before.Since : time.GetUtcNow(), exception.GetType());
        if (_throttle.IsDue($"{tick.Grain.Type}"))
            LogRepeated(tick.Name, tick.Grain, exception);
    }

    public void Forget(FirstTick tick) => _failing.TryRemove(tick, out _);

    public Task<IReadOnlyList<Finding>> FindProblemsAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<Finding>>([
            .. from tick in _failing
            where time.GetUtcNow() - tick.Value.Since >= DelayedAfter
            group tick by tick.Key.Grain.Type into type
            let oldest = type.MinBy(static tick => tick.Value.Since)
            select new Finding(
                ProblemNames.ReminderDelayed,
                $"{type.Key}",
                $"The first tick of reminder '{oldest.Key.Name}' of grain {oldest.Key.Grain} fails before its handler begins, with "
                    + $"{oldest.Value.Exception.Name}. First ticks of this grain type that wait on this silo: {type.Count()}.",
                "Correct the grain's activation, or the call filter that refuses the tick: the log of this silo has the exception. The "
                    + "tick is repeated until its handler begins. 'actors reminder remove' drops a reminder.",
                oldest.Value.Since
            ),
        ]);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "The first tick of reminder '{Reminder}' has not reached the handler of grain {Grain}, and will be repeated."
    )]
    private partial void LogRepeated(string reminder, GrainId grain, Exception exception);
}
