using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;
using static Actors.Protocol.Node.Tests.Given;

namespace Actors.Protocol.Node.Tests;

/// <summary>A node that does not answer is skipped, as long as there is a quorum without it.</summary>
public sealed class SuspicionTests
{
    [Fact]
    public void A_suspect_is_skipped_while_the_others_are_a_quorum()
    {
        var engine = WithSuspects("n3");
        engine.Propose(new TestCaller(), Key(2), Proposal(), Ms(10_000), Ms(20));
        Assert.Equal(["n1", "n2"], NodesOf(engine.TakeEffects()!));
    }

    [Fact]
    public void A_suspect_that_a_quorum_needs_is_asked_at_once()
    {
        var engine = WithSuspects("n2", "n3");
        engine.Propose(new TestCaller(), Key(2), Proposal(), Ms(10_000), Ms(20));
        Assert.Equal(["n1", "n2", "n3"], NodesOf(engine.TakeEffects()!));
    }

    [Fact]
    public void A_suspect_is_tried_again_now_and_then()
    {
        var engine = WithSuspects("n3");
        var interval = new ProposerOptions().ProbeInterval;
        engine.Propose(new TestCaller(), Key(2), Proposal(), Ms(10_000), Ms(20) + interval);
        Assert.Equal(["n1", "n2", "n3"], NodesOf(engine.TakeEffects()!));
        engine.Propose(new TestCaller(), Key(3), Proposal(), Ms(10_000), Ms(21) + interval);
        Assert.Equal(["n1", "n2"], NodesOf(engine.TakeEffects()!));
    }

    /// <summary>A node has several proposers. One that has nothing to send hears of no answer itself.</summary>
    [Fact]
    public void A_suspect_that_has_answered_another_proposer_of_the_node_is_a_suspect_no_more()
    {
        var engine = WithSuspects("n3");
        engine.OnAlive("n3", Ms(20));
        engine.OnAlive("n2", Ms(20));
        Assert.False(engine.Suspects("n3"));
        Assert.Equal([new Suspicion("n3", false)], engine.TakeEffects()!.Suspicions);
        engine.Propose(new TestCaller(), Key(2), Proposal(), Ms(10_000), Ms(20));
        Assert.Equal(["n1", "n2", "n3"], NodesOf(engine.TakeEffects()!));
    }

    /// <summary>A node that was killed is late within milliseconds. Until its connections end, which may take a tenth of a second, nothing
    /// else shows that it is gone.</summary>
    [Fact]
    public void While_a_node_is_late_nothing_waits_for_it()
    {
        var engine = WithLate("n3", out var missing);
        Assert.IsType<Accept>(First(engine, number: 3, at: 19));
        Assert.IsType<Prepare>(First(engine, number: 4, at: 21));
        Assert.False(engine.Suspects("n3"));

        engine.OnReplies(missing, [.. missing.Messages.Select(message => Agree(message.Message))], default, Ms(22));
        Assert.IsType<Accept>(First(engine, number: 5, at: 23));
    }

    /// <summary>No proposal is late because of it any more.</summary>
    [Fact]
    public void A_node_that_stays_silent_is_suspected_though_nothing_waits_for_it()
    {
        var engine = WithLate("n3", out _);
        Assert.IsType<Prepare>(First(engine, number: 3, at: 149));
        Assert.False(engine.Suspects("n3"));
        Assert.IsType<Prepare>(First(engine, number: 4, at: 151));
        Assert.True(engine.Suspects("n3"));
    }

    [Fact]
    public void A_node_that_answers_is_not_late_because_a_batch_was_lost()
    {
        var engine = WithLate("n3", out _);
        engine.Propose(new TestCaller(), Key(3), Proposal(), Ms(10_000), Ms(21));
        foreach (var batch in engine.TakeEffects()!.Batches)
            engine.OnReplies(batch, [.. batch.Messages.Select(message => Agree(message.Message))], default, Ms(22));
        Assert.IsType<Accept>(First(engine, number: 4, at: 23));
    }

