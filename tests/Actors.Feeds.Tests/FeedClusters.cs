using Actors.Server.Clustering;
using Microsoft.Extensions.DependencyInjection;
using Orleans.TestingHost;

namespace Actors.Feeds.Tests;

/// <summary>What tests do at the first silo of a cluster.</summary>
internal static class FeedClusters
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public static IStateFeeds Feeds(this InProcessTestCluster cluster) => cluster.Services("n1").GetRequiredService<IStateFeeds>();

    /// <summary>Writes a state, or clears it for null.</summary>
    public static async Task SetAsync<T>(this InProcessTestCluster cluster, string grain, T? value, string state = "state")
    {
        var (states, id) = (cluster.Services("n1").GetRequiredService<IGrainStates>(), new GrainStateId(GrainId.Parse(grain), state));
        var etag = (await states.FindAsync<T>(id, Token))?.ETag;
        await (value is null ? states.ClearAsync(id, etag!, Token) : states.WriteAsync(id, value, etag, Token));
    }

    /// <returns>The problem's remedy.</returns>
    public static async Task<string> HasProblemAsync(this InProcessTestCluster cluster, string kind, string text)
    {
        string? remedy = null;
        await Eventually.IsAsync($"the problem {kind} says '{text}'", async () =>
        {
            var status = await cluster.Services("n1").GetRequiredService<IClusterOperator>().GetStatusAsync(Token);
            remedy = status
                .Problems.FirstOrDefault(problem =>
                    problem.Name == kind && $"{problem.Detail} {problem.Remedy}".Contains(text, StringComparison.Ordinal)
                )
                ?.Remedy;
            return remedy is not null;
        });
        return remedy!;
    }
}
