using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;
using static Actors.Protocol.Node.Tests.Given;

namespace Actors.Protocol.Node.Tests;

/// <summary>Which replies prove the last slot of a log.</summary>
public sealed class LastSlotSearchTests
{
    private const string Log = "grains/cart";

    private static readonly Proposal Value = Proposal();
    private static readonly Ballot Classic = new(1, new ProposerId("n1", 1, 1));
    private static readonly LastSlot Nothing = new(-1, AcceptorState.Initial);

    [Fact]
    public void A_decision_needs_a_majority_without_a_later_slot()
    {
        Assert.Null(Search(Chosen(7)));
        Assert.Equal(7, Search(Chosen(7), Nothing));
        Assert.Null(Search(Chosen(7), Vote(8, Ballot.Fast)));
        Assert.Equal(7, Search(Chosen(7), Vote(8, Ballot.Fast), Chosen(6)));
        Assert.Equal(-1, Search(Nothing, Vote(0, Ballot.Fast), Nothing));
    }

    [Fact]
    public void Two_fast_votes_prove_nothing()
    {
        var vote = Vote(7, Ballot.Fast);
        Assert.Null(Search(vote, vote));
        Assert.Null(Search(vote, vote, Chosen(6)));
        Assert.Equal(7, Search(vote, vote, Digest(vote)));
        Assert.Equal(7, Search(vote, Digest(Chosen(7))));
    }

    [Fact]
    public void Votes_count_only_at_one_ballot_for_one_value_and_if_they_are_not_inherited()
    {
        var vote = Vote(7, Classic);
        Assert.Equal(7, Search(vote, Digest(vote)));
        Assert.Null(Search(vote, Vote(7, Ballot.Fast)));
        Assert.Null(Search(vote, Vote(6, Classic)));
        Assert.Null(Search(vote, Vote(7, Classic, inherited: true)));
        Assert.Null(Search(vote, Digest(Vote(7, Classic, Proposal("other") with { Id = Value.Id }))));
    }

    [Fact]
    public void Neither_a_digest_nor_a_forgotten_slot_is_an_outcome()
    {
        var forgotten = new LastSlot(7, TrimmedSlot.State);
        Assert.Null(Search(Digest(Chosen(7)), Digest(Chosen(7)), Chosen(6)));
        Assert.Null(Search(forgotten, forgotten, Chosen(6)));
        var search = new LastSlotSearch(ThreeNodes, Log);
        search.Handle(0, forgotten);
        Assert.Equal((OutcomeKind.Unknown, 8), (search.Guess.Kind, search.Guess.Slot));
    }

    [Fact]
    public void Only_the_acceptors_of_a_slot_speak_for_it()
    {
        var layout = new ClusterLayout(["n1", "n2", "n3", "n4", "n5"], 3);
        int[] Others(long slot) => [.. Enumerable.Range(0, 5).Except(layout.AcceptorsOf(new SlotKey(Log, slot).Key))];

        var (search, next) = (new LastSlotSearch(layout, Log), layout.AcceptorsOf(new SlotKey(Log, 8).Key));
        Assert.All(Others(8).Append(next[0]), node => Assert.Null(search.Handle(node, Chosen(7))));
        Assert.Equal(7, search.Handle(next[1], Nothing)?.Slot);

        search = new LastSlotSearch(layout, Log);
        Assert.All(Enumerable.Range(0, 5), node =>
            Assert.Null(search.Handle(node, Others(7).Contains(node) ? Vote(7, Classic) : Nothing) is { Slot: 7 } ? "chosen" : null)
        );
    }

    /// <summary>The slot that the replies of the first nodes prove; null for none.</summary>
    private static long? Search(params LastSlot[] replies)
    {
        var search = new LastSlotSearch(ThreeNodes, Log);
        var outcome = replies.Select((reply, node) => search.Handle(node, reply)).FirstOrDefault(outcome => outcome is not null);
        Assert.Equal(outcome?.Slot >= 0 ? Value : null, outcome?.Proposal);
        return outcome?.Slot;
    }

    private static LastSlot Chosen(long slot) => new(slot, AcceptorState.Initial with { Chosen = Value });

    private static LastSlot Vote(long slot, Ballot ballot, Proposal? value = null, bool inherited = false) =>
        new(slot, new AcceptorState(ballot, new AcceptedPair(ballot, value ?? Value, inherited), null));

    private static LastSlot Digest(LastSlot reply) => reply with { State = ValueDigest.Of(reply.State) };
}
