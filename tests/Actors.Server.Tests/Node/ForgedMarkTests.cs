using System.Net;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Runtime;
using Actors.Server.Transport;

namespace Actors.Server.Tests;

/// <summary>What a stranger says of stores. What cannot be true is refused; what can is believed, and this is the way back from it: see
/// docs/recovery.md.</summary>
public sealed class ForgedMarkTests
{
    private static readonly StoreMark Plausible = new(3, 1_000_000_000);

    [Theory]
    [InlineData(ProposerId.IncarnationMax + 1, 1)]
    [InlineData(1, StoreMark.SequenceMax + 1)]
    [InlineData(long.MaxValue, long.MaxValue)]
    public async Task A_mark_that_no_store_can_have_come_to_is_neither_stored_nor_told(long incarnation, long sequence)
    {
        await using var nodes = await BareNodes.StartAsync();
        var refused = await Assert.ThrowsAsync<HttpRequestException>(() => ForgeAsync(nodes, "n2", new StoreMark(incarnation, sequence)));
        Assert.Equal(HttpStatusCode.BadRequest, refused.StatusCode);
        Assert.All(nodes.Names, name => Assert.All(nodes[name].Registers.Marks, mark => Assert.InRange(mark.Sequence, 0, 1_000)));
        await MembershipTableTests.InsertAsync(nodes.Table("n1"), Member.New());
        Assert.All(nodes.Names, name => Assert.Null(nodes[name].NotVotingReason));
    }

    [Fact]
    public async Task A_plausible_one_stops_the_node_that_it_names_until_all_nodes_were_killed_and_started()
    {
        await using var nodes = await BareNodes.StartAsync();
        await ForgeAsync(nodes, "n2", Plausible);
        await RefusesAsync(nodes, "n1");
        // One node started again hears of it from the others.
        await StartAgainAsync(nodes, "n1");
        await RefusesAsync(nodes, "n1");
        // An orderly stop of all has the others record it.
        await LeaveAsync(nodes);
        await nodes.StopAllAsync();
        await Task.WhenAll(nodes.Names.Select(name => StartAgainAsync(nodes, name)));
        await RefusesAsync(nodes, "n1");
        // Killed nodes record nothing, and records from before the last start no longer count.
        await nodes.StopAllAsync();
        await nodes.StartAllAsync();
        Assert.All(nodes.Names, name => Assert.Null(nodes[name].NotVotingReason));
        await MembershipTableTests.InsertAsync(nodes.Table("n1"), Member.New());
    }

    /// <summary>Its own record would be what it reads at every later start.</summary>
    [Fact]
    public async Task A_node_that_heard_of_one_and_stops_before_it_has_looked_at_its_store_does_not_record_it()
    {
        await using var nodes = await BareNodes.StartAsync();
        await ForgeAsync(nodes, "n1", Plausible);
        await LeaveAsync(nodes, "n1");
        var start = nodes["n1"].Store.Records.LastStart;
        Assert.Null(nodes["n1"].Store.Records.StopOf("n1", start));
        Assert.Null(nodes["n2"].Store.Records.StopOf("n1", start));
    }

    [Fact]
    public async Task A_record_of_a_stop_that_a_stranger_has_decided_keeps_no_node_from_starting()
    {
        await using var nodes = await BareNodes.StartAsync();
        var start = nodes["n1"].Store.Records.LastStart;
        foreach (
            var (name, forged) in new[]
            {
                ("n1", "no JSON"),
                ("n2", """{"clustering":null}"""),
                ("n3", """{"clustering":[{"incarnation":9e18,"sequence":1},{"incarnation":4294967297,"sequence":1}]}"""),
            }
        )
            await nodes["n2"]
                .Registers.ProposeAsync(
                    NodeKeys.Stop(name, start),
                    new Proposal(ProposalId.New(), new RegisterValue(System.Text.Encoding.UTF8.GetBytes(forged), "")),
                    default
                );
        await nodes.StopAllAsync();
        await nodes.StartAllAsync();
        Assert.All(nodes.Names, name => Assert.Null(nodes[name].NotVotingReason));
    }

    /// <summary>Tells <paramref name="to"/> of the store of n1.</summary>
    private static async Task ForgeAsync(BareNodes nodes, string to, StoreMark mark)
    {
        using var client = new NodeClient(TimeSpan.FromMinutes(5));
        var request = new AcceptorRequest("stranger", default, [mark], []) { Epoch = nodes[to].Registers.Layout.Epoch };
        await client.PostAsync(
            nodes.AddressOf(to),
            to,
            nodes["n1"].Identity.Fingerprint,
            Wire.Acceptors,
            BatchCodec.Encode(request, nodes[to].Registers.Layout),
            default
        );
    }

    /// <summary>On a busy machine, a node may hear of the mark only after it has begun to vote. Then it stops, and is started
    /// again.</summary>
    private static async Task StartAgainAsync(BareNodes nodes, string name)
    {
        while (true)
        {
            await nodes.StopAsync(name);
            try
            {
                await nodes.StartAsync(name);
                return;
            }
            catch (NodeStoppedException) { }
        }
    }

    private static async Task RefusesAsync(BareNodes nodes, string name)
    {
        await Eventually.IsAsync($"{name} refuses", async () =>
        {
            // What is told travels with whatever is sent.
            await nodes["n2"].Registers.ReadAsync(new RegisterKey("any"), default);
            return nodes[name].NotVotingReason is not null;
        });
        Assert.Contains("another node has seen 1000000000 writes", nodes[name].NotVotingReason, StringComparison.Ordinal);
    }

    private static async Task LeaveAsync(BareNodes nodes, params string[] names)
    {
        var leaving = names.Length == 0 ? nodes.Names : names;
        foreach (var name in leaving)
            nodes[name].BeginLeaving();
        await Task.WhenAll(leaving.Select(name => nodes[name].Barrier.RunAsync(CancellationToken.None)));
    }
}
