using Actors.Log.KeyValues;
using Actors.Torture.Maps;

namespace Actors.Torture.Tests;

/// <summary>Histories that were made by hand: a good one, and one for each thing that can be wrong.</summary>
public sealed class MapJudgeTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private static readonly MapCell A1 = new("a/1", 1, "x", KeyValueChangeKind.Set),
        B2 = new("b", 2, "y", KeyValueChangeKind.Set),
        A3 = new("a/1", 3, null, KeyValueChangeKind.Expired);

    /// <summary>Two changes in one transaction; the first of them expires.</summary>
    private static readonly MapEvent[] Good =
    [
        new(MapEventKind.Write, "w", 1, 2, 2, Cells: [A1, B2], ExpiresAfter: Second),
        new(MapEventKind.List, "l", 3, 4, 2, "", [new("a/1", 1, "x"), new("b", 2, "y")]),
        new(MapEventKind.Watch, "all", 0, 0, 0),
        Change("all", "", A1, 5),
        Change("all", "", B2, 5),
        Change("all", "", A3, 2_000_000_000),
        new(MapEventKind.Watch, "some", 0, 0, 1, "a/", [new("a/1", 1, "x")]),
        Change("some", "a/", A3, 2_000_000_000),
    ];

    [Fact]
    public void A_good_history_is_said_to_be_good() => Assert.Empty(Judge(Good));

    [Theory]
    [InlineData(4, "next change was 2")]
    [InlineData(3, "next change was 1")]
    public void A_change_that_a_watch_has_skipped(int missing, string expected) =>
        Assert.Contains(Judge([.. Good.Where((_, i) => i != missing), Change("other", "", Good[missing].Cells![0], 6)]), anomaly =>
            anomaly.Contains(expected, StringComparison.Ordinal)
        );

    /// <summary>At the end of a run, the watches of all keys may have ended first.</summary>
    [Fact]
    public void Changes_that_no_watch_of_all_keys_has_reached_are_not_judged() =>
        Assert.Empty(
            Judge([
                .. Good,
                new(MapEventKind.Write, "w", 1, 9, 4, Cells: [new("c", 4, "z", KeyValueChangeKind.Set)]),
                Change("some", "a/", new("a/5", 5, "z", KeyValueChangeKind.Set), 9),
                new(MapEventKind.List, "l", 10, 11, 5, "a/", [new("a/5", 5, "z")]),
            ])
        );

    [Fact]
    public void A_change_that_is_shown_twice() => AssertWrong("after 2", [.. Good[..5], Good[4], .. Good[5..]]);

    [Fact]
    public void Two_changes_with_one_version() => AssertWrong("for one watch", [.. Good, Change("other", "", B2 with { Value = "z" }, 6)]);

    [Fact]
    public void A_list_that_is_no_state_of_the_map() =>
        AssertWrong("no state of the map", [.. Good, new(MapEventKind.List, "l", 7, 8, 2, "", [new("b", 2, "y")])]);

    [Fact]
    public void A_list_in_the_middle_of_a_transaction() =>
        AssertWrong("in the middle", [.. Good, new(MapEventKind.List, "l", 1, 8, 1, "", [new("a/1", 1, "x")])]);

    [Fact]
    public void A_list_that_is_older_than_what_was_known() =>
        AssertWrong("after another call had ended", [.. Good, new(MapEventKind.List, "l", 7, 8, 0, "", [])]);

    [Fact]
    public void A_confirmed_write_that_is_lost() =>
        AssertWrong(
            "no watch has seen it",
            [.. Good, new(MapEventKind.Write, "v", 1, 9, 3, Cells: [new("c", 3, "z", KeyValueChangeKind.Set)])]
        );

    [Fact]
    public void An_item_that_expires_early() => AssertWrong("too early", [.. Good[..5], Change("all", "", A3, 900_000_000)]);

    [Fact]
    public void A_line_that_was_cut_off_is_left_out()
    {
        var line = Good[0].Write();
        Assert.Equal(line, MapEvent.Parse(line)!.Write());
        Assert.Null(MapEvent.Parse(line[..^5]));
        Assert.Null(MapEvent.Parse(""));
    }

    private static MapEvent Change(string by, string prefix, MapCell change, long at) =>
        new(MapEventKind.Change, by, at, at, change.Version, prefix, [change]);

    private static void AssertWrong(string expected, MapEvent[] history) =>
        Assert.Contains(Judge(history), anomaly => anomaly.Contains(expected, StringComparison.Ordinal));

    private static IReadOnlyList<string> Judge(MapEvent[] history)
    {
        var judge = new MapJudge();
        Array.ForEach(history, judge.Add);
        return judge.Check();
    }
}
