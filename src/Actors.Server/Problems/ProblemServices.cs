using Actors.Infrastructure;
using Actors.Server.Calls;
using Actors.Server.Transport;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Problems;

internal static class ProblemServices
{
    /// <summary>Adds the list of problems to a node or a guest. Nothing of it works until something asks for the list.</summary>
    public static void AddProblems(this IServiceCollection services)
    {
        services.AddSingleton<ProblemTimeouts>();
        services.AddSingleton(static services => new SiloProblems(
            services.GetRequiredService<IOptions<SiloOptions>>().Value.SiloName,
            services.GetServices<IProblemSource>,
            services.GetRequiredService<ProblemTimeouts>().OfSource,
            services.OwnClock(),
            services.GetRequiredService<ILogger<SiloProblems>>()
        ));
        services.AddSiloService<IProblemService, ProblemService>();
        services.TryAddSingleton<LiveNodes>();
        services.AddSingleton<ProblemGathering>();
        services.AddSingleton<NodeLists>();
        services.AddSingleton<ClusterProblems>();
        services.AddSingleton<ILifecycleParticipant<ISiloLifecycle>>(static services => services.GetRequiredService<ClusterProblems>());
        services.AddSingleton(static services => new WatchedProblems(
            services.GetRequiredService<IOptions<SiloOptions>>().Value.SiloName,
            services.GetRequiredService<NodeLists>().FindAsync,
            services.OwnClock()
        ));
        services.AddSingleton<ILifecycleParticipant<ISiloLifecycle>, ProblemGauge>();
        services.AddSingleton<IProblemSource, DiskProblems>();
        services.AddSingleton<IProblemSource, CertificateProblems>();
    }
}
