using Actors.Server.Problems;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Actors.Server.Health;

/// <summary>Checks the list of problems. All silos see the same one, so a result worse than degraded would take all of them out of service
/// at once.</summary>
/// <param name="problems">Null in a process that has no such list.</param>
internal sealed class ProblemsHealthCheck(WatchedProblems? problems = null) : IHealthCheck
{
    /// <summary>Less than the second that a probe of Kubernetes has by default.</summary>
    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromMilliseconds(750);

    /// <remarks>It ignores the token, because a check that is cancelled counts as failed.</remarks>
    public async Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        if (problems is null)
            return HealthCheckResult.Degraded("Only a silo with UseWriteOnce or UseWriteOnceClustering has the list of problems.");
        var list = await problems.GetAsync(AnswerTimeout);
        // Only names and numbers: the answer to a probe is often public.
        var counts = list
            .Problems.Select(problem => problem.Name)
            .Distinct()
            .ToDictionary(name => name, object (name) => list.CountOf(name));
        var text =
            counts.Count == 0 ? $"{list.Summary}." : $"{list.Summary}: {string.Join(", ", counts.Keys)}. 'actors status' shows them.";
        return new(list.NeedsAttention ? HealthStatus.Degraded : HealthStatus.Healthy, text, data: counts);
    }
}
