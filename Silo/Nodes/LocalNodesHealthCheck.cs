using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Actors.Silo.Nodes;

/// <summary>Whether the nodes of this process vote and serve, and its state machines answer. Nodes that a switch has stopped do not
/// count.</summary>
internal sealed class LocalNodesHealthCheck(LocalNodes nodes, ServedMachines machines, LocalRegisters registers) : IHealthCheck
{
    public async Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        if (!nodes.All.Any(node => node.IsWanted))
            return HealthCheckResult.Unhealthy(nodes.MissingBecause);
        var problem = await nodes.ProblemAsync(context.Registration.Name, cancellationToken);
        if (problem.Length > 0)
            return HealthCheckResult.Unhealthy(problem);
        return (machines.FindProblem() ?? registers.Machines.NotReadyBecause) is { } missing
            ? HealthCheckResult.Unhealthy(missing)
            : HealthCheckResult.Healthy();
    }
}
