using System.Diagnostics;
using System.Net;
using System.Text.Json.Nodes;

namespace Actors.Acceptance;

/// <summary>A check for each row of docs/orleans.md.</summary>
internal static class FeatureChecks
{
    [Check("membership")]
    public static async Steps Membership(Cluster cluster)
    {
        await cluster.UntilAsync(RunningSilosAreActiveAsync);
        foreach (var fault in Faults.Survived)
        {
            yield return new(fault);
            await cluster.UntilAsync(RunningSilosAreActiveAsync);
        }

        async Task RunningSilosAreActiveAsync()
        {
            foreach (var table in await cluster.AtEachAsync(silo => cluster.GetAsync("branch/silos", silo)))
                Assert.Equal(
                    cluster.Silos,
                    table.Split('\n').Where(row => row.EndsWith(" Active")).Select(row => row.Split(' ')[0]).Order()
                );
        }
    }

    [Check("grain state")]
    public static async Steps State(Cluster cluster)
    {
        var total = 0;
        foreach (var fault in Faults.Survived)
        {
            yield return new(fault, () => cluster.SetCartAsync("kept", ++total));
            Assert.All(await cluster.AtEachAsync(silo => cluster.CartAsync("kept", silo)), read => Assert.Equal(total, read));
        }
    }

    [Check("state that expires")]
    public static async Steps Expiry(Cluster cluster)
    {
        yield return new(Fault.AllKilled, () => cluster.PutAsync("branch/sessions/before/open"));
        var age = Stopwatch.StartNew();
        await cluster.PutAsync("branch/sessions/after/open");
        await cluster.UntilAsync(async () => Assert.Empty(await cluster.GetAsync("branch/sessions/after")));
        Assert.True(age.Elapsed >= TimeSpan.FromSeconds(8), $"The state has expired early, after {age.Elapsed}.");
        await cluster.UntilAsync(async () => Assert.Empty(await cluster.GetAsync("branch/sessions/before")));
    }

    [Check("a feed of state to a database")]
    public static async Steps Feed(Cluster cluster)
    {
        foreach (var fault in Faults.Survived)
        {
            var row = cluster.Host.PathOf($"totals/fed-{fault}");
            yield return new(fault, () => cluster.SetCartAsync($"fed-{fault}", 17));
            await cluster.UntilAsync(() => Assert.StartsWith("17 ", File.ReadAllText(row)));
            await cluster.SetCartAsync($"fed-{fault}", 0);
            await cluster.UntilAsync(() => Assert.False(File.Exists(row), "The row of a cleared state stays."));
        }
    }

    [Check("reminders")]
    public static async Steps Reminders(Cluster cluster)
    {
        // Several, so that the killed silo has some.
        var tickers = Enumerable.Range(1, 6).ToList();
        await Task.WhenAll(tickers.Select(ticker => cluster.PutAsync($"branch/tickers/{ticker}")));
        foreach (var fault in Faults.Survived)
        {
            yield return new(fault);
            await Task.WhenAll(tickers.Select(ticker => cluster.LoggedAsync($"^tick {ticker}$", since: cluster.Log.Count)));
        }
    }

    [Check("transactions")]
    public static async Steps Transactions(Cluster cluster)
    {
        var paid = 0;
        foreach (var fault in Faults.Survived)
        {
            yield return new(fault, () => cluster.PutAsync($"payments/{++paid}?from=ada&to=bob&amount=1"));
            Assert.Equal((100 - paid, 100 + paid), (await BalanceAsync("ada"), await BalanceAsync("bob")));
            Assert.Equal("400", await cluster.GetAsync("sum"));
        }

        async Task<int> BalanceAsync(string customer) => (int)JsonNode.Parse(await cluster.GetAsync($"accounts/{customer}"))!["balance"]!;
    }

    [Check("streams")]
    public static async Steps Streams(Cluster cluster)
    {
        foreach (var fault in Faults.Survived)
        {
            yield return new(fault, () => cluster.PutAsync($"payments/before-{fault}?from=cleo&to=dan&amount=1"));
            await cluster.PutAsync($"payments/after-{fault}?from=cleo&to=dan&amount=1");
            await cluster.UntilAsync(async () => Assert.Matches($"before-{fault}.*after-{fault}", await cluster.GetAsync("inboxes/dan")));
        }
    }

    [Check("a schedule")]
    public static async Steps Schedule(Cluster cluster)
    {
        await cluster.LoggedAsync("^ran ");
        foreach (var fault in Faults.Survived)
        {
            yield return new(fault);
            var now = DateTimeOffset.UtcNow.ToUnixTimeSeconds();
            await cluster.UntilAsync(() =>
            {
                var ran = cluster.Log.Find(@"^ran (\d+)$").Select(line => long.Parse(line.Value)).ToHashSet();
                for (var planned = ran.Min(); planned <= now + 2; planned += 2)
                    Assert.Contains(planned, ran);
            });
        }
    }

    [Check("a job that runs once")]
    public static async Steps RunOnce(Cluster cluster)
    {
        var first = await DrawAsync("first");
        foreach (var fault in Faults.Survived)
        {
            yield return new(fault);
            Assert.Equal(first, await DrawAsync("first"));
            Assert.NotEqual(first, await DrawAsync($"{fault}"));
        }

        async Task<string> DrawAsync(string id) =>
            Assert.Single((await cluster.AtEachAsync(silo => cluster.PutAsync($"branch/draws/{id}", silo))).Distinct());
    }

