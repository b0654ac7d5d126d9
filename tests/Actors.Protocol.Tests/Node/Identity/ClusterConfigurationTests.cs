using System.Text.Json;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Tests.Identity;

public sealed class ClusterConfigurationTests
{
    private static readonly string[] Nodes = ["n1", "n2", "n3"];

    [Fact]
    public void A_replaced_node_is_known_by_its_name_and_the_epoch()
    {
        var third = ClusterConfiguration.First.Replacing("n3").Replacing("n1").Replacing("n3");
        Assert.Equal(3, third.Epoch);
        Assert.Equal(["n1@2", "n2", "n3@3"], Nodes.Select(third.BoundNameOf));
        Assert.Equal(["n3"], third.Replaced);
        Assert.Equal(["n1", "n3"], third.ReplacedSince(1).Order());
    }

    [Fact]
    public void All_who_want_the_same_change_make_the_same_proposal()
    {
        var (one, other) = (ClusterConfiguration.First.Replacing("n3"), ClusterConfiguration.First.Replacing("n3"));
        Assert.Equal(one.Proposal, other.Proposal);
        Assert.NotEqual(one.Proposal, ClusterConfiguration.First.Replacing("n2").Proposal);
    }

    [Fact]
    public void It_is_read_as_it_was_written()
    {
        var proposal = ClusterConfiguration.First.Replacing("n3").Proposal;
        Assert.Equal("""{"epoch":1,"generations":{"n3":1},"format":16}""", System.Text.Encoding.UTF8.GetString(proposal.Value.Bytes.Span));
        Assert.Equal(proposal, ClusterConfiguration.Decode(proposal.Value).Proposal);
        Assert.Throws<JsonException>(() => ClusterConfiguration.Decode(new RegisterValue("{}"u8.ToArray(), "")));
    }

    [Fact]
    public void One_that_was_written_before_there_were_formats_has_the_first()
    {
        var written = new RegisterValue("""{"epoch":1,"generations":{"n3":1}}"""u8.ToArray(), "");
        Assert.Equal(3, ClusterConfiguration.Decode(written).Format);
    }

    /// <summary>Acceptors of an earlier release would let an owner's value replace a fast vote, and misread purges.</summary>
    [Fact]
    public void An_outdated_one_takes_no_batch_of_an_earlier_release()
    {
        var first = new ClusterLayout(Nodes, 3);
        var layout = (ClusterConfiguration.Serving with { Format = 15 }).LayoutOf(StoreIds.Registers, first);
        var batch = BatchCodec.Encode(new AcceptorRequest("n2", default, []) { Epoch = 1 }, new ClusterLayout(Nodes, 3, 1, format: 15));
        Assert.Throws<OtherConfigurationException>(() => BatchCodec.DecodeRequest(batch, layout));
    }

    [Fact]
    public void An_update_has_no_heirs_and_lets_acceptors_go_that_were_about_to_leave()
    {
        var first = new ClusterLayout(["n1", "n2", "n3", "n4", "n5"], 5);
        var members = new ClusterMembers(
            first.Nodes.ToDictionary(node => node, _ => "127.0.0.1:7100"),
            new Dictionary<string, int> { [StoreIds.Clustering] = 5, [StoreIds.Registers] = 5 }
        );

        var updated = (ClusterConfiguration.Serving with { Format = 14 }).With(members, acceptors: 3).Updated();

        var quorums = updated.LayoutOf(StoreIds.Registers, first).Quorums;
        Assert.Equal((3, 16, 3, null), (updated.Epoch, updated.Format, quorums.Acceptors, quorums.Remaining));
        Assert.Empty(updated.HeirsOf(first));
    }

    [Fact]
    public void A_format_begins_with_an_epoch_of_its_own_and_stays()
    {
        var later = ClusterConfiguration.First.Replacing("n3").In(4);
        Assert.Equal((2, 4), (later.Epoch, later.Format));
        Assert.Empty(later.Replaced);
        Assert.Equal("n3@1", later.BoundNameOf("n3"));
        Assert.Equal(4, later.Replacing("n1").Format);
    }

