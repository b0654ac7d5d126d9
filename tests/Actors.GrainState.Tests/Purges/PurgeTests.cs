using Actors.GrainState.Fences;
using Actors.GrainState.Purges;
using Actors.GrainState.Storage;
using Actors.GrainState.Versions;
using Actors.Log;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Microsoft.Extensions.Time.Testing;
using Orleans.Storage;

namespace Actors.GrainState.Tests;

/// <summary>The log of a cleared state goes, and its grain can be written again at any moment.</summary>
public sealed partial class PurgeTests
{
    private readonly FakeTimeProvider _time = new();
    private readonly List<string> _erased = [];
    private LockstepNodes _nodes = new();
    private GrainId _grain = CartStorage.Grain;

    public static MatrixTheoryData<int, string, bool> Writers => new([3, 7], ["", "n2"], [false, true]);

    private string Log => GrainLogNames.Of(new GrainStateId(_grain, "cart", "registers"));

    private IEnumerable<Proposal> Proposed =>
        _nodes.Sent.Select(sent => sent.Message.Message).OfType<Accept>().Select(vote => vote.Proposal);

    [Theory]
    [InlineData(3, 3, 1, 1)]
    [InlineData(3, 3, 500, 200_000)]
    [InlineData(7, 3, 1, 1)]
    [InlineData(5, 5, 500, 1)]
    public async Task No_row_of_a_cleared_state_stays(int nodes, int acceptors, int keyLength, int stateLength)
    {
        (_nodes, _grain) = (new(nodes, acceptors), GrainId.Create("cart", new string('k', keyLength)));
        var cart = await ActivateAsync("n1");
        await cart.WriteAsync(new string('a', stateLength));
        Assert.Contains(_nodes.Keys, key => key.Contains("/grain", StringComparison.Ordinal));
        await cart.ClearAsync();

        Assert.Equal(1, await PurgeAsync());

        Assert.Equal(["log-floor/system/purges", "node//purges"], _nodes.Keys.Distinct().Order());
        Assert.Null((await ActivateAsync("guest")).Text);
    }

    [Theory]
    [MemberData(nameof(Writers))]
    public async Task The_activation_that_has_cleared_writes_again_with_a_new_ETag(int nodes, string down, bool isLater)
    {
        _nodes = new(nodes);
        var cart = await ActivateAsync("n1");
        await cart.WriteAsync("first");
        var first = cart.State.ETag;
        await cart.ClearAsync();
        await PurgeAsync();
        // A collector takes longer than this for two lists.
        _time.Advance(PurgeList.Interval);
        if (isLater)
            _nodes.Restart();
        _nodes.Down = down;

        await cart.WriteAsync("second");

        Assert.Equal(("second", cart.State.ETag), await ActivateAsync("n3") is var read ? (read.Text, read.State.ETag) : default);
        Assert.Equal(0, StateETag.VersionOf(cart.State.ETag));
        Assert.NotEqual(first, cart.State.ETag);
    }

    [Fact]
    public async Task A_write_that_two_generations_overtake_is_not_made_twice()
    {
        var cart = await ActivateAsync("n1");
        await WriteAndClearAsync();
        await PurgeAsync();

        await Assert.ThrowsAsync<UnknownOutcomeException>(() => cart.WriteAsync("late"));

        Assert.Null((await ActivateAsync("n3")).Text);
    }

    /// <summary>The first write of an activation takes the fast round, and the second one is the owner's.</summary>
    [Theory]
    [InlineData(false, false)]
    [InlineData(false, true)]
    [InlineData(true, false)]
    [InlineData(true, true)]
    public async Task A_write_that_has_won_is_no_conflict_because_a_late_acceptor_has_trimmed_or_purged_it(bool isOwner, bool isPurged)
    {
        await (await ActivateAsync("n1")).WriteAsync("first");
        var process = _nodes.Start("guest");
        var cart = new Activation(this, new CartStorage(process, _time).Open());
        await cart.ReadAsync();
        if (isOwner)
            await cart.WriteAsync("second");
        var writing = cart.WriteAtOnceAsync("won");
        var goOn = _nodes.Pause(process, late: "n3");
        var other = await ActivateAsync("n1");
        Assert.Equal("won", other.Text);
        await other.ClearAsync();
        if (isPurged)
            await PurgeAsync();

        goOn();

        await Assert.ThrowsAsync<UnknownOutcomeException>(() => _nodes.RunAsync(() => writing));
        await Assert.ThrowsAsync<InconsistentStateException>(() => cart.WriteAsync("again"));
    }

