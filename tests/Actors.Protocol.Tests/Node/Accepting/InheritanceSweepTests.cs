using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using static Actors.Protocol.Node.Tests.Given;

namespace Actors.Protocol.Node.Tests;

/// <summary>A node that has lost its store gets another one, which inherits from those of the others before it votes.</summary>
public sealed class InheritanceSweepTests
{
    private static readonly ClusterLayout Three = new(["n1", "n2", "n3"], 3, epoch: 1),
        Five = new(["n1", "n2", "n3", "n4", "n5"], 5, epoch: 1);

    private readonly Dictionary<string, MemoryStore> _others = new()
    {
        ["n1"] = new(),
        ["n2"] = new(),
        ["n3"] = new(),
        ["n4"] = new(),
    };
    private readonly MemoryStore _new = new();
    private readonly AcceptorEngine _acceptors;

    public InheritanceSweepTests() => _acceptors = new AcceptorEngine(_new, new StoreMark(1, 0), epoch: 1);

    /// <summary>Pages of different stores end at different keys, and each store lacks some registers.</summary>
    [Theory, InlineData(1), InlineData(7), InlineData(1000)]
    public void It_inherits_every_register_whatever_the_pages(int pageSize)
    {
        var proposals = Enumerable.Range(0, 50).Select(i => Proposal($"value {i}")).ToArray();
        for (var i = 0; i < proposals.Length; i++)
        {
            if (i % 3 != 0)
                Accept("n1", Key(i), proposals[i]);
            if (i % 3 != 1)
                Accept("n2", Key(i), proposals[i]);
        }
        Run(new InheritanceSweep(Replacing("n3", Three), "n3", null), pageSize, "n1", "n2");
        for (var i = 0; i < proposals.Length; i++)
            Assert.Equal(new AcceptedPair(Ballot.Fast, proposals[i], Inherited: true), _new.Read(Key(i)).Accepted);
        Assert.True(InheritanceRecord.Of(_new.Read)!.IsWhole);
        Assert.Equal(0, _new.Sequence);
    }

    [Fact]
    public void It_inherits_only_registers_of_which_the_node_is_an_acceptor()
    {
        var layout = new ClusterLayout(Five.Nodes, 3, epoch: 1);
        for (var i = 0; i < 50; i++)
            foreach (var acceptor in layout.AcceptorsOf(Key(i)).Where(acceptor => acceptor != 4))
                Accept(layout.Nodes[acceptor], Key(i), Proposal());
        Run(new InheritanceSweep(Replacing("n5", layout), "n5", null), 10, "n1", "n2", "n3", "n4");
        for (var i = 0; i < 50; i++)
            Assert.Equal(layout.AcceptorsOf(Key(i)).Contains(4), _new.Read(Key(i)).Accepted is not null);
    }

    /// <summary>What a node notes for itself says whose store it is, and how often it has started.</summary>
    [Fact]
    public void It_inherits_no_record_of_another_node_itself()
    {
        foreach (var key in new[] { NodeKeys.Owner, NodeKeys.OwnStart("n1"), NodeKeys.OwnCluster("n1"), NodeKeys.Founder("n1") })
            _others["n1"].Note(key, AcceptorState.Initial with { Chosen = Proposal() });
        Accept("n1", NodeKeys.Stores("n1"), Proposal());
        Run(new InheritanceSweep(Replacing("n3", Three), "n3", null), 10, "n1", "n2");
        Assert.Equal([NodeKeys.OwnInheritance, NodeKeys.Stores("n1")], _new.ReadPage(null, 100).Registers.Select(register => register.Key));
    }

    /// <summary>n1 has trimmed the log before its page is read, so slot 3 is missing there; n2 has never heard of it. It was
    /// decided.</summary>
    [Fact]
    public void A_slot_that_a_source_has_forgotten_is_not_open()
    {
        var slot = new SlotKey("a", 3);
        Run(new InheritanceSweep(Replacing("n3", Three), "n3", null), 1, "n1", "n2", before: sweep =>
        {
            if (sweep.Needed.Count == 0)
                _others["n1"].Trim(new SlotKey("a", 4));
        });
        var reply = _acceptors.Process([new RegisterMessage(slot.Key, new Accept(Ballot.Fast, Proposal()))], default).Replies[0];
        Assert.Equal(new Chosen(TrimmedSlot.Proposal), reply);
    }

