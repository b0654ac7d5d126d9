using Actors.Server.Scheduling;

namespace Actors.Scheduling;

/// <summary>The clocks of a time zone, second by second. It asks the zone only for its offset at a moment: what .NET says of a local time
/// is wrong where daylight saving is negative, or the standard time changes.</summary>
internal sealed class WallClock(TimeZoneInfo zone)
{
    public static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    /// <summary>No clock is set by more than this, or twice within it.</summary>
    private static readonly TimeSpan Day = TimeSpan.FromDays(1);

    /// <summary>Near its end, the calendar of .NET has no room for an offset.</summary>
    private static readonly TimeSpan End = DateTime.MaxValue - DateTime.UnixEpoch - (3 * Day);

    /// <summary>The first moment from a whole second on at which the clocks reach a wanted time. A time that they skip is reached when they
    /// are set.</summary>
    /// <param name="from">The earliest moment.</param>
    /// <param name="wanted">The first wanted time of the clocks from a given one on; null if there is none.</param>
    /// <param name="repeats">Whether a time counts again after the clocks were set back.</param>
    public TimeSpan? Find(TimeSpan from, Func<TimeSpan, TimeSpan?> wanted, bool repeats)
    {
        // Each round begins later than the one before.
        while (from < End)
        {
            var offset = OffsetAt(from);
            if (wanted(from + Min(offset, OffsetAt(from - Second))) is not { } wall || wall >= End)
                return null;
            var moment = Max(from, wall - offset);
            var horizon = Min(moment, from + Day);
            if (OffsetAt(horizon) != offset)
                from = FirstSecond(from, horizon, at => OffsetAt(at) != offset);
            else if (horizon < moment)
                from = Max(horizon, moment - (2 * Day));
            else if (repeats || !IsRepeated(moment))
                return moment;
            else
                from = moment + Second;
        }
        return null;
    }

    /// <summary>The whole second from which on something holds that does not hold at one whole second, and holds at a later one.</summary>
    public static TimeSpan FirstSecond(TimeSpan before, TimeSpan after, Predicate<TimeSpan> holds)
    {
        while (after - before > Second)
        {
            var middle = Floor(before + ((after - before) / 2));
            (before, after) = holds(middle) ? (before, middle) : (middle, after);
        }
        return after;
    }

    /// <summary>The latest whole second up to a time.</summary>
    public static TimeSpan Floor(TimeSpan time) => new(time.Ticks - (((time.Ticks % Second.Ticks) + Second.Ticks) % Second.Ticks));

    private bool IsRepeated(TimeSpan moment)
    {
        var (earlier, offset) = (OffsetAt(moment - Day), OffsetAt(moment));
        return earlier > offset && OffsetAt(moment - (earlier - offset)) == earlier;
    }

    private TimeSpan OffsetAt(TimeSpan moment) => zone.GetUtcOffset(Times.ToOffset(moment));

    private static TimeSpan Min(TimeSpan one, TimeSpan other) => one < other ? one : other;

    private static TimeSpan Max(TimeSpan one, TimeSpan other) => one > other ? one : other;
}