    [Fact]
    public async Task What_a_failed_first_write_has_left_goes_when_the_state_is_written_and_cleared()
    {
        _grain = GrainId.Create("cart", new string('k', 500));
        var logs = new CartStorage(_nodes.Start("n1"), _time).Logs;
        await _nodes.RunAsync(async () =>
        {
            var log = logs.StateOf(new GrainStateId(_grain, "cart", "registers"));
            var absent = await log.FindAsync(0);
            await log.NameAsync(absent.Life);
            await absent.Life.DecideAsync(0, new(ProposalId.New(), StateRecord.Part(-1, new byte[10])));
        });
        var vote = new Accept(Ballot.Fast, new(ProposalId.New(), StateRecord.Part(-1, new byte[10])));
        _nodes.Repeat([(2, new RegisterMessage(new SlotKey(Log, 1).Key, vote))]);

        await WriteAndClearAsync();
        await PurgeAsync();

        Assert.Equal(["log-floor/system/purges", "node//purges"], _nodes.Keys.Distinct().Order());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_old_activation_writes_nothing(bool isWrittenAgain)
    {
        var old = await ActivateAsync("guest");
        await old.WriteAsync("old");
        await (await ActivateAsync("n1")).ClearAsync();
        await PurgeAsync();
        if (isWrittenAgain)
            await (await ActivateAsync("n1")).WriteAsync("new");

        await Assert.ThrowsAsync<InconsistentStateException>(() => old.WriteAsync("stale"));

        Assert.Equal(isWrittenAgain ? "new" : null, (await ActivateAsync("n3")).Text);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Late_messages_reach_no_later_life(bool restarts)
    {
        await WriteAndClearAsync();
        await PurgeAsync();
        var late = _nodes.Sent;
        if (restarts)
            _nodes.Restart();

        _nodes.Repeat(late);
        Assert.DoesNotContain(_nodes.Keys, key => key.Contains(Log, StringComparison.Ordinal));
        await (await ActivateAsync("n1")).WriteAsync("new");
        _nodes.Repeat(late);

        Assert.Equal("new", (await ActivateAsync("n3")).Text);
    }

    [Theory]
    [MemberData(nameof(Writers))]
    public async Task A_writer_waits_for_no_collector_that_has_stopped(int nodes, string down, bool isListed)
    {
        _nodes = new(nodes);
        var cart = await WriteAndClearAsync();
        var logs = await CloseAsync();
        _nodes.Down = down;
        if (isListed)
            await _nodes.RunAsync(() => logs.Of(PurgeList.Log).DecideAsync(0, new(ProposalId.New(), PurgeList.Encode([Log])!)));

        await cart.WriteAsync("again");

        Assert.Equal(isListed, StateETag.VersionOf(cart.State.ETag) == 0);
        _nodes.Down = null;
        Assert.Equal("again", (await ActivateAsync("n2")).Text);
        Assert.All(_nodes.Generations.Values, generation => Assert.Equal(1, generation));
    }

    [Fact]
    public async Task A_clear_that_has_won_unseen_is_repeated_after_the_log_was_closed()
    {
        var registers = new MemoryRegisters();
        var silo = new CartStorage(registers);
        var (storage, state) = (silo.Open(), new GrainState<ActivationCostTests.Note>(new()));
        await storage.WriteStateAsync("cart", _grain, state);
        registers.Fault = async (_, next) =>
        {
            await next();
            throw new IOException("The answer is lost.");
        };
        await Assert.ThrowsAsync<IOException>(() => storage.ClearStateAsync("cart", _grain, state));
        registers.Fault = null;
        await silo.Logs.Of(Log).DecideAsync(2, new(ProposalId.New(), StateRecord.Closed(1)));
        // These registers have no generations, so the list must not end the life.
        registers.TryDecide(PurgeList.KeyOf(1), new(ProposalId.New(), StateRecord.Cleared));

        await storage.ClearStateAsync("cart", _grain, state);

        Assert.False(state.RecordExists);
    }

    [Fact]
    public async Task A_purge_waits_while_a_node_is_down()
    {
        _nodes.Down = "n2";
        await WriteAndClearAsync();

        Assert.EndsWith("for n2.", (await Assert.ThrowsAsync<PurgeWaitsException>(() => PurgeAsync())).Message, StringComparison.Ordinal);

        _nodes.Down = null;
        Assert.Equal(1, await PurgeAsync());
    }

    [Fact]
    public async Task A_state_that_is_written_again_before_the_collector_comes_stays()
    {
        var cart = await WriteAndClearAsync();

        // Its second question to the nodes follows its read, and comes before it closes the log.
        Assert.Equal(0, await PurgeAsync(question => question == 2 ? cart.WriteAtOnceAsync("again") : Task.CompletedTask));

        Assert.Equal("again", (await ActivateAsync("n3")).Text);
    }

    [Fact]
    public async Task A_list_that_the_writer_of_another_log_ends_is_proposed_again()
    {
        var cart = await WriteAndClearAsync();
        var empty = new RegisterMessage(PurgeList.KeyOf(2), new Accept(Ballot.Fast, PurgeList.Empty));

        var purged = await PurgeAsync(onProposal: key =>
        {
            if (key.Key == empty.Key)
                _nodes.Repeat([(0, empty), (1, empty), (2, empty)]);
        });

        Assert.Equal((1, 4), (purged, _nodes.Generations["n1"]));
        _time.Advance(PurgeList.Interval);
        await cart.WriteAsync("again");
    }

    [Fact]
    public async Task A_log_is_left_to_a_later_call_when_writers_have_ended_six_lists_that_had_it()
    {
        await WriteAndClearAsync();
        var collector = NewCollector(new Hurried(), onProposal: key =>
        {
            var empty = new RegisterMessage(key.Key, new Accept(Ballot.Fast, PurgeList.Empty));
            if (PurgeList.GenerationOf(key.Key) is not null)
                _nodes.Repeat([(0, empty), (1, empty), (2, empty)]);
        });

        await _nodes.RunAsync(() => collector.TakeAsync([Log], isLast: true, default));

        Assert.Equal((0, 1), (collector.Purged, collector.GivenUp));
        Assert.Equal(6, Proposed.Select(StateRecord.GenerationOf).OfType<long>().Distinct().Count());
    }

    /// <summary>The first list only ages what was read. It is the one that writers propose, so neither ends that of the other.</summary>
    [Fact]
    public async Task A_purge_takes_an_empty_list_and_a_pause_before_its_own()
    {
        await WriteAndClearAsync();
        var clock = new Standing();

        await _nodes.RunAsync(() => NewCollector(clock).TakeAsync([Log], isLast: true, default));

        Assert.Equal(PurgeList.Empty, Proposed.First(proposal => PurgeList.Is(proposal.Value)));
        Assert.Contains(PurgeList.Interval, clock.Pauses);
    }

    [Fact]
    public async Task No_generation_begins_for_a_state_that_is_not_cleared()
    {
        await (await ActivateAsync("n1")).WriteAsync("kept");
        await PurgeAsync();
        Assert.All(_nodes.Generations.Values, generation => Assert.Equal(0, generation));
    }

    [Fact]
    public async Task Before_its_last_call_a_collector_asks_the_nodes_only_for_a_full_list()
    {
        var collector = NewCollector(new Hurried());
        _nodes.Down = "n2";

        await _nodes.RunAsync(() => collector.TakeAsync(Enumerable.Repeat(Log, PurgeList.LogsMax - 1), isLast: false, default));

        await Assert.ThrowsAsync<PurgeWaitsException>(() => _nodes.RunAsync(() => collector.TakeAsync([Log], isLast: false, default)));
    }

    [Theory]
    [InlineData(false, "another activation of the grain has written")]
    [InlineData(true, "has been cleared or has expired")]
    public async Task A_conflict_says_whether_the_state_was_cleared(bool isCleared, string reason)
    {
        var old = await ActivateAsync("guest");
        await old.WriteAsync("old");
        var other = await ActivateAsync("n1");
        await (isCleared ? other.ClearAsync() : other.WriteAsync("new"));

        var conflict = await Assert.ThrowsAsync<InconsistentStateException>(() => old.WriteAsync("stale"));

        Assert.Contains(reason, conflict.Message, StringComparison.Ordinal);
    }

    /// <summary>After a start, a node no longer knows which logs it has purged, and refuses all writers of earlier generations.</summary>
    [Theory]
    [InlineData(1)]
    [InlineData(200_000)]
    public async Task Other_activations_go_on_after_a_purge_and_a_restart(int length)
    {
        var other = await ActivateAsync("n1");
        await other.WriteAsync("a");
        _grain = GrainId.Create("cart", "18");
        await WriteAndClearAsync();
        await PurgeAsync();
        Assert.Equal(1, (await other.WriteAsync("b")).Trips);
        _nodes.Restart();

        await other.WriteAsync(new string('c', length));

        _grain = CartStorage.Grain;
        Assert.Equal(new string('c', length), (await ActivateAsync("n3")).Text);
        await other.WriteAsync("d");
        Assert.Equal(1, (await other.WriteAsync("e")).Trips);
    }

    [Fact]
    public async Task A_wrapper_with_the_members_of_an_earlier_release_writes_in_a_later_life()
    {
        await WriteAndClearAsync();
        await PurgeAsync();
        var cart = new Activation(this, new CartStorage(new WrappedRegisters(_nodes.Start("guest")), _time).Open());
        await cart.ReadAsync();

        await cart.WriteAsync("wrapped");

        Assert.Equal("wrapped", (await ActivateAsync("n3")).Text);
    }

    [Fact]
    public async Task A_long_name_is_stored_again_in_the_next_life()
    {
        _grain = GrainId.Create("cart", new string('k', 500));
        var cart = await WriteAndClearAsync();
        await PurgeAsync();
        _time.Advance(PurgeList.Interval);

        await cart.WriteAsync("again");

        var logs = new CartStorage(_nodes.Start("n2"), _time).Logs;
        await _nodes.RunAsync(async () => Assert.Equal(_grain, (await logs.FindNameAsync(Log))?.Grain));
    }

    [Fact]
    public async Task The_tombstone_of_a_moving_storage_stays()
    {
        var cart = new Activation(this, new CartStorage(_nodes.Start("guest"), _time).Open(isMoving: true));
        await cart.WriteAsync("moved");
        await cart.ClearAsync();

        Assert.Equal(0, await PurgeAsync());
    }

    [Fact]
    public async Task The_tombstone_of_a_fenced_grain_stays_and_a_deposed_activation_writes_into_no_purged_log()
    {
        var deposed = await ActivateFencedAsync();
        Assert.Equal(0, await PurgeAsync());
        await (await ActivateFencedAsync()).WriteAsync("fenced");
        // As an operator does, who knows of no fence.
        await (await ActivateAsync("n1")).ClearAsync();
        Assert.Equal(1, await PurgeAsync());
        _time.Advance(PurgeList.Interval);

        await Assert.ThrowsAsync<InconsistentStateException>(() => deposed.WriteAsync("deposed"));

        await (await ActivateFencedAsync()).WriteAsync("current");
        Assert.Equal("current", (await ActivateAsync("n3")).Text);
    }

    [Fact]
    public void A_list_names_only_logs_of_states()
    {
        string[] logs = ["grains/Default/cart/cart%2F17", "grains/sha256/ab", "grain-names/ab"];
        Assert.Equal(logs, PurgeList.Decode(PurgeList.Encode([.. logs, "fences/cart", "grains/own", "orders", "", new string('a', 600)])!));
        Assert.Empty(PurgeList.Decode(PurgeList.Empty.Value)!);
        Assert.Null(PurgeList.Decode(StateRecord.Cleared));
    }

    /// <summary>The last name that fits would be cut off, and be that of another log.</summary>
    [Fact]
    public void A_list_that_is_too_long_names_no_log() =>
        Assert.Empty(PurgeList.Decode(PurgeList.Encode([string.Join('\n', Enumerable.Repeat(Log, 100_000))])!)!);

    [Theory]
    [InlineData(PurgeList.Log, 4L)]
    [InlineData(PurgeList.Log + "/other", null)]
    public void Only_the_slots_of_the_log_of_purges_have_lists(string log, long? generation) =>
        Assert.Equal(generation, PurgeList.GenerationOf(new SlotKey(log, 3).Key));

    [Fact]
    public void A_restore_opens_the_closed_logs_of_states_and_changes_no_other_register()
    {
        var closed = AcceptorState.Initial with { Chosen = new(ProposalId.New(), StateRecord.Closed(1)) };
        Assert.Equal(StateRecord.Cleared, StateRecord.Restored(new(new SlotKey(Log, 0).Key, closed)).Value.Chosen!.Value);
        Assert.Equal(closed, StateRecord.Restored(new(new RegisterKey("orders/17"), closed)).Value);
    }

    [Fact]
    public void What_was_read_in_two_generations_is_not_put_together()
    {
        var (life, read) = (new LifeGeneration(), new Outcome(OutcomeKind.Undecided, null, 3, 0) { Generation = 1 });
        life.OnRead(read);
        life.OnRead(read);
        Assert.Throws<OtherGenerationException>(() => life.OnRead(read with { Generation = 2 }));
    }

    private async Task<Activation> ActivateAsync(string silo)
    {
        var cart = new Activation(this, new CartStorage(_nodes.Start(silo), _time).Open());
        await cart.ReadAsync();
        return cart;
    }

    private async Task<Activation> ActivateFencedAsync()
    {
        var silo = new CartStorage(_nodes.Start("n1"), _time);
        var fence = new ActivationFence(new FenceLog(silo.Logs.FenceOf(_grain)));
        await _nodes.RunAsync(() => fence.OnStart());
        var cart = new Activation(this, silo.Open(fence: fence));
        await cart.ReadAsync();
        return cart;
    }

    private async Task<Activation> WriteAndClearAsync()
    {
        var cart = await ActivateAsync("n1");
        await cart.WriteAsync("one");
        await cart.WriteAsync("two");
        await cart.ClearAsync();
        return cart;
    }

    /// <returns>How many logs are purged.</returns>
    private async Task<long> PurgeAsync(Func<int, Task>? onQuestion = null, Action<SystemKey>? onProposal = null)
    {
        var collector = NewCollector(new Hurried(), onQuestion, onProposal);
        await _nodes.RunAsync(() => collector.TakeAsync([Log], isLast: true, CancellationToken.None));
        return collector.Purged;
    }

    private PurgeCollector NewCollector(TimeProvider clock, Func<int, Task>? onQuestion = null, Action<SystemKey>? onProposal = null)
    {
        var questions = 0;
        var registers = onProposal is null
            ? _nodes.Start("n3")
            : (IRegisters)new WrappedRegisters(_nodes.Start("n3")) { OnKey = onProposal };
        return new(new CartStorage(registers, _time).Logs, AskAsync, clock)
        {
            OnErasing = (logs, _) =>
            {
                _erased.AddRange(logs);
                return Task.CompletedTask;
            },
        };

        async Task<IReadOnlyDictionary<string, long?>> AskAsync(CancellationToken _)
        {
            await (onQuestion?.Invoke(++questions) ?? Task.CompletedTask);
            return _nodes.Generations;
        }
    }

    /// <summary>A clock on which the pause between two lists is always over.</summary>
    private sealed class Hurried : TimeProvider
    {
        private long _now;

        public override long GetTimestamp() => _now += TimestampFrequency;
    }

    /// <summary>A clock that stands, and ends each pause at once.</summary>
    private sealed class Standing : TimeProvider
    {
        public List<TimeSpan> Pauses { get; } = [];

        public override long GetTimestamp() => 0;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            Pauses.Add(dueTime);
            return new FakeTimeProvider().CreateTimer(callback, state, TimeSpan.Zero, period);
        }
    }

    private sealed class Activation(PurgeTests test, WriteOnceGrainStorage storage)
    {
        private readonly GrainId _grain = test._grain;

        public GrainState<ActivationCostTests.Note> State { get; } = new();

        public string? Text => State.RecordExists ? State.State!.Text : null;

        public Task<LockstepNodes.Cost> ReadAsync() => test._nodes.RunAsync(() => storage.ReadStateAsync("cart", _grain, State));

        public Task<LockstepNodes.Cost> WriteAsync(string text) => test._nodes.RunAsync(() => WriteAtOnceAsync(text));

        public Task<LockstepNodes.Cost> ClearAsync() => test._nodes.RunAsync(() => storage.ClearStateAsync("cart", _grain, State));

        /// <summary>Writes during another call.</summary>
        public Task WriteAtOnceAsync(string text)
        {
            State.State = new() { Text = text };
            return storage.WriteStateAsync("cart", _grain, State);
        }
    }
}