    [Theory, InlineData(0), InlineData(10)]
    public void A_new_store_has_the_floors_before_the_slots_and_both_count_as_progress(int slots)
    {
        SlotKey[] floors = [.. Enumerable.Range(0, 10).Select(i => new SlotKey($"grains/{i}", 7))];
        foreach (var floor in floors)
            _others["n1"].Trim(floor);
        foreach (var floor in floors[..slots])
            Accept("n1", floor.Key, Proposal());
        var sweep = new InheritanceSweep(Replacing("n3", Three), "n3", null);
        var step = sweep.Take(Pages(null, 100, "n1", "n2"))!;

        _acceptors.Inheritance.Take(step.InParts(4).First());

        Assert.Equal((7, false), (TrimmedSlot.FloorOf(_new.Read(floors[3].FloorKey)), InheritanceRecord.Of(_new.Read)!.HasRegisters));
        Assert.Equal((floors.Length + slots, 0), (step.Progress, sweep.Take(Pages(sweep.After, 100, "n1", "n2"))!.Progress));
    }

    /// <summary>It has the floor from an earlier attempt, and n2 has missed the trim.</summary>
    [Fact]
    public void It_inherits_no_slot_below_a_floor_that_it_has()
    {
        var (trimmed, floor) = (new SlotKey("a", 3), new SlotKey("a", 4));
        Accept("n2", trimmed.Key, Proposal());
        Accept("n2", floor.Key, Proposal());
        _new.Trim(floor);
        Run(new InheritanceSweep(Replacing("n3", Three), "n3", null), 10, "n1", "n2");
        Assert.Same(AcceptorState.Initial, _new.Read(trimmed.Key));
        Assert.NotNull(_new.Read(floor.Key).Accepted);
    }

    [Fact]
    public void It_waits_for_as_many_sources_as_no_chosen_value_can_hide_from()
    {
        Assert.Null(new InheritanceSweep(Replacing("n3", Three), "n3", null).Take(Pages(null, 10, "n1")));
        Assert.Null(new InheritanceSweep(Replacing("n5", Five), "n5", null).Take(Pages(null, 10, "n1", "n2")));
        Assert.NotNull(new InheritanceSweep(Replacing("n5", Five), "n5", null).Take(Pages(null, 10, "n1", "n2", "n3")));
        // A register may have n1 and n5 among its three acceptors.
        Assert.Null(
            new InheritanceSweep(Replacing("n5", new ClusterLayout(Five.Nodes, 3, epoch: 1)), "n5", null).Take(
                Pages(null, 10, "n2", "n3", "n4")
            )
        );
    }

    /// <summary>What n3 still holds of a register from long ago may be stale, and it must not go on with that.</summary>
    [Fact]
    public void A_node_that_stays_needs_its_own_store_however_many_others_answer()
    {
        var succession = new Succession(new(["n1", "n2", "n3", "n4"], 3, epoch: 1), new(Three.Nodes, 3, epoch: 2), []);
        var sweep = new InheritanceSweep(succession, "n3", null);
        Assert.False(sweep.IsEnough(["n1", "n2", "n4"]));
        Assert.Null(sweep.Take(Pages(null, 10, "n1", "n2", "n4")));
        Assert.True(sweep.IsEnough(["n1", "n2", "n3"]));
        Assert.NotNull(sweep.Take(Pages(null, 10, "n1", "n2", "n3")));
    }

    [Fact]
    public void After_a_crash_it_goes_on_from_where_it_was()
    {
        for (var i = 0; i < 10; i++)
            Accept("n1", Key(i), Proposal());
        var first = new InheritanceSweep(Replacing("n3", Three), "n3", null);
        _acceptors.Inheritance.Take(first.Take(Pages(null, 4, "n1", "n2"))!);
        var second = new InheritanceSweep(Replacing("n3", Three), "n3", InheritanceRecord.Of(_new.Read));
        Assert.Equal(Key(3), second.After);
        Assert.Null(
            new InheritanceSweep(Replacing("n3", new ClusterLayout(Three.Nodes, 3, epoch: 2)), "n3", InheritanceRecord.Of(_new.Read)).After
        );
        Run(second, 4, "n1", "n2");
        Assert.All(Enumerable.Range(0, 10), i => Assert.NotNull(_new.Read(Key(i)).Accepted));
    }

