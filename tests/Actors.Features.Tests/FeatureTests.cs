using Actors.Log;
using Actors.Log.KeyValues;
using Actors.Log.Locks;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Streams;
using Orleans.Transactions;

namespace Actors.Features.Tests;

/// <summary>One story for each feature, through the public API. The acceptance suite adds processes and faults.</summary>
[Trait("Tier", "Product")]
[Collection(nameof(Shop))]
public sealed class FeatureTests(Shop shop) : IClassFixture<Shop>
{
    private static readonly string[] Nodes = ["n1", "n2", "n3"];

    private IGrainFactory Grains => shop.Cluster.Grains("n1");

    [Fact]
    public async Task A_register_has_one_winner_whom_all_silos_learn()
    {
        var outcomes = await AtEachAsync(node => At<IRegisters>(node).WriteOnce<string>("winner").TryInitializeAsync(node));
        var winner = Assert.Single(outcomes, outcome => outcome.Won);
        Assert.All(outcomes, outcome => Assert.Equal(winner.Value, outcome.Value));
    }

    [Fact]
    public async Task A_state_outlives_its_activation_until_it_is_cleared()
    {
        var cart = Grains.GetGrain<ICart>("Ada");
        await cart.AddAsync("book");
        await DeactivateAsync(cart);
        Assert.Equal(["book"], await cart.ReadAsync());
        await cart.ClearAsync();
        await DeactivateAsync(cart);
        Assert.Empty(await cart.ReadAsync());
    }

    [Fact]
    public async Task A_state_expires_only_in_a_storage_with_a_time_to_live()
    {
        var (cart, session) = (Grains.GetGrain<ICart>("Cleo"), Grains.GetGrain<ISession>("Cleo"));
        await cart.AddAsync("book");
        await session.AddAsync("login");
        await Eventually.IsAsync("the session expires", async () => await session.ReadAsync() is []);
        Assert.Equal(["book"], await cart.ReadAsync());
    }

    [Fact]
    public async Task A_feed_gets_a_write_and_a_clear()
    {
        var cart = Grains.GetGrain<ICart>("Bob");
        await cart.AddAsync("lamp");
        await shop.Events.AwaitAsync("row Bob");
        await cart.ClearAsync();
        Assert.Equal(["row Bob: lamp", "row Bob: deleted"], await shop.Events.AwaitAsync("row Bob", 2));
    }

    [Fact]
    public async Task A_reminder_is_stored_and_ticks()
    {
        var bill = Grains.GetGrain<IBill>("17");
        await bill.SendAsync();
        Assert.NotNull(await At<IReminderTable>("n2").ReadRow(bill.GetGrainId(), "due"));
        Assert.Equal(["bill 17 is due"], await shop.Events.AwaitAsync("bill"));
    }

    [Fact]
    public async Task A_transaction_changes_both_accounts_or_neither()
    {
        var (ada, bob) = (Grains.GetGrain<IAccount>("Ada"), Grains.GetGrain<IAccount>("Bob"));
        await ada.AddAsync(10);
        await ada.PayAsync(bob, 7);
        await Assert.ThrowsAsync<OrleansTransactionAbortedException>(() => ada.PayAsync(bob, 7));
        Assert.Equal((3, 7), (await ada.AddAsync(0), await bob.AddAsync(0)));
    }

    [Fact]
    public async Task A_stream_delivers_the_events_of_all_silos_in_order()
    {
        foreach (var (euros, node) in Nodes.Index())
            await At<IClusterClient>(node).GetStreamProvider("events").GetStream<int>("payments", "Ada").OnNextAsync(euros);
        Assert.Equal(["paid 0", "paid 1", "paid 2"], await shop.Events.AwaitAsync("paid", 3));
    }

    [Fact]
    public async Task A_schedule_runs_its_planned_occurrences() =>
        Assert.All(await shop.Events.AwaitAsync("invoices", 2), occurrence => Assert.Matches("[02468]$", occurrence));

    [Fact]
    public async Task A_job_runs_once_and_all_silos_get_its_result()
    {
        var runs = 0;
        var results = await AtEachAsync(node =>
            At<LockService>(node).RunOnceAsync("draw", (_, _) => Task.FromResult(Interlocked.Increment(ref runs)))
        );
        Assert.Equal([1, 1, 1], results);
        Assert.Equal(1, runs);
    }

