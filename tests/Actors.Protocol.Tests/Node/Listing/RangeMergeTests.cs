using System.Text;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Listing;
using Actors.Protocol.Register;
using CsCheck;

namespace Actors.Protocol.Tests;

/// <summary>Which rows of a list are decided, and which a read must confirm.</summary>
public sealed class RangeMergeTests
{
    private static readonly RegisterKey Key = new("orders/1");
    private static readonly ClusterLayout Layout = new(["n1", "n2", "n3", "n4"], acceptors: 3);
    private static readonly Proposal Value = new(ProposalId.New(), new RegisterValue(new byte[1], "text/plain"));
    private static readonly Ballot Classic = new(1, new ProposerId("n1", 1, 1));

    /// <summary>The three acceptors, then the other node. F and C: votes; I: an inherited pair; H: a vote of a node that inherits; D: the
    /// decision.</summary>
    [Theory]
    [InlineData("FFF-", true)]
    [InlineData("CC--", true)]
    [InlineData("---D", true)]
    [InlineData("FF--", false)]
    [InlineData("CF--", false)]
    [InlineData("FF-F", false)]
    [InlineData("CI--", false)]
    [InlineData("CH--", false)]
    public void Only_a_quorum_of_votes_of_the_present_acceptors_decides(string rows, bool isDecided)
    {
        var acceptors = Layout.AcceptorsOf(Key);
        var answers = acceptors
            .Union(Enumerable.Range(0, 4))
            .Zip(rows)
            .ToDictionary(each => Layout.Nodes[each.First], each => new NodeRange(new(RowsOf(each.Second), null), each.Second == 'H'));

        var row = Assert.Single(RangeMerge.Merge(Layout, RangeKind.Registers, answers).Registers);

        Assert.Equal(isDecided ? Value : null, row.Value.Chosen);
    }

    [Fact]
    public void A_page_that_is_not_in_order_is_refused()
    {
        var page = new StorePage([.. RowsOf('D'), new(new("orders/0"), AcceptorState.Initial)], null);
        Assert.Throws<InvariantException>(() => StorePage.ByKey([page]).ToList());
    }

    [Theory]
    [InlineData(3, 3, 2, 0, true)]
    [InlineData(3, 3, 1, 0, false)]
    [InlineData(6, 3, 4, 0, false)]
    [InlineData(6, 3, 5, 0, true)]
    [InlineData(3, 3, 3, 3, true)]
    [InlineData(3, 3, 2, 1, false)]
    [InlineData(5, 5, 4, 2, false)]
    [InlineData(1, 1, 1, 0, true)]
    public void The_answers_must_hold_a_quorum_of_every_register(int nodes, int acceptors, int answers, int heirs, bool isEnough) =>
        Assert.Equal(
            isEnough,
            RangeMerge.IsEnough(
                new(Enumerable.Range(1, nodes).Select(number => $"n{number}"), acceptors),
                Enumerable
                    .Range(0, answers)
                    .ToDictionary(number => $"n{number + 1}", number => new NodeRange(new([], null), Inherits: number < heirs))
            )
        );

    [Theory]
    [InlineData(0, "", null, "006400 00")]
    [InlineData(1, "log/", "log/a", "016401046C6F672F 01056C6F672F61")]
    public void A_request_has_a_lasting_form(int kind, string prefix, string? after, string bytes)
    {
        var request = new RangeRequest((RangeKind)kind, prefix, after is null ? null : new RegisterKey(after), 100);
        Assert.Equal(bytes.Replace(" ", "", StringComparison.Ordinal), Convert.ToHexString(RangeCodec.Encode(request)));
        Assert.Equal(request, RangeCodec.Decode(RangeCodec.Encode(request)));
    }

    [Fact]
    public void Other_bytes_are_a_request_or_refused() =>
        Gen.Byte[0, 4]
            .Array[0, 12]
            .Sample(bytes => Record.Exception(() => RangeCodec.Decode(bytes)) is null or InvalidDataException, iter: 5000);

    [Fact]
    public void Keys_have_the_order_of_their_bytes()
    {
        string[] characters = ["a", "\0", "é", "\uD7FF", "\uE000", "\uFFFF", "😀", "\U0010FFFF"];
        var key = Gen.Int[0, characters.Length - 1].Array[1, 3].Select(picks => string.Concat(picks.Select(pick => characters[pick])));
        Gen.Select(key, key)
            .Sample(
                (one, other) =>
                    Math.Sign(new RegisterKey(one).CompareTo(new(other)))
                    == Math.Sign(Encoding.UTF8.GetBytes(one).SequenceCompareTo(Encoding.UTF8.GetBytes(other))),
                iter: 2000
            );
    }

    private static KeyValuePair<RegisterKey, AcceptorState>[] RowsOf(char row) =>
        row switch
        {
            '-' => [],
            'D' => [new(Key, AcceptorState.Initial with { Chosen = Value })],
            'F' => [new(Key, new(Ballot.Fast, new(Ballot.Fast, Value), null))],
            _ => [new(Key, new(Classic, new(Classic, Value, Inherited: row == 'I'), null))],
        };
}
