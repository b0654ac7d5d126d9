using System.Globalization;
using System.Text.RegularExpressions;

namespace Actors.Operations;

/// <summary>Times as people type and read them.</summary>
internal static partial class Moments
{
    /// <summary>For help and errors.</summary>
    public const string Examples = "14:02, \"10m ago\", \"yesterday 23:00\", \"2027-01-31 14:02\" or 2027-01-31T14:02:00+01:00";

    /// <summary>A time that lies further ahead is a mistake, or comes from a wrong clock.</summary>
    public static readonly TimeSpan ClockSkewMax = TimeSpan.FromMinutes(5);

    private const RegexOptions Loosely = RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace;

    /// <summary>Reads a time. Without an offset it is local; in the hour that a change of the clocks repeats, it is the earlier one. A time
    /// of day alone is today's, or yesterday's if it is more than 12 hours ahead.</summary>
    /// <returns>Null if the text is no time. A date of numbers is ambiguous unless it begins with the year.</returns>
    public static DateTimeOffset? Parse(string text, TimeProvider time)
    {
        try
        {
            return ParseAgo(text) is { } ago ? time.GetUtcNow() - ago
                : PrintedTimes.Normalize(text.Trim(), time) is { Length: > 0 } plain && Absolute().Match(plain) is { Success: true } at
                    ? Resolve(at.Groups, time)
                : null;
        }
        catch (Exception exception) when (exception is ArgumentException or FormatException or OverflowException)
        {
            return null;
        }
    }

    /// <summary>Reads <c>now</c>, <c>10m ago</c> or <c>-10m</c>; null if the text does not count back from now.</summary>
    public static TimeSpan? ParseAgo(string text) =>
        text.Trim().Equals("now", StringComparison.OrdinalIgnoreCase)
            ? TimeSpan.Zero
            : ParseSpan(Ago().Match(text.Trim()).Groups["span"].Value);

    /// <summary>Whether a span or a time has the unit <c>M</c>, which is a minute here, and a month in rclone and systemd.</summary>
    public static bool IsAmbiguous(string text) =>
        Span().Match(Ago().Replace(text.Trim(), "${span}").Trim()).Groups["unit"].Captures.Any(unit => unit.Value is "M");

    /// <summary>Reads <c>90s</c>, <c>1h30m</c> or <c>7 days</c>; null if the text is no such span.</summary>
    public static TimeSpan? ParseSpan(string text)
    {
        if (Span().Match(text.Trim()) is not { Success: true } span)
            return null;
        var seconds = span.Groups["count"]
            .Captures.Zip(span.Groups["unit"].Captures, (count, unit) => Number(count) * SecondsOf(unit.Value))
            .Sum();
        return seconds < TimeSpan.MaxValue.TotalSeconds ? TimeSpan.FromSeconds(seconds) : null;
    }

    /// <summary>As in <c>2027-01-31 13:02:00 UTC</c>.</summary>
    public static string Show(DateTimeOffset at) =>
        string.Create(CultureInfo.InvariantCulture, $"{at.UtcDateTime:yyyy-MM-dd HH:mm:ss} UTC");

    /// <summary>The same, and the local time if it differs.</summary>
    public static string Show(DateTimeOffset at, TimeProvider time)
    {
        var local = TimeZoneInfo.ConvertTime(at, time.LocalTimeZone);
        var form = local.Date == at.UtcDateTime.Date ? "HH:mm:ss zzz" : "yyyy-MM-dd HH:mm:ss zzz";
        return local.Offset == TimeSpan.Zero ? Show(at) : $"{Show(at)} ({local.ToString(form, CultureInfo.InvariantCulture)} local time)";
    }

    private static DateTimeOffset? Resolve(GroupCollection parts, TimeProvider time)
    {
        var offset = TimeSpan.FromMinutes(
            (parts["sign"].Value is "+" ? 1 : -1) * ((60 * Number(parts["hours"])) + Number(parts["minutes"]))
        );
        var zone =
            parts["name"].Success ? PrintedTimes.ZoneOf(parts["name"].Value, time.LocalTimeZone)
            : parts["zone"].Length > 0 ? PrintedTimes.ZoneAt(offset)
            : time.LocalTimeZone;
        if (zone is null || (parts["name"].Success && parts["zone"].Length > 0))
            return null;
        var now = TimeZoneInfo.ConvertTime(time.GetUtcNow(), zone).DateTime;
        var day = parts["year"].Success
            ? new DateTime((int)Number(parts["year"]), (int)Number(parts["month"]), (int)Number(parts["day"]))
            : now.Date.AddDays(parts["yesterday"].Success ? -1 : 0);
        var at = parts["clock"].Success
            ? day + TimeOnly.Parse(parts["clock"].Value.Replace(',', '.'), CultureInfo.InvariantCulture).ToTimeSpan()
            : day;
        if (!parts["date"].Success && at > now.AddHours(12))
            at = at.AddDays(-1);
        return zone.IsInvalidTime(at)
            ? null
            : new DateTimeOffset(
                at,
                zone.IsAmbiguousTime(at) ? zone.GetAmbiguousTimeOffsets(at).Max() : zone.GetUtcOffset(at)
            ).ToUniversalTime();
    }

    private static double Number(Capture digits) => digits.Length == 0 ? 0 : double.Parse(digits.ValueSpan, CultureInfo.InvariantCulture);

    private static double SecondsOf(string unit) =>
        unit.ToLowerInvariant() switch
        {
            "ms" => 0.001,
            ['s', ..] => 1,
            ['m', ..] => 60,
            ['h', ..] => 3600,
            ['d', ..] => 86_400,
            _ => 7 * 86_400,
        };

    [GeneratedRegex(@"^( (?<span>.+?) \s* ago | - (?<span>.+) )$", Loosely)]
    private static partial Regex Ago();

    [GeneratedRegex(
        @"^( (?<count>[0-9]+\.?[0-9]*|\.[0-9]+) \s* (?<unit>ms|[smhdw]|(sec|second|min|minute|hr|hour|day|week)s?) \s* )+$",
        Loosely
    )]
    private static partial Regex Span();

    [GeneratedRegex(
        """
            ^(?<date> (?<year>[0-9]{4}) [-/.] (?<month>[0-9]{1,2}) [-/.] (?<day>[0-9]{1,2}) (?![0-9]) | today | (?<yesterday>yesterday) )?
            ( (T|[,_\s]*) (?<clock> [0-9]{1,2} ( :[0-9]{2} (:[0-9]{2} ([.,][0-9]+)?)? (\s*[ap]m)? | \s*[ap]m ) )
              \s* (?<zone> (Z|UTC|GMT)? ( (?<sign>[-+]) (?<hours>[0-9]{1,2}) (:? (?<minutes>[0-5][0-9]))? )? ) )?
            ( \s+ (?<name> [a-z][a-z0-9_/+-]+ ) )?$
            """,
        Loosely
    )]
    private static partial Regex Absolute();
}
