using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;
using static Actors.Protocol.Node.Tests.Given;

namespace Actors.Protocol.Node.Tests;

/// <summary>Which nodes a read of the last slot asks.</summary>
public sealed class LastSlotReadsTests
{
    private const int Reads = 40,
        Idle = 16;

    private static readonly LastSlot Version = new(3, AcceptorState.Initial with { Chosen = Proposal() });

    private readonly ProposerEngine _engine = new(
        new ClusterLayout(Enumerable.Range(1, 20).Select(node => $"n{node}"), 3, epoch: 1, colocates: true),
        new ProposerIds("n1", 1, new Random(1)),
        new ProposerOptions(),
        new Random(1)
    );

    [Fact]
    public void An_idle_proposer_asks_the_three_acceptors_and_a_busy_one_only_two()
    {
        for (var round = 0; round < 2; round++)
            Assert.Equal([.. Enumerable.Repeat(3, Idle), .. Enumerable.Repeat(2, Reads - Idle)], Run(_ => Version));
    }

    [Fact]
    public void The_third_acceptor_is_asked_if_two_give_no_proof()
    {
        var vote = new LastSlot(3, new(Ballot.Fast, new(Ballot.Fast, Proposal()), null));
        Assert.Equal(Enumerable.Repeat(3, Reads), Run(_ => vote));
    }

    [Fact]
    public void The_third_acceptor_is_asked_if_one_of_the_two_fails() => Run(node => node == "n2" ? null : Version);

    /// <summary>Reads many logs at once, each of which must end with its version. Returns how many nodes each read has asked.</summary>
    private List<int> Run(Func<string, LastSlot?> answer)
    {
        var logs = Enumerable.Range(0, Reads).Select(number => new SlotKey($"grains/d/s/{number}", 0)).ToList();
        var (asked, outcomes) = (new List<RegisterKey>(), new List<Outcome>());
        foreach (var log in logs)
            _engine.ReadLast(new TestCaller(), log, Ms(1000), default);
        while (_engine.TakeEffects() is { } effects)
        {
            outcomes.AddRange(effects.Completions.Select(completion => completion.Item2));
            foreach (var batch in effects.Batches)
            {
                asked.AddRange(batch.Messages.Where(sent => sent.Message is ReadLast).Select(sent => sent.Key));
                if (answer(batch.Node) is { } reply)
                    _engine.OnReplies(batch, [.. batch.Messages.Select(_ => reply)], default, default);
                else
                    _engine.OnFailure(batch, default);
            }
        }
        Assert.Equal(Enumerable.Repeat((OutcomeKind.Decided, 3L), Reads), outcomes.Select(outcome => (outcome.Kind, outcome.Slot)));
        return logs.ConvertAll(log => asked.Count(key => key == log.Key));
    }
}
