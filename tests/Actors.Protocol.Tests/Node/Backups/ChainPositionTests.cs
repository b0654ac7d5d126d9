using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Backups;
using static Actors.Protocol.Node.Tests.Given;

namespace Actors.Protocol.Node.Tests;

/// <summary>When a chain needs a new base.</summary>
public sealed class ChainPositionTests
{
    private static readonly string[] Two = ["n1", "n2"];
    private static readonly ChainPosition Whole = Of(ThreeNodes.Nodes),
        Provisional = Whole with { IsProvisional = true };

    [Fact]
    public void An_increment_needs_a_quorum_in_the_epoch_and_generation_of_its_parent()
    {
        Assert.Null(Whole.Refusal(ThreeNodes, Two, 1));
        Assert.NotNull(Whole.Refusal(ThreeNodes, ["n1"], 1));
        Assert.NotNull(Whole.Refusal(ThreeNodes, Two, 0));
        Assert.NotNull(Whole.Refusal(new(ThreeNodes.Nodes, 3, epoch: 1), Two, 1));
    }

    [Fact]
    public void It_needs_all_sources_while_the_open_registers_are_unknown()
    {
        foreach (var position in new[] { Provisional, Whole with { Open = null } })
        {
            Assert.Null(position.Refusal(ThreeNodes, ThreeNodes.Nodes, 1));
            Assert.StartsWith("n3 is missing", position.Refusal(ThreeNodes, Two, 1), StringComparison.Ordinal);
        }
    }

    [Fact]
    public void A_whole_base_adds_its_open_registers_and_removes_the_nodes_that_dropped_out()
    {
        var joined = (Provisional with { Open = ["a"] }).With(Of(Two) with { Open = ["b"] });
        Assert.Equal(["a", "b"], joined.Open);
        Assert.Equal(Two, joined.Cursors.Keys);
        Assert.Same(joined, joined.With(Whole));
    }

    [Fact]
    public void No_source_is_left_if_the_values_of_a_node_that_dropped_out_are_unknown() =>
        Assert.Empty(Provisional.With(Of(Two) with { Open = null }).Cursors);

    private static ChainPosition Of(IEnumerable<string> nodes) =>
        new(0, 1, nodes.ToDictionary(node => node, _ => new NoteCursor(1, Guid.NewGuid(), 100)), [], IsProvisional: false);
}
