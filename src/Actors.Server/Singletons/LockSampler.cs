using Actors.Server.Background;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Singletons;

/// <summary>Looks at the locks now and then, so that an operator's first question does not show a holder that died long ago. Following the
/// log would cost each node as much as the lock service costs its callers.</summary>
internal sealed class LockSampler(
    ShownLocks locks,
    JobHost host,
    [OwnClock] TimeProvider time,
    ILogger<LockSampler> logger,
    IServiceProviderIsService services
) : ServingWork(host, Subject)
{
    private const string Subject = "timing the leases of locks";

    /// <summary>A pause lasts at least so many times as long as the look before it.</summary>
    private const int PauseFactor = 50;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(10),
        PauseMax = TimeSpan.FromMinutes(2);

    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var routine = new Routine(Subject, new Failures(time, logger: logger), SampleAsync)
        {
            IsWanted = () => services.IsService(typeof(IRegisters)),
            HasTurnAsync = () => Task.FromResult(locks.IsAsked),
            First = Interval,
            Interval = Interval,
            Retry = _ => Interval,
            Check = Interval,
        };
        return new Runner(time, stoppingToken).RunAsync(routine);
    }

    private async Task<PassResult> SampleAsync(CancellationToken cancellationToken)
    {
        var began = time.GetTimestamp();
        await locks.SampleAsync(cancellationToken);
        return new PassResult.Done(new(Math.Clamp(time.GetElapsedTime(began).Ticks * PauseFactor, Interval.Ticks, PauseMax.Ticks)));
    }
}
