using System.Globalization;

namespace Actors.Settings;

/// <summary>Finds times that .NET reads in a larger unit than their writer may mean. They keep their meaning: a shorter one would expire
/// data that a program has kept so far.</summary>
internal static class MisreadTime
{
    /// <summary>A sentence with what the time really is; null if it has no surprise, or is no time.</summary>
    /// <param name="setting">The name of the setting.</param>
    /// <param name="text">Its value.</param>
    public static string? Problem(string setting, string? text)
    {
        if (!TimeSpan.TryParse(text, CultureInfo.InvariantCulture, out var time) || time <= TimeSpan.Zero)
            return null;
        return text.Split(':') switch
        {
            [_] => Sentence(Count(time.Days, "day"), "seconds", TimeSpan.FromSeconds(time.Days)),
            [_, _] when time.Days == 0 => Sentence(
                $"{Count(time.Hours, "hour")} and {Count(time.Minutes, "minute")}",
                "minutes and seconds",
                time / 60
            ),
            [var first, _, _] when time.Days > 0 && !first.Contains('.') => Sentence(
                Count(time.Days, "day"),
                "hours",
                new TimeSpan(time.Days, time.Hours, time.Minutes)
            ),
            _ => null,
        };

        string Sentence(string read, string unit, TimeSpan meant) =>
            $"{setting} is '{text}', which is read as {read}. If you mean {unit}, write '{meant:c}'. Otherwise, write '{time:c}'.";
    }

    private static string Count(int number, string unit) => FormattableString.Invariant($"{number:N0} {unit}{(number == 1 ? "" : "s")}");
}
