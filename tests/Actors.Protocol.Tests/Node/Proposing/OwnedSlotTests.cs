using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;
using static Actors.Protocol.Node.Tests.Given;

namespace Actors.Protocol.Node.Tests;

/// <summary>What a write costs, and who owns a slot. A writer's proposer talks to real acceptors.</summary>
public sealed class OwnedSlotTests
{
    [Theory]
    [InlineData("n1")]
    [InlineData("client:guest")]
    public void With_all_nodes_up_an_owner_pays_what_a_new_writer_pays(string proposer)
    {
        var nodes = new Nodes(proposer: proposer);
        Assert.Equal(new Cost(Trips: 1, Messages: 3, Syncs: 3, Ballot.Fast), nodes.Write());
        Assert.Equal(new Cost(Trips: 1, Messages: 3, Syncs: 3, Ballot.Owner), nodes.Write());
        nodes.Won = null;
        Assert.Equal(new Cost(Trips: 1, Messages: 3, Syncs: 3, Ballot.Fast), nodes.Write());
    }

    [Theory]
    [InlineData("n1", "n3")]
    [InlineData("client:guest", "n1")]
    public void With_a_node_down_only_the_first_write_takes_two_round_trips(string proposer, string down)
    {
        var nodes = new Nodes(proposer: proposer) { Down = down };
        nodes.Write();
        for (var i = 0; i < 20; i++)
            Assert.Equal(new Cost(Trips: 1, Messages: 2, Syncs: 2, Ballot.Owner), nodes.Write());
        nodes.Won = null;
        Assert.Equal((2, 4, 4), nodes.Write() is var next ? (next.Trips, next.Messages, next.Syncs) : default);
    }

    [Theory]
    [InlineData("n1")]
    [InlineData("n3")]
    public void No_write_waits_for_a_slow_disk_or_a_far_node(string slow)
    {
        var nodes = new Nodes();
        nodes.Write();
        nodes.Slow = slow;
        for (var i = 0; i < 20; i++)
            Assert.Equal((1, 2), nodes.Write() is var cost ? (cost.Trips, cost.Syncs) : default);
    }

    [Fact]
    public void The_acceptor_that_votes_last_does_not_get_the_value_again()
    {
        var nodes = new Nodes();
        nodes.Write();
        nodes.Write();
        nodes.Engine.OnTimer(Ms(10));
        var hints = nodes.Engine.TakeEffects()!.Batches.Select(batch => Assert.IsType<Learn>(batch.Messages[^1].Message).IsHeld);
        Assert.Equal([true, true, true], hints);
    }

    [Fact]
    public void Under_load_an_owners_voters_get_no_hint_but_the_marks_and_count_the_decision()
    {
        var nodes = new Nodes();
        nodes.Write();
        nodes.IsBusy = true;
        nodes.Write();
        nodes.Engine.OnTimer(Ms(10));
        var batches = nodes.Engine.TakeEffects()!.Batches;
        Assert.Equal(3, batches.Count);
        Assert.All(batches, batch => Assert.IsType<Trim>(Assert.Single(batch.Messages).Message));
        Assert.All(batches, batch => Assert.Equal([2, 2, 2], batch.Heard.Select(mark => mark.Sequence)));
        Assert.Equal(3 * 2, nodes.Decided);
    }

    [Fact]
    public void A_hint_does_not_count_an_owners_decision_again()
    {
        var nodes = new Nodes();
        for (var i = 0; i < 3; i++)
            nodes.Write();
        Assert.Equal(3 * 3, nodes.Decided);
    }

    /// <summary>Otherwise the next activation would need a classic round when the node is back and another one is down.</summary>
    [Fact]
    public void While_a_node_is_down_an_owners_voters_get_their_hints_under_load_too()
    {
        var nodes = new Nodes { Down = "n3", IsBusy = true };
        nodes.Write();
        nodes.Write();
        Assert.Equal(["n1", "n2"], nodes.NodesToldOf(Slot(1)));
    }

