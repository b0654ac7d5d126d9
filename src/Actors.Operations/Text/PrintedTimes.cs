using System.Globalization;
using System.Text.RegularExpressions;

namespace Actors.Operations;

/// <summary>Times as this tool, <c>date</c> and systemd print them.</summary>
internal static partial class PrintedTimes
{
    private const RegexOptions Loosely = RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace;

    /// <summary>Hours east of UTC, and their abbreviations. .NET does not expose those of the IANA database.</summary>
    private static readonly (double Hours, string Names)[] Abbreviations =
    [
        (-10, "HST"),
        (-9, "AKST"),
        (-8, "PST AKDT"),
        (-7, "MST PDT"),
        (-6, "CST MDT"),
        (-5, "EST CDT"),
        (-4, "AST EDT"),
        (-3.5, "NST"),
        (-3, "ADT"),
        (-2.5, "NDT"),
        (0, "WET"),
        (1, "CET WEST BST WAT IST"),
        (2, "EET CEST SAST CAT IST"),
        (3, "EEST MSK EAT IDT"),
        (5, "PKT"),
        (5.5, "IST"),
        (7, "WIB"),
        (8, "CST HKT AWST WITA PST"),
        (9, "JST KST WIT"),
        (9.5, "ACST"),
        (10, "AEST"),
        (10.5, "ACDT"),
        (11, "AEDT"),
        (12, "NZST"),
        (13, "NZDT"),
    ];

    /// <summary>The same time as year, month, day, time of day and zone. Any other text stays as it is.</summary>
    /// <exception cref="FormatException">The name of a month is unknown.</exception>
    public static string Normalize(string text, TimeProvider time)
    {
        if (UnixTime().Match(text) is { Success: true } unix)
            return $"{DateTimeOffset.UnixEpoch.AddSeconds(double.Parse(unix.Groups[1].ValueSpan, CultureInfo.InvariantCulture)):O}";
        text = FileName().Replace(Remarks().Replace(text, ""), "$1 $2:$3:$4 UTC");
        if (WithMonth().Match(text) is not { Success: true, Groups: var parts })
            return text;
        var month = DateTime.ParseExact(parts["month"].Value, "MMM", CultureInfo.InvariantCulture).Month;
        // The journal prints no year.
        var now = time.GetLocalNow();
        var year = parts["year"].Success ? parts["year"].Value : $"{(month > now.Month ? now.Year - 1 : now.Year)}";
        return $"{year}-{month}-{parts["day"]} {parts["rest"]}";
    }

    /// <summary>The zone with an IANA name or an abbreviation; null if there is none. An abbreviation that several zones share, such as
    /// CST, must be that of the local zone.</summary>
    public static TimeZoneInfo? ZoneOf(string name, TimeZoneInfo local)
    {
        var offsets = Abbreviations
            .Where(each => each.Names.Split(' ').Contains(name.ToUpperInvariant()))
            .Select(each => TimeSpan.FromHours(each.Hours))
            .ToList();
        return offsets switch
        {
            [] => TimeZones.TryFind(name),
            [var only] => ZoneAt(only),
            _ => offsets.Contains(local.BaseUtcOffset) ? ZoneAt(local.BaseUtcOffset) : null,
        };
    }

    public static TimeZoneInfo ZoneAt(TimeSpan offset) => TimeZoneInfo.CreateCustomTimeZone("given", offset, null, null);

    [GeneratedRegex(@"^@?([0-9]{10}(\.[0-9]+)?)$")]
    private static partial Regex UnixTime();

    [GeneratedRegex(
        @"^(mon|tue|wed|thu|fri|sat|sun)[a-z]*,?\s+(?![0-9]+\s*(:|[ap]m)) | \s*\(.*local\stime\)$ | \slocal\stime$ | ;.*ago$",
        Loosely
    )]
    private static partial Regex Remarks();

    [GeneratedRegex(@"^(?:chain-|backup-)?([0-9]{4}-[0-9]{2}-[0-9]{2})-([0-9]{2})([0-9]{2})([0-9]{2})$")]
    private static partial Regex FileName();

    [GeneratedRegex(
        """
            ^( (?<month>[a-z]{3})[a-z]* \s+ (?<day>[0-9]{1,2}) | (?<day>[0-9]{1,2}) \s+ (?<month>[a-z]{3})[a-z]* ) ,? \s+
            ( (?<year>[0-9]{4}) ,? \s+ )? (?<rest> [0-9]{1,2}: .+? ) ( \s+ (?<year>[0-9]{4}) )?$
            """,
        Loosely
    )]
    private static partial Regex WithMonth();
}
