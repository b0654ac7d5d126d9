using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace Actors.Scheduling.Tests;

/// <summary>The times of expressions, and what is refused.</summary>
public sealed class CronCalendarTests
{
    [Theory]
    [InlineData("30 2 * * *", "2027-03-28T01:00Z,2027-03-29T00:30Z")]
    [InlineData("30 2 * * *", "2027-10-31T00:30Z,2027-11-01T01:30Z")]
    [InlineData("*/30 2 * * *", "2027-10-31T00:00Z,2027-10-31T00:30Z,2027-10-31T01:00Z,2027-10-31T01:30Z,2027-11-01T01:00Z")]
    public void Half_past_two_in_a_night_without_it_and_in_one_with_two(string expression, string times)
    {
        var calendar = new CronCalendar(expression, "Europe/Berlin");
        var expected = times.Split(',').Select(time => DateTimeOffset.Parse(time) - DateTimeOffset.UnixEpoch).ToList();
        var found = new List<TimeSpan>();
        for (var after = expected[0] - TimeSpan.FromHours(3); found.Count < expected.Count; after = found[^1])
            found.Add(calendar.Next(after)!.Value);
        Assert.Equal(expected, found);
    }

    /// <summary>The latest time is one that comes: otherwise a node would report an occurrence that no other one knows.</summary>
    [Theory]
    [InlineData("30 2 * * *")]
    [InlineData("*/20 * * * *")]
    [InlineData("0 9-17 * * MON-FRI")]
    [InlineData("15 1-3 * * SUN")]
    [InlineData("0 0 L * *")]
    public void The_latest_time_is_the_last_of_those_that_came(string expression)
    {
        var calendar = new CronCalendar(expression, "Europe/Berlin");
        var now = new DateTimeOffset(2027, 1, 1, 0, 0, 0, TimeSpan.Zero) - DateTimeOffset.UnixEpoch;
        var (latest, end) = (calendar.Next(now)!.Value, now + TimeSpan.FromDays(365));
        while (latest < end)
        {
            var next = calendar.Next(latest)!.Value;
            Assert.Equal(latest, calendar.Latest(latest));
            Assert.Equal(latest, calendar.Latest(next - TimeSpan.FromTicks(1)));
            latest = next;
        }
    }

    [Theory]
    [InlineData("0 25 * * MON-FRI", "UTC", "The hour of the cron expression is not valid", "\n      ^^")]
    [InlineData("0 2 * * MONDAY", "UTC", "The day of the week of the", "\n            ^^^^^^")]
    [InlineData("61 0 2 * * *", "UTC", "The second of the", "\n    ^^")]
    [InlineData("0 2 * *", "UTC", "has 4 fields", "5 (minute, hour,")]
    [InlineData("", "UTC", "has 0 fields", "")]
    [InlineData("0 0 30 2 *", "UTC", "never due", "")]
    [InlineData("H 2 * * *", "UTC", "The minute of the", "\n    ^")]
    [InlineData("0 2 * * *", "Europe/Berln", "no time zone 'Europe/Berln'", "Europe/Berlin")]
    public async Task The_start_fails_and_the_message_points_to_the_mistake(string expression, string zone, string what, string where)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Services.AddSchedule<Nothing>("invoicing", expression, o => o.TimeZone = zone);
        using var host = builder.Build();
        var refusal = await Assert.ThrowsAsync<OptionsValidationException>(() => host.StartAsync(TestContext.Current.CancellationToken));
        Assert.StartsWith("Schedule 'invoicing': ", refusal.Message, StringComparison.Ordinal);
        Assert.Contains(what, refusal.Message, StringComparison.Ordinal);
        Assert.Contains(where, refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(31)]
    public void A_time_that_no_timer_takes_is_refused(int days)
    {
        var time = TimeSpan.FromDays(days);
        Assert.StartsWith("TimeLimit must be above zero", new ScheduleOptions { Expression = "@daily", TimeLimit = time }.Problem());
        Assert.StartsWith("OverdueAfter must be above zero", new ScheduleOptions { Expression = "@daily", OverdueAfter = time }.Problem());
    }

    /// <summary>What the page says of the dialect. 1 January 2027 is a Friday.</summary>
    [Theory]
    [InlineData("0 0 13 * FRI", "2027-08-13")]
    [InlineData("0 0 0 ? * 2", "2027-01-05")]
    [InlineData("0 0 0 ? * 7", "2027-01-03")]
    public void Both_kinds_of_days_must_match_and_Monday_is_1(string expression, string first) =>
        Assert.Equal(
            DateTime.Parse(first) - DateTime.UnixEpoch,
            new CronCalendar(expression, "UTC").Next(new DateTime(2027, 1, 1) - DateTime.UnixEpoch)
        );

    [Fact]
    public void Two_schedules_cannot_have_one_name()
    {
        var services = new ServiceCollection().AddSchedule<Nothing>("a", "@daily").AddSchedule<Nothing>("b", "@hourly");
        Assert.Contains("'a' already", Assert.Throws<ArgumentException>(() => services.AddSchedule<Nothing>("a", "@daily")).Message);
        Assert.Throws<ArgumentException>(() => services.AddSchedule<Nothing>("", "@daily"));
    }

    private sealed class Nothing : IScheduledJob
    {
        public Task ExecuteAsync(ScheduledAttempt attempt, CancellationToken lost) => Task.CompletedTask;
    }
}
