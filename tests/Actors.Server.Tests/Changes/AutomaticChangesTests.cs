using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Server.Changes;
using Actors.Server.Clustering;
using Actors.Server.Node;
using Actors.Server.Operator;
using Actors.Server.Transport;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Server.Tests;

/// <summary>Nodes that read one more format than this release, beside nodes that do not.</summary>
public sealed class AutomaticChangesTests
{
    private const int Later = FormatRange.V16 + 1;

    private static readonly FormatRange Old = FormatRange.Present,
        New = new(Old.Min, Later);

    [Fact]
    public async Task Nodes_are_upgraded_one_by_one_and_back_until_all_read_the_next_format()
    {
        await using var nodes = await StartAsync(Old);
        await RestartAsync(nodes, New, "n1", "n2");
        await RestartAsync(nodes, Old, "n2", "n1");
        Assert.All(nodes.Names, name => Assert.Equal(Old.Max, nodes[name].Configuration.Format));

        await RestartAsync(nodes, New, nodes.Names);

        await WorkInAsync(nodes, Later);
        Assert.All(nodes.Names, name => Assert.Null(nodes[name].NotVotingReason));
        await nodes.StopAsync("n3");
        nodes.Formats = Old;
        var refused = await Assert.ThrowsAsync<ClusteringException>(() => nodes.StartAsync("n3"));
        Assert.Equal(
            "The cluster works in format 17, and this version reads formats up to 16. Install a later version here.",
            refused.Message
        );
        await nodes.StopAsync("n3");
        await RestartAsync(nodes, New, "n3");
        Assert.Null(nodes["n3"].NotVotingReason);
    }

    [Fact]
    public async Task A_step_that_fails_is_logged_and_one_that_keeps_failing_is_a_warning()
    {
        await using var nodes = await StartAsync(Old);
        var (node, log, time) = (nodes["n1"], new LogLines(), new FakeTimeProvider());
        node.Formats = New;
        var changes = new AutomaticChanges(
            node.Cluster.Reconfiguration,
            node.Paxos.Identity,
            node.Hold,
            node.Application,
            ask: _ => throw new ClusteringException("No way."),
            guests: _ => throw new NotSupportedException(),
            all: () => 3,
            zone: null,
            members: () => null,
            log,
            time
        );
        using var stop = new CancellationTokenSource();
        var running = changes.RunAsync(stop.Token);

        await Eventually.IsAsync("a warning is logged", () =>
        {
            time.Advance(TimeSpan.FromSeconds(1));
            return Task.FromResult(log.All.Any(line => line.Level == LogLevel.Warning));
        });

        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
        Assert.Equal(AutomaticChanges.FailuresPerWarning - 1, log.All.TakeWhile(line => line.Level == LogLevel.Debug).Count());
        Assert.All(log.All, line => Assert.EndsWith("No way.", line.Text));
    }

    [Fact]
    public async Task A_new_cluster_whose_nodes_are_all_there_begins_in_their_latest_format()
    {
        await using var nodes = await StartAsync(New);
        Assert.All(nodes.Names, name => Assert.Equal((1, Later), (nodes[name].Configuration.Epoch, nodes[name].Configuration.Format)));
    }

    [Fact]
    public async Task A_new_cluster_begins_in_the_latest_format_without_its_third_node()
    {
        await using var nodes = new BareNodes { Formats = New };
        await Task.WhenAll(nodes.StartAsync("n1"), nodes.StartAsync("n2"));
        Assert.Equal((1, Later), (nodes["n1"].Configuration.Epoch, nodes["n1"].Configuration.Format));
    }

    [Fact]
    public async Task A_format_waits_for_a_guest_that_has_not_said_that_it_reads_it_and_the_status_names_the_guest()
    {
        await using var nodes = await StartAsync(Old);
        var (table, guest) = (nodes.Table("n1"), Member.New(SiloStatus.Active));
        Assert.True(await table.InsertRow(guest, (await table.ReadAll()).Version.Next()));

        await RestartAsync(nodes, New, nodes.Names);

        await Eventually.IsAsync("the guest alone is named", async () =>
            (await nodes["n1"].Reporter.StatusAsync(default)).All(node => node.Details?.Earlier is [var only] && only == guest.SiloName)
        );
        var status = StatusView.Of("test", nodes["n1"].Registers.Layout, [], await nodes["n1"].Reporter.StatusAsync(default), []);
        Assert.Equal((true, guest.SiloName), (status.CanGoBack, Assert.Single(status.EarlierGuests)));
        (table, guest.Status) = (nodes.Table("n1"), SiloStatus.Dead);
        var rows = await table.ReadAll();
        Assert.True(await table.UpdateRow(guest, rows.Members[0].Item2, rows.Version.Next()));
        await WorkInAsync(nodes, Later);
    }

    [Fact]
    public async Task A_change_that_loses_its_epoch_to_a_new_format_takes_the_next_one()
    {
        await using var nodes = new BareNodes(5) { Formats = Old };
        var decided = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var step = new Lazy<Task>(async () =>
        {
            await ProposeAsync(nodes["n2"]);
            decided.SetResult();
        });
        nodes.WrapTransport = way => new Detour(way, Before);
        await nodes.StartAllAsync();
        foreach (var name in nodes.Names)
            nodes[name].Formats = New;

        Assert.Null(await nodes["n1"].Changes.SetAcceptorsAsync(3, othersMayBeDown: true));

        Assert.Equal(Later, nodes["n1"].Configuration.Format);
        Assert.NotNull(nodes["n1"].Configuration.Members);

        // The acceptor of n1 votes for the change at once. A classic round of the step that heard of this vote would decide the change.
        Task Before(string node, AcceptorRequest request) =>
            !request.Messages.Any(each => each.Key == NodeKeys.Configuration(2) && each.Message is not Read) ? Task.CompletedTask
            : request.From == "n1" ? step.Value
            : node == "n1" ? decided.Task
            : Task.CompletedTask;
    }

