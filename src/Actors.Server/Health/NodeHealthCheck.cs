using Actors.Server.Membership;
using Actors.Server.Node;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Actors.Server.Health;

/// <summary>Checks that this silo serves its callers, as a node that votes or as a guest, and follows the state machines of
/// this library. A removed node passes while it runs, because it still serves its callers.</summary>
internal sealed class NodeHealthCheck(IServing silo, SiloRegisters registers, ISiloMembership? membership = null) : IHealthCheck
{
    public async Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default) =>
        (await silo.FindProblemAsync().WaitAsync(cancellationToken) ?? registers.Registers.Machines?.NotReadyBecause) is { } problem
            ? new HealthCheckResult(context.Registration.FailureStatus, problem)
            : HealthCheckResult.Healthy($"{silo.Who} serves. {(membership as MembershipHost)?.Cluster.RemovalNote}".TrimEnd());
}
