namespace Actors.Server.Scheduling;

/// <summary>Times of day as the state machine has them, and as people do.</summary>
internal static class Times
{
    public static DateTime ToUtc(TimeSpan time) => DateTime.UnixEpoch + time;

    public static DateTimeOffset ToOffset(TimeSpan time) => DateTimeOffset.UnixEpoch + time;

    public static TimeSpan Of(DateTimeOffset time) => time - DateTimeOffset.UnixEpoch;
}
