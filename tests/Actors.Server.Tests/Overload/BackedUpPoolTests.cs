using Actors.ClusterClient.Direct;
using Actors.Infrastructure;
using Actors.Log.Locks;
using Actors.Runtime;
using Actors.Server.Overload;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Tests;

/// <summary>Runs alone, because it fills the queue of the process's thread pool.</summary>
[Collection(nameof(BackedUpPoolTests)), CollectionDefinition(nameof(BackedUpPoolTests), DisableParallelization = true)]
public sealed class BackedUpPoolTests
{
    private static readonly TimeSpan Lease = TimeSpan.FromHours(1);

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_renewal_overtakes_the_application_on_a_node_and_on_a_guest()
    {
        await using var nodes = new NodeSet();
        await nodes.StartAsync((silo, node) => silo.UseWriteOnce(options => nodes.Fill(options, node)));
        await nodes.StartGuestAsync("web");
        foreach (var silo in new[] { "n1", "web" })
        {
            await using var locks = ActivatorUtilities.CreateInstance<LockService>(nodes.Services(silo));
            var token = (await locks.Leases.AcquireAsync(silo, silo, Lease)).Grant!.Token;
            // The direct connections open in the background.
            await Eventually.IsAsync($"a renewal of {silo} overtakes", () =>
                OvertakesAsync(() => locks.Leases.RenewAsync(silo, token, Lease), within: TimeSpan.FromSeconds(3))
            );
        }
    }

    /// <summary>A lower limit retires the thread that ends its work next, as the pool's own tuning does now and then.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task Polls_go_on_after_the_pool_has_retired_their_thread()
    {
        ThreadPool.GetMinThreads(out var least, out var leastPorts);
        ThreadPool.GetMaxThreads(out var most, out var mostPorts);
        await Eventually.IsAsync("100 polls overtake", async () =>
        {
            var (polls, done) = (0, new TaskCompletionSource());
            using var source = PoolBypass.Add(() =>
            {
                var count = Interlocked.Increment(ref polls);
                if (count <= 100)
                    Limit(threads: count % 20 < 10 ? 8 : 1);
                if (count == 100)
                    done.SetResult();
            });
            try
            {
                return await OvertakesAsync(() => done.Task, within: TimeSpan.FromSeconds(20));
            }
            finally
            {
                Interlocked.Add(ref polls, 100);
                ThreadPool.SetMaxThreads(most, mostPorts);
                ThreadPool.SetMinThreads(least, leastPorts);
            }
        });

        void Limit(int threads)
        {
            ThreadPool.SetMinThreads(1, leastPorts);
            ThreadPool.SetMaxThreads(threads, mostPorts);
            ThreadPool.SetMinThreads(threads, leastPorts);
        }
    }

    [Fact]
    public async Task A_runtime_whose_sockets_lack_the_bypass_is_a_notice()
    {
        var log = new LogLines();
        var check = new BypassCheck(lacksBypass: true, log.CreateLogger<BypassCheck>());

        check.ValidateConfiguration();

        var notice = Assert.Single(await check.FindProblemsAsync(TestContext.Current.CancellationToken));
        Assert.True(ProblemNames.IsNotice(notice.Kind) && log.Has(notice.Detail));
        Assert.False(SocketExtensions.LacksBypass);
    }

    /// <summary>Whether a call succeeds before a quarter of an hour of work, which was queued before the call.</summary>
    private static Task<bool> OvertakesAsync(Func<Task> call, TimeSpan within)
    {
        var isOver = false;
        var calling = Task.Run(() =>
        {
            for (var i = 0; i < 100_000; i++)
                ThreadPool.UnsafeQueueUserWorkItem(_ => Work(), null);
            return call();
        });
        return Task.Factory.StartNew(Judge, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);

        void Work()
        {
            if (!Volatile.Read(ref isOver))
                Thread.Sleep(10);
        }

        bool Judge()
        {
            var overtook = SpinWait.SpinUntil(() => calling.IsCompleted, within) && calling.IsCompletedSuccessfully;
            Volatile.Write(ref isOver, true);
            return overtook;
        }
    }
}
