using System.Net;
using System.Text.Json;

namespace Actors.Silo.Tests;

/// <summary>Nodes that the others declared dead.</summary>
[Collection(ProcessClusterCollection.Name)]
public sealed class NodeLifetimeTests(ProcessCluster shared)
{
    [Fact(Explicit = true)]
    public async Task A_node_that_was_declared_dead_while_it_was_paused_starts_again_by_itself_or_stops_when_it_is_told()
    {
        var cluster = await shared.WholeAsync();
        using var asker = new HttpClient
        {
            DefaultRequestVersion = HttpVersion.Version20,
            DefaultVersionPolicy = HttpVersionPolicy.RequestVersionExact,
        };
        var before = await PauseUntilDeadAsync();
        await Eventually.IsAsync("n3 has started again and votes", () => HasStartedAgainAsync(before));
        await Eventually.IsAsync("n3 decides", async () =>
        {
            using var answer = await cluster["n3"].Client.PutAsync(Answers.NewKey(), "x");
            Assert.Contains((int)answer.StatusCode, (int[])[201, 503, 504]);
            return answer.StatusCode == HttpStatusCode.Created;
        });

        // The second time it has no majority to start with.
        before = await PauseUntilDeadAsync();
        await Eventually.IsAsync("n3 starts again", async () =>
        {
            using var answer = await cluster["n3"].Client.GetAsync("/health/ready");
            return answer.StatusCode == HttpStatusCode.ServiceUnavailable || await HasStartedAgainAsync(before);
        });
        foreach (var node in new[] { "n1", "n2" })
            await cluster.KillAsync(node);
        await cluster["n3"].StopAsync();
        Assert.Contains("Node n3 starts again:", await cluster["n3"].RestAsync(), StringComparison.Ordinal);

        async Task<long> PauseUntilDeadAsync()
        {
            long? incarnation = null;
            await Eventually.IsAsync("all are alive, and n3 votes", async () =>
                await ActiveSilosAsync() == 3 && (incarnation = await IncarnationAsync(cluster)) is not null
            );
            cluster["n3"].Pause();
            await Eventually.IsAsync("n3 is declared dead", async () => await ActiveSilosAsync() == 2);
            cluster["n3"].Continue();
            return incarnation!.Value;
        }

        async Task<bool> HasStartedAgainAsync(long incarnation)
        {
            Assert.False(cluster["n3"].HasExited);
            return await IncarnationAsync(cluster) is { } now && now > incarnation;
        }

        // As n1 tells clients.
        async Task<int> ActiveSilosAsync()
        {
            using var answer = await asker.GetAsync(new Uri(cluster.TransportOf("n1"), "v1/gateways?cluster=actors"));
            return (await answer.JsonAsync()).GetArrayLength();
        }
    }

    /// <summary>Of n3, as n1 sees it; null while it does not vote.</summary>
    private static async Task<long?> IncarnationAsync(ProcessCluster cluster)
    {
        using var answer = await cluster["n1"].Client.GetAsync("/cluster");
        var node = (await answer.JsonAsync())
            .GetProperty("nodes")
            .EnumerateArray()
            .Single(node => node.GetProperty("name").GetString() == "n3");
        return
            node.GetProperty("state").GetString() == "Voting"
            && node.GetProperty("incarnation") is { ValueKind: JsonValueKind.Number } number
            ? number.GetInt64()
            : null;
    }
}