    [Fact]
    public void If_most_nodes_are_late_the_round_with_fewer_messages_comes_first()
    {
        var engine = NewEngine();
        Answer(engine, at: 0, number: 1);
        engine.Propose(new TestCaller(), Key(2), Proposal(), Ms(10_000), Ms(10));
        engine.TakeEffects();
        engine.Propose(new TestCaller(), Key(3), Proposal(), Ms(10_000), Ms(21));
        // The messages queue behind the late batches, until the next classic round takes them along.
        engine.OnTimer(Ms(21));
        Assert.IsType<Accept>(FirstOf(engine.TakeEffects()!.Batches, number: 3));
    }

    /// <summary>A classic round sends to each node what queues for it. That is no reason to wait longer for a node that is late.</summary>
    [Fact]
    public void What_is_sent_to_a_late_node_gets_no_more_time()
    {
        var engine = WithLate("n3", out _);
        Assert.IsType<Accept>(First(engine, number: 3, at: 12));
        engine.OnTimer(Ms(21));
        Assert.Contains(engine.TakeEffects()!.Batches, batch => batch.Node == "n3" && batch.Messages.Any(message => message.Key == Key(3)));
        engine.OnTimer(Ms(23));
        Assert.Contains(engine.TakeEffects()!.Batches, batch =>
            batch.Messages.Any(message => message.Key == Key(3) && message.Message is Prepare)
        );
    }

    /// <summary>An engine that is used to answers after 1 ms, and has waited for one node since the time 10 ms.</summary>
    private static ProposerEngine WithLate(string node, out Batch missing)
    {
        var engine = NewEngine();
        Answer(engine, at: 0, number: 1);
        missing = Answer(engine, at: 10, number: 2, except: node)!;
        return engine;
    }

    /// <summary>Proposes, and has the nodes accept a millisecond later.</summary>
    /// <returns>The batch to the node that does not answer.</returns>
    private static Batch? Answer(ProposerEngine engine, double at, int number, string? except = null)
    {
        engine.Propose(new TestCaller(), Key(number), Proposal(), Ms(10_000), Ms(at));
        var batches = engine.TakeEffects()!.Batches;
        foreach (var batch in batches.Where(batch => batch.Node != except))
            engine.OnReplies(batch, [.. batch.Messages.Select(message => Agree(message.Message))], default, Ms(at + 1));
        return batches.Find(batch => batch.Node == except);
    }

    /// <summary>Proposes, and has all nodes but n3 answer at once.</summary>
    /// <returns>What they were sent first.</returns>
    private static AcceptorMessage First(ProposerEngine engine, int number, double at)
    {
        engine.Propose(new TestCaller(), Key(number), Proposal(), Ms(10_000), Ms(at));
        var batches = engine.TakeEffects()!.Batches;
        foreach (var batch in batches.Where(batch => batch.Node != "n3"))
            engine.OnReplies(batch, [.. batch.Messages.Select(message => Agree(message.Message))], default, Ms(at));
        return FirstOf(batches, number);
    }

    private static AcceptorMessage FirstOf(IEnumerable<Batch> batches, int number) =>
        batches.SelectMany(batch => batch.Messages).First(message => message.Key == Key(number)).Message;

    private static ProposerEngine WithSuspects(params string[] suspects)
    {
        var engine = NewEngine();
        engine.Propose(new TestCaller(), Key(1), Proposal(), Ms(10_000), Ms(0));
        while (engine.TakeEffects() is { } effects)
            foreach (var batch in effects.Batches)
                if (suspects.Contains(batch.Node))
                    engine.OnFailure(batch, Ms(10));
                else
                    engine.OnReplies(batch, [.. batch.Messages.Select(message => Agree(message.Message))], default, Ms(10));
        Assert.All(suspects, node => Assert.True(engine.Suspects(node)));
        return engine;
    }

    private static string[] NodesOf(Effects effects) => [.. effects.Batches.Select(batch => batch.Node).Order()];
}
