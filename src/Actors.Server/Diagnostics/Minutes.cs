namespace Actors.Server.Diagnostics;

/// <summary>The steps of the dashboard's history. Each host asks at the full minute of its own clock. So all questions for one step come
/// within some seconds, and can share one answer.</summary>
internal static class Minutes
{
    public static readonly TimeSpan Step = TimeSpan.FromMinutes(1);

    /// <summary>The number of the nearest full minute, so clocks may differ by almost half a minute.</summary>
    public static long NearestOf(TimeProvider time) => (time.GetUtcNow().UtcTicks + (Step.Ticks / 2)) / Step.Ticks;

    public static TimeSpan UntilNext(TimeProvider time) => Step - TimeSpan.FromTicks(time.GetUtcNow().UtcTicks % Step.Ticks);

    /// <summary>Lets all callers around one full minute share the result of one call. Thread-safe.</summary>
    public static Func<T> Once<T>(Func<T> make, TimeProvider time)
    {
        var turn = new Lock();
        (long Minute, T Result)? latest = null;
        return () =>
        {
            lock (turn)
            {
                var minute = NearestOf(time);
                if (latest?.Minute != minute)
                    latest = (minute, make());
                return latest.Value.Result;
            }
        };
    }
}
