using Actors.Infrastructure;
using Actors.Server.Background;
using Actors.Server.Hosting;
using Actors.Server.Sharing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;

namespace Actors.Server.Sweeps;

/// <summary>Removes in the background what is no longer needed: old slots and expired states. Only nodes do.</summary>
internal sealed class SweepService(IServiceProvider services, IOptions<WriteOnceOptions> options, JobHost host)
    : ServingWork(host, "state expiry and sweeps")
{
    public static void Add(IServiceCollection services)
    {
        services.AddSingleton<SweepHealth>();
        services.AddSingleton<IProblemSource>(static services => services.GetRequiredService<SweepHealth>());
        services.AddSingleton<PurgeConsent>();
        services.AddSingleton<Purger>();
        services.AddSingleton<IProblemSource>(static services => services.GetRequiredService<Purger>());
        services.AddSingleton<FirstVoter>();
        services.AddSingleton<Sweeper>();
        services.TryAddSingleton<TimeOfDay>(static services => services.GetRequiredService<TimeProvider>().GetUtcNow);
        services.AddSingleton<NodeClocks>();
        services.AddSingleton<StateExpiry>();
        services.AddHostedService<SweepService>();
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (!options.Value.Votes)
            return Task.CompletedTask;
        // Both first: if one could not be made, each restart would begin the other once more.
        var (sweeper, expiry) = (services.GetRequiredService<Sweeper>(), services.GetRequiredService<StateExpiry>());
        return Task.WhenAll(sweeper.RepeatAsync(stoppingToken), expiry.RepeatAsync(stoppingToken));
    }
}
