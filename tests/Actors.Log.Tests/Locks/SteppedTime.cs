using Microsoft.Extensions.Time.Testing;

namespace Actors.Log.Tests;

/// <summary>A clock that a test may advance at any moment: a timer counts from when its thread last looked at the clock.</summary>
internal sealed class SteppedTime : FakeTimeProvider
{
    [ThreadStatic]
    private static long? s_seen;

    public override long GetTimestamp() => (s_seen = base.GetTimestamp()).Value;

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var seen = s_seen;
        var timer = base.CreateTimer(callback, state, dueTime, period);
        if (dueTime > TimeSpan.Zero && seen is { } before && GetElapsedTime(before) is { Ticks: > 0 } passed)
            timer.Change(dueTime > passed ? dueTime - passed : TimeSpan.Zero, period);
        return timer;
    }
}
