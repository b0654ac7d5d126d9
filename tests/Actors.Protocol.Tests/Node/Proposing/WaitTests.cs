using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;
using static Actors.Protocol.Node.Tests.Given;

namespace Actors.Protocol.Node.Tests;

/// <summary>Callers that wait for registers are woken by hints. The looks beside them must cost next to nothing.</summary>
public sealed class WaitTests
{
    private const int Waiters = 1_000;

    private readonly ProposerEngine _engine = NewEngine();
    private int _batches,
        _looks;

    [Fact]
    public void Looks_of_many_that_wait_travel_together()
    {
        for (var i = 0; i < Waiters; i++)
        {
            RunUntil(Ms(10.3 * i));
            _engine.Wait(new TestCaller(), Key(i), Ms(10.3 * i));
            Answer(Ms(10.3 * i));
        }
        RunUntil(Ms(30_000));
        (_batches, _looks) = (0, 0);
        RunUntil(Ms(90_000));
        // Each looks every 5 to 10 s, so that no decision is overlooked whose hint was lost.
        Assert.InRange(_looks, 3 * Waiters * 6, 3 * Waiters * 13);
        // A moment in 250 ms, three acceptors, and as a rule one batch for each.
        Assert.InRange(_batches, 1, 2 * 3 * 60 * 4);
    }

    /// <summary>Every node that follows a log waits for every slot. If each wait began with a look, followers would cost more than the
    /// decisions.</summary>
    [Fact]
    public void The_slot_after_a_known_one_is_looked_at_only_if_no_hint_comes()
    {
        _engine.OnChosen(Slot(4), Proposal(), Ms(0));
        var (told, untold) = (new TestCaller(), new TestCaller());
        _engine.Wait(told, Slot(5), Ms(1));
        Assert.Null(_engine.TakeEffects());
        _engine.OnChosen(Slot(5), Proposal(), Ms(2));
        Assert.True(told.IsTold(_engine.TakeEffects()));
        _engine.Wait(untold, Slot(6), Ms(3));
        Assert.Null(_engine.TakeEffects());
        RunUntil(Ms(1_000));
        Assert.NotEqual(0, _looks);
    }

    private static RegisterKey Slot(long slot) => new SlotKey("orders", slot).Key;

    private void RunUntil(TimeSpan end)
    {
        while (_engine.NextTimer is { } due && due <= end)
        {
            _engine.OnTimer(due);
            Answer(due);
        }
    }

    private void Answer(TimeSpan now)
    {
        while (_engine.TakeEffects() is { } effects)
        {
            Assert.Empty(effects.Completions);
            foreach (var batch in effects.Batches)
            {
                (_batches, _looks) = (_batches + 1, _looks + batch.Messages.Count);
                _engine.OnReplies(batch, [.. batch.Messages.Select(_ => (AcceptorReply)new Report(Ballot.Fast, null))], default, now);
            }
        }
    }
}
