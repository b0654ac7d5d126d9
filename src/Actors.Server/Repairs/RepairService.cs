using Actors.Server.Background;
using Actors.Server.Membership;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Repairs;

/// <summary>Runs the <see cref="ClusterRepair"/> on a node of our membership.</summary>
internal sealed class RepairService(IServiceProvider services, JobHost host, ISiloMembership? membership = null)
    : ServingWork(host, "repair")
{
    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        membership is MembershipHost ? services.GetRequiredService<ClusterRepair>().RunAsync(stoppingToken) : Task.CompletedTask;
}
