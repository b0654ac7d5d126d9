using Actors.Server.Background;
using Actors.Server.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Actors.Server.Census;

/// <summary>Has a node count the silos whenever the membership has changed, or the time of a guest that has left is over. A
/// guest only makes sure that it is still on the roster.</summary>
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
        var members = services.GetRequiredService<IClusterMembershipService>();
        var census = options.Value.Votes ? services.GetRequiredService<SiloCensus>() : null;
        for (var (counted, at) = (MembershipVersion.MinValue, 0L); ; await Task.Delay(Pause, time, stoppingToken))
        {
            var version = census is null ? default : members.CurrentSnapshot.Version;
            if (version == counted && census?.IsDue != true && time.GetElapsedTime(at) < AgeMax)
                continue;
            try
            {
                if (census is null)
                    await services.GetRequiredService<Admission>().AskAsync(stoppingToken).WaitAsync(stoppingToken);
                if (census is null || (await census.TakeAsync(stoppingToken)).Running.All(silo => silo.HasAnswered))
                    (counted, at) = (version, time.GetTimestamp());
            }
            catch (Exception exception) when (!stoppingToken.IsCancellationRequested)
            {
                // Until it succeeds, silos only count for longer. The store reports a failure that lasts.
                LogFailed(exception.Message);
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Debug, Message = "The roster of silos was not read, and will be again: {Reason}")]
    private partial void LogFailed(string reason);
}