    [Check("a leader")]
    public static async Steps Leader(Cluster cluster)
    {
        const string Audit = @"Term (\d+): the customers have";
        await cluster.LoggedAsync(Audit);
        foreach (var fault in Faults.Survived)
        {
            var before = LastTerm();
            yield return new(fault);
            await cluster.LoggedAsync(Audit, since: cluster.Log.Count);
            Assert.True(!fault.KillsAll(cluster.Host) || LastTerm() > before, $"No term follows {before}.");
            Assert.All(cluster.Log.Find(Audit).Distinct().GroupBy(line => line.Value), leaders => Assert.Single(leaders));
        }

        long LastTerm() => cluster.Log.Find(Audit).Max(line => long.Parse(line.Value));
    }

    [Check("a single activation")]
    public static async Steps SingleActivation(Cluster cluster)
    {
        List<(long Token, int Number)> receipts = [await PrintAsync(cluster)];
        foreach (var fault in Faults.Survived)
        {
            yield return new(fault);
            // Each activation has a token of its own. A new one may begin between two of the calls.
            await cluster.UntilAsync(async () =>
            {
                var printed = await cluster.AtEachAsync(silo => PrintAsync(cluster, silo));
                receipts.AddRange(printed.Order());
                Assert.Single(printed.DistinctBy(receipt => receipt.Token));
            });
            Assert.Equal(receipts.DistinctBy(receipt => receipt.Number).OrderBy(receipt => receipt.Number), receipts);
        }
    }

    [Check("a fence against an older activation")]
    public static async Steps Fence(Cluster cluster)
    {
        foreach (var fault in Faults.Survived)
        {
            var before = (await PrintAsync(cluster)).Token;
            yield return new(fault);
            Assert.InRange((await PrintAsync(cluster)).Token, fault.KillsAll(cluster.Host) ? before + 1 : before, long.MaxValue);
        }
    }

    [Check("shared settings")]
    public static async Steps Settings(Cluster cluster)
    {
        var motto = "first";
        await cluster.ActorsAsync("kv", "set", "config/Motto", motto);
        foreach (var fault in Faults.Survived)
        {
            yield return new(fault);
            await cluster.UntilAsync(AllHaveItAsync);
            await cluster.ActorsAsync("kv", "set", "config/Motto", motto = $"{fault}");
            await cluster.UntilAsync(AllHaveItAsync);
        }

        async Task AllHaveItAsync() =>
            Assert.All(await cluster.AtEachAsync(silo => cluster.GetAsync("branch/motto", silo)), read => Assert.Equal(motto, read));
    }

    [Check("locks")]
    public static async Steps Locks(Cluster cluster)
    {
        const string Acquire = "api/locks/vault/acquire";
        var token = await AcquireAsync("first");
        foreach (var fault in Faults.Survived)
        {
            yield return new(fault);
            // A restore frees all locks.
            if (!fault.Restores(cluster.Host))
            {
                var answers = await cluster.AtEachAsync(silo => cluster.SendAsync(HttpMethod.Post, Acquire, silo, Lease("rival")));
                Assert.All(answers, answer => Assert.Equal(HttpStatusCode.Conflict, answer.Status));
                await cluster.SendAsync(HttpMethod.Post, "api/locks/vault/release", json: new { token });
            }
            var next = await AcquireAsync($"{fault}");
            Assert.InRange(next, token + 1, long.MaxValue);
            token = next;
        }

        static object Lease(string owner) => new { owner, leaseSeconds = 3600 };

        async Task<long> AcquireAsync(string owner) =>
            (long)JsonNode.Parse(await cluster.AskAsync(HttpMethod.Post, Acquire, json: Lease(owner)))!["token"]!;
    }

    [Check("journaled grains and durable jobs")]
    public static async Steps Journals(Cluster cluster)
    {
        foreach (var fault in Faults.Survived)
        {
            yield return new(fault, () => cluster.PutAsync($"branch/parcels/{fault}"));
            Assert.Equal("ordered", await cluster.GetAsync($"branch/parcels/{fault}"));
            await File.WriteAllTextAsync(cluster.Host.PathOf($"packed-{fault}"), "");
            foreach (var parcel in Faults.Survived.Where(each => each <= fault))
                await cluster.UntilAsync(async () => Assert.Equal("shipped", await cluster.GetAsync($"branch/parcels/{parcel}")));
        }
    }

    /// <summary>Has the bank's printer print a receipt, and reads the token of its fence from the paper.</summary>
    private static async Task<(long Token, int Number)> PrintAsync(Cluster cluster, string? silo = null)
    {
        var (text, line) = (Guid.NewGuid(), "");
        var number = await cluster.AskAsync(HttpMethod.Post, $"receipts/{text}", silo);
        await cluster.UntilAsync(() =>
            line = Assert.Single(File.ReadAllLines(cluster.Host.PathOf("data/receipts.txt")), each => each.EndsWith($" {number} {text}"))
        );
        return (long.Parse(line.Split(' ')[0]), int.Parse(number));
    }
}
