using Actors.Protocol.Scheduling;

namespace Actors.Protocol.Tests.Scheduling;

/// <summary>What nodes tell each other of a schedule, and what comes of it. Three nodes, a calendar of days, and times in days.</summary>
public sealed class ScheduleNodeTests
{
    private const string Name = "report";

    private static readonly string[] All = ["n1", "n2", "n3"];

    private ScheduleTable _table = ScheduleTable.Empty;

    private Schedule Schedule => _table.Find(Name)!;

    /// <summary>Each may have learned late that the other has started.</summary>
    [Fact]
    public void Nodes_that_took_each_other_for_down_agree_once_they_know_better()
    {
        Tell(100.5, "n1", "n2");
        Tell(101, "n1");
        Tell(101, "n2");
        Assert.Empty(Schedule.Occurrences);
        Tell(101.1, "n2", "n1");
        Assert.Equal(TimeSpan.FromDays(101), Assert.Single(Schedule.Occurrences).Planned);
        Assert.Null(Ask("n1", 101.1, "n2"));
    }

    [Fact]
    public void What_was_due_during_a_pause_is_left_out_even_if_another_occurrence_was_open()
    {
        Tell(100.5, "n1", "n2");
        Tell(101, "n1", "n2");
        Apply(new(Name, "n1") { Pause = true });
        Tell(102, "n1", "n2");
        Apply(new(Name, "n1") { Pause = false });
        Apply(new(Name, "n1") { Begins = new(TimeSpan.FromDays(101), 1, default, 9) });
        Apply(new(Name, "n1") { Ends = new(TimeSpan.FromDays(101), 1, default, 9, Error: null) });
        Tell(102.5, "n1", "n2");
        Assert.Single(Schedule.Occurrences);
        Tell(103, "n1", "n2");
        Assert.Equal([101, 103], Schedule.Occurrences.Select(occurrence => occurrence.Planned.TotalDays));
    }

    /// <summary>A timer that waits for more than 49 days throws.</summary>
    [Fact]
    public void No_pause_is_longer_than_a_day()
    {
        var failed = new Occurrence(default) { Attempt = 9, Error = "No paper." };
        Assert.Equal(TimeSpan.FromDays(1), failed.DelayOf("n1", TimeSpan.FromDays(1), lease: default));
        Assert.Equal(TimeSpan.FromSeconds(2560), failed.DelayOf("n1", TimeSpan.FromSeconds(10), lease: default));
    }

    [Fact]
    public void A_node_learns_that_too_few_have_its_calendar()
    {
        Assert.Null(Node("n1").CountTooFew(seen: null, All));
        Tell(100.5, "n1");
        Assert.Equal(1, Node("n1").CountTooFew(Schedule, All));
        Tell(100.5, "n2");
        Assert.Null(Node("n1").CountTooFew(Schedule, All));
    }

    [Fact]
    public void Of_thirty_guests_one_reports_at_once_and_twice_as_many_after_each_second()
    {
        var guests = Guests(Missed.RunAll);
        Assert.Equal([1, 2, 4, 8, 16, 30], Enumerable.Range(0, 6).Select(second => Reports(guests, 101, second).Count));
    }

    [Fact]
    public void After_an_outage_one_guest_reports_too() => Assert.Single(Reports(Guests(Missed.RunLatest), 107.5));

    [Fact]
    public void A_guest_whose_time_is_set_back_waits_no_longer()
    {
        var guests = Guests(Missed.RunAll);
        Reports(guests, 400);
        Reports(guests, 101);
        Assert.Equal(2, Reports(guests, 101, second: 1).Count);
    }

    [Fact]
    public void A_guest_that_waits_looks_again_when_its_turn_comes()
    {
        var (guests, due) = (Guests(Missed.RunAll), TimeSpan.FromDays(101));
        Reports(guests, 101);
        Assert.Equal(due + TimeSpan.FromSeconds(1), guests.Values.Min(guest => guest.NextAfter(Schedule, due)));
    }

    [Theory]
    [InlineData(Missed.RunLatest, 24 * 3600 - 0.5)]
    [InlineData(Missed.Skip, 59.5)]
    public void The_wait_for_a_first_guest_that_hangs_leaves_out_no_occurrence_and_happens_once(Missed missed, double second)
    {
        var guests = Guests(missed);
        var first = Assert.Single(Reports(guests, 101, second)).Node;
        var standIn = Reports(guests, 101, second + 1).Single(report => report.Node != first);
        Apply(standIn);
        Assert.Equal(new Occurrence(TimeSpan.FromDays(101)) { Node = standIn.Node }, Assert.Single(Schedule.Occurrences));
        Apply(new(Name, standIn.Node) { Ends = new(TimeSpan.FromDays(101), 0, default, 9, Error: null) });
        Assert.Contains(Reports(guests, 102, second: 1), report => report.Node == standIn.Node);
    }

    [Fact]
    public void Schedules_spread_over_the_guests()
    {
        var firsts = Enumerable
            .Range(0, 30)
            .Select(number => All.Single(silo => ReportOrder.DelayOf(silo, All, $"s{number}", null) == default));
        Assert.Equal(All, firsts.Distinct().Order());
    }

    /// <summary>Guests whose calendar counts since day 100.</summary>
    private Dictionary<string, ScheduleNode> Guests(Missed missed)
    {
        string[] names = [.. Enumerable.Range(1, 30).Select(number => $"g{number}")];
        var guests = names.ToDictionary(name => name, name => new ScheduleNode(Name, name, new Daily(), missed, mayOverlap: false));
        foreach (var guest in guests.Values)
            Apply(guest.Tell(_table.Find(Name), TimeSpan.FromDays(100.5), names, names)!);
        return guests;
    }

    private List<ScheduleCommand> Reports(Dictionary<string, ScheduleNode> guests, double day, double second = 0)
    {
        var (now, names) = (TimeSpan.FromDays(day) + TimeSpan.FromSeconds(second), guests.Keys.ToList());
        return [.. guests.Values.Select(guest => guest.Tell(Schedule, now, names, names, oneSuffices: true)).OfType<ScheduleCommand>()];
    }

    /// <summary>Some nodes tell what their clocks show, and know that these nodes are up.</summary>
    private void Tell(double day, params string[] nodes)
    {
        foreach (var node in nodes)
            if (Ask(node, day, nodes) is { } news)
                Apply(news);
    }

    private ScheduleCommand? Ask(string node, double day, params string[] up) =>
        Node(node).Tell(_table.Find(Name), TimeSpan.FromDays(day), All, up);

    private void Apply(ScheduleCommand command) => _table = _table.Apply(command).Table;

    private static ScheduleNode Node(string name) => new(Name, name, new Daily(), Missed.RunAll, mayOverlap: false);

    private sealed class Daily : ICalendar
    {
        public string Id => "daily";

        public TimeSpan? Next(TimeSpan after) => TimeSpan.FromDays(Math.Floor(after.TotalDays) + 1);

        public TimeSpan? Latest(TimeSpan until) => TimeSpan.FromDays(Math.Floor(until.TotalDays));
    }
}