    [Fact]
    public void After_a_crash_within_a_step_it_goes_on_from_the_last_part()
    {
        for (var i = 0; i < 10; i++)
            Accept(i % 2 == 0 ? "n1" : "n2", Key(i), Proposal());
        var parts = new InheritanceSweep(Replacing("n3", Three), "n3", null).Take(Pages(null, 100, "n1", "n2"))!.InParts(4).ToList();
        Assert.Equal([4, 4, 2], parts.Select(part => part.Registers.Count));
        _acceptors.Inheritance.Take(parts[0]);
        // The second one was lost.
        Assert.Throws<StoreException>(() => _acceptors.Inheritance.Take(parts[2]));
        var second = new InheritanceSweep(Replacing("n3", Three), "n3", InheritanceRecord.Of(_new.Read));
        Assert.Equal(Key(3), second.After);
        Run(second, 4, "n1", "n2");
        Assert.All(Enumerable.Range(0, 10), i => Assert.NotNull(_new.Read(Key(i)).Accepted));
    }

    [Fact]
    public void Floors_come_in_parts_too_and_only_the_last_part_ends_the_inheritance()
    {
        SlotKey[] floors = [.. Enumerable.Range(0, 10).Select(i => new SlotKey($"grains/{i}", 1000 + i))];
        var sweep = new InheritanceSweep(Replacing("n3", Three), "n3", null);
        _acceptors.Inheritance.Take(sweep.Take(Pages(null, 100, "n1", "n2"))!);
        var step = sweep.Take(Pages(sweep.After, 100, "n1", "n2"))! with { Floors = [.. Enumerable.Reverse(floors)] };
        var progress = new List<(string?, bool)>();
        foreach (var part in step.InParts(4))
        {
            _acceptors.Inheritance.Take(part);
            var record = InheritanceRecord.Of(_new.Read)!;
            progress.Add((record.After, record.IsWhole));
        }
        Assert.Equal([(floors[3].FloorKey.Value, false), (floors[7].FloorKey.Value, false), (null, true)], progress);
        Assert.All(floors, floor => Assert.Equal(floor.Slot, TrimmedSlot.FloorOf(_new.Read(floor.FloorKey))));
    }

    /// <summary>Parts are not synced one by one. A vote that cannot be stored may take them with it, and the sweep does not hear of
    /// that.</summary>
    [Fact]
    public void A_store_that_has_lost_a_part_does_not_take_the_next_one()
    {
        for (var i = 0; i < 10; i++)
            Accept("n1", Key(i), Proposal());
        var sweep = new InheritanceSweep(Replacing("n3", Three), "n3", null);
        var (first, second) = (sweep.Take(Pages(null, 4, "n1", "n2"))!, sweep.Take(Pages(sweep.After, 4, "n1", "n2"))!);
        Assert.Throws<StoreException>(() => _acceptors.Inheritance.Take(second));
        _acceptors.Inheritance.Take(first);
        _acceptors.Inheritance.Take(second);
        Assert.All(Enumerable.Range(0, 8), i => Assert.NotNull(_new.Read(Key(i)).Accepted));
    }

    /// <summary>Only n1 can say which slots it had forgotten when its pages were read. If its disk is lost too, the other three know all
    /// that counts, but not by those pages.</summary>
    [Fact]
    public void If_a_source_is_lost_it_begins_anew_with_the_others()
    {
        var sweep = new InheritanceSweep(Replacing("n5", Five), "n5", null);
        _acceptors.Inheritance.Take(sweep.Take(Pages(null, 10, "n1", "n2", "n3"))!);
        Assert.Equal(["n1", "n2", "n3"], sweep.Needed);
        for (var i = 0; sweep.Needed.Count > 0; i++)
        {
            Assert.InRange(i, 0, 1000);
            Assert.Null(sweep.Take(Pages(sweep.After, 10, "n2", "n3", "n4")));
        }
        Run(sweep, 10, "n2", "n3", "n4");
        Assert.Equal(["n2", "n3", "n4"], InheritanceRecord.Of(_new.Read)!.Sources);
    }

