using Actors.Infrastructure;
using Actors.Server.Background;
using Actors.Server.Changes;
using Actors.Server.Membership;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Compaction;

/// <summary>Runs the <see cref="Cleaner"/> on a node of our membership, with the files of the <see cref="Compactor"/>.</summary>
internal sealed class CleanupService(
    Compactor compactor,
    CleanupHealth health,
    Scheduler scheduler,
    JobHost host,
    ISiloMembership? membership = null
) : ServingWork(host, "cleanup")
{
    public static void Add(IServiceCollection services)
    {
        services.AddSingleton<CleanupHealth>();
        services.AddSingleton<IProblemSource>(static services => services.GetRequiredService<CleanupHealth>());
        services.AddHostedService<CleanupService>();
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (membership is not MembershipHost node)
            return Task.CompletedTask;
        var cleaner = new Cleaner(
            node.Name,
            node.Identity,
            node.Cluster.Reconfiguration,
            node.Voting.RegistersGate,
            () => node.Paxos.Identity,
            compactor,
            health,
            scheduler
        );
        return cleaner.RunAsync(stoppingToken);
    }
}
