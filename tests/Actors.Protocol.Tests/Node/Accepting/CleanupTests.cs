using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using static Actors.Protocol.Node.Tests.Given;

namespace Actors.Protocol.Node.Tests;

/// <summary>n4 was added to three nodes, and n1 deletes what it no longer accepts.</summary>
public sealed class CleanupTests
{
    private static readonly ClusterMembers Three = new(
        ThreeNodes.Nodes.ToDictionary(node => node, node => $"{node}:7100"),
        new Dictionary<string, int> { [StoreIds.Clustering] = 3, [StoreIds.Registers] = 3 }
    );

    private static readonly ClusterConfiguration Added = ClusterConfiguration.Serving.Adding(Three, "n4", "n4:7100"),
        AddedAgain = Added.Adding(Added.Members!, "n5", "n5:7100"),
        Removed = Added.Removing(Added.Members!, "n4");

    private static readonly RegisterKey[] Keys = [.. Enumerable.Range(0, 40).Select(Key).Order()];

    private readonly MemoryStore _store = new();
    private readonly AcceptorEngine _acceptors;

    public CleanupTests()
    {
        _acceptors = new AcceptorEngine(_store, new StoreMark(1, 0));
        _acceptors.Process([.. Keys.Select(key => new RegisterMessage(key, new Accept(Ballot.Fast, Proposal())))], default);
        _acceptors.Move("n1", LayoutOf(Added));
    }

    private IEnumerable<RegisterKey> Rows => _store.ReadPage(null, int.MaxValue).Registers.Select(row => row.Key);

    [Theory, InlineData(1), InlineData(7), InlineData(1000)]
    public void It_deletes_exactly_what_the_node_no_longer_accepts_once(int rowsOfPage)
    {
        var sequence = _store.Sequence;
        Run(Added, rowsOfPage);
        Assert.Equal(Keys.Where(key => Accepts(Added, key)), Rows.Intersect(Keys));
        var deleted = Keys.Count(key => !Accepts(Added, key));
        Assert.InRange(deleted, 1, Keys.Length - 1);
        Assert.Equal(new CleanupRecord(Added.Epoch, null, IsWhole: true, deleted, AwaitsCompaction: true), CleanupRecord.Of(_store.Read));
        Assert.Null(PassOf(Added)!.Next(_store, rowsOfPage));
        Assert.Equal(sequence, _store.Sequence);
    }

    [Fact]
    public void Floors_identity_and_lists_of_purges_stay_on_every_node()
    {
        Func<int, RegisterKey>[] kinds =
        [
            number => new SlotKey($"log-{number}", 0).FloorKey,
            number => NodeKeys.Start("n2", number),
            number => NodeKeys.Configuration(number),
            number => new SlotKey(KeySpace.MembershipLog("c"), number).Key,
            number => PurgeList.KeyOf(number),
            number => new RegisterKey($"{KeySpace.Node}/own-{number}"),
        ];
        RegisterKey[] kept = [.. kinds.Select(Stale)];
        foreach (var key in kept)
            _store.Note(key, AcceptorState.Initial with { Chosen = Proposal() });
        Run(Added);
        Assert.Empty(kept.Except(Rows));
    }

    [Fact]
    public void It_waits_for_every_heir()
    {
        Assert.Equal([NodeKeys.Stores("n4@2")], PassOf(Added)!.Proofs);
        var removed = AddedAgain.Removing(AddedAgain.Members!, "n2");
        Assert.Equal(LayoutOf(removed).Nodes.Select(node => NodeKeys.Inherited(removed.Epoch, node)), PassOf(removed)!.Proofs);
        // It was decided only after the change before was settled, perhaps by an earlier release.
        Assert.Empty(PassOf(Added.In(FormatRange.Present.Max))!.Proofs);
    }

    [Fact]
    public void Five_acceptors_keep_their_registers_until_they_are_three()
    {
        var six = AddedAgain.Adding(AddedAgain.Members!, "n6", "n6:7100");
        var five = six.With(six.Members!, 5);
        var narrowing = five.With(five.Members!, 3);
        var three = narrowing.With(narrowing.Members!, 3);
        foreach (var configuration in new[] { narrowing, three })
        {
            _acceptors.Move("n1", LayoutOf(configuration));
            Run(configuration);
            Assert.Equal(Keys.Where(key => Accepts(configuration == three ? three : five, key)), Rows.Intersect(Keys));
        }
    }

