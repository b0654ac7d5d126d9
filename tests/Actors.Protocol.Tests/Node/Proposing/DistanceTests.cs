using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;
using static Actors.Protocol.Node.Tests.Given;

namespace Actors.Protocol.Node.Tests;

/// <summary>A proposer begins with the round that is faster, as far as it knows the distances of the nodes.</summary>
public sealed class DistanceTests
{
    [Theory]
    [InlineData(0.5, 0.5, 0.5, true)]
    [InlineData(0.5, 40, 40, true)]
    // The fast round takes 80 ms, and a classic one 2 x 20 ms.
    [InlineData(0.5, 20, 80, false)]
    [InlineData(0.5, 60, 80, true)]
    // A busy node in the same place is not far away.
    [InlineData(0.5, 1, 6, true)]
    public void The_faster_round_comes_first(double n1, double n2, double n3, bool fast)
    {
        var (engine, distances) = (
            NewEngine(),
            new Dictionary<string, double>
            {
                ["n1"] = n1,
                ["n2"] = n2,
                ["n3"] = n3,
            }
        );
        // In the first seconds, a slow answer says little.
        Assert.IsType<Accept>(Decide(engine, distances, number: 1, from: 0));
        Assert.IsType<Accept>(Decide(engine, distances, number: 2, from: 1_000));
        Assert.IsType<Accept>(Decide(engine, distances, number: 3, from: 6_000));
        engine.Propose(new TestCaller(), Key(4), Proposal(), Ms(10_000), Ms(7_000));
        var message = engine.TakeEffects()!.Batches[0].Messages[^1].Message;
        Assert.Equal(fast, message is Accept { Ballot.IsFast: true });
        Assert.Equal(!fast, message is Prepare);
    }

    /// <summary>A classic round would take another 40 ms.</summary>
    [Fact]
    public void A_far_node_that_is_a_little_late_is_worth_waiting_for()
    {
        var engine = NewEngine();
        var distances = new Dictionary<string, double>
        {
            ["n1"] = 0.5,
            ["n2"] = 40,
            ["n3"] = 40,
        };
        for (var number = 1; number <= 50; number++)
            Decide(engine, distances, number, from: number * 1_000);
        engine.Propose(new TestCaller(), Key(51), Proposal(), Ms(10_000), Ms(60_000));
        foreach (var batch in engine.TakeEffects()!.Batches.Where(batch => batch.Node != "n3"))
            engine.OnReplies(batch, [.. batch.Messages.Select(_ => new Accepted(Ballot.Fast))], default, Ms(60_040));
        engine.Propose(new TestCaller(), Key(52), Proposal(), Ms(10_000), Ms(60_042));
        Assert.IsType<Accept>(engine.TakeEffects()!.Batches[0].Messages[^1].Message);
    }

    /// <summary>A read takes one round trip in any case, and is late once its time is over, not at once.</summary>
    [Fact]
    public void A_read_is_sent_once_however_far_a_node_is()
    {
        var (engine, distances) = (
            NewEngine(),
            new Dictionary<string, double>
            {
                ["n1"] = 0.5,
                ["n2"] = 20,
                ["n3"] = 80,
            }
        );
        Decide(engine, distances, number: 1, from: 0);
        Decide(engine, distances, number: 2, from: 6_000);
        engine.OnTimer(Ms(6_999));
        engine.TakeEffects();
        engine.Read(new TestCaller(), Key(3), Ms(10_000), Ms(7_000));
        Assert.All(engine.TakeEffects()!.Batches, batch => Assert.IsType<Read>(batch.Messages[^1].Message));
        Assert.True(engine.NextTimer > Ms(7_000));
        engine.OnTimer(Ms(7_001));
        Assert.Null(engine.TakeEffects());
    }

    /// <summary>Has a register decided in the fast round. Each node answers after its distance in milliseconds.</summary>
    /// <returns>What the nodes were asked.</returns>
    private static AcceptorMessage Decide(ProposerEngine engine, Dictionary<string, double> distances, int number, double from)
    {
        engine.Propose(new TestCaller(), Key(number), Proposal(), Ms(10_000), Ms(from));
        var batches = engine.TakeEffects()!.Batches;
        foreach (var batch in batches.OrderBy(batch => distances[batch.Node]))
            engine.OnReplies(
                batch,
                [.. batch.Messages.Select(message => message.Message is Accept ? (AcceptorReply)new Accepted(Ballot.Fast) : new Learned())],
                default,
                Ms(from + distances[batch.Node])
            );
        return batches[0].Messages[^1].Message;
    }
}