    /// <summary>The node that proposed the step was killed, and another one was down.</summary>
    [Fact]
    public async Task A_step_that_was_decided_goes_on_without_the_node_that_proposed_it()
    {
        await using var nodes = new BareNodes(5) { Formats = Old };
        await Task.WhenAll(nodes.Names.SkipLast(1).Select(name => nodes.StartAsync(name)));
        await RestartAsync(nodes, New, nodes.Names.SkipLast(1));
        await ProposeAsync(nodes["n1"]);
        await nodes.StopAsync("n1");

        await nodes.StartAsync("n5");

        await WaitAsync("n5 follows", () => nodes["n5"].Configuration.Format == Later);
        await nodes.StartAsync("n1");
        await WorkInAsync(nodes, Later);
    }

    /// <summary>What the rule prevents, and what happens to a node that goes back at the moment of the step.</summary>
    [Fact]
    public async Task A_node_that_does_not_read_the_new_format_stops_voting_and_says_what_to_install()
    {
        await using var nodes = new BareNodes { Formats = Old };
        await nodes.StartAllAsync();
        await RestartAsync(nodes, New, "n1", "n2");

        await ProposeAsync(nodes["n1"]);

        await WaitAsync("n3 refuses", () => nodes["n3"].NotVotingReason?.Contains("Install a later version") == true);
        Assert.NotNull(nodes["n3"].Voting.RegistersGate.NotVotingReason);
        await Eventually.IsAsync("the others go on", async () =>
            (await nodes["n2"].Registers.ReadAsync(new RegisterKey("orders/1"), CancellationToken.None)).Kind == OutcomeKind.Undecided
        );
    }

    [Fact]
    public void The_step_waits_until_every_node_votes_in_the_present_configuration_and_reads_the_format()
    {
        var ready = Node("n1", New);
        Assert.Equal(Later, Next(ready, ready, ready)?.Format);
        Assert.Null(Next(ready, ready, Node("n3", Old)));
        Assert.Null(Next(ready, ready, Node("n3", null)));
        Assert.Null(Next(ready, ready));
        Assert.Null(Next(ready, ready, ready with { NotVotingReason = "It inherits." }));
        Assert.NotNull(Next(ready, ready, ready with { NotVotingReason = "It waits for a backup.", IsPaused = true }));
        Assert.Null(AutomaticChanges.Next(ClusterConfiguration.First, [ready, ready, ready], all: 3, limits: [Later, 0]));
        Assert.Null(Next(ready, ready, ready with { HasInherited = false }));
        Assert.Null(Next(ready, ready, ready with { Configuration = ClusterConfiguration.First.Replacing("n2") }));

        static ClusterConfiguration? Next(params NodeDescription[] nodes) =>
            AutomaticChanges.Next(ClusterConfiguration.First, nodes, all: 3, limits: [Later]);

        static NodeDescription Node(string name, FormatRange? formats) =>
            new(name, ClusterIdentity.New("c", ["n1", "n2", "n3"]), default, 1, null, true, false, false, false, 1, null, null, null)
            {
                Formats = formats,
            };
    }

    [Theory]
    [InlineData(5, true, true)]
    [InlineData(5, false, false)]
    [InlineData(7, true, false)]
    public void A_large_cluster_is_set_up_to_colocate_only_by_a_majority_of_empty_nodes(int all, bool isEmpty, bool colocates)
    {
        var identity = ClusterIdentity.New("c", ["n1", "n2", "n3"]);
        var node = new NodeDescription("n1", identity, default, 1, null, true, false, false, false, 1, null, null, null)
        {
            Formats = FormatRange.Present,
            IsEmpty = true,
        };

        var first = AutomaticChanges.First(
            [node, node with { Node = "n2" }, node with { Node = "n3", IsEmpty = isEmpty }],
            all,
            FormatRange.Present.Max
        );

        Assert.Equal((colocates, FormatRange.Present.Max), (first.Colocates, first.Format));
    }

    private static async Task<BareNodes> StartAsync(FormatRange formats)
    {
        var nodes = new BareNodes { Formats = formats };
        await nodes.StartAllAsync();
        return nodes;
    }

    private static async Task RestartAsync(BareNodes nodes, FormatRange formats, params IEnumerable<string> names)
    {
        nodes.Formats = formats;
        foreach (var name in names)
        {
            await nodes.StopAsync(name);
            await nodes.StartAsync(name);
        }
    }

    private static Task WorkInAsync(BareNodes nodes, int format) =>
        WaitAsync($"all work in format {format}", () => nodes.Names.All(name => nodes[name].Configuration.Format == format));

    private static Task WaitAsync(string what, Func<bool> condition) => Eventually.IsAsync(what, () => Task.FromResult(condition()));

    private static Task ProposeAsync(MembershipHost node) => node.DecideAsync(ClusterConfiguration.Serving.In(Later));
}
