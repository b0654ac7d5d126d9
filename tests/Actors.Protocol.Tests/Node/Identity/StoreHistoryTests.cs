using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Tests.Identity;

/// <summary>Which stores of registers may vote, and which heirs may finish without one. Epoch 2 adds n4 to n1, n2 and n3, epoch 3 removes
/// n1, and epoch 4 changes the format.</summary>
public sealed class StoreHistoryTests
{
    private const string Store = StoreIds.Registers;

    private static readonly string[] Founders = ["n1", "n2", "n3"];
    private static readonly ClusterMembers Members = new(
        Founders.ToDictionary(node => node, _ => "there:1"),
        new Dictionary<string, int> { [StoreIds.Clustering] = 3 }
    );

    private readonly Dictionary<RegisterKey, Proposal> _decided = [];
    private readonly List<ClusterConfiguration> _epochs = [ClusterConfiguration.First, ClusterConfiguration.Serving];

    public StoreHistoryTests()
    {
        _epochs.Add(_epochs[1].Adding(Members, "n4", "there:1"));
        _epochs.Add(_epochs[2].Removing(_epochs[2].Members!, "n1"));
        _epochs.Add(_epochs[3].In(17));
        foreach (var configuration in _epochs.Skip(1))
            _decided[NodeKeys.Configuration(configuration.Epoch)] = configuration.Proposal;
    }

    /// <summary>See <see cref="Bind"/> for the founders' stores.</summary>
    [Theory]
    [InlineData("FFF", false, 2L)]
    [InlineData("FF-", false, 2L)]
    [InlineData("11-", false, 2L)]
    [InlineData("??-", false, 2L)]
    [InlineData("FFF", true, 2L)]
    [InlineData("---", false, null)]
    [InlineData("F--", false, null)]
    [InlineData("222", false, null)]
    [InlineData("???", true, null)]
    public void An_added_node_that_gets_the_store_later_is_refused_if_a_quorum_had_it_before(string founders, bool hasVoted, long? missed)
    {
        Bind(founders);
        Assert.Equal(missed, Ask(2, history => history.MissedBy("n4", null, hasVoted)));
        Assert.Null(Ask(2, history => history.MissedBy("n4", Whole(2, since: null), hasVoted)));
        if (!hasVoted)
            Assert.Equal(missed is not null, Ask(2, history => history.IsNeededBy("n4")));
    }

    [Fact]
    public void A_founder_is_refused_only_once_it_has_finished_as_an_heir_without_the_store()
    {
        Bind("FF-");
        Assert.Null(Ask(1, history => history.MissedBy("n3", null, false)));
        Assert.Null(Ask(2, history => history.MissedBy("n3", null, false)));
        Assert.False(Ask(2, history => history.IsNeededBy("n3")));
        Assert.Null(Ask(3, history => history.MissedBy("n3", null, false)));
        Assert.True(Ask(3, history => history.IsNeededBy("n3")));

        _decided[NodeKeys.Inherited(3, "n3")] = Given.Proposal();

        Assert.Equal(3, Ask(3, history => history.MissedBy("n3", null, false)));
        Assert.Equal(3, Ask(4, history => history.MissedBy("n3", Whole(3, since: 0) with { IsWhole = false }, true)));
        Assert.Null(Ask(4, history => history.MissedBy("n3", Whole(3, since: 0), true)));
    }

    [Fact]
    public void A_share_of_a_later_change_does_not_make_up_for_the_first_one()
    {
        Bind("FFF");
        Assert.Equal(2, Ask(4, history => history.MissedBy("n4", Whole(3, since: 0), true)));
        Assert.Null(Ask(4, history => history.MissedBy("n4", Whole(3, since: 2), true)));
    }

    [Fact]
    public void Stores_count_that_were_replaced_since()
    {
        Bind("FF-");
        (_epochs[2], _epochs[3]) = (_epochs[1].Replacing("n1"), _epochs[1].Replacing("n1").Replacing("n2"));
        Assert.Equal(3, Ask(3, history => history.MissedBy("n2", null, false)));
    }

    [Fact]
    public void A_store_that_has_passed_is_not_checked_again()
    {
        Bind("FFF");
        _decided[NodeKeys.Since("n4@2", Store)] = Given.Proposal();
        Assert.Null(Ask(2, history => history.MissedBy("n4", null, true)));
    }

