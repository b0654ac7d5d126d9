using static Actors.Protocol.Register.Tests.Given;

namespace Actors.Protocol.Register.Tests;

/// <summary>Promises that no correct acceptors can give stop the node instead of deciding anything.</summary>
public sealed class RecoveryTests
{
    [Fact]
    public void One_classic_ballot_with_two_proposals_is_a_broken_invariant() =>
        Assert.Throws<InvariantException>(() =>
            Recovery.Pick(QuorumSystem.Of(3), [new AcceptedPair(At(1), Apple), new AcceptedPair(At(1), Pear)], own: null)
        );

    [Fact]
    public void Only_a_fast_vote_that_cannot_be_chosen_is_displaced()
    {
        var rival = new AcceptedPair(Ballot.Fast, Pear);
        AcceptedPair?[][] free =
        [
            [rival, null],
            [rival, new(Ballot.Fast, Apple)],
            [null, rival, null],
        ];
        AcceptedPair?[][] bound =
        [
            [rival],
            [rival, rival, null],
            [new(Ballot.Owner, Pear), null],
            [rival with { Inherited = true }, null],
        ];
        Assert.All(free, promises => Assert.True(Recovery.HasLoneRival(promises, Apple)));
        Assert.All(bound, promises => Assert.False(Recovery.HasLoneRival(promises, Apple)));
    }

    [Fact]
    public void Fast_quorums_so_small_that_two_proposals_may_be_chosen_are_a_broken_invariant() =>
        Assert.Throws<InvariantException>(() =>
            Recovery.Pick(
                QuorumSystem.Unchecked(3, classic: 2, fast: 2),
                [new AcceptedPair(Ballot.Fast, Apple), new AcceptedPair(Ballot.Fast, Pear)],
                own: null
            )
        );
}
