using System.Text;
using Actors.Protocol.Register;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Tests;

/// <summary>The grains as Orleans runs them: where they live, and that it does not matter how many of them there are.</summary>
[Collection<HealthyCluster>]
public sealed class GrainTests(ClusterFixture fixture)
{
    private SiloCluster Cluster => fixture.Cluster;

    [Fact]
    public async Task An_acceptor_grain_runs_on_the_node_it_is_named_after_whoever_calls()
    {
        foreach (var caller in Cluster.Nodes)
        foreach (var node in Cluster.Nodes)
        {
            var view = await Cluster.Grains(caller).GetGrain<IAcceptorGrain>(node).DescribeAsync();
            Assert.Equal((node, Cluster.Disks[node].StoreId), (view.Node, view.StoreId!.Value));
        }
    }

    [Fact]
    public async Task An_acceptor_grain_of_no_node_runs_nowhere() =>
        await Assert.ThrowsAnyAsync<Exception>(() => Cluster.Grains("n1").GetGrain<IAcceptorGrain>("n9").DescribeAsync());

    [Fact]
    public async Task A_proposer_grain_proposes_through_the_node_it_is_named_after()
    {
        IReadOnlyList<NodeView> views = [];
        await Eventually.IsAsync("all nodes answer in time", async () =>
            (views = await Cluster.Inspector("n1").GetNodesAsync()).All(view => view.Answers)
        );
        foreach (var view in views)
        {
            var (proposer, key) = (Cluster.Grains("n1").GetGrain<IProposerGrain>(view.Node), $"proposer/{Guid.NewGuid():N}");
            Assert.Equal(view.Incarnation, await proposer.GetIncarnationAsync());
            Assert.Equal(OutcomeKind.Undecided, (await proposer.ReadAsync(key)).Kind);
            // A quorum decides; an acceptor that is late may never hear of it.
            await Eventually.IsAsync("its acceptor holds what it proposes", async () =>
            {
                var (next, proposal) = ($"{key}/{Guid.NewGuid():N}", Proposal(view.Node));
                Assert.Equal(proposal, (await proposer.ProposeAsync(next, proposal)).Proposal);
                var state = await Cluster.Grains("n2").GetGrain<IAcceptorGrain>(view.Node).InspectAsync(next);
                return (state.Chosen ?? state.Accepted?.Proposal) == proposal;
            });
        }
    }

    [Fact]
    public async Task A_client_and_a_silo_see_one_variable_in_a_write_once_grain()
    {
        using var client = await Cluster.ConnectAsync();
        var key = $"client/{Guid.NewGuid():N}";
        IWriteOnce<string> Variable(IGrainFactory grains) => grains.GetGrain<IWriteOnceGrain>(key).AsWriteOnce<string>();
        var (there, here) = (Variable(client.Services.GetRequiredService<IClusterClient>()), Variable(Cluster.Grains("n1")));
        Assert.Null(await there.ReadAsync());
        Assert.True((await there.TryInitializeAsync("ship")).Won);
        var late = await here.TryInitializeAsync("cancel");
        Assert.Equal(("ship", false), (late.Value, late.Won));
        Assert.Equal("ship", await there.WaitForValueAsync());
    }

    [Fact]
    public async Task Three_activations_of_one_write_once_grain_agree()
    {
        for (var round = 0; round < 30; round++)
        {
            var key = $"activations/{Guid.NewGuid():N}";
            // Each silo makes an activation of its own: exactly what a broken directory would do.
            var outcomes = await Task.WhenAll(
                Cluster.Nodes.Select(node => Cluster.Grains(node).GetGrain<IWriteOnceGrain>(key).ProposeAsync(Proposal(node)))
            );
            Assert.All(outcomes, outcome => Assert.Equal(outcomes[0].Proposal, outcome.Proposal));
            Assert.NotNull(outcomes[0].Proposal);
        }
    }

    [Fact]
    public async Task Many_racers_through_all_nodes_see_one_winner_and_one_is_told_that_it_won()
    {
        var races = Enumerable
            .Range(0, 300)
            .Select(async number =>
            {
                var decisions = await Task.WhenAll(
                    Enumerable
                        .Range(0, 6)
                        .Select(racer =>
                            Cluster.Registers(Cluster.Nodes[racer % 3]).WriteOnce<int>($"race/{number}").TryInitializeAsync(racer)
                        )
                );
                Assert.Single(decisions, decision => decision.Won);
                Assert.Single(decisions.Select(decision => decision.Value).Distinct());
            });
        await Task.WhenAll(races);
    }

    [Fact]
    public async Task A_wait_on_one_node_ends_with_a_decision_through_another()
    {
        foreach (var (waiter, proposer) in new[] { ("n1", "n2"), ("n2", "n3"), ("n3", "n1") })
        {
            var key = $"wait/{Guid.NewGuid():N}";
            var final = Cluster.Registers(waiter).WriteOnce<string>(key).WaitForValueAsync();
            var grain = Cluster.Grains(waiter).GetGrain<IWriteOnceGrain>(key).WaitAsync(CancellationToken.None);
            await Cluster.Registers(proposer).WriteOnce<string>(key).TryInitializeAsync("ship");
            Assert.Equal("ship", await final);
            Assert.NotNull(await grain);
        }
    }

    [Fact]
    public async Task Each_acceptor_tells_what_it_holds()
    {
        var key = new RegisterKey($"inspect/{Guid.NewGuid():N}");
        // A busy node may take longer for its answer than the inspector waits.
        await Eventually.IsAsync("all hold nothing", async () =>
            (await Cluster.Inspector("n1").GetAcceptorsAsync(key)).All(view => view.State == AcceptorState.Initial)
        );
        // A quorum decides; an acceptor that is late may never hear of it.
        await Eventually.IsAsync("all hold what is proposed", async () =>
        {
            var (next, proposal) = (new RegisterKey($"{key}/{Guid.NewGuid():N}"), Proposal("ship"));
            await Cluster.Registers("n1").ProposeAsync(next, proposal);
            var views = await Cluster.Inspector("n2").GetAcceptorsAsync(next);
            Assert.Equal(Cluster.Nodes, views.Select(view => view.Node));
            return views.All(view => (view.State?.Chosen ?? view.State?.Accepted?.Proposal) == proposal);
        });
    }

    [Fact]
    public async Task One_id_for_two_values_is_refused_to_the_one_that_lost()
    {
        var variable = Cluster.Registers("n1").WriteOnce<string>($"reuse/{Guid.NewGuid():N}");
        var id = ProposalId.New();
        await variable.TryInitializeAsync("ship", id);
        await Assert.ThrowsAsync<ArgumentException>(() => variable.TryInitializeAsync("cancel", id));
    }

    private static Proposal Proposal(string text) => new(ProposalId.New(), new RegisterValue(Encoding.UTF8.GetBytes(text), "text/plain"));
}