    [Fact]
    public void Nodes_that_have_never_bound_the_store_are_named()
    {
        Bind("F?-");
        Assert.Equal(["n3", "n4"], Ask(2, history => history.NodesWithout()));
    }

    /// <summary>Five acceptors of the membership on five nodes have no heirs when a node changes its zone. Three of the registers
    /// have.</summary>
    [Fact]
    public void A_move_to_zones_that_was_planned_without_the_registers_has_their_heirs()
    {
        var first = ClusterIdentity.New("c", ["n1", "n2", "n3", "n4", "n5"]).ToLayout();
        var members = new ClusterMembers(
            first.Nodes.ToDictionary(node => node, _ => "there:1"),
            new Dictionary<string, int> { [StoreIds.Clustering] = 5 }
        );
        var zones = first.Nodes.Zip("aabbc").ToDictionary(node => node.First, node => $"{node.Second}");
        var step = ClusterConfiguration.Serving.Planning(members, zones).NextZone().NextZone();
        Assert.Equal(first.Nodes, step.HeirsOf(first));
    }

    /// <summary>A node is C with clustering alone, R with the registers too, and ? if it does not tell.</summary>
    [Theory]
    [InlineData("RRR", 'R', null, null)]
    [InlineData("CCC", 'C', null, null)]
    [InlineData("RRR", '?', null, null)]
    [InlineData("", 'C', null, null)]
    [InlineData("RRR", 'C', "n4 has the stores clustering, and n1, n2, n3 have clustering and registers.", null)]
    [InlineData("CCC", 'R', "n4 has the stores clustering and registers, and n1, n2, n3 have clustering.", null)]
    [InlineData("RRC", 'R', null, "n3 lacks the store 'registers' of n1, n2,")]
    [InlineData(
        "RCC",
        'C',
        "n4 has the stores clustering, and n1 has clustering and registers.",
        "n2, n3 lack the store 'registers' of n1,"
    )]
    public void A_change_needs_the_same_kinds_on_all_nodes(string nodes, char heir, string? ofHeir, string? ofOthers)
    {
        var kinds = new StoreKinds(nodes.Index().ToDictionary(node => $"n{node.Index + 1}", node => KindsOf(node.Item)!));
        Assert.Equal(ofHeir, kinds.ProblemOfHeir("n4", KindsOf(heir))?[..ofHeir!.Length]);
        Assert.Equal(ofOthers, kinds.ProblemOfOthers([])?[..ofOthers!.Length]);
        Assert.Null(kinds.ProblemOfOthers(["n2", "n3"]));

        static IReadOnlyList<string>? KindsOf(char node) =>
            node == '?' ? null
            : node == 'R' ? [StoreIds.Clustering, Store]
            : [StoreIds.Clustering];
    }

    private static InheritanceRecord Whole(long epoch, long? since) => InheritanceRecord.Begin(epoch, since) with { IsWhole = true };

    /// <param name="founders">For each: F if its first binding has the store, a digit if it has added it in that epoch, ? if it has with
    /// 0.5, and - if it has none.</param>
    private void Bind(string founders)
    {
        foreach (var (node, how) in Founders.Zip(founders))
        {
            string[] first = how == 'F' ? [StoreIds.Clustering, Store] : [StoreIds.Clustering];
            _decided[NodeKeys.Stores(node)] = Given.Proposal() with
            {
                Value = new StoreIds(first.ToDictionary(store => store, _ => Guid.NewGuid())).Encode(),
            };
            if (how is not ('F' or '-'))
                _decided[NodeKeys.AddedStore(node, Store)] = Given.Proposal();
            if (char.IsDigit(how))
                _decided[NodeKeys.Since(node, Store)] = Given.Proposal() with { Value = StoreHistory.Since(how - '0') };
        }
    }

    private T Ask<T>(int epoch, Func<StoreHistory, T> question)
    {
        var history = new StoreHistory(_epochs[epoch], Founders);
        var answer = question(history);
        for (; history.TakeUnread() is [_, ..] keys; answer = question(history))
            history.OnRead(keys, [.. keys.Select(_decided.GetValueOrDefault)]);
        return answer;
    }
}
