using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Tests.Identity;

/// <summary>All slots of a state have one set of acceptors, in the clusters in which that moves no slot.</summary>
public sealed class ColocationTests
{
    private const string Cart = "grains/Default/state/cart%2F1";

    private static readonly string[] Twelve = [.. Enumerable.Range(1, 12).Select(number => $"n{number}")];

    [Theory]
    [InlineData(Cart, true, true)]
    [InlineData(Cart, false, false)]
    [InlineData("orders", true, false)]
    [InlineData("fences/cart%2F1", true, false)]
    public void Only_the_acceptors_of_a_colocated_state_have_its_slots_and_its_floor(string log, bool colocates, bool isOnOneSet)
    {
        var layout = new ClusterLayout(Twelve, 3, colocates: colocates);
        var holders = Enumerable.Range(0, 200).SelectMany(slot => layout.AcceptorsOf(new SlotKey(log, slot).Key)).Distinct().Order();

        Assert.Equal(isOnOneSet ? 3 : 12, holders.Count());
        Assert.Equal(holders, layout.NodesOfLog(new SlotKey(log, 0).Key).Order());
        Assert.Equal(holders, Enumerable.Range(0, 12).Where(node => layout.Keeps(node, new SlotKey(log, 0).FloorKey)));
    }

    [Theory, InlineData(3, true), InlineData(4, false)]
    public void The_fingerprint_tells_the_two_placements_apart_where_they_differ(int nodes, bool isSame) =>
        Assert.Equal(
            isSame,
            new ClusterLayout(Twelve[..nodes], 3).Fingerprint == new ClusterLayout(Twelve[..nodes], 3, colocates: true).Fingerprint
        );

    [Theory]
    [InlineData(3, true)]
    [InlineData(4, false)]
    public void A_growing_cluster_colocates_if_all_its_nodes_were_acceptors(int nodes, bool colocates)
    {
        var first = new ClusterLayout(Twelve[..nodes], 3);
        var members = new ClusterMembers(
            first.Nodes.ToDictionary(node => node, _ => "127.0.0.1:7100"),
            new Dictionary<string, int> { [StoreIds.Clustering] = 3, [StoreIds.Registers] = 3 }
        );

        var grown = ClusterConfiguration.Serving.Adding(members, "n9", "127.0.0.1:7190");

        var decided = ClusterConfiguration.Decode(grown.Removing(grown.Members!, "n1").Proposal.Value);
        Assert.Equal(colocates, decided.LayoutOf(StoreIds.Registers, first).Colocates);
        Assert.False(decided.LayoutOf(StoreIds.Clustering, first).Colocates);
    }

    [Theory, InlineData(true), InlineData(false)]
    public void A_store_with_votes_from_before_the_setup_refuses_to_colocate(bool hasVoted)
    {
        var store = new MemoryStore();
        Assert.Null(StoreOwner.Claim(store, "n1", new ClusterLayout(Twelve, 3)));
        if (hasVoted)
            store.Write([new(new SlotKey(Cart, 0).Key, AcceptorState.Initial with { Chosen = Given.Proposal() })], durable: true);

        var refusal = StoreOwner.Claim(store, "n1", new ClusterLayout(Twelve, 3, epoch: 1, colocates: true));

        Assert.Equal((hasVoted, !hasVoted), (refusal is not null, StoreOwner.Of(store.Read)!.ToLayout().Colocates));
    }
}
