using Actors.Log.Locks;
using Actors.Log.Locks.Leases;
using Actors.Simulation.Worlds;

namespace Actors.Log.Tests;

/// <summary>Locks on real silos.</summary>
[Collection<WithSilos>]
public sealed class LockClusterTests
{
    private static readonly TimeSpan Lease = TimeSpan.FromHours(1);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_node_whose_clock_is_an_hour_ahead_takes_no_lock_early()
    {
        await using var cluster = await SiloCluster.StartAsync();
        await using var holder = new LockService(cluster.Registers("n1"));
        await using var ahead = new LockService(
            cluster.Registers("n2"),
            time: new SkewedTime(() => TimeSpan.Zero, timeOfDay: DateTimeOffset.UtcNow.AddHours(1.5))
        );
        await using var third = new LockService(cluster.Registers("n3"));
        var held = (await holder.Leases.AcquireAsync("lock", "a", Lease, Token)).Grant!;
        foreach (var locks in new[] { ahead, third, ahead })
        {
            var refused = await locks.Leases.AcquireAsync("lock", "b", Lease, Token);
            Assert.Equal((LockOutcome.HeldByAnother, "a", held.Token), (refused.Outcome, refused.Grant!.Owner, refused.Grant.Token));
        }
        // Nor does a grant of the node that is ahead outlast its lease for the others, or end early.
        Assert.True((await holder.Leases.ReleaseAsync("lock", held.Token, Token)).Done);
        Assert.True((await ahead.Leases.AcquireAsync("lock", "c", LockOptions.LeaseMin, Token)).Done);
        Assert.Equal(LockOutcome.Held, (await third.Leases.AcquireAsync("lock", "d", Lease, TimeSpan.FromMinutes(2), Token)).Outcome);
    }
}