    [Fact]
    public void An_acceptor_that_was_too_slow_to_be_asked_gets_the_decision_under_load_too()
    {
        var nodes = new Nodes();
        nodes.Write();
        (nodes.Slow, nodes.IsBusy) = ("n3", true);
        nodes.Write();
        nodes.Write();
        Assert.Equal(["n3"], nodes.NodesToldOf(Slot(2)));
    }

    [Fact]
    public void Reading_an_owners_votes_takes_no_hint()
    {
        var nodes = new Nodes();
        nodes.Write();
        nodes.IsBusy = true;
        nodes.Write();
        var caller = new TestCaller();
        nodes.Engine.ReadLast(caller, Slot(0), Ms(1_000), Ms(0));
        nodes.Engine.TakeEffects()!.Batches.ForEach(nodes.Deliver);
        Assert.Equal(nodes.Outcome!.Proposal, Assert.Single(nodes.Engine.TakeEffects()!.Completions).Outcome.Proposal);
        Assert.Empty(nodes.NodesToldOf(Slot(1)));
    }

    [Fact]
    public void An_owner_that_meets_a_fast_vote_begins_a_classic_round_at_once()
    {
        var nodes = new Nodes { Down = "n3" };
        nodes.Write();
        var other = Proposal("other");
        nodes.Acceptors["n2"].Process([new(Slot(1).Key, new Accept(Ballot.Fast, other))], default);
        Assert.Equal(3, nodes.Write().Trips);
        Assert.True(nodes.Outcome!.WentOn);
    }

    /// <summary>If the slot is trimmed by then, its writer must not be told that it has lost.</summary>
    [Fact]
    public void A_fast_round_that_is_given_up_may_have_won_unseen()
    {
        var nodes = new Nodes { Down = "n3" };
        nodes.Write();
        Assert.True(nodes.Outcome!.WentOn);
        nodes.Won = null;
        nodes.Write();
        Assert.False(nodes.Outcome!.WentOn);
    }

    [Fact]
    public void An_appender_among_others_acts_as_the_owner_only_in_place_of_a_classic_round()
    {
        var nodes = new Nodes { IsShared = true };
        nodes.Write();
        Assert.Equal(Ballot.Fast, nodes.Write().First);
        nodes.Down = "n3";
        nodes.Write();
        Assert.Equal(new Cost(Trips: 1, Messages: 2, Syncs: 2, Ballot.Owner), nodes.Write());
    }

    [Theory]
    [InlineData(5)]
    [InlineData(1)]
    public void Slots_have_no_owners_with_other_quorums(int acceptors)
    {
        var nodes = new Nodes(acceptors);
        nodes.Write();
        Assert.Equal(new Cost(Trips: 1, Messages: acceptors, Syncs: acceptors, Ballot.Fast), nodes.Write());
    }

    [Fact]
    public void A_win_gives_one_value_of_the_next_slot_at_the_same_proposer()
    {
        object here = new(),
            elsewhere = new();
        var won = WonAt(here);
        var owned = new SystemKey(Slot(1), won);
        Assert.False(new SystemKey(Slot(1), won).TakeOwnership(here));
        Assert.True(owned.TakeOwnership(here));
        Assert.False(owned.TakeOwnership(here));
        Assert.False(new SystemKey(Slot(1), WonAt(here)).TakeOwnership(elsewhere));
        Assert.False(new SystemKey(Slot(1), WonAt(elsewhere, here)).TakeOwnership(here));
        Assert.False(new SystemKey(Slot(1), WonAt(here, elsewhere)).TakeOwnership(here));
        Assert.False(new SystemKey(Slot(1), WonAt()).TakeOwnership(here));
        Assert.False(new SystemKey(Slot(2), WonAt(here)).TakeOwnership(here));
        Assert.False(new SystemKey(new SlotKey("other", 1), WonAt(here)).TakeOwnership(here));

        static SystemKey WonAt(params object[] proposers)
        {
            var key = new SystemKey(Slot(0));
            Assert.All(proposers, proposer => Assert.False(key.TakeOwnership(proposer)));
            return key;
        }
    }

    [Fact]
    public void No_proposer_has_a_ballot_below_the_owners() =>
        Assert.Throws<ArgumentException>(() => new ProposerIds("!", 1, new Random(1)));

