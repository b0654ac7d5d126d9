using Microsoft.Extensions.DependencyInjection;
using Orleans.GrainDirectory;
using Orleans.Streams;

namespace Actors.Server.Tests;

/// <summary>What begins on a silo with and without its lease.</summary>
public sealed class LeasedSiloTests
{
    private static readonly string[] Listened = ["tick", "reminder", "item"];

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Without_a_lease_nothing_of_a_grain_begins_that_demands_it_and_all_goes_on_with_the_next()
    {
        await using var nodes = new NodeSet();
        await StartAsync(nodes);
        var (grains, key) = (nodes.Services("n1").GetRequiredService<IGrainFactory>(), $"busy-{Guid.NewGuid():N}");
        foreach (var what in Listened)
            await SucceedsAsync(() => Of(what).ListenAsync(what));
        await SucceedsAsync(Of("call").CallAsync);
        var stream = nodes.Services("n1").GetRequiredKeyedService<IStreamProvider>(BusyGrain.Streams).GetStream<int>($"{key}-item");
        await GoesOnAsync();

        var leases = nodes.Nodes.Keys.Select(node => new LeaseSwitch(nodes.Services(node))).ToList();
        await Task.WhenAll(leases.Select(lease => lease.TakeAsync()));
        // A call waits for a lease. Meanwhile, a timer would tick 20 times.
        await Assert.ThrowsAsync<SiloUnavailableException>(Of("call").CallAsync);
        var before = All();
        await stream.OnNextAsync(2);
        await Assert.ThrowsAsync<SiloUnavailableException>(Of("call").CallAsync);
        await Assert.ThrowsAnyAsync<Exception>(Of("new").CallAsync);
        Assert.Equal(before, All());
        Assert.Equal(0, BusyGrain.Begun($"{key}-new", "activation"));

        // All other grains go on, those of the nodes and of Orleans too.
        await grains.GetGrain<ICartGrain>(key).AddAsync(1);
        Assert.Equal("x", (await grains.GetGrain<IWriteOnceGrain>(key).AsWriteOnce<string>().TryInitializeAsync("x")).Value);
        Assert.Equal(3, (await grains.GetGrain<IManagementGrain>(0).GetHosts(onlyActive: true)).Count);

        leases.ForEach(lease => lease.GiveBack());
        await GoesOnAsync();
        await SucceedsAsync(Of("call").CallAsync);

        IBusyGrain Of(string what) => grains.GetGrain<IBusyGrain>($"{key}-{what}");

        int[] All() => [.. Listened.Append("call").Select(what => BusyGrain.Begun($"{key}-{what}", what))];

        async Task GoesOnAsync()
        {
            foreach (var what in Listened)
            {
                var begun = BusyGrain.Begun($"{key}-{what}", what);
                await Eventually.IsAsync($"another {what} begins", async () =>
                {
                    if (what == "item")
                        await stream.OnNextAsync(1);
                    return BusyGrain.Begun($"{key}-{what}", what) > begun;
                });
            }
        }
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_grain_that_moves_begins_on_its_new_silo_once_that_has_a_lease()
    {
        await using var nodes = new NodeSet();
        await StartAsync(nodes);
        var (grains, key) = (nodes.Services("n1").GetRequiredService<IGrainFactory>(), $"busy-{Guid.NewGuid():N}");
        var busy = grains.GetGrain<IBusyGrain>(key);
        SiloAddress? here = null;
        await SucceedsAsync(async () => here = await busy.CallAsync());
        var silos = nodes.Nodes.Keys.Select(nodes.Services).ToLookup(silo => AddressOf(silo).Equals(here));
        var (lease, others) = (
            new LeaseSwitch(silos[false].First()),
            silos[false].Skip(1).Concat(silos[true]).Select(silo => new LeaseSwitch(silo)).ToList()
        );
        await lease.TakeAsync();
        var there = AddressOf(silos[false].First());
        await SucceedsAsync(() => busy.MoveAsync(there));
        var directory = silos[true].Single().GetRequiredKeyedService<IGrainDirectory>(BusyGrain.Directory);
        await Eventually.IsAsync("it arrives", async () => there.Equals((await directory.Lookup(busy.GetGrainId()))?.SiloAddress));
        // Otherwise, the call would begin on another silo.
        await Task.WhenAll(others.Select(other => other.TakeAsync()));
        await Assert.ThrowsAnyAsync<Exception>(busy.CallAsync);
        Assert.Equal((1, 0), (BusyGrain.Begun(key, "activation"), BusyGrain.Begun(key, "rehydration")));
        lease.GiveBack();
        others.ForEach(other => other.GiveBack());
        await SucceedsAsync(busy.CallAsync);
        Assert.Equal((2, 0), (BusyGrain.Begun(key, "activation"), BusyGrain.Begun(key, "rehydration")));
        await Eventually.IsAsync("it takes its memory along to a silo with a lease", async () =>
        {
            await Record.ExceptionAsync(async () => await busy.MoveAsync(here!.Equals(await busy.CallAsync()) ? there : here));
            return BusyGrain.Begun(key, "rehydration") > 0;
        });

        static SiloAddress AddressOf(IServiceProvider silo) => silo.GetRequiredService<ILocalSiloDetails>().SiloAddress;
    }

    /// <summary>A silo of a slow machine may have no lease for a while.</summary>
    private static Task SucceedsAsync(Func<Task> call) =>
        GrainCallFailures.RepeatGrainCallAsync(async () =>
        {
            await call();
            return true;
        });

    private static Task StartAsync(NodeSet nodes) =>
        nodes.StartAsync(
            (silo, name) =>
                silo.UseWriteOnce(o => nodes.Fill(o, name))
                    .UseWriteOnceReminders()
                    .AddMemoryStreams(BusyGrain.Streams)
                    .AddMemoryGrainStorage("PubSubStore")
                    .UseSiloLease(o => o.Length = TimeSpan.FromSeconds(1))
                    .AddWriteOnceGrainDirectory(BusyGrain.Directory)
                    .Configure<ReminderOptions>(o =>
                        (o.MinimumReminderPeriod, o.RefreshReminderListPeriod) = (TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(5))
                    )
        );
}
