using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;
using static Actors.Protocol.Node.Tests.Given;

namespace Actors.Protocol.Node.Tests;

/// <summary>An appender leaves slots to others only if there are any. A slow round is no sign of them.</summary>
public sealed class ContestTests
{
    private readonly ProposerEngine _engine = NewEngine();
    private readonly TestCaller _caller = new();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void An_outcome_is_contested_if_an_acceptor_had_accepted_another_proposal(bool isContested)
    {
        var other = new AcceptedPair(Ballot.Fast, Proposal("cancel"));
        _engine.Propose(_caller, Key(), Proposal(), Ms(1000), Ms(0));
        var fast = _engine.TakeEffects()!.Batches;
        _engine.OnReplies(fast[0], [isContested ? new Nack(Ballot.Fast, Ballot.Fast, other) : Accepted.Fast], default, Ms(1));
        Effects? effects;
        for (var now = Ms(1); (effects = _engine.TakeEffects()) is not { Completions.Count: > 0 }; )
            if (effects is null)
                _engine.OnTimer(now = _engine.NextTimer!.Value);
            else
                foreach (var batch in effects.Batches)
                    _engine.OnReplies(batch, [.. batch.Messages.Select(message => Agree(message.Message))], default, now);
        var outcome = Assert.Single(effects.Completions).Outcome;
        Assert.Equal((isContested, 1), (outcome.IsContested, outcome.Rounds));
    }
}