    [Fact]
    public void There_is_none_without_stale_copies_on_a_removed_node_or_during_a_move_to_zones()
    {
        Assert.Null(CleanupPass.Of(ClusterConfiguration.Serving, StoreIds.Registers, LayoutOf(Added), "n1"));
        Assert.Null(PassOf(Removed));
        Assert.Null(PassOf(AddedAgain.Removing(AddedAgain.Members!, "n1")));
        var zones = new Dictionary<string, string>
        {
            ["n1"] = "a",
            ["n2"] = "b",
            ["n3"] = "c",
            ["n4"] = "a",
        };
        var moving = Added.Planning(Added.Members!, zones);
        for (; moving.Members!.PlannedZones is not null; moving = moving.NextZone())
            Assert.Null(PassOf(moving));
        Assert.NotNull(PassOf(moving));
    }

    /// <summary>n4 is removed again, so n1 inherits these very registers.</summary>
    [Fact]
    public void A_step_deletes_nothing_in_a_later_epoch()
    {
        var late = PassOf(Added)!.Next(_store, 1000)!;
        _acceptors.Move("n1", LayoutOf(Removed));
        Assert.Throws<OtherConfigurationException>(() => _acceptors.Cleanup.Take(late));
        Assert.Empty(Keys.Except(Rows));
    }

    [Fact]
    public void The_next_epoch_begins_at_the_first_key_and_still_owes_the_compaction()
    {
        _acceptors.Cleanup.Take(PassOf(Added)!.Next(_store, Keys.Length - 5)!);
        _acceptors.Move("n1", LayoutOf(AddedAgain));
        Assert.Equal(
            new CleanupRecord(AddedAgain.Epoch, null, IsWhole: false, 0, AwaitsCompaction: true),
            PassOf(AddedAgain)!.ProgressOf(CleanupRecord.Of(_store.Read))
        );
        Run(AddedAgain);
        Assert.Equal(Keys.Where(key => Accepts(AddedAgain, key)), Rows.Intersect(Keys));
    }

    [Fact]
    public void A_store_that_has_lost_a_step_takes_it_again()
    {
        var (pass, earlier) = (PassOf(Added)!, _store.Copy());
        _acceptors.Cleanup.Take(pass.Next(_store, 20)!);
        var reopened = new AcceptorEngine(earlier, new StoreMark(2, earlier.Sequence), Added.Epoch);
        for (var step = pass.Next(_store, 20); step is not null; step = pass.Next(earlier, 20))
            reopened.Cleanup.Take(step);
        Assert.All(Keys, key => Assert.Equal(Accepts(Added, key), earlier.Read(key) != AcceptorState.Initial));
    }

    /// <summary>The decision of an owner's slot is only in memory until a trim stores it.</summary>
    [Fact]
    public void A_trim_does_not_bring_a_deleted_decision_back()
    {
        var (slot, value) = (Stale(number => new SlotKey($"{GrainLogKinds.States}Default/state/cart{number}", 1).Key), Proposal());
        _acceptors.Process([new(slot, new Accept(Ballot.Owner, value)), new(slot, new Learn(value))], default);
        Run(Added);
        _acceptors.Process([new(slot, new Trim())], default);
        Assert.Equal(AcceptorState.Initial, _store.Read(slot));
    }

    [Fact]
    public void A_hint_that_queues_does_not_follow_a_former_acceptor_into_the_next_epoch()
    {
        var (proposer, next) = (NewEngine(), LayoutOf(Added));
        proposer.Propose(new TestCaller(), Stale(Key), Proposal(), Ms(1000), Ms(0));
        foreach (var batch in proposer.TakeEffects()!.Batches)
            proposer.OnReplies(batch, [.. batch.Messages.Select(message => Agree(message.Message))], default, Ms(1));
        proposer.TakeEffects();
        proposer.Move(next, new StoreMarks(next), Ms(2));
        proposer.OnTimer(Ms(100));
        Assert.Equal(["n2", "n3"], proposer.TakeEffects()!.Batches.Select(batch => batch.Node));
    }

    private static ClusterLayout LayoutOf(ClusterConfiguration configuration) => configuration.LayoutOf(StoreIds.Registers, ThreeNodes);

    private static CleanupPass? PassOf(ClusterConfiguration configuration) =>
        CleanupPass.Of(configuration, StoreIds.Registers, ThreeNodes, "n1");

    private static bool Accepts(ClusterConfiguration configuration, RegisterKey key) =>
        LayoutOf(configuration).AcceptorsOf(key).Contains(0);

    private static RegisterKey Stale(Func<int, RegisterKey> keyOf) =>
        Enumerable.Range(1, 100).Select(keyOf).First(key => !Accepts(Added, key));

    private void Run(ClusterConfiguration configuration, int rowsOfPage = 10)
    {
        while (PassOf(configuration)!.Next(_store, rowsOfPage) is { } step)
            _acceptors.Cleanup.Take(step);
    }
}
