using static Actors.Protocol.Register.Tests.Given;

namespace Actors.Protocol.Register.Tests;

/// <summary>The owner of a slot proposes the apple. Others, who know nothing of it, propose in the fast round.</summary>
public sealed class OwnerTests
{
    private static readonly QuorumSystem Three = QuorumSystem.Of(3),
        Five = QuorumSystem.Of(5);
    private static readonly Accept Owners = new(Ballot.Owner, Apple),
        Fast = new(Ballot.Fast, Pear);

    /// <summary>All that three acceptors can hold before a classic round.</summary>
    private static IEnumerable<AcceptorState[]> FirstVotes
    {
        get
        {
            AcceptorState[] any = [AcceptorState.Initial, After(Owners), After(Fast), After(new Accept(Ballot.Fast, Plum))];
            return from first in any from second in any from third in any select new[] { first, second, third };
        }
    }

    [Fact]
    public void An_acceptor_votes_for_the_owner_only_if_nothing_came_before()
    {
        Assert.Equal(new Accepted(Ballot.Owner), After().Reply(Owners));
        Assert.Equal(new Accepted(Ballot.Owner), After(Owners).Reply(Owners));
        Assert.IsType<Nack>(After(Fast).Reply(Owners));
        Assert.IsType<Nack>(After(new Prepare(At(1, "-"))).Reply(Owners));
        Assert.IsType<Nack>(After(Owners).Reply(Fast));
    }

    [Fact]
    public void Two_values_of_owners_are_a_contradiction() =>
        Assert.Throws<InvariantException>(() => Recovery.Pick(Three, [new(Ballot.Owner, Apple), new(Ballot.Owner, Pear)], Plum));

    [Fact]
    public void Every_quorum_of_three_finds_what_was_chosen()
    {
        foreach (var three in FirstVotes)
            if (ChosenBy(three, Three) is { } chosen)
                AssertFound(chosen, three, Three);
    }

    /// <summary>Among five, the fast round may go on and succeed beside a single vote for the owner.</summary>
    [Fact]
    public void So_does_every_quorum_after_three_acceptors_have_become_five_and_three_again()
    {
        var strays = 0;
        foreach (var three in FirstVotes)
        foreach (var fourth in Heirs(three, Three))
        foreach (var fifth in Heirs(three, Three))
        {
            AcceptorState[] five = [.. three.Append(fourth).Append(fifth).Select(state => Acceptor.Handle(state, Fast).Next ?? state)];
            if ((ChosenBy(three, Three) ?? ChosenBy(five, Five)) is not { } chosen)
                continue;
            strays += chosen == Pear && three.Contains(After(Owners)) ? 1 : 0;
            AssertFound(chosen, five, Five);
            foreach (var replaced in Enumerable.Range(0, 5))
            foreach (var heir in Heirs([.. five.Where((_, i) => i != replaced)], Five))
                AssertFound(chosen, [.. five.Select((state, i) => i == replaced ? heir : state)], Five);
            foreach (var inherited in Heirs(five, QuorumSystem.Narrowing(5, 3)))
                Assert.All(five, own => Assert.Equal(chosen, ValueOf(Inheritance.Join(own, inherited))));
        }
        Assert.NotEqual(0, strays);
    }

    private static Proposal? ChosenBy(AcceptorState[] states, QuorumSystem quorums) =>
        states
            .Select(state => state.Accepted)
            .FirstOrDefault(pair =>
                pair is { Inherited: false } && states.Count(state => state.Accepted == pair) >= quorums.SizeAt(pair.Ballot)
            )
            ?.Proposal;

    /// <summary>What an heir or a backup makes of each choice of enough sources.</summary>
    private static IEnumerable<AcceptorState> Heirs(AcceptorState[] states, QuorumSystem quorums) =>
        Quorums(states, quorums).Select(sources => Inheritance.Merge(quorums, sources)).Distinct();

    private static IEnumerable<AcceptorState[]> Quorums(AcceptorState[] states, QuorumSystem quorums) =>
        from size in Enumerable.Range(quorums.Classic, states.Length - quorums.Classic + 1)
        from subset in Subsets(states.Length, size)
        select subset.Select(i => states[i]).ToArray();

    private static void AssertFound(Proposal chosen, AcceptorState[] states, QuorumSystem quorums)
    {
        Assert.All(Heirs(states, quorums), heir => Assert.Equal(chosen, ValueOf(heir)));
        foreach (var quorum in Quorums(states, quorums).Where(quorum => quorum.All(state => state.Chosen is null)))
            Assert.Equal(chosen, Recovery.Pick(quorums, [.. quorum.Select(state => state.Accepted)], own: null));
    }

    private static Proposal? ValueOf(AcceptorState state) => state.Chosen ?? state.Accepted?.Proposal;
}
