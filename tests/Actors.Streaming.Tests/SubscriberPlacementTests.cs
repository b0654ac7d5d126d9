using Microsoft.Extensions.DependencyInjection;
using Orleans.Configuration;

namespace Actors.Streaming.Tests;

/// <summary>A subscriber that is active on a silo without the provider moves with all its state, and gets the event.</summary>
public sealed class SubscriberPlacementTests
{
    private const string Provider = "events";

    private const int Number = 7;

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Each_kind_of_state_survives_the_move(bool isBusy)
    {
        await using var cluster = SiloCluster.Prepare(silo: silo =>
            silo.AddWriteOnceGrainStorageAsDefault()
                .AddLogStorageBasedLogConsistencyProviderAsDefault()
                .UseTransactions()
                .Configure<TransactionalStateOptions>(o => o.LockTimeout = o.LockAcquireTimeout = o.PrepareTimeout = Hang.OfWait)
        );
        await Task.WhenAll(
            cluster.StartWithAsync("n1", silo => silo.AddWriteOnceStreams(Provider)),
            cluster.StartAsync("n2"),
            cluster.StartAsync("n3")
        );
        var (n1, key) = (cluster.Services("n1"), $"{Guid.NewGuid():N}");
        var n2 = cluster.Services("n2").GetRequiredService<ILocalSiloDetails>().SiloAddress;
        await Eventually.IsAsync(() => n1.GetRequiredKeyedService<QueueBalancer>(Provider).Lacks(n2));
        var keepers = typeof(IKeeper)
            .Assembly.GetTypes()
            .Where(type => type is { IsAbstract: false, IsPublic: true } && type.IsAssignableTo(typeof(IKeeper)))
            .ToDictionary(type => type.Name, type => cluster.Grains("n2").GetGrain<IKeeper>(key, type.FullName));
        await Task.WhenAll(keepers.Values.Select(keeper => keeper.StoreAsync(Number)));
        var heard = Task.WhenAll(keepers.Values.Select(keeper => Eventually.IsAsync(() => HeardBy(keeper).Count > 0, $"{keeper} hears")));
        // These calls prefer n2.
        var callers = Task.WhenAll(keepers.Values.Where(_ => isBusy).SelectMany(keeper => new[] { CallAsync(keeper), CallAsync(keeper) }));

        await StreamCluster.StreamOf<int>(n1, Provider, StreamId.Create(IKeeper.Space, key)).OnNextAsync(1);

        await Task.WhenAll(heard, callers);
        var wrong = keepers.Where(keeper => HeardBy(keeper.Value)[0] != Number);
        Assert.Empty(wrong.Select(keeper => $"{keeper.Key}: {HeardBy(keeper.Value)[0]}"));

        async Task CallAsync(IKeeper keeper)
        {
            while (!heard.IsCompleted)
                await keeper.ReadAsync();
        }
    }

    private static IReadOnlyList<int> HeardBy(IKeeper keeper) => Keepers.ProbeOf(keeper.GetGrainId()).Heard;
}