    private static SlotKey Slot(long slot) => new("grains/cart", slot);

    /// <param name="Trips">Until the caller has its answer.</param>
    /// <param name="Messages">To acceptors, without hints.</param>
    /// <param name="Syncs">Of all nodes.</param>
    /// <param name="First">The ballot of the first accept.</param>
    private sealed record Cost(int Trips, int Messages, long Syncs, Ballot First);

    /// <summary>No time passes, so no write can rest on a timeout.</summary>
    private sealed class Nodes
    {
        private readonly List<Batch> _unsent = [];
        private readonly List<Batch> _late = [];
        private long _next;

        public Nodes(int acceptors = 3, string proposer = "n1")
        {
            var layout = new ClusterLayout(Enumerable.Range(1, acceptors).Select(number => $"n{number}"), acceptors);
            Engine = new ProposerEngine(layout, new ProposerIds(proposer, 1, new Random(1)), new ProposerOptions(), new Random(1));
            Acceptors = layout.Nodes.ToDictionary(node => node, _ => new AcceptorEngine(new MemoryStore(), new StoreMark(1, 0)));
        }

        public ProposerEngine Engine { get; }
        public Dictionary<string, AcceptorEngine> Acceptors { get; }
        public SystemKey? Won { get; set; }
        public Outcome? Outcome { get; private set; }
        public bool IsShared { get; init; }

        /// <summary>A node that refuses connections.</summary>
        public string? Down { get; set; }

        /// <summary>A node whose answers do not come.</summary>
        public string? Slow { get; set; }

        /// <summary>Whether a hint of another log queues while each batch is under way.</summary>
        public bool IsBusy { get; set; }

        /// <summary>The sum of what the nodes count.</summary>
        public int Decided { get; private set; }

        private long Syncs => Acceptors.Values.Sum(acceptor => acceptor.Mark.Sequence);

        public Cost Write()
        {
            var (key, caller) = (new SystemKey(Slot(_next++), Won) { IsShared = IsShared }, new TestCaller());
            var (trips, syncs, sent) = (0, Syncs, new List<AcceptorMessage>());
            var own = Proposal();
            Engine.Propose(caller, key.Key, own, Ms(1_000), Ms(0), key);
            for (; !TakeEffects(caller); trips++)
            {
                Batch[] batches = [.. _unsent];
                Assert.NotEmpty(batches);
                _unsent.Clear();
                sent.AddRange(batches.SelectMany(batch => batch.Messages).Select(item => item.Message).Where(item => item is not Learn));
                if (IsBusy)
                    Engine.Trim(new SlotKey("other", 1), Ms(0));
                foreach (var batch in batches)
                    Deliver(batch);
            }
            Won = Outcome!.Proposal == own ? key : null;
            return new Cost(trips, sent.Count, Syncs - syncs, sent.OfType<Accept>().First().Ballot);
        }

        /// <summary>Lets the slow node answer, and all hints leave.</summary>
        public string[] NodesToldOf(SlotKey slot)
        {
            Slow = null;
            _late.ForEach(Deliver);
            Engine.OnTimer(Ms(9));
            return
            [
                .. (Engine.TakeEffects()?.Batches ?? [])
                    .Where(batch => batch.Messages.Any(item => item.Key == slot.Key && item.Message is Learn))
                    .Select(batch => batch.Node)
                    .Order(),
            ];
        }

        private bool TakeEffects(TestCaller caller)
        {
            var effects = Engine.TakeEffects();
            _unsent.AddRange(effects?.Batches ?? []);
            Outcome = effects?.Completions.Select(completion => completion.Outcome).SingleOrDefault();
            return caller.IsTold(effects);
        }

        public void Deliver(Batch batch)
        {
            if (batch.Node == Down)
                Engine.OnFailure(batch, Ms(0));
            else if (batch.Node == Slow)
                _late.Add(batch);
            else
            {
                var result = Acceptors[batch.Node].Process(batch.Messages, default);
                Decided += result.Decided;
                Engine.OnReplies(batch, result.Replies, result.Mark, Ms(0));
            }
        }
    }
}
