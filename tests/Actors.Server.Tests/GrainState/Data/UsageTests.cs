using System.Globalization;
using System.Security.Cryptography;
using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Operations;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Listing;
using Actors.Protocol.Register;
using Actors.Server.Data;
using Actors.Server.Node;
using Actors.Storage.RocksDb;

namespace Actors.Server.Tests;

/// <summary>What fills a store.</summary>
public sealed class UsageTests
{
    private static CancellationToken End => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("orders/17/outcome", "Registers orders/")]
    [InlineData("lonely", "Registers (no prefix)")]
    [InlineData("log/kv/snapshots/0000000000000003", "Log kv")]
    [InlineData("log-floor/kv", "Log kv")]
    [InlineData("log/streams/default/events/3/progress/0000000000000001", "Queue streams/default/events/3")]
    [InlineData("log/fences/cart%2F1/0000000000000001", "Log fences/")]
    [InlineData("log-floor/grains/Default/items/cart%2F1", "States cart")]
    [InlineData("log/grains/sha256/00ff/0000000000000001", "States (nameless)")]
    public void A_row_belongs_to_a_group(string key, string expected)
    {
        var count = new UsageCount();
        count.Add([Row(new(key), 3)]);
        var group = Assert.Single(count.End(UsageBasis.Count, default).Groups);
        Assert.Equal((expected, 1, key.Length + 3), ($"{group.Kind} {group.Name}", group.Rows, group.Bytes));
    }

    [Fact]
    public void Of_very_many_groups_the_largest_stay_and_no_row_is_lost()
    {
        var count = new UsageCount();
        count.Add(Enumerable.Range(0, 10_000).Select(number => Row(new($"{number:D5}/name"), number == 7777 ? 1000 : 1)));
        var groups = count.End(UsageBasis.Count, default).Groups;
        Assert.Equal((10_000, "(others)", "07777/"), (groups.Sum(group => group.Rows), groups[0].Name, groups[1].Name));
        Assert.InRange(groups.Count, 1000, 1001);
    }

    [Fact]
    public async Task A_large_store_gets_an_estimate_and_then_the_count_that_has_begun_with_it()
    {
        const int Carts = 30_000;
        using var directory = new TempDirectory();
        using var store = RocksDbRegisterStore.Open(directory.Path, "n1");
        var carts = Enumerable.Range(0, Carts).Select(number => new GrainStateId(GrainId.Create("cart", $"{number}"), "items"));
        store.Write([.. carts.Select(id => Row(new SlotKey(GrainLogNames.Of(id), 0).Key, 500)), Row(new("orders/1"), 1)], durable: false);
        store.Reopen();
        // The sample is in the files and in the write buffer.
        store.Write([.. store.ReadPage(null, 6_000_000).Registers.Skip(6000)], durable: false);
        using var counter = new UsageCounter(new SiloRegisters(new OneStore(store), null!), TimeProvider.System);

        var usage = await counter.GetAsync(recount: false, End);

        Assert.Equal((UsageBasis.Estimate, "cart", "orders/"), (usage.Basis, usage.Groups[0].Name, usage.Groups[1].Name));
        Assert.InRange(usage.Groups[0].States, Carts * 0.8, Carts * 1.2);
        await Eventually.IsAsync("the count ends", async () => (usage = await counter.GetAsync(recount: false, End)).Counting is null);
        Assert.Equal((UsageBasis.EarlierCount, Carts, Carts * 500), (usage.Basis, usage.Groups[0].States, usage.Groups[0].StateBytes));
    }

    [Theory]
    [InlineData("{0:x8}")]
    [InlineData("{0:x8}/name")]
    [InlineData("log/customer/{0}/0000000000000000")]
    public async Task An_estimate_finds_the_states_behind_rows_of_very_many_groups(string keys)
    {
        const int Others = 60_000;
        using var directory = new TempDirectory();
        using var store = RocksDbRegisterStore.Open(directory.Path, "n1");
        var others = Enumerable.Range(0, Others).Select(number => Row(new(string.Format(CultureInfo.InvariantCulture, keys, number)), 500));
        store.Write([.. others, Row(new("log/grains/Default/items/cart%2F1/0000000000000000"), 1)], durable: false);
        store.Reopen();
        using var counter = new UsageCounter(new SiloRegisters(new OneStore(store), null!), TimeProvider.System);

        var usage = await counter.GetAsync(recount: false, End);

        Assert.Equal((UsageBasis.Estimate, 1), (usage.Basis, usage.Groups.Sum(group => group.States)));
        Assert.InRange(usage.Groups.Sum(group => group.Rows), Others * 0.8, Others * 1.2);
    }

    /// <summary>The first sample is taken after 4 MiB.</summary>
    [Theory]
    [InlineData(500, true)]
    [InlineData(2000, false)]
    public async Task An_estimate_holds_if_the_first_states_are_stored_twice_or_larger(int firstBytes, bool areRewritten)
    {
        const int Carts = 40_000;
        var first = 4_500_000 / firstBytes;
        using var directory = new TempDirectory();
        using var store = RocksDbRegisterStore.Open(directory.Path, "n1");
        var rows = Enumerable
            .Range(0, Carts)
            .Select(cart => Row(new SlotKey($"grains/Default/items/cart%2F{cart:D9}", 0).Key, cart < first ? firstBytes : 500))
            .ToArray();
        store.Write(rows, durable: false);
        store.Reopen();
        if (areRewritten)
            store.Write(rows[..first], durable: false);
        store.Reopen();
        using var counter = new UsageCounter(new SiloRegisters(new OneStore(store), null!), TimeProvider.System);

        var usage = await counter.GetAsync(recount: false, End);

        Assert.Equal(UsageBasis.Estimate, usage.Basis);
        Assert.InRange(usage.Groups[0].States, Carts * 0.85, Carts * 1.15);
    }

    private static KeyValuePair<RegisterKey, AcceptorState> Row(RegisterKey key, int bytes) =>
        new(key, AcceptorState.Initial with { Chosen = new(ProposalId.New(), StateRecord.Whole(RandomNumberGenerator.GetBytes(bytes))!) });

    private sealed class OneStore(IRegisterStore store) : ILogRegisters
    {
        Task<StorePage> ILogRegisters.ReadRangeAsync(RangeRequest request, CancellationToken cancellationToken) =>
            Task.FromResult(new StoreRange(store, RangeCodec.Decode(RangeCodec.Encode(request))).Read());

        public Task<Outcome> ProposeAsync(RegisterKey key, Proposal proposal, CancellationToken cancellationToken) => throw Unused();

        public Task<Outcome> ProposeSystemAsync(SystemKey key, Proposal proposal, CancellationToken cancellationToken) => throw Unused();

        public Task<Outcome> ReadAsync(RegisterKey key, CancellationToken cancellationToken) => throw Unused();

        public Task<Proposal> WaitAsync(RegisterKey key, CancellationToken cancellationToken) => throw Unused();

        public Task<int> TrimAsync(SlotKey below, CancellationToken cancellationToken) => throw Unused();

        private static InvalidOperationException Unused() => new("A count confirms no row.");
    }
}
