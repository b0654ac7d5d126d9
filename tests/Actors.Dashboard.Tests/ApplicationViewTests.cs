using Actors.Dashboard.Cluster;
using Actors.Server.Diagnostics;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Dashboard.Tests;

/// <summary>What the application's numbers and plots are drawn from.</summary>
public sealed class ApplicationViewTests
{
    [Fact]
    public async Task The_hour_is_kept_without_a_visitor_with_one_question_a_minute()
    {
        var time = new WaitedTime();
        var (hour, cluster) = (new LastHour(time), new MadeUpCluster());
        using var stopping = new CancellationTokenSource();
        var keeping = hour.KeepAsync(cluster, stopping.Token);
        for (var minute = 1; minute <= 70; minute++)
            await PassAsync(minutes: 1);
        Assert.Equal(Enumerable.Range(11, 60).Select(minute => (long?)minute), hour.Read().Select(rates => rates?.LateReminders));

        // The process was paused.
        await PassAsync(minutes: 3);
        Assert.Equal([70, null, null, 71], hour.Read().TakeLast(4).Select(rates => rates?.LateReminders));
        await stopping.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => keeping);

        Task PassAsync(int minutes)
        {
            var waits = time.Waits;
            time.Advance(TimeSpan.FromMinutes(minutes));
            return Eventually.IsAsync(() => time.Waits > waits);
        }
    }

    [Fact]
    public void The_numbers_forget_old_calls_and_a_restart_is_no_negative_rate()
    {
        var now = new ApplicationNow();
        for (var second = 1; second <= 20; second++)
            now.Add([Report(port: 1, second, failed: second < 5 ? 0 : 30)]);
        Assert.Equal((35, 0), (now.Rates!.Writes.PerSecond, now.Rates.Writes.FailedPerSecond));

        now.Add([Report(port: 2, second: 1, failed: 0)]);
        Assert.Null(now.Rates);
        now.Add([Report(port: 2, second: 2, failed: 1)]);
        Assert.Equal((35, 1), (now.Rates!.Writes.PerSecond, now.Rates.Writes.FailedPerSecond));

        static SiloReport Report(int port, int second, int failed) =>
            new("g1", MadeUpCluster.AddressOf(port), IsGuest: true, MadeUpCluster.WorkOf(second, failed));
    }

    [Fact]
    public void One_failure_in_a_minute_is_not_zero() => Assert.Equal("0.017", FigureText.Rate(1 / 60.0));

    private sealed class WaitedTime : FakeTimeProvider
    {
        private int _waits;

        public int Waits => Volatile.Read(ref _waits);

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            var timer = base.CreateTimer(callback, state, dueTime, period);
            Interlocked.Increment(ref _waits);
            return timer;
        }
    }
}
