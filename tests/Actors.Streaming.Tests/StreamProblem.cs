using Actors.Infrastructure;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Streaming.Tests;

/// <summary>Waits for what the silos report of their streams.</summary>
internal static class StreamProblem
{
    public static Task FindAsync(SiloCluster silos, string kind, string subject, string detail = "") =>
        Eventually.IsAsync($"{subject} is {kind}: {detail}", async () =>
            (await ListAsync(silos, kind, subject)).Any(found => found.Detail.Contains(detail, StringComparison.Ordinal))
        );

    public static Task WaitUntilOverAsync(SiloCluster silos, string kind, string subject) =>
        Eventually.IsAsync($"{subject} is no longer {kind}", async () => !(await ListAsync(silos, kind, subject)).Any());

    public static async Task<IEnumerable<Finding>> ListAsync(SiloCluster silos, string kind, string subject)
    {
        var sources = silos.Nodes.SelectMany(node => silos.Services(node).GetServices<IProblemSource>().OfType<StreamProblems>());
        var found = await Task.WhenAll(sources.Select(source => source.FindProblemsAsync(CancellationToken.None)));
        return found.SelectMany(all => all).Where(each => each.Kind == kind && each.Subject == subject);
    }
}
