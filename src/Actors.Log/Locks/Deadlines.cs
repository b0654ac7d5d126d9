namespace Actors.Log.Locks;

/// <summary>Timers that fire at a timestamp.</summary>
internal static class Deadlines
{
    private static readonly TimeSpan Resolution = TimeSpan.FromMilliseconds(1);

    /// <summary>The timestamp that comes so long after another one.</summary>
    public static long After(this TimeProvider time, long timestamp, TimeSpan span) =>
        timestamp + (long)((Int128)span.Ticks * time.TimestampFrequency / TimeSpan.TicksPerSecond);

    /// <summary>Sets a timer, which may then fire more than once. A timer counts from when it is set, so a pause of the process after the
    /// look at the clock would make it late by as much.</summary>
    public static void FireAt(this TimeProvider time, ITimer timer, long timestamp)
    {
        long now;
        do
        {
            now = time.GetTimestamp();
            timer.Change(now < timestamp ? time.GetElapsedTime(now, timestamp) : TimeSpan.Zero, Timeout.InfiniteTimeSpan);
        } while (now < timestamp && time.GetElapsedTime(now) >= Resolution);
    }

    /// <summary>Waits until a timestamp has come, or a task has ended.</summary>
    public static async Task PauseUntilAsync(this TimeProvider time, long timestamp, Task interruption, CancellationToken stop = default)
    {
        var due = new TaskCompletionSource();
        using var timer = time.CreateTimer(_ => due.TrySetResult(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        using var stopping = stop.Register(() => due.TrySetResult());
        time.FireAt(timer, timestamp);
        await Task.WhenAny(due.Task, interruption).ConfigureAwait(false);
    }
}
