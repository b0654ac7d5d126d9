using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using static Actors.Protocol.Node.Tests.Given;

namespace Actors.Protocol.Node.Tests;

/// <summary>Whom a node answers, and what it tells of stores.</summary>
public sealed class NodeRulesTests
{
    private static readonly StoreMark Mark = new(1, 7);
    private static readonly AcceptorResult Nothing = new([], Mark, [], []);
    private static readonly ClusterLayout Next = new(["n0", .. ThreeNodes.Nodes], 3, epoch: 1);

    private readonly VotingGate _gate = new();
    private readonly NodeRules _rules;

    public NodeRulesTests() => _rules = new NodeRules("n1", ThreeNodes, null, _gate, []);

    [Fact]
    public void It_votes_once_the_others_have_told_what_they_have_seen_of_its_store()
    {
        var vote = Vote("n2");
        Assert.Contains("confirm that its store is up to date", _rules.OnRequest(vote));
        _rules.RollCall.OnSilence("n3", "It is down.");
        Assert.Contains("From 'n3': It is down.", _rules.NotVotingReason(null));
        Hear("n2", "n3");
        Assert.Null(_rules.OnRequest(vote));
        _gate.Close("Its store is another one.");
        Assert.Equal("Its store is another one.", _rules.OnRequest(vote));
        Assert.Null(_rules.OnRequest(RollCall("n2")));
    }

    [Fact]
    public void It_tells_nothing_of_a_store_that_may_be_the_wrong_one()
    {
        _gate.Close("Its store is another one.");
        Assert.Equal(default, _rules.Answer(RollCall("n2"), Nothing).Mark);
        Assert.Null(_rules.AnswerWithoutStore(Vote("n2")));
        _gate.Open();
        Assert.Equal([Mark, default, default], _rules.Answer(RollCall("n2"), Nothing).Heard);
        Assert.Equal([Mark, default, default], _rules.AnswerWithoutStore(RollCall("n2"))!.Heard);
    }

    /// <summary>Its proposers would use ballots again that carried other values. After a start they use others.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void It_stops_when_its_store_falls_behind_while_it_votes(bool votes)
    {
        if (votes)
            Hear("n2", "n3");
        Assert.Equal(votes, _rules.OnStoreBehind(new StoreBehindException(default, Mark)) is not null);
        Hear("n2", "n3");
        Assert.Equal(votes, _rules.OnRequest(Vote("n2")) is not null);
    }

    [Fact]
    public void It_compares_its_store_with_what_it_did_not_know_of_it()
    {
        var request = _rules.Request("n2", FastAccept());
        Assert.True(_rules.OnAnswer("n2", request, new AcceptorAnswer(default, [Mark], [])));
        Assert.False(_rules.OnAnswer("n2", request, new AcceptorAnswer(default, [Mark], [])));
        Assert.Equal(Mark, _rules.Request("n1").Seen);
    }

    /// <summary>Nodes have other places there, and stores may be others.</summary>
    [Fact]
    public void What_belongs_to_another_epoch_is_neither_taken_nor_told()
    {
        var (late, answer) = (_rules.Request("n3"), new AcceptorAnswer(Mark, [Mark, Mark, Mark], []));
        _rules.Marks.Note("n2", Mark);
        _rules.Move(Next, []);
        Assert.True(_rules.HasLeft(ThreeNodes.Fingerprint));
        Assert.False(_rules.OnAnswer("n3", late, answer));
        _rules.OnRequest(new AcceptorRequest("n3", default, [Mark], []));
        Assert.Equal([default, default, Mark, default], _rules.Marks.All);
        Assert.Throws<OtherConfigurationException>(() => _rules.Answer(RollCall("n3"), Nothing));
    }

    /// <summary>A vote that it counts before it moves rests on a store that may be put back afterwards.</summary>
    [Fact]
    public void What_a_proposer_hears_before_it_moves_is_known_afterwards()
    {
        var engine = NewEngine();
        var marks = new StoreMarks(Next, ["n3"]);
        marks.Follow(engine.Marks);
        engine.Marks.Note("n2", Mark);
        engine.Marks.Note("n3", Mark);
        engine.Move(Next, marks, Ms(0));
        Assert.Equal([default, default, Mark, default], marks.All);
    }

    private void Hear(params string[] nodes)
    {
        foreach (var node in nodes)
            _rules.RollCall.OnAnswer(node);
    }

    private static AcceptorRequest RollCall(string from) => new(from, default, []);

    private static AcceptorRequest Vote(string from) => new(from, default, [FastAccept()]);
}
