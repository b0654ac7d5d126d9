using Actors.Operations;
using Actors.Server.Scheduling;
using Cronos;

namespace Actors.Scheduling.Tests;

/// <summary>The times of a calendar where the clocks of its zone change, against a wall clock that is read every quarter of an
/// hour.</summary>
public sealed class TimeZoneTests
{
    private static readonly TimeSpan Step = TimeSpan.FromMinutes(15),
        Day = TimeSpan.FromDays(1),
        Tick = TimeSpan.FromTicks(1);

    private static readonly (string Text, bool IsInterval, Predicate<DateTime> Matches)[] Expressions =
    [
        ("0 * * * *", true, wall => wall.Minute == 0),
        ("@hourly", true, wall => wall.Minute == 0),
        ("15 0-2 * * *", true, wall => wall is { Minute: 15, Hour: <= 2 }),
        ("@daily", false, wall => wall is { Minute: 0, Hour: 0 }),
        ("0 0,30,45 0,1,2,3,23 * * *", false, wall => wall is { Minute: not 15, Hour: <= 3 or 23 }),
    ];

    [Fact]
    public void Every_zone_of_the_machine_goes_through_two_years()
    {
        var changes = TimeZoneInfo.GetSystemTimeZones().SelectMany(zone => ChangesOf(zone, 2027, years: 2).Select(at => (zone, at)));
        // Zones that change at the same moment between the same offsets have the same times.
        var different = changes.DistinctBy(each => (each.at, OffsetAt(each.zone, each.at - Step), OffsetAt(each.zone, each.at))).ToList();
        Assert.True(different.Count > 50);
        foreach (var (zone, at) in different)
            Walk(zone, at, TimeSpan.FromHours(4));
    }

    [Theory]
    [InlineData("Europe/Dublin", 2027)] // Its winter time is the daylight saving, by minus an hour.
    [InlineData("Africa/Casablanca", 2027)]
    [InlineData("Australia/Lord_Howe", 2027)] // Half an hour.
    [InlineData("Antarctica/Troll", 2027)] // Two hours.
    [InlineData("Pacific/Apia", 2011)] // It skipped 30 December.
    [InlineData("America/Caracas", 2007)] // Its standard time went back.
    [InlineData("Asia/Pyongyang", 2018)]
    public void An_unusual_change_neither_repeats_a_time_nor_loses_one(string name, int year)
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Needs the history of IANA's time zones, which Windows lacks.");
        var zone = TimeZones.Find(name);
        var changes = ChangesOf(zone, year, years: 1).ToList();
        Assert.NotEmpty(changes);
        foreach (var at in changes)
            Walk(zone, at, Day);
    }

    /// <summary>A node of 0.4 asks Cronos, and an occurrence opens only if a majority names the same time.</summary>
    [Theory]
    [InlineData("Europe/Berlin")]
    [InlineData("America/New_York")]
    [InlineData("America/Santiago")]
    public void In_a_usual_zone_the_times_are_those_of_Cronos(string name)
    {
        var zone = TimeZones.Find(name);
        string[] expressions =
        [
            "30 2 * * *",
            "0 1,2 * * 0-6",
            "0 0/2 * * *",
            "? 1 * * *",
            "@HOURLY",
            "@every_minute",
            "@weekly",
            "@yearly",
        ];
        foreach (var expression in expressions)
        {
            var (calendar, cronos) = (new CronCalendar(expression, name), CronExpression.Parse(expression));
            foreach (var after in ChangesOf(zone, 2027, years: 1).SelectMany(at => Around(at, Day)))
                Assert.Equal(cronos.GetNextOccurrence(Times.ToUtc(after), zone) - DateTime.UnixEpoch, calendar.Next(after));
        }
    }

    /// <summary>The tests run with <c>InvariantGlobalization</c>, so each system lacks one of the two names.</summary>
    [Theory]
    [InlineData("Europe/Berlin")]
    [InlineData("W. Europe Standard Time")]
    public void A_zone_has_the_same_names_on_every_system(string name)
    {
        Assert.Null(CronCalendar.ProblemOf("0 2 * * *", name));
        var calendar = new CronCalendar("0 2 * * *", name);
        Assert.Equal(At("2027-01-02T01:00Z"), calendar.Next(At("2027-01-01T12:00Z")));
        Assert.Equal(At("2027-07-02T00:00Z"), calendar.Next(At("2027-07-01T12:00Z")));
    }

    [Fact]
    public void A_search_ends_however_far_or_many_the_times_are()
    {
        var january = new CronCalendar("* * * * 1 *", "Europe/Dublin");
        Assert.Equal(At("2027-01-31T23:59:59Z"), january.Latest(At("2027-12-31T00:00Z")));
        Assert.Equal(At("2044-02-29T00:00Z"), new CronCalendar("0 0 29 2 MON", "Europe/Dublin").Next(At("2027-01-01T00:00Z")));
        Assert.Null(new CronCalendar("0 0 29 2 MON", "Europe/Dublin").Latest(At("1971-01-01T00:00Z")));
        Assert.Null(january.Next(At("9999-12-31T23:59:59Z")));
        Assert.Equal(At("9999-01-31T23:59:59Z"), january.Latest(At("9999-12-31T23:59:59Z")));
    }

    private static void Walk(TimeZoneInfo zone, TimeSpan change, TimeSpan reach)
    {
        foreach (var (expression, isInterval, matches) in Expressions)
        {
            var (calendar, times) = (new CronCalendar(expression, zone.Id), new List<TimeSpan>());
            var highest = WallAt(zone, change - (3 * Day));
            foreach (var at in Around(change, (3 * Day) - Step))
            {
                var wall = WallAt(zone, at);
                var isDue = isInterval && matches(wall);
                for (; highest < wall; highest += Step)
                    isDue |= matches(highest + Step);
                if (isDue)
                    times.Add(at);
            }
            foreach (var at in Around(change, reach).SelectMany(at => new[] { at - Tick, at }))
            {
                var next = times.FindIndex(time => time > at);
                if (calendar.Next(at) != times[next])
                    Assert.Fail($"{calendar.Id}: {calendar.Next(at) - change} follows {at - change} from {Times.ToUtc(change):u}.");
                if (times[next - 1] == at || times[next] == at + Tick)
                    Assert.Equal(times[next - 1], calendar.Latest(at));
            }
        }
    }

    private static IEnumerable<TimeSpan> ChangesOf(TimeZoneInfo zone, int year, int years) =>
        from number in Enumerable.Range(0, 366 * years)
        let day = new DateTime(year, 1, 1).AddDays(number) - DateTime.UnixEpoch
        where OffsetAt(zone, day) != OffsetAt(zone, day + Day)
        select Around(day + (Day / 2), Day / 2).First(at => OffsetAt(zone, at) != OffsetAt(zone, day));

    private static IEnumerable<TimeSpan> Around(TimeSpan middle, TimeSpan reach) =>
        Enumerable.Range(0, (int)(2 * reach / Step) + 1).Select(step => middle - reach + (step * Step));

    private static TimeSpan OffsetAt(TimeZoneInfo zone, TimeSpan at) => zone.GetUtcOffset(Times.ToOffset(at));

    private static DateTime WallAt(TimeZoneInfo zone, TimeSpan at) => Times.ToUtc(at + OffsetAt(zone, at));

    private static TimeSpan At(string time) => DateTimeOffset.Parse(time) - DateTimeOffset.UnixEpoch;
}
