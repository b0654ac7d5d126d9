using System.Globalization;
using Actors.Operations;

namespace Actors.Tool.Tests;

/// <summary>It is 14:30 on 31 January 2027, one hour east of Greenwich, in a zone with summer time.</summary>
public sealed class MomentsTests
{
    [Theory]
    [InlineData("14:02", "2027-01-31 13:02")]
    [InlineData(" 9:05:07 ", "2027-01-31 08:05:07")]
    [InlineData("2:02 PM", "2027-01-31 13:02")]
    [InlineData("2pm", "2027-01-31 13:00")]
    [InlineData("13:02Z", "2027-01-31 13:02")]
    [InlineData("14:02 +02", "2027-01-31 12:02")]
    [InlineData("8:02 UTC-5", "2027-01-31 13:02")]
    [InlineData("23:50 +11:00", "2027-01-31 12:50")]
    [InlineData("Yesterday 23:00", "2027-01-30 22:00")]
    [InlineData("2027-01-30", "2027-01-29 23:00")]
    [InlineData("2027/1/30 14:02", "2027-01-30 13:02")]
    [InlineData("2027-01-30\u00a014:02", "2027-01-30 13:02")]
    [InlineData("2027-01-31 13:02:05 UTC", "2027-01-31 13:02:05")]
    [InlineData("2027-01-31T14:02:05.1234567+05:30", "2027-01-31 08:32:05.1234567")]
    [InlineData("2027-01-31T14:02:05,123456700+0100", "2027-01-31 13:02:05.1234567")]
    [InlineData("2026-07-01 14:02", "2026-07-01 12:02")]
    [InlineData("2026-10-25 02:30", "2026-10-25 00:30")]
    [InlineData("10m ago", "2027-01-31 13:20")]
    [InlineData("1h 30min ago", "2027-01-31 12:00")]
    [InlineData("2 Days Ago", "2027-01-29 13:30")]
    [InlineData("-1.5h", "2027-01-31 12:00")]
    [InlineData("2027-01-31 13:02:00 UTC (14:02:00 +01:00 local time)", "2027-01-31 13:02")]
    [InlineData("14:02:00 +01:00 local time", "2027-01-31 13:02")]
    [InlineData("chain-2027-01-31-130200", "2027-01-31 13:02")]
    [InlineData("Sun Jan 31 14:02:00 CET 2027", "2027-01-31 13:02")]
    [InlineData("Sun Jan 31 01:02:00 PM UTC 2027", "2027-01-31 13:02")]
    [InlineData("Sun 31 Jan 2027 08:02:00 AM EST", "2027-01-31 13:02")]
    [InlineData("Sun 31 Jan 10:02:00 -03 2027", "2027-01-31 13:02")]
    [InlineData("Sun, 31 Jan 2027 14:02:00 +0100", "2027-01-31 13:02")]
    [InlineData("Sun 2027-01-31 14:02:00 CET; 28min ago", "2027-01-31 13:02")]
    [InlineData("Jan 31 14:02:00", "2027-01-31 13:02")]
    [InlineData("@1801400520", "2027-01-31 13:02")]
    [InlineData("2027-01-31 08:02 America/New_York", "2027-01-31 13:02")]
    [InlineData("Dec  3 14:02:00", "2026-12-03 13:02")]
    [InlineData("now", "2027-01-31 13:30")]
    public void A_time_is_read_as_people_type_it(string text, string utc) =>
        Assert.Equal(DateTimeOffset.Parse($"{utc}Z", CultureInfo.InvariantCulture), Moments.Parse(text, new Clock()));

    [Theory]
    [InlineData("")]
    [InlineData("14")]
    [InlineData("25:00")]
    [InlineData("01/02/2027 14:02")]
    [InlineData("2027-02-30 14:02")]
    [InlineData("2026-03-29 02:30")]
    [InlineData("14:02 CST")]
    [InlineData("14:02 Europe/Nowhere")]
    [InlineData("14:02 +03 CET")]
    [InlineData("monday 14:02")]
    [InlineData("14:02 +25")]
    [InlineData("1 month ago")]
    [InlineData("9999999d ago")]
    [InlineData("99999999999999999999w ago")]
    public void What_is_ambiguous_or_never_was_is_no_time(string text) => Assert.Null(Moments.Parse(text, new Clock()));

    [Theory]
    [InlineData("1M", true)]
    [InlineData("1M 2d", true)]
    [InlineData("1m", false)]
    [InlineData("5MIN", false)]
    public void A_capital_M_may_be_a_month(string span, bool isAmbiguous) => Assert.Equal(isAmbiguous, Moments.IsAmbiguous(span));

    [Fact]
    public void A_moment_is_shown_in_UTC_and_local_time() =>
        Assert.Equal(
            "2027-01-30 23:30:00 UTC (2027-01-31 00:30:00 +01:00 local time)",
            Moments.Show(new Clock().GetUtcNow().AddHours(-14), new Clock())
        );

    private sealed class Clock : TimeProvider
    {
        private static readonly TimeSpan Hour = TimeSpan.FromHours(1);

        public override TimeZoneInfo LocalTimeZone { get; } =
            TimeZoneInfo.CreateCustomTimeZone(
                "east",
                Hour,
                null,
                null,
                null,
                [
                    TimeZoneInfo.AdjustmentRule.CreateAdjustmentRule(
                        new(2000, 1, 1),
                        new(2100, 12, 31),
                        Hour,
                        LastSunday(3, 2),
                        LastSunday(10, 3)
                    ),
                ]
            );

        public override DateTimeOffset GetUtcNow() => new(2027, 1, 31, 13, 30, 0, TimeSpan.Zero);

        private static TimeZoneInfo.TransitionTime LastSunday(int month, int hour) =>
            TimeZoneInfo.TransitionTime.CreateFloatingDateRule(new(1, 1, 1, hour, 0, 0), month, 5, DayOfWeek.Sunday);
    }
}
