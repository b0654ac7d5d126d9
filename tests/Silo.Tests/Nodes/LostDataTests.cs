using System.Net;

namespace Actors.Silo.Tests;

/// <summary>A node that may have forgotten what it promised, as processes.</summary>
[Collection(ProcessClusterCollection.Name)]
public sealed class LostDataTests(ProcessCluster shared)
{
    /// <summary>No two nodes end at once: what the others remembered in memory is gone; what n1 recorded before it stopped is not. No node
    /// is left to hear the goodbye of the last one.</summary>
    [Fact(Explicit = true)]
    public async Task A_node_whose_data_were_put_back_from_a_copy_or_deleted_does_not_vote_and_says_why()
    {
        var cluster = await shared.WholeAsync();
        var outcome = Answers.NewKey();
        var copy = $"{cluster.DataOf("n1")}.copy";
        Files.Copy(cluster.DataOf("n1"), copy);
        Assert.Equal(HttpStatusCode.Created, (await cluster["n1"].Client.DecideAsync(outcome, "shipped")).Status);
        await cluster.StopAsync("n1");
        await cluster.KillAsync("n2");
        await cluster["n3"].StopAsync();
        Assert.Contains("Node n3 stops without leaving the membership", await cluster["n3"].RestAsync(), StringComparison.Ordinal);
        await cluster.KillAsync("n3");
        Directory.Delete(cluster.DataOf("n1"), recursive: true);
        Directory.Move(copy, cluster.DataOf("n1"));

        await Task.WhenAll(ProcessCluster.Nodes.Select(cluster.StartAsync));
        Assert.Contains("Not ready: Node n1 does not vote: ", cluster["n1"].Output, StringComparison.Ordinal);
        using (var ready = await cluster["n1"].Client.GetAsync("/health/ready"))
        {
            var problem = await ready.RequireProblemAsync(HttpStatusCode.ServiceUnavailable, "not-ready");
            Assert.Contains("put back from an older copy", problem.GetProperty("detail").GetString(), StringComparison.Ordinal);
        }
        Assert.Equal((HttpStatusCode.OK, "shipped"), await cluster["n2"].Client.DecideAsync(outcome, "cancelled"));

        await cluster.StopAsync("n1");
        Directory.Delete(cluster.DataOf("n1"), recursive: true);
        await cluster.StartAsync("n1");
        Assert.Contains("Not ready: Node n1 does not vote: ", cluster["n1"].Output, StringComparison.Ordinal);
        Assert.DoesNotContain("\nReady:", cluster["n1"].Output, StringComparison.Ordinal);

        await Eventually.IsAsync("n2 hears that n1 refuses because of its store", async () =>
        {
            using var answer = await cluster["n2"].Client.GetAsync("/cluster");
            var wiped = (await answer.JsonAsync())
                .GetProperty("nodes")
                .EnumerateArray()
                .Single(node => node.GetProperty("name").GetString() == "n1");
            return wiped.GetProperty("state").GetString() == "Refusing"
                && wiped.GetProperty("problem").GetString()!.Contains("store", StringComparison.OrdinalIgnoreCase);
        });
        using (var ready = await cluster["n1"].Client.GetAsync("/health/ready"))
        {
            var problem = await ready.RequireProblemAsync(HttpStatusCode.ServiceUnavailable, "not-ready");
            Assert.Contains("Node n1 does not vote: ", problem.GetProperty("detail").GetString(), StringComparison.Ordinal);
        }
        foreach (var check in new[] { "live", "quorum" })
            await Eventually.IsAsync(check, async () => (await cluster["n1"].Client.GetAsync($"/health/{check}")).IsSuccessStatusCode);
        Assert.Equal(HttpStatusCode.Created, (await cluster["n2"].Client.DecideAsync(Answers.NewKey(), "y")).Status);
        Assert.Equal("shipped", await cluster["n1"].Client.ReadKnownAsync($"/registers/{outcome}"));
        await cluster.ReplaceAsync("n1", through: "n2");
    }
}
