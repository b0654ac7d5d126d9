using Actors.Log.Locks;
using Microsoft.Extensions.DependencyInjection;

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
                OvertakesAsync(() => locks.Leases.RenewAsync(silo, token, Lease))
            );
        }
    }

    /// <summary>Whether a call succeeds before a quarter of an hour of work, which was queued before the call.</summary>
    private static Task<bool> OvertakesAsync(Func<Task> call)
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
            var overtook = SpinWait.SpinUntil(() => calling.IsCompleted, TimeSpan.FromSeconds(3)) && calling.IsCompletedSuccessfully;
            Volatile.Write(ref isOver, true);
            return overtook;
        }
    }
}
