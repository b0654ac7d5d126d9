using Actors.Server.Hosting;
using Actors.Server.Singletons;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Actors.Server.Census;

/// <summary>Has a node count the silos whenever the membership has changed, or the time of a guest that has left is over.</summary>
internal sealed partial class RosterKeeper(
    IServiceProvider services,
    IOptions<WriteOnceOptions> options,
    [OwnClock] TimeProvider time,
    ILogger<RosterKeeper> logger,
    JobHost host
) : ServingWork(host)
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    /// <summary>A restore changes the roster, and not the membership.</summary>
    private static readonly TimeSpan AgeMax = TimeSpan.FromMinutes(1);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (!options.Value.Votes)
            return;
        var (census, members) = (services.GetRequiredService<SiloCensus>(), services.GetRequiredService<IClusterMembershipService>());
        for (var (counted, at) = (MembershipVersion.MinValue, 0L); ; await Task.Delay(Pause, time, stoppingToken))
        {
            var version = members.CurrentSnapshot.Version;
            if (version == counted && !census.IsDue && time.GetElapsedTime(at) < AgeMax)
                continue;
            try
            {
                if ((await census.TakeAsync(stoppingToken)).Running.All(silo => silo.HasAnswered))
                    (counted, at) = (version, time.GetTimestamp());
            }
            catch (Exception exception) when (!stoppingToken.IsCancellationRequested)
            {
                // Until it succeeds, silos only count for longer. A sweep counts by itself, and reports a failure.
                LogFailed(exception.Message);
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Debug, Message = "The roster of silos was not read, and will be again: {Reason}")]
    private partial void LogFailed(string reason);
}
