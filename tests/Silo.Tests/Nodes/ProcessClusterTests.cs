using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using System.Text;
using Actors.Protocol.Register;
using Actors.Testing.Histories;

namespace Actors.Silo.Tests;

/// <summary>A node per process, and what callers of the others see when one is killed.</summary>
[Collection(ProcessClusterCollection.Name)]
public sealed class ProcessClusterTests(ProcessCluster shared)
{
    private const int Callers = 8,
        CallsBetweenKills = 300;

    [Fact(Explicit = true)]
    public async Task Any_node_is_killed_and_comes_back_and_the_history_is_linearizable()
    {
        var cluster = await shared.WholeAsync();
        var history = new ConcurrentQueue<HistoryEntry>();
        foreach (var victim in ProcessCluster.Nodes)
        {
            var survivors = ProcessCluster.Nodes.Where(node => node != victim).ToList();
            var load = LoadAsync(cluster, survivors, victim, history);
            await cluster.KillAsync(victim);
            Assert.Empty(await load);
            await cluster.StartAsync(victim);
            Assert.Empty(await LoadAsync(cluster, ProcessCluster.Nodes, $"{victim} back", history));
        }
        var checker = new HistoryChecker();
        foreach (var call in history)
            checker.Add(call);
        Assert.Empty(checker.Check());
        Assert.True(checker.Calls >= 6 * CallsBetweenKills);
    }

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

    /// <summary>Callers race in pairs for keys, each through its own node.</summary>
    /// <returns>What went wrong.</returns>
    private static async Task<IReadOnlyCollection<string>> LoadAsync(
        ProcessCluster cluster,
        IReadOnlyList<string> nodes,
        string name,
        ConcurrentQueue<HistoryEntry> history
    )
    {
        var problems = new ConcurrentQueue<string>();
        var clients = nodes.Select(node => cluster[node].Client).ToList();
        await Parallel.ForAsync(0, CallsBetweenKills, new ParallelOptions { MaxDegreeOfParallelism = Callers }, async (call, token) =>
        {
            var own = new Proposal(ProposalId.New(), new RegisterValue(Encoding.UTF8.GetBytes($"{name} {call}"), "text/plain"));
            var key = new RegisterKey($"{name}/{call / 2}");
            using var request = new HttpRequestMessage(HttpMethod.Put, $"/registers/{Uri.EscapeDataString(key.Value)}")
            {
                Content = new ByteArrayContent(own.Value.Bytes.ToArray()),
            };
            request.Content.Headers.ContentType = new("text/plain");
            request.Headers.Add("Idempotency-Key", own.Id.ToString());
            var start = Stopwatch.GetTimestamp();
            using var answer = await clients[call % clients.Count].SendAsync(request, token);
            var bytes = await answer.Content.ReadAsByteArrayAsync(token);
            if (!answer.IsSuccessStatusCode)
            {
                problems.Enqueue($"{(int)answer.StatusCode} {Encoding.UTF8.GetString(bytes)}");
                return;
            }
            var winner = new Proposal(
                new ProposalId(Guid.Parse(answer.Headers.ETag!.Tag.Trim('"'))),
                new RegisterValue(bytes, answer.Content.Headers.ContentType!.ToString())
            );
            if (answer.StatusCode == HttpStatusCode.Created != (winner.Id == own.Id))
                problems.Enqueue($"{key}: {(int)answer.StatusCode} but {winner.Id} won");
            history.Enqueue(new HistoryEntry(key, own, start, Stopwatch.GetTimestamp(), new Outcome(OutcomeKind.Decided, winner, 0, 0)));
        });
        return problems;
    }
}
