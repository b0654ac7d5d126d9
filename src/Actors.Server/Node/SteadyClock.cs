using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Actors.Server.Node;

/// <summary>
/// The time of day for parts of Orleans that wait until a time of day: for the next probe of a silo, or the next tick of a reminder. If the
/// system's clock were set back by an hour, they would do nothing for an hour. This clock never goes back. Instead, it runs 10 % slow
/// until the system's clock has caught up.
/// </summary>
internal sealed class SteadyClock(TimeProvider time) : TimeProvider
{
    private const double Slow = 0.9;

    private readonly Lock _lock = new();
    private DateTimeOffset _now;
    private long _timestamp = time.GetTimestamp();

    /// <summary>The clock that this one follows.</summary>
    public TimeProvider Source => time;

    public override long TimestampFrequency => time.TimestampFrequency;

    public override TimeZoneInfo LocalTimeZone => time.LocalTimeZone;

    /// <summary>Gives a part of Orleans this clock, unless the application has given it another one.</summary>
    /// <param name="part">The key under which that part looks for its clock.</param>
    /// <param name="isOwn">Whether it follows the clock of <see cref="OwnClockAttribute"/>, and not the application's.</param>
    public static void Add(IServiceCollection services, string part, bool isOwn = false) =>
        services.TryAddKeyedSingleton<TimeProvider>(part, (services, _) =>
            new SteadyClock(isOwn ? services.OwnClock() : services.GetRequiredService<TimeProvider>())
        );

    public override DateTimeOffset GetUtcNow()
    {
        lock (_lock)
        {
            var (now, timestamp) = (time.GetUtcNow(), time.GetTimestamp());
            var slow = _now + Slow * time.GetElapsedTime(_timestamp, timestamp);
            (_now, _timestamp) = (now > slow ? now : slow, timestamp);
            return _now;
        }
    }

    public override long GetTimestamp() => time.GetTimestamp();

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        time.CreateTimer(callback, state, dueTime, period);
}
