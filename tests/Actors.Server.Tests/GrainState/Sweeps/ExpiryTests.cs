using Actors.GrainState.Purges;
using Actors.GrainState.Versions;
using Actors.Protocol.Register;
using Actors.Server.Census;
using Actors.Server.Node;
using Actors.Server.Sweeps;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Orleans.Storage;
using static Actors.Server.Tests.SweptCluster;

namespace Actors.Server.Tests;

[Collection<OnSweptCluster>]
public sealed class ExpiryTests(SweptCluster cluster) : IDisposable
{
    private static readonly TimeSpan Year = TimeSpan.FromDays(365);

    private static CancellationToken End => TestContext.Current.CancellationToken;

    public void Dispose() => cluster.Told = null;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_state_expires_from_its_first_sight_on_and_a_write_begins_anew()
    {
        var (idle, busy) = (await cluster.WriteAsync(Expiring, "idle", "1"), await cluster.WriteAsync(Expiring, "busy", "1"));
        var (hashed, large) = (await cluster.WriteAsync(Expiring, new('h', 500), "1"), await cluster.WriteAsync(Expiring, "large"));
        await large.WriteAsync(new('x', 100_000));
        Activation[] kept = [await cluster.WriteAsync(Kept, "idle", "1"), await cluster.WriteAsync(Kept, new('h', 500), "1")];
        await ExpireAsync();

        Advance(0.6 * ExpireAfter);
        await ExpireAsync("n2");
        Assert.Equal("1", await idle.StoredAsync());
        Assert.Equal([0, 1], cluster.SlotsOf(idle.Log));
        await busy.WriteAsync("2");
        await ExpireAsync();
        Advance(0.6 * ExpireAfter);
        await ExpireAsync("n3");

        Assert.All(await Task.WhenAll(idle.StoredAsync(), hashed.StoredAsync(), large.StoredAsync()), Assert.Null);
        Assert.Equal("2", await busy.StoredAsync());
        Assert.All(kept, each => Assert.Equal([0], cluster.SlotsOf(each.Log)));
        // The second if its slot is trimmed on only some nodes.
        Assert.True(
            await Record.ExceptionAsync(() => idle.WriteAsync("unconfirmed")) is InconsistentStateException or UnknownOutcomeException
        );
        Assert.Null(await idle.ReadAsync());
        await idle.WriteAsync("confirmed");
        await ExpireAsync();
        Assert.Equal("confirmed", await idle.StoredAsync());
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_state_with_a_commit_record_expires_only_after_its_transaction_has_ended()
    {
        var (storage, grain) = (
            cluster.Silos.Services("n1").GetRequiredKeyedService<IGrainStorage>(Expiring),
            GrainId.Create("swept", "t")
        );
        var sender = new GrainState<Orleans.Transactions.TransactionalStateRecord<CartState>>(new());
        foreach (var isOpen in new[] { true, false })
        {
            sender.State!.Metadata.CommitRecords = isOpen ? new() { [Guid.NewGuid()] = new() { WriteParticipants = [] } } : [];
            await storage.WriteStateAsync("state", grain, sender);
            await ExpireAsync();
            Advance(1.2 * ExpireAfter);
            await ExpireAsync();
            await storage.ReadStateAsync("state", grain, sender);
            Assert.Equal(isOpen, sender.RecordExists);
        }
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_note_clears_only_its_own_version()
    {
        var state = await cluster.WriteAsync(Expiring, "raced", "1");
        var first = await LatestAsync(state);
        await state.WriteAsync("2");
        // As if the write had come between the page and the clear.
        await NoteAsync(state, new(first.ETag!, DateTimeOffset.UnixEpoch));

        await ExpireAsync();

        Assert.Equal("2", await state.StoredAsync());
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task One_wrong_clock_expires_nothing_even_if_its_node_runs_the_pass()
    {
        var (state, clock) = (await cluster.WriteAsync(Expiring, "wrong-clock", "1"), cluster.Clock("n2"));
        var right = clock.Ahead;
        foreach (var wrong in new[] { -Year, Year, TimeSpan.Zero })
        {
            clock.Ahead = right + wrong;
            await ExpireAsync("n2");
            Assert.Equal("1", await state.StoredAsync());
        }
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_note_from_the_future_is_made_anew()
    {
        var state = await cluster.WriteAsync(Expiring, "future", "1");
        await NoteAsync(state, new((await LatestAsync(state)).ETag!, DateTimeOffset.MaxValue));

        await ExpireAsync();
        Advance(ExpireAfter);
        await ExpireAsync();

        Assert.Null(await state.StoredAsync());
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_note_of_this_very_moment_stays()
    {
        var (state, now) = (await cluster.WriteAsync(Expiring, "moment", "1"), cluster.Clock("n1").GetUtcNow());
        cluster.Told = _ => now;

        await ExpireAsync();
        await ExpireAsync();

        Assert.Equal([0, 1], cluster.SlotsOf(state.Log));
    }

    /// <summary>Taken for clocks at the earliest time, they would have each new version expire at the next pass.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task Nodes_that_do_not_tell_their_time_make_no_majority()
    {
        var silos = await cluster.Get<SiloCensus>().TakeAsync(End);
        cluster.Told = node => node == "n1" ? cluster.Clock(node).GetUtcNow() : throw new IOException("No time.");
        await Assert.ThrowsAsync<NoQuorumException>(() => cluster.Get<NodeClocks>().ReadAsync(silos));
    }

    /// <summary>Each node has it at another ballot, so no page shows that it is decided.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_version_whose_decision_no_node_knows_gets_its_note()
    {
        var version = (await LatestAsync(await cluster.WriteAsync(Expiring, "open", "1"))).Record!;
        var log = (await cluster.WriteAsync(Expiring, "votes-only")).Log;
        foreach (var (index, node) in cluster.Silos.Nodes.Index())
        {
            var vote = new Accept(new Ballot(index + 1, new ProposerId("gone", 1, 1)), version);
            await cluster
                .Get<RegisterHost>(node)
                .Node.DoAsync(acceptors => acceptors.Process([new(new SlotKey(log, 0).Key, vote)], default));
        }

        await ExpireAsync();

        Assert.Equal([0, 1], cluster.SlotsOf(log));
    }

    [Theory]
    [InlineData(3, new[] { 10, 11, 99 }, 11, 11)]
    [InlineData(3, new[] { 10, 99 }, 10, 99)]
    [InlineData(5, new[] { 0, 10, 11, 12 }, 10, 11)]
    [InlineData(1, new[] { 10 }, 10, 10)]
    [InlineData(3, new[] { 10 }, null, null)]
    [InlineData(0, new int[0], null, null)]
    public void The_time_is_bounded_by_majorities(int nodes, int[] clocks, int? earliest, int? latest)
    {
        var agreed = AgreedTime.Of(clocks.Select(clock => DateTimeOffset.FromUnixTimeSeconds(clock)), nodes);
        Assert.Equal((earliest, latest), ((int?)agreed?.Earliest.ToUnixTimeSeconds(), (int?)agreed?.Latest.ToUnixTimeSeconds()));
    }

    [Theory]
    [InlineData("30.00:00:00", null, null)]
    [InlineData("00:00:00", null, "ExpireAfter is 00:00:00; it must be 1 second to")]
    [InlineData("-1.00:00:00", null, "it must be 1 second to")]
    [InlineData("40000.00:00:00", null, "it must be 1 second to")]
    [InlineData("a month", null, "ExpireAfter is 'a month', which is not a valid time")]
    [InlineData("1.00:00:00", "old", "states would not expire in 'old'")]
    [InlineData("1.00:00:00", null, "only in a node or a guest", false)]
    public void The_setting_is_checked(string expireAfter, string? moveFrom, string? problem, bool isNode = true)
    {
        using var host = NodeSet.Build(
            builder =>
                builder.UseOrleans(silo =>
                    (isNode ? silo.UseWriteOnceLocalhost() : silo.UseLocalhostClustering()).AddWriteOnceGrainStorage("old")
                ),
            [
                new("Orleans:GrainStorage:carts:ProviderType", "WriteOnce"),
                new("Orleans:GrainStorage:carts:ExpireAfter", expireAfter),
                new("Orleans:GrainStorage:carts:MoveFrom", moveFrom),
                // A relative directory would be refused if another clone has run this test.
                new(isNode ? "Orleans:Clustering:DataDirectory" : "Unused", Path.GetFullPath("data/localhost")),
            ]
        );
        var validator = ActivatorUtilities.CreateInstance<GrainState.WriteOnceGrainStorageOptionsValidator>(host.Services, "carts");
        var refusal = Record.Exception(validator.ValidateConfiguration)?.Message;
        Assert.True(problem is null ? refusal is null : refusal?.Contains(problem, StringComparison.Ordinal), refusal);
    }

    private Task<StateVersion> LatestAsync(Activation state) => cluster.Get<GrainLogs>().StateOf(state.Log).FindAsync(0);

    private async Task NoteAsync(Activation state, ExpiryNote note)
    {
        var latest = await LatestAsync(state);
        await latest.Life.DecideAsync(latest.End, new(ProposalId.New(), note.ToRecord(latest.Slot)));
    }

    private void Advance(TimeSpan time)
    {
        foreach (var node in cluster.Silos.Nodes)
            cluster.Clock(node).Ahead += time;
    }

    private Task ExpireAsync(string node = "n1") =>
        Eventually.IsAsync("a pass has failed on no state", () => cluster.Get<StateExpiry>(node).RunAsync(Expiring, End));
}
