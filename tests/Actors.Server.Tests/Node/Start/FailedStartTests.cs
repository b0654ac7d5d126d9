using Actors.Storage.RocksDb;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Tests;

/// <summary>What a silo leaves behind whose start has failed.</summary>
public sealed class FailedStartTests
{
    [Fact]
    public async Task Its_directory_stops_looking_for_changes_of_the_membership_and_its_ports_are_free()
    {
        CountedMembership membership = null!;
        EndpointOptions ports = null!;
        await using var cluster = SiloCluster.Prepare(silo: silo =>
        {
            var own = silo.Services.Last(service => service.ServiceType == typeof(IClusterMembershipService)).ImplementationFactory!;
            silo.Services.AddSingleton<IClusterMembershipService>(services =>
            {
                ports = services.GetRequiredService<IOptions<EndpointOptions>>().Value;
                return membership = new CountedMembership((IClusterMembershipService)own(services));
            });
            silo.AddStartupTask(
                (_, _) => throw new InvalidOperationException("The application refuses to start."),
                ServiceLifecycleStage.ApplicationServices
            );
        });
        await Assert.ThrowsAsync<InvalidOperationException>(() => cluster.StartAsync("n1"));
        await Eventually.IsAsync("the ports are free", () =>
            Task.FromResult(FreePorts.IsFree(ports.SiloPort) && FreePorts.IsFree(ports.GatewayPort))
        );
        // A loop without a pause would look thousands of times.
        await Eventually.IsAsync("the directory has stopped", async () =>
        {
            var looks = membership.Looks;
            await Task.Delay(TimeSpan.FromMilliseconds(300));
            return membership.Looks == looks;
        });
    }

    /// <summary>Otherwise its acceptors keep the store locked, and no later silo of the process can start.</summary>
    [Fact]
    public async Task Its_store_is_closed()
    {
        using var data = new TempDirectory();
        await using var cluster = SiloCluster.Prepare(silo: silo =>
            silo.AddWriteOnce(node => RocksDbRegisterStore.Open(data.Path, node), _ => { })
                .AddStartupTask(
                    (_, _) => throw new InvalidOperationException("The application refuses to start."),
                    ServiceLifecycleStage.ApplicationServices
                )
        );
        await Assert.ThrowsAsync<InvalidOperationException>(() => cluster.StartAsync("n1"));
        using var store = RocksDbRegisterStore.Open(data.Path, "n1");
        Assert.Equal(2, store.RaiseIncarnation());
    }

    private sealed class CountedMembership(IClusterMembershipService membership) : IClusterMembershipService
    {
        private int _looks;

        public int Looks => Volatile.Read(ref _looks);

        public ClusterMembershipSnapshot CurrentSnapshot => membership.CurrentSnapshot;

        public IAsyncEnumerable<ClusterMembershipSnapshot> MembershipUpdates
        {
            get
            {
                Interlocked.Increment(ref _looks);
                return membership.MembershipUpdates;
            }
        }

        public ValueTask Refresh(MembershipVersion minimumVersion, CancellationToken cancellationToken) =>
            membership.Refresh(minimumVersion, cancellationToken);

        public Task<bool> TryKill(SiloAddress siloAddress) => membership.TryKill(siloAddress);
    }
}
