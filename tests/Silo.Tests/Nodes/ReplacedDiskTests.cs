using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text;
using Actors.Protocol.Register;
using Actors.Testing.Histories;

namespace Actors.Silo.Tests;

/// <summary>Three processes under load: one loses its disk and gets a new one, and callers of the others notice nothing.</summary>
[Collection(ProcessClusterCollection.Name)]
public sealed class ReplacedDiskTests(ProcessCluster shared)
{
    private const int Callers = 16;

    /// <summary>Of a caller between its calls. Without it, the process that starts would wait for those that answer.</summary>
    private static readonly TimeSpan Rest = TimeSpan.FromMilliseconds(50);

    [Fact(Explicit = true)]
    public async Task Nothing_is_lost_if_another_node_is_killed_the_moment_the_replaced_one_votes()
    {
        var cluster = await shared.WholeAsync();
        var history = new ConcurrentQueue<HistoryEntry>();
        using var half = new CancellationTokenSource();
        var load = LoadAsync(cluster, ["n1", "n2"], "first", history, half.Token);
        await cluster.KillAsync("n3");
        Directory.Delete(cluster.DataOf("n3"), recursive: true);
        await cluster.StartAsync("n3");

        await cluster.ReplaceAsync("n3", through: "n1");
        await half.CancelAsync();
        Assert.Empty(await load);

        await cluster.KillAsync("n1");
        using var end = new CancellationTokenSource(TimeSpan.FromSeconds(2));
        Assert.Empty(await LoadAsync(cluster, ["n2", "n3"], "second", history, end.Token));
        // Whatever was acknowledged before is told again by the two that are left.
        Assert.Empty(await LoadAsync(cluster, ["n2", "n3"], "first", history, CancellationToken.None, history.Count));
        var checker = new HistoryChecker();
        foreach (var call in history)
            checker.Add(call);
        Assert.Empty(checker.Check());
    }

    /// <summary>Callers race for keys, each through the next node, until they are told to end.</summary>
    /// <returns>What went wrong.</returns>
    private static async Task<IReadOnlyCollection<string>> LoadAsync(
        ProcessCluster cluster,
        IReadOnlyList<string> nodes,
        string name,
        ConcurrentQueue<HistoryEntry> history,
        CancellationToken end,
        int most = int.MaxValue
    )
    {
        var problems = new ConcurrentQueue<string>();
        var clients = nodes.Select(node => cluster[node].Client).ToList();
        var calls = -1;
        await Task.WhenAll(Enumerable.Range(0, Callers).Select(_ => CallAsync()));
        return problems;

        async Task CallAsync()
        {
            while (!end.IsCancellationRequested && Interlocked.Increment(ref calls) is var call && call < most)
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
                using var answer = await clients[call % clients.Count].SendAsync(request, CancellationToken.None);
                var bytes = await answer.Content.ReadAsByteArrayAsync(CancellationToken.None);
                if (!answer.IsSuccessStatusCode)
                {
                    problems.Enqueue($"{(int)answer.StatusCode} {Encoding.UTF8.GetString(bytes)}");
                    continue;
                }
                var winner = new Proposal(
                    new ProposalId(Guid.Parse(answer.Headers.ETag!.Tag.Trim('"'))),
                    new RegisterValue(bytes, answer.Content.Headers.ContentType!.ToString())
                );
                history.Enqueue(
                    new HistoryEntry(key, own, start, Stopwatch.GetTimestamp(), new Outcome(OutcomeKind.Decided, winner, 0, 0))
                );
                if (end.CanBeCanceled)
                    await Task.Delay(Rest, CancellationToken.None);
            }
        }
    }
}
