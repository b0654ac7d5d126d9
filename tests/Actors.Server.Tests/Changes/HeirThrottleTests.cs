using Actors.Server.Background;
using Actors.Server.Changes;
using Actors.Storage.RocksDb.Pacing;
using Microsoft.Extensions.Time.Testing;

namespace Actors.Server.Tests;

public sealed class HeirThrottleTests
{
    [Fact(Timeout = Hang.AfterMs)]
    public async Task The_slow_start_counts_from_the_first_page_of_each_epoch()
    {
        var time = new FakeTimeProvider();
        var scheduler = new Scheduler(time);
        var throttle = new HeirThrottle(scheduler);

        Assert.Equal(JobPriority.SlowStart, await ReadAsync(epoch: 2, afterSeconds: 3600));
        Assert.Equal(JobPriority.SlowStart, await ReadAsync(epoch: 2, afterSeconds: 19));
        Assert.Equal(JobPriority.Inheritance, await ReadAsync(epoch: 2, afterSeconds: 1));
        Assert.Equal(JobPriority.SlowStart, await ReadAsync(epoch: 3, afterSeconds: 1));

        async Task<JobPriority> ReadAsync(long epoch, int afterSeconds)
        {
            time.Advance(TimeSpan.FromSeconds(afterSeconds));
            await throttle.RunAsync(epoch, () => Task.FromResult<byte[]>([]), TestContext.Current.CancellationToken);
            return scheduler.Budget.Jobs.Single().Priority;
        }
    }
}