    /// <summary>n4 is removed. So n3 becomes an acceptor of its registers, and only n3 knows its old vote for one of them.</summary>
    [Fact]
    public void A_node_that_stays_inherits_what_the_removed_one_kept_and_forgets_what_is_stale()
    {
        var (before, present) = (new ClusterLayout(["n1", "n2", "n3", "n4"], 3, epoch: 1), new ClusterLayout(Three.Nodes, 3, epoch: 2));
        var succession = new Succession(before, present, []);
        RegisterKey[] taken = [.. Enumerable.Range(0, 100).Select(Key).Where(key => succession.Inherits("n3", key))];
        RegisterKey[] own = [.. Enumerable.Range(0, 100).Select(Key).Where(key => !taken.Contains(key))];
        Accept("n3", taken[0], Proposal("stale"));
        Accept("n3", own[0], Proposal("its own"));
        var promise = AcceptorState.Initial with { Promised = new Ballot(3, new ProposerId("n1", 1, 1)) };
        _others["n1"].Write([new(taken[1], promise)], durable: true);
        var heir = new AcceptorEngine(_others["n3"], new StoreMark(1, 0), epoch: 2, awaited: succession.AwaitedBy("n3", null));
        Assert.Equal([new NotReady(), new Report(Ballot.Fast, _others["n3"].Read(own[0]).Accepted)], Read(heir, taken[0], own[0]));

        for (var sweep = new InheritanceSweep(succession, "n3", null); !sweep.IsOver; )
            heir.Inheritance.Take(sweep.Take(Pages(sweep.After, 7, "n1", "n3", "n4"))!);

        Assert.Equal(
            [
                new Report(Ballot.Fast, null),
                new Report(promise.Promised, null),
                new Report(Ballot.Fast, _others["n3"].Read(own[0]).Accepted),
            ],
            Read(heir, taken[0], taken[1], own[0])
        );
        Assert.Equal(0, InheritanceRecord.Of(_others["n3"].Read)!.Generation);
        Assert.Null(succession.AwaitedBy("n3", InheritanceRecord.Of(_others["n3"].Read)));
    }

    [Fact]
    public void Sources_may_leave_out_what_the_heir_does_not_inherit_but_no_floor()
    {
        var succession = new Succession(
            new ClusterLayout(["n1", "n2", "n3", "n4"], 3, epoch: 1),
            new ClusterLayout(Three.Nodes, 3, epoch: 2),
            []
        );
        foreach (var key in Enumerable.Range(0, 100).Select(Key))
            Accept("n4", key, Proposal());
        foreach (var log in Enumerable.Range(0, 20))
            _others["n4"].Trim(new SlotKey($"{log}", 7));
        var (whole, filtered) = (new InheritanceSweep(succession, "n3", null), new InheritanceSweep(succession, "n3", null));
        var left = 0;
        while (!whole.IsOver)
        {
            var pages = Pages(whole.After, 7, "n1", "n3", "n4");
            var less = pages.ToDictionary(
                page => page.Key,
                page => PageCodec.Decode(PageCodec.Encode(succession.PageFor("n3", page.Value)))
            );
            var (expected, step) = (whole.Take(pages)!, filtered.Take(less)!);
            Assert.Equal(expected.Registers, step.Registers);
            Assert.Equal(expected.Floors, step.Floors);
            Assert.Equal(whole.After, filtered.After);
            left += pages["n4"].Registers.Count - less["n4"].Registers.Count;
        }
        Assert.InRange(left, 50, 99);
    }

    /// <summary>n4 has voted in the fast round of the epoch before, and the others since: all three of them, but never at a time.</summary>
    [Fact]
    public void The_vote_of_a_removed_node_makes_no_quorum_with_later_ones()
    {
        var (before, present) = (new ClusterLayout(["n1", "n2", "n3", "n4"], 3, epoch: 1), new ClusterLayout(Three.Nodes, 3, epoch: 2));
        var succession = new Succession(before, present, []);
        var (key, proposal) = (Enumerable.Range(0, 100).Select(Key).First(key => succession.Inherits("n3", key)), Proposal());
        foreach (var node in new[] { "n1", "n2", "n4" })
            Accept(node, key, proposal);
        var step = new InheritanceSweep(succession, "n3", null).Take(Pages(null, 10, "n1", "n2", "n3", "n4"))!;
        Assert.Equal(
            [new(key, new AcceptorState(Ballot.Fast, new AcceptedPair(Ballot.Fast, proposal, Inherited: true), null))],
            step.Registers
        );
    }

    /// <summary>Three nodes have kept the register and five shall. Two of them may have voted since, so that they and the third one, which
    /// has voted before, are a quorum in neither epoch.</summary>
    [Fact]
    public void Votes_are_evidence_for_new_acceptors_if_more_of_them_are_a_quorum_now()
    {
        var before = new ClusterLayout(Five.Nodes, 3);
        var succession = new Succession(before, Five, []);
        var key = Enumerable.Range(0, 100).Select(Key).First(key => before.AcceptorsOf(key).Order().SequenceEqual([0, 1, 2]));
        var proposal = Proposal();
        foreach (var node in new[] { "n1", "n2", "n3" })
            Accept(node, key, proposal);
        Assert.True(succession.Inherits("n4", key) && !succession.Inherits("n3", key));
        var step = new InheritanceSweep(succession, "n4", null).Take(Pages(null, 10, "n1", "n2", "n3", "n4"))!;
        Assert.Equal(
            [new(key, new AcceptorState(Ballot.Fast, new AcceptedPair(Ballot.Fast, proposal, Inherited: true), null))],
            step.Registers
        );
    }

