using System.Net;

namespace Actors.Silo.Tests;

/// <summary>A node per process. The acceptance suite kills one node, and all nodes.</summary>
[Collection(ProcessClusterCollection.Name)]
public sealed class ProcessClusterTests(ProcessCluster shared)
{
    [Fact(Explicit = true)]
    public async Task Two_of_three_gone_is_no_quorum_and_one_back_is_enough()
    {
        var cluster = await shared.WholeAsync();
        Assert.Equal(HttpStatusCode.Created, (await cluster["n1"].Client.DecideAsync("before", "stands")).Status);
        await cluster.KillAsync("n1");
        await cluster.KillAsync("n2");
        using (var refused = await cluster["n3"].Client.PutAsync("during", "x"))
        {
            Assert.Equal(HttpStatusCode.ServiceUnavailable, refused.StatusCode);
            Assert.Equal("no-quorum", (await refused.JsonAsync()).GetProperty("type").GetString());
            Assert.NotNull(refused.Headers.RetryAfter);
        }
        using (var refused = await cluster["n3"].Client.GetAsync("/registers/never"))
            Assert.Equal("no-quorum", (await refused.JsonAsync()).GetProperty("type").GetString());
        await Eventually.IsAsync("n3 says that the cluster does not decide", async () => !await HealthyAsync("quorum"));
        // The node itself is not to blame.
        Assert.True(await HealthyAsync("ready"));
        Assert.True(await HealthyAsync("live"));

        await cluster.StartAsync("n1");
        Assert.Equal("stands", await cluster["n1"].Client.ReadKnownAsync("/registers/before"));
        Assert.Equal(HttpStatusCode.Created, (await cluster["n1"].Client.DecideAsync("after", "y")).Status);

        async Task<bool> HealthyAsync(string check)
        {
            using var answer = await cluster["n3"].Client.GetAsync($"/health/{check}");
            return answer.IsSuccessStatusCode;
        }
    }

    [Fact(Explicit = true)]
    public async Task A_process_of_one_node_does_not_switch_it()
    {
        var cluster = await shared.WholeAsync();
        using var answer = await cluster["n1"].Client.PostAsync("/nodes/n1/stop", null);
        var problem = await answer.RequireProblemAsync(HttpStatusCode.Conflict, "not-switchable");
        Assert.Contains("n1", problem.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }
}
