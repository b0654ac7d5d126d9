using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Backups;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Listing;
using Actors.Protocol.Register;
using static Actors.Protocol.Node.Tests.Given;

namespace Actors.Protocol.Node.Tests;

/// <summary>Heirs, lists and recoveries read stores that are not all in one generation. At first, both stores hold slot 7 of two logs, and
/// the floor below it.</summary>
public sealed class StoreGenerationTests
{
    private const string Purged = "grains/d/s/a",
        Spared = "grains/d/s/b";

    private static readonly ClusterLayout Three = new(["n1", "n2", "n3"], 3, epoch: 1);
    private static readonly Proposal List = new(ProposalId.New(), PurgeList.Encode([Purged])!);

    private readonly MemoryStore _n1 = new(),
        _n2 = new(),
        _new = new();
    private readonly AcceptorEngine _heir;

    public StoreGenerationTests()
    {
        _heir = new AcceptorEngine(_new, new StoreMark(1, 0), epoch: 1);
        foreach (var log in (string[])[Purged, Spared])
        {
            var tombstone = Proposal();
            foreach (var store in (MemoryStore[])[_n1, _n2])
            {
                store.Note(new SlotKey(log, 7).Key, AcceptorState.Initial with { Chosen = tombstone });
                store.Trim(new SlotKey(log, 7));
            }
        }
    }

    private static string[] OfSpared => [new SlotKey(Spared, 7).FloorKey.Value, new SlotKey(Spared, 7).Key.Value];

    [Fact]
    public void An_heir_has_nothing_of_a_purged_life_whenever_a_source_applies_the_list()
    {
        for (var before = 0; before < 6; before++)
        {
            var (ahead, heir) = (_n1.Copy(), new MemoryStore());
            var (sweep, acceptors) = (NewSweep(), new AcceptorEngine(heir, new StoreMark(1, 0), epoch: 1));
            for (var step = 0; !sweep.IsOver; step++)
            {
                if (step == before)
                    Apply(ahead, List);
                acceptors.Inheritance.Take(sweep.Take(Pages(sweep, ahead, _n2))!);
            }
            Assert.Equal(1, acceptors.Purges.Generation);
            Assert.Equal(OfSpared, StatesIn(heir.ReadPage(null, 100)));
        }
    }

    [Fact]
    public void An_heir_that_has_applied_a_list_takes_nothing_of_its_logs_from_sources_that_lag()
    {
        _heir.Purges.Apply(1, List);
        Inherit();
        Assert.Equal(OfSpared, StatesIn(_new.ReadPage(null, 100)));
    }

    [Fact]
    public void An_empty_store_begins_in_the_generation_of_its_sources_and_refuses_earlier_ones()
    {
        foreach (var store in (MemoryStore[])[_n1, _n2])
            Apply(store, List, PurgeList.Empty, PurgeList.Empty);
        Inherit();
        var late = new RegisterMessage(new SlotKey(Purged, 8).Key, new Accept(Ballot.Fast, Proposal()));
        Assert.Equal([new OtherGeneration(3)], _heir.Process([late], default).Replies);
    }