    [Fact]
    public void Nodes_are_added_and_removed_and_every_epoch_knows_those_before_it()
    {
        var members = new ClusterMembers(
            Nodes.ToDictionary(node => node, node => $"{node}:7102"),
            new Dictionary<string, int> { ["clustering"] = 3 }
        );
        var first = new ClusterLayout(Nodes, 3);
        var added = ClusterConfiguration.First.Adding(members, "n4", "n4:7102");
        var removed = ClusterConfiguration.Decode(added.Removing(added.Members!, "n1").Proposal.Value);

        Assert.Equal(("n4@1", "n2"), (added.BoundNameOf("n4"), removed.BoundNameOf("n2")));
        var succession = removed.SuccessionOf("clustering", first)!;
        Assert.Equal((1, 2), (succession.Before.Epoch, succession.Present.Epoch));
        Assert.Equal(["n1", "n2", "n3", "n4"], succession.Before.Nodes);
        Assert.Equal(["n2", "n3", "n4"], succession.Present.Nodes);
        Assert.Equal([false, true, true, true], succession.Before.Nodes.Select(succession.Inherits));
        Assert.Equal([false, false, false, true], succession.Before.Nodes.Select(added.SuccessionOf("clustering", first)!.Inherits));
        Assert.Equal(["n2", "n3", "n4"], removed.In(4).SuccessionOf("clustering", first)!.Before.Nodes);
        Assert.Contains("3 nodes keep each register, and 2 would be left", removed.Members!.Without("n2").Problem());
    }

    [Fact]
    public void What_was_recorded_of_a_store_holds_whatever_nodes_there_are_beside_it()
    {
        var members = new ClusterMembers(Nodes.ToDictionary(node => node, node => $"{node}:7102"), new Dictionary<string, int>());
        var added = ClusterConfiguration.First.Adding(members, "n0", "n0:7102");
        var removed = added.Removing(added.Members!, "n1");
        var record = new StopRecord(
            new Dictionary<string, IReadOnlyList<StoreMark>> { ["registers"] = [new(1, 10), new(1, 11), new(1, 12), new(1, 13)] }
        );
        Assert.Equal([new(1, 10), new(1, 12), new(1, 13)], record.RecordedIn(added).In(removed, Nodes, ["n0", "n2", "n3"]).Of("registers"));
    }

    /// <summary>Otherwise the new store would look as if it had forgotten what the lost one had.</summary>
    [Fact]
    public void What_was_recorded_of_a_store_before_it_was_lost_does_not_hold_for_the_new_one()
    {
        StoreMark[] marks = [new(1, 11), new(1, 12), new(1, 13)];
        var record = new StopRecord(new Dictionary<string, IReadOnlyList<StoreMark>> { ["registers"] = marks });
        var replaced = ClusterConfiguration.First.Replacing("n3");

        Assert.Equal(marks, record.In(ClusterConfiguration.First, Nodes, Nodes).Of("registers"));
        Assert.Equal([marks[0], marks[1], default], record.In(replaced, Nodes, Nodes).Of("registers"));
        Assert.Equal(marks, record.RecordedIn(replaced).In(replaced, Nodes, Nodes).Of("registers"));
        Assert.Equal([default, marks[1], marks[2]], record.RecordedIn(replaced).In(replaced.Replacing("n1"), Nodes, Nodes).Of("registers"));
        Assert.Equal(marks, record.With(record.RecordedIn(replaced)).In(replaced, Nodes, Nodes).Of("registers"));
    }

    [Theory]
    [InlineData("node/n1/start", true)]
    [InlineData("node/n1/founder", true)]
    [InlineData("node//owner", true)]
    [InlineData("node//inheritance", true)]
    [InlineData("node/n1/start/1", false)]
    [InlineData("node/n1/stores", false)]
    [InlineData("config/1", false)]
    [InlineData("orders/1", false)]
    public void Records_of_a_node_for_itself_are_told_from_registers(string key, bool isOwn) =>
        Assert.Equal(isOwn, NodeKeys.IsOwn(new RegisterKey(key)));
}
