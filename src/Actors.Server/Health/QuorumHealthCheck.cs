using Actors.Server.Problems;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Actors.Server.Health;

/// <summary>Checks that the cluster decides: as far as this silo sees, enough acceptors answer for every register to have a classic quorum.
/// It asks the way decisions do, writes nothing, and asks at most once a second, however often it is called.</summary>
internal sealed class QuorumHealthCheck(IServing silo, [OwnClock] TimeProvider time) : IHealthCheck
{
    private readonly SharedAnswer<string?> _problem = new(silo.FindQuorumProblemAsync, TimeSpan.FromSeconds(1), time);

    public async Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default) =>
        await _problem.GetAsync().WaitAsync(cancellationToken) is { } problem
            ? new HealthCheckResult(context.Registration.FailureStatus, problem)
            : HealthCheckResult.Healthy("The cluster has a quorum.");
}
