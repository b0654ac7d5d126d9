using System.Text;
using Actors.GrainState.Versions;
using Actors.Log;
using Actors.Protocol.Register;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Actors.Server.Sweeps;
using static Actors.Server.Tests.SweptCluster;

namespace Actors.Server.Tests;

[Collection<OnSweptCluster>]
public sealed class TrimPassTests(SweptCluster cluster)
{
    private static CancellationToken End => TestContext.Current.CancellationToken;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_node_that_has_missed_trims_catches_up_after_its_return()
    {
        var other = Slots("missed");
        Activation cart = null!;
        await Eventually.IsAsync("the third node has the values", async () =>
        {
            cart = await cluster.WriteAsync(Kept, $"{Guid.NewGuid()}", "ada 1", "ada 2", "ada 3");
            await other.DecideAsync(0, Value("an entry"), End);
            return cluster.SlotsOf(cart.Log).Length == 3 && cluster.Holds("ada 3", "n3");
        });
        await other.DecideAsync(1, Value("a later one"), End);

        await cluster.Silos.StopAsync("n3");
        try
        {
            await cart.ClearAsync();
            await other.TrimAsync(1, End);
            Assert.Contains("n3", (await SweepAsync()).Missed);
        }
        finally
        {
            await cluster.Silos.StartAsync("n3");
        }

        // The same sweep may purge the tombstone.
        await Eventually.IsAsync("the third node has trimmed both", () =>
            Task.FromResult(cluster.SlotsOf(cart.Log) is [] or [3] && cluster.Get<RegisterHost>("n3").FloorOf(new("missed", 0)) == 1)
        );
        Assert.Equal([1], cluster.SlotsOf("missed"));
        Assert.Null(await cart.StoredAsync());
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_node_that_is_late_with_a_page_is_asked_again()
    {
        var (late, asked) = (new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously), 0);
        cluster.BeforePage = node => node == "n3" && Interlocked.Increment(ref asked) == 1 ? late.Task : Task.CompletedTask;
        try
        {
            Assert.Empty((await SweepAsync()).Missed);
        }
        finally
        {
            cluster.BeforePage = null;
            late.SetResult();
        }
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Tombstones_come_first_and_other_versions_wait_for_their_writers()
    {
        var (live, cleared) = (await cluster.WriteAsync(Kept, "a-live", "1", "2"), await cluster.WriteAsync(Kept, "b-cleared", "1"));
        // Its writer died before the trim.
        var tombstone = new Proposal(ProposalId.New(), StateRecord.Cleared);
        await Slots(cleared.Log).DecideAsync(1, tombstone, End);
        var collector = new Receiver();
        using var end = CancellationTokenSource.CreateLinkedTokenSource(End);

        var pass = SweepAsync(TimeSpan.FromDays(1), collector.TakeAsync, end.Token);

        await collector.Ended.Task.WaitAsync(End);
        Assert.Contains(new ClearedLog(cleared.Log, 1, tombstone), collector.Logs);
        Assert.DoesNotContain(collector.Logs, each => each.Log == live.Log);
        await Eventually.IsAsync("only the tombstone is left", () => Task.FromResult(cluster.SlotsOf(cleared.Log) is [1]));
        await end.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => pass);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_pass_leaves_the_last_version_with_its_parts_and_an_unfinished_write()
    {
        var large = new string('x', 100_000);
        var (whole, parted) = (await cluster.WriteAsync(Kept, "whole", "1", "2", "3"), await cluster.WriteAsync(Kept, "parts", "1", large));
        var unfinished = await cluster.WriteAsync(Kept, "unfinished", "1", "2");
        await Slots(unfinished.Log).DecideAsync(2, new Proposal(ProposalId.New(), StateRecord.Part(1, new byte[10])), End);
        var foreign = Slots("grains/of/an/application");
        for (var slot = 0; slot < 2; slot++)
            await foreign.DecideAsync(slot, Value("own"), End);

        await Eventually.IsAsync("a pass has reached all nodes", async () => await SweepAsync() is { Failed: 0, Missed: [] });

        Assert.Equal([2], cluster.SlotsOf(whole.Log));
        Assert.Equal([1, 2, 3], cluster.SlotsOf(parted.Log));
        Assert.Equal([1, 2], cluster.SlotsOf(unfinished.Log));
        Assert.Equal([0, 1], cluster.SlotsOf(foreign.Name));
        Assert.Equal(("3", large, "2"), (await whole.StoredAsync(), await parted.StoredAsync(), await unfinished.StoredAsync()));
        await unfinished.WriteAsync("3");
        Assert.Equal("3", await unfinished.StoredAsync());
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Of_many_states_with_old_versions_a_pass_trims_only_those_that_no_writer_trims_meanwhile()
    {
        await Eventually.IsAsync("no old version is left", async () => await SweepAsync() is { Failed: 0, Missed: [], Trimmed: 0 });
        var states = await Task.WhenAll(Enumerable.Range(0, 8).Select(number => cluster.WriteAsync(Kept, $"many-{number}", "1")));
        // Not by the activations, which would trim by themselves after a second.
        foreach (var state in states)
            await Slots(state.Log).DecideAsync(1, State("2"), End);
        using var pass = new Pass("trims", new WriteOnceOptions(), isUrgent: false, new(TimeProvider.System), End);

        var result = await new TrimPass(cluster.Get<RegisterHost>(), cluster.Get<GrainLogs>(), TrimAsWritersAsync, pass, default, null)
        {
            LeftToWriters = TimeSpan.Zero,
            ManyMin = 4,
        }.RunAsync();

        Assert.Equal((2, 0), (result.Trimmed, result.Failed));
        await Eventually.IsAsync("each has one version", () => Task.FromResult(states.All(state => cluster.SlotsOf(state.Log) is [1])));

        // A collector runs between the two looks.
        async Task<string?> TrimAsWritersAsync(IReadOnlyList<ClearedLog> logs, bool isLast, CancellationToken token)
        {
            foreach (var state in states[1..^1])
                await Eventually.IsAsync("all nodes trim", async () => await Slots(state.Log).TrimAsync(1, token) == 3);
            return null;
        }
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_pass_fetches_no_values()
    {
        var large = await cluster.WriteAsync(Kept, "unfetched", "1", $"{new string('x', 100)} far into a value {new string('x', 80_000)}");

        await Eventually.IsAsync("the old version is gone", async () =>
            await SweepAsync() is { Missed: [] } && cluster.SlotsOf(large.Log) is [1, 2, 3]
        );

        Assert.Contains(cluster.Pages, page => page.AsSpan().IndexOf("unfetched"u8) >= 0);
        Assert.DoesNotContain(cluster.Pages, page => page.AsSpan().IndexOf("far into a value"u8) >= 0);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_collector_that_fails_keeps_no_value()
    {
        var live = await cluster.WriteAsync(Kept, "uncollected", "1", "2");

        await Eventually.IsAsync("the old version is gone", async () =>
        {
            Assert.NotEqual(0, (await SweepAsync(TimeSpan.Zero, new Receiver { Fails = true }.TakeAsync, End)).Failed);
            return cluster.SlotsOf(live.Log) is [1];
        });
    }

    [Fact]
    public void A_vote_behind_a_tombstone_does_not_hide_it()
    {
        var (log, tombstone) = (new HeldLog(new("a", 0)), new Proposal(ProposalId.New(), StateRecord.Cleared));
        var state = State("\0");
        log.Add(new("a", 0), AcceptorState.Initial with { Chosen = tombstone });
        log.Add(new("a", 1), AcceptorState.Initial with { Accepted = new(Ballot.Fast, state) });
        Assert.Equal((new ClearedLog("a", 0, tombstone), false), (log.Cleared, log.HasOldSlots));
        log.Add(new("a", 2), AcceptorState.Initial with { Chosen = state });
        Assert.Equal(((ClearedLog?)null, 2L), (log.Cleared, log.Needed));
    }

    /// <summary>0.9 has left such versions, and the log may never be written again.</summary>
    [
        Theory(Timeout = Hang.AfterMs),
        InlineData("system/purged/0badcafe"),
        InlineData("system/roster/of-old"),
        InlineData("system/feeds/old")
    ]
    public async Task A_pass_trims_the_versions_that_have_piled_up_in_a_log_of_the_system(string log)
    {
        for (var slot = 0; slot < 5; slot++)
            await Slots(log).DecideAsync(slot, State("{}"), End);

        await SweepAsync();

        await Eventually.IsAsync("two versions are left", () => Task.FromResult(cluster.SlotsOf(log) is [3, 4]));
    }

    private static Proposal State(string text) => new(ProposalId.New(), StateRecord.Whole(Encoding.UTF8.GetBytes(text))!);

    private static Proposal Value(string text) => new(ProposalId.New(), new RegisterValue(Encoding.UTF8.GetBytes(text), "text/plain"));

    private LogSlots Slots(string log) => new(cluster.Get<IRegisters>(), log);

    private Task<SweepResult> SweepAsync() => SweepAsync(TimeSpan.Zero, null, End);

    /// <summary>Few states wait at a time, so that the pass must read on.</summary>
    private Task<SweepResult> SweepAsync(TimeSpan grace, Collector? collector, CancellationToken end)
    {
        var pass = new Pass("trims", new WriteOnceOptions(), isUrgent: true, new(TimeProvider.System), end);
        return new TrimPass(cluster.Get<RegisterHost>(), cluster.Get<GrainLogs>(), collector, pass, grace, null)
        {
            WaitingMax = 2,
        }.RunAsync();
    }

    private sealed class Receiver
    {
        public bool Fails { get; init; }

        public List<ClearedLog> Logs { get; } = [];

        public TaskCompletionSource Ended { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Task<string?> TakeAsync(IReadOnlyList<ClearedLog> logs, bool isLast, CancellationToken cancellationToken)
        {
            Logs.AddRange(logs);
            if (isLast)
                Ended.SetResult();
            return Fails ? Task.FromException<string?>(new TimeoutException()) : Task.FromResult<string?>(null);
        }
    }
}
