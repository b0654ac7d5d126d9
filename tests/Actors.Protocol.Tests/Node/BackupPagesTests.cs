using Actors.Protocol.Node.Backups;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using static Actors.Protocol.Node.Tests.Given;

namespace Actors.Protocol.Node.Tests;

public sealed class BackupPagesTests
{
    private static readonly ClusterLayout Three = new(["n1", "n2", "n3"], 3);
    private static readonly Proposal One = Proposal("one"),
        Other = Proposal("other");

    [Fact]
    public void What_a_quorum_has_accepted_is_in_the_backup()
    {
        Assert.Equal(One, BackedUp(Accepted(One), Accepted(One), Accepted(One)));
        Assert.Equal(One, BackedUp(AcceptorState.Initial with { Chosen = One }, null, null));
    }

    /// <summary>n3 is down. If it has accepted the value too, a caller may know that it was chosen.</summary>
    [Fact]
    public void What_may_have_been_chosen_is_in_the_backup() => Assert.Equal(One, BackedUp(Accepted(One), Accepted(One)));

    /// <summary>A later ballot has chosen another value than the fast round would have.</summary>
    [Fact]
    public void The_highest_ballot_counts()
    {
        var ballot = new Ballot(1, new ProposerId("n1", 1, 1));
        Assert.Equal(Other, BackedUp(Accepted(One), new AcceptorState(ballot, new AcceptedPair(ballot, Other), null)));
    }

    /// <summary>n3 is down, and may have voted for the owner, too.</summary>
    [Fact]
    public void The_value_of_an_owner_wins_a_tie() => Assert.Equal(Other, BackedUp(Accepted(One), Owned(Other)));

    [Fact]
    public void What_nobody_has_proposed_is_not_in_the_backup() =>
        Assert.Null(BackedUp(new AcceptorState(new Ballot(1, new ProposerId("n1", 1, 1)), null, null), null, null));

    [Fact]
    public void A_minority_makes_no_backup() => Assert.Throws<InvariantException>(() => BackedUp(Accepted(One)));

    /// <summary>The other nodes are lost. A decision that is known counts, then the highest ballot, then the most votes.</summary>
    [Fact]
    public void A_minority_gives_the_likeliest_value()
    {
        var ballot = new Ballot(1, new ProposerId("n1", 1, 1));
        var later = new AcceptorState(ballot, new AcceptedPair(ballot, Other), null);
        Assert.Equal(One, Left(Accepted(One)));
        Assert.Equal(One, Left(Accepted(Other), Accepted(One), Accepted(One)));
        Assert.Equal(Other, Left(Accepted(One), Accepted(One), later));
        Assert.Equal(Other, Left(Accepted(One), Owned(Other)));
        Assert.Equal(One, Left(Accepted(One), Accepted(One), Owned(Other)));
        Assert.Equal(One, Left(later, AcceptorState.Initial with { Chosen = One }));

        static Proposal? Left(params AcceptorState[] states) =>
            Assert
                .Single(BackupPages.MergeRest([.. states.Select(state => new StorePage([new(Key(1), state)], null))]).Registers)
                .Value.Chosen;
    }

    [Fact]
    public void The_identity_of_nodes_is_not_in_the_backup()
    {
        RegisterKey[] keys = [NodeKeys.Owner, NodeKeys.Setup, NodeKeys.Stores("n1"), Key(1)];
        var page = new StorePage(
            [.. keys.Order().Select(key => KeyValuePair.Create(key, AcceptorState.Initial with { Chosen = One }))],
            null
        );
        var merged = BackupPages.Merge(Three, new Dictionary<string, StorePage> { ["n1"] = page, ["n2"] = page });
        Assert.Equal([Key(1)], merged.Registers.Select(register => register.Key));
    }

    /// <summary>n1 has forgotten more than n2: a slot below may look undecided.</summary>
    [Fact]
    public void The_highest_floor_of_a_log_counts()
    {
        var merged = BackupPages.Merge(
            Three,
            new Dictionary<string, StorePage>
            {
                ["n1"] = Floor(7),
                ["n2"] = Floor(3),
                ["n3"] = new([], null),
            }
        );
        Assert.Equal(7, TrimmedSlot.FloorOf(Assert.Single(merged.Registers).Value));

        static StorePage Floor(long slot) =>
            new([new(new SlotKey("a", slot).FloorKey, TrimmedSlot.FloorState(new SlotKey("a", slot)))], null);
    }

    private static AcceptorState Owned(Proposal proposal) => new(Ballot.Owner, new AcceptedPair(Ballot.Owner, proposal), null);

    private static AcceptorState Accepted(Proposal proposal) => new(Ballot.Fast, new AcceptedPair(Ballot.Fast, proposal), null);

    /// <param name="states">What n1, n2 and so on hold, null for nothing. Fewer than three: the others are down.</param>
    private static Proposal? BackedUp(params AcceptorState?[] states)
    {
        var pages = states
            .Select((state, i) => (Node: Three.Nodes[i], State: state))
            .ToDictionary(
                held => held.Node,
                held => new StorePage(held.State is null ? [] : [new KeyValuePair<RegisterKey, AcceptorState>(Key(1), held.State)], null)
            );
        var registers = BackupPages.Merge(Three, pages).Registers;
        return registers.Count == 0 ? null : Assert.Single(registers).Value.Chosen;
    }
}