    [Fact]
    public async Task One_silo_leads_until_its_work_ends_and_then_the_next_one()
    {
        List<string> expected = [];
        for (var term = 0; term < Nodes.Length; term++)
        {
            // By the time that each silo has seen the leader, a second one would have begun.
            var leaders = await AtEachAsync(NextLeaderAsync);
            var leader = Assert.Single(leaders.Distinct());
            expected.Add($"auditor begins at {leader}");
            Assert.Equal(expected, await shop.Events.AwaitAsync("auditor", expected.Count));
            expected.Add($"auditor ends at {leader}");
            shop.AuditEnds.Release();
        }
        Assert.Equal(expected, await shop.Events.AwaitAsync("auditor", expected.Count));

        async Task<string> NextLeaderAsync(string node) =>
            await At<ILeaderElection>(node)
                .WatchAsync("auditor")
                .OfType<Leader>()
                .Select(leader => leader.Node)
                .FirstAsync(silo => !expected.Contains($"auditor ends at {silo}"));
    }

    [Fact]
    public async Task All_silos_reach_a_single_activation_and_the_next_one_has_a_higher_fence()
    {
        var tokens = await AtEachAsync(node => shop.Cluster.Grains(node).GetGrain<IPrinter>("desk").GetTokenAsync());
        var (first, printer) = (Assert.Single(tokens.Distinct()), Grains.GetGrain<IPrinter>("desk"));
        await DeactivateAsync(printer);
        Assert.InRange(await printer.GetTokenAsync(), first + 1, long.MaxValue);
    }

    [Fact]
    public async Task An_item_of_the_map_becomes_a_setting_of_all_silos()
    {
        await using var map = new KeyValueMap(At<IRegisters>("n1"));
        await map.SetAsync("config/Motto", "decide once"u8.ToArray());
        await Eventually.IsAsync("all silos have the setting", () =>
            Task.FromResult(Nodes.All(node => At<IConfiguration>(node)["Motto"] == "decide once"))
        );
    }

    [Fact]
    public async Task A_lock_has_one_holder_and_the_next_one_has_a_higher_token()
    {
        var first = await At<LockService>("n1").AcquireAsync("vault", Hang.OfWait);
        Assert.Null(await At<LockService>("n2").TryAcquireAsync("vault"));
        await first.DisposeAsync();
        await using var second = await At<LockService>("n2").AcquireAsync("vault", Hang.OfWait);
        Assert.InRange(second.Token, first.Token + 1, long.MaxValue);
    }

    [Fact]
    public async Task A_log_has_the_entries_of_all_silos_in_order()
    {
        foreach (var node in Nodes)
            await using (var writer = At<IRegisters>(node).Log<string>("visits"))
                await writer.AppendAsync(node);
        await using var reader = At<IRegisters>("n1").Log<string>("visits");
        Assert.Equal(Nodes, await reader.ReadAsync(0).SelectMany(slot => slot.Entries).ToListAsync());
    }

    [Fact]
    public async Task A_durable_job_runs_and_its_journal_outlives_the_activation()
    {
        var depot = Grains.GetGrain<IDepot>("main");
        await depot.OrderAsync("book");
        await shop.Events.AwaitAsync("shipped book");
        await DeactivateAsync(depot);
        Assert.Equal(["book"], await depot.GetShippedAsync());
    }

    private static Task<T[]> AtEachAsync<T>(Func<string, Task<T>> call) => Task.WhenAll(Nodes.Select(call)).WaitAsync(Hang.OfWait);

    private T At<T>(string node)
        where T : notnull => shop.Cluster.Services(node).GetRequiredService<T>();

    private Task DeactivateAsync(IGrain grain)
    {
        Assert.True(shop.Cluster.TryGetGrainContext(grain.GetGrainId(), out var activation));
        activation.Deactivate(new(DeactivationReasonCode.ApplicationRequested, "The test reads the state again."));
        return Eventually.IsAsync($"{grain.GetGrainId()} deactivates", () => Task.FromResult(activation.Deactivated.IsCompleted));
    }
}
