using Actors.Server.Background;
using Actors.Server.Hosting;
using Actors.Server.Sharing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Actors.Server.Census;

/// <summary>Has a node count the silos whenever the active ones have changed, or the time of a guest that has left is over. A
/// guest only makes sure that it is still on the roster.</summary>
internal sealed partial class RosterKeeper(
    IServiceProvider services,
    IOptions<WriteOnceOptions> options,
    [OwnClock] TimeProvider time,
    ILogger<RosterKeeper> logger,
    JobHost host
) : ServingWork(host, "the roster of silos")
{
    /// <summary>A restore changes the roster, and not the membership.</summary>
    private static readonly TimeSpan AgeMax = TimeSpan.FromMinutes(1);

    private int _haveChanged;

    private SiloCensus Census => services.GetRequiredService<SiloCensus>();

    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        // Until a pass succeeds, silos only count for longer. The store reports a failure that lasts.
        var failures = new Failures(time, failure => LogFailed(failure.Reason), logger);
        var runner = new Runner(time, stoppingToken);
        if (!options.Value.Votes)
            return runner.RunAsync(new("admission", failures, AskAsync) { Interval = AgeMax });
        services.GetRequiredService<KnownSilos>().Follow(_ => Volatile.Write(ref _haveChanged, 1));
        return runner.RunAsync(new("census", failures, CountAsync) { Interval = AgeMax, IsDue = IsCountDue });
    }

    private bool IsCountDue(TimeSpan waited, TimeSpan pause) =>
        Interlocked.Exchange(ref _haveChanged, 0) == 1 || Census.IsDue || waited >= pause;

    private async Task<PassResult> CountAsync(CancellationToken stopping) =>
        (await Census.TakeAsync(stopping)).Running.All(silo => silo.HasAnswered) ? new PassResult.Done() : new PassResult.Interrupted();

    private async Task<PassResult> AskAsync(CancellationToken stopping)
    {
        await services.GetRequiredService<Admission>().AskAsync(stopping).WaitAsync(stopping);
        return new PassResult.Done();
    }

    [LoggerMessage(Level = LogLevel.Debug, Message = "Reading the roster of silos has failed and will be retried: {Reason}")]
    private partial void LogFailed(string reason);
}
