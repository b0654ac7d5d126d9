using System.Runtime.CompilerServices;
using System.Text;
using Actors.ClusterClient.Relay;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Microsoft.Extensions.Time.Testing;

namespace Actors.ClusterClient.Tests;

/// <summary>A client as a proposer of its own, and how it finds its way when nodes are gone, or cannot be reached directly.</summary>
/// <remarks>The tests run alone, because their clock waits for an idle thread pool.</remarks>
[Collection(nameof(ClientRegistersTests)), CollectionDefinition(nameof(ClientRegistersTests), DisableParallelization = true)]
public sealed class ClientRegistersTests
{
    private static readonly RegisterKey Key = new("orders/1");
    private static readonly Proposal Own = Propose("ship");

    private readonly FakeTimeProvider _time = new();
    private readonly FakeNodes _nodes = new();

    private ClientRegisters Registers => field ??= new ClientRegisters(_nodes.Client, TimeSpan.FromSeconds(10), _time);

    [Fact]
    public async Task A_client_that_is_too_old_for_the_cluster_is_told_what_to_install()
    {
        var nodes = new FakeNodes { Format = FormatRange.Present.Max + 1 };
        var refused = await Assert.ThrowsAsync<InvalidOperationException>(() =>
            new ClientRegisters(nodes.Client).ReadAsync(new RegisterKey("x"))
        );
        Assert.EndsWith("Install a later version here.", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_decision_is_one_batch_to_each_node_and_takes_no_other_node_on_the_way()
    {
        await FindAllNodesAsync();
        var outcome = await Registers.ProposeAsync(Key, Own, Cancel);
        Assert.Equal((OutcomeKind.Decided, Own, 0), (outcome.Kind, outcome.Proposal, outcome.Rounds));
        var accepts = BatchesWith<Accept>();
        Assert.Equal(["n1", "n2", "n3"], accepts.Select(batch => batch.Node).Order());
        Assert.All(accepts, batch => Assert.Equal(batch.Node, batch.Endpoint));
    }

    [Fact]
    public async Task A_large_value_travels_to_each_node_once()
    {
        await FindAllNodesAsync();
        await Registers.ProposeAsync(Key, Propose(new string('x', BatchCodec.ConfirmedFrom)), Cancel);
        await PassAsync(TimeSpan.FromMilliseconds(100));
        Assert.Equal((3, 3, 0), (BatchesWith<Accept>().Count, BatchesWith<Confirm>().Count, BatchesWith<Learn>().Count));
    }

    [Fact]
    public async Task Two_clients_never_share_a_name_so_they_never_share_a_ballot()
    {
        await Registers.ProposeAsync(Key, Own, Cancel);
        await new ClientRegisters(_nodes.Client, timeProvider: _time).ReadAsync(new RegisterKey("orders/2"), Cancel);
        Assert.Equal(2, _nodes.Batches.Select(batch => batch.Request.From).Distinct().Count());
    }

    [Fact]
    public async Task Another_ones_proposal_that_was_first_wins()
    {
        await new ClientRegisters(_nodes.Client, timeProvider: _time).ProposeAsync(Key, Own, Cancel);
        Assert.Equal(Own, (await Registers.ProposeAsync(Key, Propose("cancel"), Cancel)).Proposal);
    }

    [Fact]
    public async Task Without_one_node_two_decide()
    {
        _nodes.Gone.Add("n2");
        Assert.Equal(Own, (await AdvanceAsync(Registers.ProposeAsync(Key, Own, Cancel))).Proposal);
    }

    [Fact]
    public async Task Without_two_nodes_the_call_ends_with_no_quorum_long_before_its_deadline()
    {
        _nodes.Gone.UnionWith(["n2", "n3"]);
        var began = _time.GetUtcNow();
        Assert.Equal(OutcomeKind.NoQuorum, (await AdvanceAsync(Registers.ProposeAsync(Key, Own, Cancel))).Kind);
        Assert.True(_time.GetUtcNow() - began < TimeSpan.FromSeconds(5));
        _nodes.Gone.Clear();
        Assert.Equal(Own, (await AdvanceAsync(Registers.ProposeAsync(Key, Own, Cancel))).Proposal);
    }

    [Theory]
    [InlineData("removed")]
    [InlineData("gone")]
    [InlineData("silent")]
    public async Task A_client_whose_first_routes_all_lead_to_a_node_that_cannot_serve_finds_another(string node)
    {
        _nodes.Gone.Add("gone");
        _nodes.Silent.Add("silent");
        _nodes.NodeOf = route => route < FirstRoutes.Count ? node : $"n{(route % 3) + 1}";
        // One call has time for only four silent routes.
        await AdvanceAsync(Registers.ReadAsync(Key, Cancel));
        Assert.Equal(Own, (await AdvanceAsync(Registers.ProposeAsync(Key, Own, Cancel))).Proposal);
    }

    [Fact]
    public async Task A_client_whose_handshakes_are_all_slow_connects()
    {
        _nodes.HandshakeDelay = () => Task.Delay(TimeSpan.FromMilliseconds(700), _time);
        var call = Registers.ProposeAsync(Key, Own, Cancel);
        Assert.Equal(Own, (await AdvanceAsync(call)).Proposal);
    }

    [Fact]
    public async Task A_client_that_no_node_greets_says_why()
    {
        _nodes.NodeOf = _ => "n4";
        var outcome = await AdvanceAsync(Registers.ReadAsync(Key, Cancel));
        Assert.Contains("Node 'n4' is not in the cluster.", Assert.Throws<NoQuorumException>(() => outcome.Winner(Key)).Message);
    }

    [Fact]
    public async Task When_no_node_answers_there_is_no_quorum()
    {
        _nodes.Gone.UnionWith(["n1", "n2", "n3"]);
        Assert.Equal(
            (OutcomeKind.NoQuorum, 0),
            await AdvanceAsync(Registers.ReadAsync(Key, Cancel)) is var outcome ? (outcome.Kind, outcome.Answered) : default
        );
        _nodes.Gone.Clear();
        Assert.Equal(OutcomeKind.Undecided, (await AdvanceAsync(Registers.ReadAsync(Key, Cancel))).Kind);
    }

    [Fact]
    public async Task A_node_whose_gateway_is_silent_is_reached_through_another_node_and_directly_again_when_it_answers()
    {
        await FindAllNodesAsync();
        // Without n2 there is no quorum but n1 and n3, and n1 can be reached through n3 alone.
        _nodes.Gone.Add("n2");
        _nodes.Silent.Add("n1");
        Assert.Equal(Own, (await AdvanceAsync(Registers.ProposeAsync(Key, Own, Cancel))).Proposal);
        Assert.Contains(_nodes.Batches, batch => batch is { Node: "n1", Endpoint: "n3" });
        _nodes.Silent.Clear();
        for (var number = 2; _nodes.Batches.LastOrDefault(batch => batch.Node == "n1").Endpoint != "n1"; number++)
        {
            await AdvanceAsync(Registers.ReadAsync(new RegisterKey($"orders/{number}"), Cancel));
            _time.Advance(TimeSpan.FromMilliseconds(100));
            Assert.True(number < 10_000, "The client never went back to n1's own route.");
        }
    }

    [Fact]
    public async Task A_lane_that_leads_elsewhere_now_is_no_other_cluster_and_another_lane_is_found()
    {
        await FindAllNodesAsync();
        // As when the gateway of n1 has been started again: Orleans has moved its routes to others, and only new ones lead there.
        var moved = Enumerable.Range(0, 12).Select(route => (long)route).ToHashSet();
        _nodes.NodeOf = route => moved.Contains(route) && route % 3 == 0 ? "n2" : $"n{(route % 3) + 1}";
        var name = _nodes.Batches[^1].Request.From;
        _nodes.ForgetBatches();
        await AdvanceAsync(Registers.ReadAsync(Key, Cancel));
        for (var number = 2; _nodes.Batches.LastOrDefault(batch => batch.Node == "n1").Endpoint != "n1"; number++)
        {
            await AdvanceAsync(Registers.ReadAsync(new RegisterKey($"orders/{number}"), Cancel));
            _time.Advance(TimeSpan.FromMilliseconds(100));
            Assert.True(number < 10_000, "No other route to n1 was found.");
        }
        Assert.Equal(name, _nodes.Batches[^1].Request.From);
    }

    [Fact]
    public async Task With_one_gateway_left_all_nodes_are_reached_through_that()
    {
        await FindAllNodesAsync();
        _nodes.NodeOf = _ => "n2";
        Assert.Equal(Own, (await AdvanceAsync(Registers.ProposeAsync(Key, Own, Cancel))).Proposal);
        _nodes.Gone.Add("n3");
        var cancel = Propose("cancel");
        Assert.Equal(cancel, (await AdvanceAsync(Registers.ProposeAsync(new RegisterKey("orders/2"), cancel, Cancel))).Proposal);
        Assert.Contains(_nodes.Batches, batch => batch is { Node: "n1", Endpoint: "n2" });
    }

    [Fact]
    public async Task What_was_seen_of_a_cluster_is_not_told_to_another_one_with_the_same_names()
    {
        await FindAllNodesAsync();
        await Registers.ProposeAsync(Key, Own, Cancel);
        var name = _nodes.Batches[^1].Request.From;
        _nodes.SetUpAnew();
        _nodes.ForgetBatches();
        while ((await AdvanceAsync(Registers.ReadAsync(new RegisterKey("orders/2"), Cancel))).Kind != OutcomeKind.Undecided) { }
        var first = _nodes.Batches[0].Request;
        Assert.NotEqual(name, first.From);
        Assert.Equal(default, first.Seen);
        Assert.All(first.Heard, mark => Assert.Equal(default, mark));
    }

    [Fact]
    public async Task What_was_decided_in_a_cluster_is_not_told_of_another_one_with_the_same_names()
    {
        await Registers.ProposeAsync(Key, Own, Cancel);
        _nodes.SetUpAnew();
        while ((await AdvanceAsync(Registers.ReadAsync(new RegisterKey("orders/2"), Cancel))).Kind != OutcomeKind.Undecided) { }
        Assert.Equal(OutcomeKind.Undecided, (await AdvanceAsync(Registers.ReadAsync(Key, Cancel))).Kind);
        var cancel = Propose("cancel");
        Assert.Equal(cancel, (await AdvanceAsync(Registers.ProposeAsync(Key, cancel, Cancel))).Proposal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_idle_client_tells_a_known_decision_only_if_its_cluster_still_answers(bool waits)
    {
        await FindAllNodesAsync();
        await Registers.ProposeAsync(Key, Own, Cancel);
        await AdvanceAsync(Task.Delay(TimeSpan.FromMinutes(1), _time, Cancel).ContinueWith(_ => true, TaskScheduler.Default));
        _nodes.Gone.UnionWith(["n2", "n3"]);
        Assert.Equal(Own, await AdvanceAsync(AskAsync()));

        _nodes.Gone.Add("n1");
        await AdvanceAsync(Task.Delay(TimeSpan.FromSeconds(2), _time, Cancel).ContinueWith(_ => true, TaskScheduler.Default));
        _nodes.SetUpAnew();
        _nodes.Gone.Clear();
        var (asked, cancel) = (AskAsync(), Propose("cancel"));
        using var other = new ClientRegisters(_nodes.Client, timeProvider: _time);
        await AdvanceAsync(other.ProposeAsync(Key, cancel, Cancel));

        Assert.NotEqual(Own, await AdvanceAsync(asked));
        Assert.Equal(cancel, await AdvanceAsync(AskAsync()));

        async Task<Proposal?> AskAsync() =>
            waits ? await Registers.WaitAsync(Key, Cancel) : (await Registers.ReadAsync(Key, Cancel)).Proposal;
    }

    [Fact]
    public async Task The_logs_of_a_client_end_with_their_cluster_and_not_with_an_epoch()
    {
        var (logs, slot) = ((Infrastructure.ILogRegisters)Registers, new SlotKey("orders", 0));
        await Registers.ProposeSystemAsync(new SystemKey(slot), Own, Cancel);
        _nodes.Move();
        Assert.Equal(Own, (await AdvanceAsync(Registers.ProposeSystemAsync(new SystemKey(new("orders", 1)), Own, Cancel))).Proposal);
        Assert.False(logs.Ended.IsCancellationRequested);

        _nodes.SetUpAnew();
        while ((await AdvanceAsync(Registers.ReadAsync(Key, Cancel))).Kind != OutcomeKind.Undecided) { }

        Assert.True(logs.Ended.IsCancellationRequested);
        Func<Task>[] calls =
        [
            () => Registers.ReadAsync(slot.Key, Cancel),
            () => Registers.WaitAsync(slot.Key, Cancel),
            () => Registers.ProposeSystemAsync(new SystemKey(new("orders", 2)), Own, Cancel),
            () => Registers.TrimAsync(new("orders", 1), Cancel),
            () => logs.ReadLastAsync(slot, Cancel),
        ];
        foreach (var call in calls)
            Assert.EndsWith("Start the process again.", (await Assert.ThrowsAsync<InvalidOperationException>(call)).Message);
    }

    [Fact]
    public async Task A_node_that_is_met_for_the_first_time_is_not_believed_to_be_of_the_same_cluster()
    {
        _nodes.Gone.Add("n2");
        await AdvanceAsync(Registers.ProposeAsync(Key, Own, Cancel));
        var name = _nodes.Batches[^1].Request.From;
        _nodes.SetUpAnew();
        _nodes.Gone.Clear();
        _nodes.ForgetBatches();
        // n2's route would lead to n1 and n3 as well.
        while ((await AdvanceAsync(Registers.ReadAsync(new RegisterKey("orders/2"), Cancel))).Kind != OutcomeKind.Undecided) { }
        Assert.DoesNotContain(_nodes.Batches, batch => batch.Request.From == name);
    }

    [Fact]
    public async Task A_lane_that_swallows_what_it_is_given_is_left_for_the_next()
    {
        await FindAllNodesAsync();
        // n1 and n2 run, but nothing comes back from their gateways.
        _nodes.Silent.UnionWith(["n1", "n2"]);
        for (var number = 2; !_nodes.Batches.Any(batch => batch is { Node: "n1", Endpoint: "n3" }); number++)
        {
            await AdvanceAsync(Registers.ReadAsync(new RegisterKey($"orders/{number}"), Cancel));
            _time.Advance(TimeSpan.FromMilliseconds(100));
            Assert.True(number < 10_000, "n1 was not reached through n3.");
        }
    }

    [Fact]
    public void A_timeout_that_no_call_could_keep_is_refused_at_once()
    {
        foreach (var timeout in new[] { TimeSpan.Zero, Timeout.InfiniteTimeSpan, TimeSpan.MaxValue })
            Assert.Throws<ArgumentOutOfRangeException>(() => new ClientRegisters(_nodes.Client, timeout, _time));
    }

    [Fact]
    public async Task When_another_session_begins_open_calls_are_of_unknown_outcome_and_waits_go_on()
    {
        await FindAllNodesAsync();
        var wait = Registers.WaitAsync(Key, Cancel);
        _nodes.SetUpAnew();
        // It finds that the nodes have another fingerprint: what it proposed may have won in the cluster that was there before.
        Assert.Equal(OutcomeKind.Unknown, (await AdvanceAsync(Registers.ProposeAsync(new RegisterKey("orders/2"), Own, Cancel))).Kind);
        Assert.Equal(Own, (await AdvanceAsync(Registers.ProposeAsync(Key, Own, Cancel))).Proposal);
        Assert.Equal(Own, await AdvanceAsync(wait));
    }

    [Fact]
    public async Task When_only_the_configuration_has_changed_an_open_call_makes_the_same_proposal_again()
    {
        await FindAllNodesAsync();
        var name = _nodes.Batches[^1].Request.From;
        _nodes.Move();
        Assert.Equal(Own, (await AdvanceAsync(Registers.ProposeAsync(Key, Own, Cancel))).Proposal);
        Assert.NotEqual(name, _nodes.Batches[^1].Request.From);
    }

    [Theory]
    [InlineData("removed", 1)]
    [InlineData("removed", FirstRoutes.Count)]
    [InlineData("n1", 1)]
    [InlineData("n1", FirstRoutes.Count)]
    public async Task A_node_that_is_behind_with_the_configuration_ends_no_call(string node, int routes)
    {
        _nodes.Move();
        _nodes.Behind.Add(node);
        _nodes.NodeOf = route => route < routes ? node : $"n{(route % 3) + 1}";
        // A vote waits for a disk, and a handshake does not.
        _nodes.HandshakeDelay = () => Task.Delay(TimeSpan.FromMilliseconds(10), _time);
        _nodes.BatchDelay = () => Task.Delay(TimeSpan.FromMilliseconds(50), _time);
        Assert.Equal(Own, (await AdvanceAsync(Registers.ProposeAsync(Key, Own, Cancel))).Proposal);
    }

    [Fact]
    public async Task Nodes_are_told_what_the_client_has_seen_of_the_others()
    {
        await FindAllNodesAsync();
        await Registers.ProposeAsync(Key, Own, Cancel);
        await Registers.ReadAsync(new RegisterKey("orders/2"), Cancel);
        Assert.All(BatchesWith<Read>().TakeLast(2), batch =>
            Assert.Equal(3, batch.Request.Heard.Count(mark => mark == new StoreMark(1, 1)))
        );
    }

    [Fact]
    public async Task What_is_decided_is_asked_for_once_and_what_is_not_every_time()
    {
        for (var reads = 1; reads <= 2; reads++)
        {
            await Registers.ReadAsync(Key, Cancel);
            // Two of three are enough for an answer.
            SpinWait.SpinUntil(() => BatchesWith<Read>().Count >= 3 * reads, Hang.OfWait);
            Assert.Equal(3 * reads, BatchesWith<Read>().Count);
        }
        await Registers.ProposeAsync(Key, Own, Cancel);
        var batches = _nodes.Batches.Count;
        Assert.Equal(Own, (await Registers.ReadAsync(Key, Cancel)).Proposal);
        Assert.Equal(batches, _nodes.Batches.Count);
    }

    [Fact]
    public async Task Without_a_relay_a_wait_is_answered_by_a_node()
    {
        var told = new TaskCompletionSource<Proposal?>();
        _nodes.Waits = () => told.Task;
        var wait = Registers.WaitAsync(Key, Cancel);
        Assert.False(wait.IsCompleted);
        told.SetResult(Own);
        Assert.Equal(Own, await AdvanceAsync(wait));
    }

    [Fact]
    public async Task Who_waits_on_a_node_that_says_nothing_finds_out_all_the_same()
    {
        var wait = Registers.WaitAsync(Key, Cancel);
        await new ClientRegisters(_nodes.Client, timeProvider: _time).ProposeAsync(Key, Own, Cancel);
        Assert.Equal(Own, await AdvanceAsync(wait));
    }

    [Fact]
    public async Task Nodes_are_asked_to_relay_a_decision()
    {
        _nodes.Waits = () => Task.FromResult<Proposal?>(Propose("waited"));
        _nodes.Relays = request =>
            request.Added is [var key]
                ? Task.FromResult(new RelayAnswer(RelayState.Open, [new RelayedDecision(key, Propose("relayed"))]))
                : new TaskCompletionSource<RelayAnswer>().Task;
        Assert.Equal("relayed", Encoding.UTF8.GetString((await Registers.WaitAsync(Key, Cancel)).Value.Bytes.Span));
    }

    [Fact]
    public async Task Waits_ask_no_node_without_a_quorum_and_ask_again_as_soon_as_there_is_one()
    {
        await FindAllNodesAsync();
        var asked = 0;
        _nodes.Gone.UnionWith(["n2", "n3"]);
        _nodes.Waits = () =>
        {
            Interlocked.Increment(ref asked);
            return _nodes.Gone.Count > 0 ? Task.FromException<Proposal?>(new SiloUnavailableException()) : Task.FromResult<Proposal?>(Own);
        };
        var wait = Registers.WaitAsync(Key, Cancel);

        await PassAsync(TimeSpan.FromSeconds(20));
        Assert.Equal(0, asked);

        _nodes.Gone.Clear();
        var back = _time.GetTimestamp();
        Assert.Equal(Own, await AdvanceAsync(wait));
        Assert.InRange(_time.GetElapsedTime(back), TimeSpan.Zero, TimeSpan.FromSeconds(3));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_wait_that_is_cancelled_without_a_quorum_ends()
    {
        await FindAllNodesAsync();
        _nodes.Gone.UnionWith(["n2", "n3"]);
        using var cancel = new CancellationTokenSource();
        var wait = Registers.WaitAsync(Key, cancel.Token);
        await PassAsync(TimeSpan.FromSeconds(3));

        await cancel.CancelAsync().WaitAsync(TestContext.Current.CancellationToken);

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => wait);
    }

    [Fact]
    public async Task A_wait_that_nodes_refuse_is_repeated_with_growing_pauses()
    {
        await FindAllNodesAsync();
        var asked = 0;
        _nodes.Waits = () => Task.FromException<Proposal?>(new SiloUnavailableException($"{Interlocked.Increment(ref asked)}"));
        _ = Registers.WaitAsync(Key, Cancel);

        await PassAsync(TimeSpan.FromSeconds(10));

        Assert.InRange(asked, 2, 20);
    }

    /// <summary>Orleans would log each of these calls after 30 s.</summary>
    [Fact]
    public async Task Silent_nodes_get_few_batches_and_are_used_again_although_these_are_lost()
    {
        await FindAllNodesAsync();
        _nodes.Silent.UnionWith(["n1", "n2", "n3"]);
        var began = _time.GetTimestamp();
        while (_time.GetElapsedTime(began) < TimeSpan.FromMinutes(1))
            await AdvanceAsync(Registers.ReadAsync(Key, Cancel));

        Assert.InRange(_nodes.Unanswered, 3, 3 * 20);
        _nodes.Silent.Clear();
        var back = _time.GetTimestamp();
        while ((await AdvanceAsync(Registers.ProposeAsync(Key, Own, Cancel))).Proposal is null)
            Assert.InRange(_time.GetElapsedTime(back), TimeSpan.Zero, TimeSpan.FromSeconds(7));
    }

    [Fact]
    public async Task Who_cancels_hears_so_at_once()
    {
        _nodes.Silent.UnionWith(["n1", "n2", "n3"]);
        using var cancel = new CancellationTokenSource();
        var call = Registers.ReadAsync(Key, cancel.Token);
        await cancel.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => call);
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private static Proposal Propose(string value) => new(ProposalId.New(), new RegisterValue(Encoding.UTF8.GetBytes(value), "text/plain"));

    private List<(string Node, string Endpoint, AcceptorRequest Request)> BatchesWith<TMessage>()
        where TMessage : AcceptorMessage =>
        [.. _nodes.Batches.Where(batch => batch.Request.Messages.Any(item => item.Message is TMessage))];

    /// <summary>Which route leads where takes a look at some of them, in the background.</summary>
    private async Task FindAllNodesAsync()
    {
        for (var number = 0; _nodes.Batches.TakeLast(3).Count(batch => batch.Node == batch.Endpoint) < 3; number++)
        {
            await AdvanceAsync(Registers.ReadAsync(new RegisterKey($"first/{number}"), Cancel));
            _time.Advance(TimeSpan.FromMilliseconds(100));
            Assert.True(number < 10_000, "Not every node was found.");
        }
        _nodes.ForgetBatches();
        await AdvanceAsync(Registers.ReadAsync(new RegisterKey("first"), Cancel));
    }

    /// <summary>Moves the clock from a thread of its own until a call ends. While the pool has work, the clock is no faster than a real
    /// one: otherwise calls would expire before their answers are read.</summary>
    private Task<T> AdvanceAsync<T>(Task<T> task, [CallerArgumentExpression(nameof(task))] string what = "")
    {
        var step = TimeSpan.FromMilliseconds(5);
        const TaskCreationOptions OwnThread = TaskCreationOptions.LongRunning | TaskCreationOptions.RunContinuationsAsynchronously;
        return Task.Factory.StartNew(Advance, Cancel, OwnThread, TaskScheduler.Default).Unwrap();

        Task<T> Advance()
        {
            for (var steps = 0; steps < 200_000; steps++)
            {
                SpinWait.SpinUntil(IsPoolIdle, step);
                if (task.IsCompleted)
                    return task;
                _time.Advance(step);
            }
            throw new TimeoutException($"{what} did not end.");
        }
    }

    private Task<bool> PassAsync(TimeSpan time) =>
        AdvanceAsync(Task.Delay(time, _time, Cancel).ContinueWith(_ => true, TaskScheduler.Default));

    private static bool IsPoolIdle()
    {
        var pending = ThreadPool.PendingWorkItemCount;
        ThreadPool.GetMaxThreads(out var all, out _);
        ThreadPool.GetAvailableThreads(out var idle, out _);
        return pending == 0 && idle == all;
    }
}