    [Fact]
    public void A_store_that_has_missed_a_list_since_it_began_to_inherit_does_not_go_on()
    {
        var sweep = NewSweep();
        while (_new.Read(new SlotKey(Purged, 7).Key).Chosen is null)
            _heir.Inheritance.Take(sweep.Take(Pages(sweep, _n1, _n2))!);
        foreach (var store in (MemoryStore[])[_n1, _n2])
            Apply(store, List, PurgeList.Empty);
        var refusal = Assert.Throws<StoreException>(() => _heir.Inheritance.Take(sweep.Take(Pages(sweep, _n1, _n2))!));
        Assert.Contains("empty its data directory", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_store_that_lags_by_two_is_no_source_and_gives_a_recovery_no_states()
    {
        Apply(_n1, List, PurgeList.Empty);
        _n2.Note(Key(), AcceptorState.Initial with { Chosen = Proposal() });
        var sweep = NewSweep();
        Assert.Null(sweep.Take(Pages(sweep, _n1, _n2)));
        var rest = BackupPages.MergeRest([.. Pages(sweep, _n1, _n2, size: 100).Values]);
        Assert.Equal([.. OfSpared, Key().Value], rest.Registers.Select(row => row.Key.Value));
    }

    [Fact]
    public void A_list_needs_enough_pages_of_one_generation_and_has_no_others()
    {
        Apply(_n1, List);
        _n1.Note(new SlotKey(Purged, 0).Key, AcceptorState.Initial with { Chosen = Proposal() });
        var request = new RangeRequest(RangeKind.Heads, "log/grains/", null, 100);
        var answers = new Dictionary<string, NodeRange> { ["n1"] = RangeOf(_n1), ["n2"] = RangeOf(_n2) };
        Assert.False(RangeMerge.IsEnough(Three, answers));
        Assert.Equal(PurgeList.KeyOf(1), RangeMerge.MissingPurge(answers.Values));

        answers["n3"] = RangeOf(_n1);
        Assert.True(RangeMerge.IsEnough(Three, answers));
        var list = RangeMerge.Merge(Three, request.Kind, answers);
        Assert.Equal([new SlotKey(Purged, 0).Key, new SlotKey(Spared, 7).Key], list.Registers.Select(row => row.Key));
        Assert.Equal(1, list.Generation);
        Assert.Contains(new SlotKey(Purged, 7).Key, RangeMerge.MergeAllLives(Three, request.Kind, answers).Registers.ToDictionary().Keys);

        NodeRange RangeOf(MemoryStore store) => new(new StoreRange(store, request).Read(), Inherits: false);
    }

    [Fact]
    public void A_page_that_a_purge_has_overtaken_is_read_again()
    {
        var page = StoreGeneration.Read(_n1, () =>
        {
            var read = _n1.ReadPage(null, 100);
            new StorePurges(new AcceptorMemory(_n1)).Apply(1, List);
            return read;
        });
        Assert.Equal(1, page.Generation);
        Assert.Equal(OfSpared, StatesIn(page));
    }

    [Fact]
    public void Only_a_page_of_a_later_generation_has_a_form_that_earlier_releases_do_not_read()
    {
        Assert.Equal(1, PageCodec.Encode(StoreGeneration.ReadPage(_n1, null, 100))[0]);
        Apply(_n1, List);
        var page = PageCodec.Decode(PageCodec.Encode(StoreGeneration.ReadPage(_n1, null, 100)));
        Assert.Equal((1, List), (page.Generation, page.LastPurge));
    }

    [Fact]
    public void Of_the_pages_of_the_latest_generation_one_that_has_its_list_counts()
    {
        Apply(_n1, List);
        var page = StoreGeneration.ReadPage(_n1, null, 100);
        Assert.Equal(List, StoreGeneration.LatestOf([page with { LastPurge = null }, page]).List);
    }

    [Fact]
    public void A_store_that_has_applied_a_list_keeps_the_new_life_of_its_logs()
    {
        var (generation, slot) = (new StoreGeneration(1, List), new SlotKey(Purged, 0).Key);
        Assert.Equal((false, true), (generation.Keeps(0, slot), generation.Keeps(1, slot)));
    }

    [Fact]
    public void A_store_that_is_read_back_in_its_generation_still_admits_the_writers_of_spared_logs()
    {
        _heir.Purges.Apply(1, List);
        _heir.Purges.OnReopened();
        var write = new Accept(Ballot.Fast, Proposal());
        Assert.True(_heir.Purges.Admits(new(new SlotKey(Spared, 8).Key, write)));
        Assert.False(_heir.Purges.Admits(new(new SlotKey(Purged, 8).Key, write)));
    }

    private static InheritanceSweep NewSweep() => new(Replacing("n3", Three), "n3", null);

    private static Dictionary<string, StorePage> Pages(InheritanceSweep sweep, MemoryStore n1, MemoryStore n2, int size = 1) =>
        new() { ["n1"] = StoreGeneration.ReadPage(n1, sweep.After, size), ["n2"] = StoreGeneration.ReadPage(n2, sweep.After, size) };

    private static void Apply(MemoryStore store, params Proposal[] lists)
    {
        var purges = new StorePurges(new AcceptorMemory(store));
        foreach (var list in lists)
            purges.Apply(purges.Generation + 1, list);
    }

    private static IEnumerable<string> StatesIn(StorePage page) =>
        page.Registers.Where(row => PurgeList.LogOf(row.Key) is not null).Select(row => row.Key.Value);

    private void Inherit()
    {
        for (var sweep = NewSweep(); !sweep.IsOver; )
            _heir.Inheritance.Take(sweep.Take(Pages(sweep, _n1, _n2))!);
    }
}