    /// <summary>Two of five acceptors are about to leave: the others inherit, and go on voting.</summary>
    [Fact]
    public void Before_acceptors_leave_all_inherit_and_no_vote_that_comes_meanwhile_is_lost()
    {
        var succession = new Succession(Five, new ClusterLayout(Five.Nodes, 5, epoch: 2, remaining: 3), []);
        Assert.Null(succession.AwaitedBy("n1", null));
        var (own, others, ballot) = (Proposal("own"), Proposal("of others"), new Ballot(1, new ProposerId("n2", 1, 1)));
        Accept("n1", Key(1), own);
        Accept("n2", Key(2), others);
        var heir = new AcceptorEngine(_others["n1"], new StoreMark(1, 0), epoch: 2);
        var sweep = new InheritanceSweep(succession, "n1", null);
        Assert.Null(sweep.Take(Pages(null, 10, "n1", "n2", "n3")));
        var step = sweep.Take(Pages(null, 10, "n1", "n2", "n3", "n4"))!;
        heir.Process([new RegisterMessage(Key(2), new Accept(ballot, others))], default);

        heir.Inheritance.Take(step);

        Assert.Equal(new AcceptedPair(Ballot.Fast, own, Inherited: true), _others["n1"].Read(Key(1)).Accepted);
        Assert.Equal(new AcceptedPair(ballot, others), _others["n1"].Read(Key(2)).Accepted);
    }

    /// <summary>A decision is true in every epoch, and the node may need it before it has inherited anything.</summary>
    [Fact]
    public void A_decision_is_learned_before_its_register_is_inherited_and_is_kept()
    {
        var heir = new AcceptorEngine(_new, new StoreMark(1, 0), epoch: 1, awaited: _ => true);
        var decided = Proposal();
        heir.Process([new RegisterMessage(Key(), new Learn(decided))], default);
        Assert.Equal([new Chosen(decided)], Read(heir, Key()));
        // A backup would lack what the removed node kept.
        Assert.Throws<StoreException>(heir.Freeze);
        heir.Inheritance.Take(new InheritanceStep([new(Key(), AcceptorState.Initial)], [], InheritanceRecord.Begin(1, 0)));
        Assert.Equal(decided, _new.Read(Key()).Chosen);
    }

    /// <summary>Its write failed, and is on disk all the same. The sweep is over by then, so nothing else would end the wait.</summary>
    [Fact]
    public void A_store_that_has_inherited_everything_answers_although_its_last_write_failed()
    {
        var heir = new AcceptorEngine(_new, new StoreMark(1, 0), epoch: 1, awaited: _ => true);
        var last = new InheritanceStep([], [], InheritanceRecord.Begin(1, 0) with { IsWhole = true });
        _new.Fails = true;
        Assert.Throws<StoreException>(() => heir.Inheritance.Take(last));
        _new.Fails = false;
        Assert.Equal([new NotReady()], Read(heir, Key()));

        _new.Fails = true;
        Assert.Throws<StoreException>(() => heir.Inheritance.Take(last));
        _new.Fails = false;
        _new.Note(NodeKeys.OwnInheritance, AcceptorState.Initial with { Chosen = last.Record.ToProposal() });
        Assert.Equal([new Report(Ballot.Fast, null)], Read(heir, Key()));
    }

    private static IReadOnlyList<AcceptorReply> Read(AcceptorEngine acceptors, params RegisterKey[] keys) =>
        acceptors.Process([.. keys.Select(key => new RegisterMessage(key, new Read()))], default).Replies;

    private void Run(InheritanceSweep sweep, int pageSize, params string[] sources) => Run(sweep, pageSize, sources, _ => { });

    private void Run(InheritanceSweep sweep, int pageSize, string one, string other, Action<InheritanceSweep> before) =>
        Run(sweep, pageSize, [one, other], before);

    private void Run(InheritanceSweep sweep, int pageSize, string[] sources, Action<InheritanceSweep> before)
    {
        while (!sweep.IsOver)
        {
            before(sweep);
            _acceptors.Inheritance.Take(sweep.Take(Pages(sweep.After, pageSize, sources))!);
        }
    }

    private Dictionary<string, StorePage> Pages(RegisterKey? after, int size, params string[] sources) =>
        sources.ToDictionary(source => source, source => _others[source].ReadPage(after, size));

    private void Accept(string node, RegisterKey key, Proposal proposal) =>
        _others[node].Write([new(key, AcceptorState.Initial with { Accepted = new AcceptedPair(Ballot.Fast, proposal) })], durable: true);
}
