using System.Text;
using Actors.ClusterClient;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Server.Transport;

namespace Actors.Server.Tests;

/// <summary>What clients, which are proposers of their own, meet at a node.</summary>
[Collection<HealthyCluster>]
public sealed class ClientEndpointGrainTests(ClusterFixture fixture)
{
    private const string Client = "client:test";

    private SiloCluster Cluster => fixture.Cluster;

    [Fact]
    public async Task A_node_answers_for_itself_and_hands_on_what_is_for_another()
    {
        var handshake = await Node("n1").HandshakeAsync();
        Assert.Equal(("n1", 3), (handshake.Node, handshake.Acceptors));
        Assert.Equal(Cluster.Nodes, handshake.Nodes);
        foreach (var to in Cluster.Nodes)
        {
            var answer = await Node("n1").ProcessAsync(handshake.Fingerprint, to, Accept($"node-grain/{to}"));
            Assert.Equal(to != "n1", answer.Forwarded);
            Assert.Equal(new Accepted(Ballot.Fast), Assert.Single(BatchCodec.DecodeAnswer(answer.Batch).Replies));
            Assert.Equal(to == "n1", Cluster.Disks["n1"].Durable.ContainsKey(new RegisterKey($"node-grain/{to}")));
        }
    }

    [Fact]
    public async Task A_batch_with_the_fingerprint_of_another_cluster_is_not_answered_and_changes_nothing()
    {
        var own = (await Node("n1").HandshakeAsync()).Fingerprint;
        var others = $"{(own[0] == '0' ? '1' : '0')}{own[1..]}";
        foreach (var fingerprint in new[] { others, $"{others}@3" })
            Assert.Null((await Node("n1").ProcessAsync(fingerprint, "n1", Accept("node-grain/other-cluster"))).Batch);
        Assert.DoesNotContain(new RegisterKey("node-grain/other-cluster"), Cluster.Disks["n1"].Durable.Keys);
    }

    [Fact]
    public async Task All_nodes_of_a_cluster_have_the_same_fingerprint()
    {
        var fingerprint = await Task.WhenAll(Cluster.Nodes.Select(async node => (await Node(node).HandshakeAsync()).Fingerprint));
        Assert.Single(fingerprint.Distinct());
    }

    [Fact]
    public async Task A_batch_under_another_layout_is_not_answered_and_changes_nothing()
    {
        var batch = Accept("node-grain/other-layout", new ClusterLayout(["n1", "n2", "n3", "n4", "n5"], 3, epoch: 1));
        await Assert.ThrowsAsync<OtherConfigurationException>(() =>
            Cluster.Grains("n1").GetGrain<IAcceptorBatchGrain>("n2").ProcessAsync(batch)
        );
        Assert.DoesNotContain(new RegisterKey("node-grain/other-layout"), Cluster.Disks["n2"].Durable.Keys);
    }

    [Fact]
    public async Task A_node_whose_disk_does_not_write_answers_the_handshake()
    {
        await using var cluster = await SiloCluster.StartAsync();
        cluster.Disks["n1"].FailsWrites = true;
        // Any batch that needs no write ends the refusal, so each look follows a write of its own.
        await Eventually.IsAsync("n1 refuses", async () =>
        {
            var n1 = cluster.Grains("n1");
            await Assert.ThrowsAsync<StoreException>(() =>
                n1.GetGrain<IAcceptorBatchGrain>("n1").ProcessAsync(Accept("node-grain/not-written"))
            );
            return (await n1.GetGrain<IAcceptorGrain>("n1").DescribeAsync()).Problem is not null;
        });
        Assert.Equal("n1", (await cluster.Grains("n1").GetGrain<IClientEndpointGrain>(0).HandshakeAsync()).Node);
    }

    [Fact]
    public async Task A_node_whose_disk_fails_during_its_first_handshake_answers_it()
    {
        await using var cluster = await SiloCluster.StartAsync();
        cluster.Disks["n1"].FailsWrites = true;
        Assert.Equal("n1", (await cluster.Grains("n1").GetGrain<IClientEndpointGrain>(0).HandshakeAsync()).Node);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_node_tells_another_what_a_client_has_seen_of_it()
    {
        var fingerprint = (await Node("n1").HandshakeAsync()).Fingerprint;
        // Handing a batch on is no look at its answer; but n1 may still be telling n3 what the fingerprint is, and look at that answer.
        StoreMark written;
        var i = 0;
        do written = BatchCodec
            .DecodeAnswer((await Node("n1").ProcessAsync(fingerprint, "n3", Accept($"node-grain/heard{i++}"))).Batch)
            .Mark;
        while ((await SeenOfN3Async()).Sequence >= written.Sequence);
        var request = new AcceptorRequest(Client, default, [default, default, written], []) { Epoch = 1 };
        await Node("n1").ProcessAsync(fingerprint, "n1", BatchCodec.Encode(request, Layout));
        Assert.Equal(written, await SeenOfN3Async());
    }

    private async Task<StoreMark> SeenOfN3Async() =>
        BatchCodec
            .DecodeAnswer(
                await Cluster
                    .Grains("n1")
                    .GetGrain<IAcceptorBatchGrain>("n1")
                    .ProcessAsync(BatchCodec.Encode(new AcceptorRequest("n3", default, []) { Epoch = 1 }, Layout))
            )
            .Heard[2];

    private static ClusterLayout Layout { get; } = new(["n1", "n2", "n3"], 3, epoch: 1);

    // A stateless worker lives where the call is made.
    private IClientEndpointGrain Node(string node) => Cluster.Grains(node).GetGrain<IClientEndpointGrain>(0);

    private static byte[] Accept(string key, ClusterLayout? layout = null)
    {
        var proposal = new Proposal(ProposalId.New(), new RegisterValue(Encoding.UTF8.GetBytes("ship"), "text/plain"));
        return BatchCodec.Encode(
            new AcceptorRequest(Client, default, [], [new RegisterMessage(new RegisterKey(key), new Accept(Ballot.Fast, proposal))])
            {
                Epoch = 1,
            },
            layout ?? Layout
        );
    }
}
