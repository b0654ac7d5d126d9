using Actors.Runtime;
using Actors.Server.Background;
using Actors.Server.Timelines;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Actors.Server.Singletons;

/// <summary>Waits for the leadership, does the work while this node has it, and begins again.</summary>
internal sealed partial class ClusterSingletonService<TJob>(
    string name,
    LeaderElection election,
    IServiceProvider services,
    IOptionsMonitor<ClusterSingletonOptions> options,
    DrillGate drill,
    JobHost host,
    ILoggerFactory loggers
) : ServingWork(host, $"singleton {name}")
    where TJob : class, IClusterSingleton
{
    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromSeconds(1);

    private readonly ILogger _logger = loggers.CreateLogger<TJob>();

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var (value, time) = (options.Get(name), services.OwnClock());
        var failed = new LogThrottle(time);
        while (!stoppingToken.IsCancellationRequested)
        {
            var pause = value.Pause;
            try
            {
                if (await drill.IsDrillAsync().WaitAsync(stoppingToken))
                    await drill.PassAsync(stoppingToken);
                await using var held = await election.LocksOf(name).AcquireAsync(name, cancellationToken: stoppingToken);
                await LeadAsync(new Leadership(name, held.Token), held.Lost, stoppingToken);
            }
            catch (Exception exception) when (!stoppingToken.IsCancellationRequested)
            {
                // Whatever it is, this node must go on asking, or the work may be done nowhere.
                pause = PauseAfterFailure;
                if (failed.IsDue(exception.Message))
                    LogCannotAsk(_logger, exception, name, exception.Message);
            }
            await Task.Delay(pause, time, stoppingToken);
        }
    }

    private async Task LeadAsync(Leadership term, CancellationToken over, CancellationToken stopping)
    {
        using var lost = CancellationTokenSource.CreateLinkedTokenSource(over, stopping);
        LogLeads(_logger, term.Name, term.Token);
        try
        {
            await Host.RunAsync($"The work of singleton '{term.Name}'", token => WorkAsync(term, token), lost.Token);
            LogEnds(_logger, term.Name, term.Token);
        }
        catch (Exception exception) when (lost.IsCancellationRequested)
        {
            LogLost(_logger, exception is OperationCanceledException ? null : exception, term.Name, term.Token);
        }
        catch (Exception exception)
        {
            LogFails(_logger, exception, term.Name, term.Token);
        }
    }

    private async Task WorkAsync(Leadership term, CancellationToken lost)
    {
        await using var scope = services.CreateAsyncScope();
        await ActivatorUtilities.GetServiceOrCreateInstance<TJob>(scope.ServiceProvider).ExecuteAsync(term, lost);
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "This process asks again for the leadership of '{Name}', because it could not get or keep it: {Problem}"
    )]
    private static partial void LogCannotAsk(ILogger logger, Exception exception, string name, string problem);

    [LoggerMessage(Level = LogLevel.Information, Message = "This process leads '{Name}': term {Token}.")]
    private static partial void LogLeads(ILogger logger, string name, long token);

    [LoggerMessage(Level = LogLevel.Information, Message = "The work of '{Name}' returned; this process gives up term {Token}.")]
    private static partial void LogEnds(ILogger logger, string name, long token);

    [LoggerMessage(Level = LogLevel.Information, Message = "Term {Token} of '{Name}' is over for this process.")]
    private static partial void LogLost(ILogger logger, Exception? exception, string name, long token);

    [LoggerMessage(Level = LogLevel.Error, Message = "The work of '{Name}' failed; this process gives up term {Token}.")]
    private static partial void LogFails(ILogger logger, Exception exception, string name, long token);
}
