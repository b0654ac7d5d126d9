using Microsoft.Extensions.DependencyInjection;
using Orleans.Streams;

namespace Actors.Server.Tests;

/// <summary>Orleans' memory streams keep their subscriptions in our storage.</summary>
public sealed class MemoryStreamsTests
{
    [Fact(Timeout = Hang.AfterMs)]
    public async Task Subscriptions_survive_the_death_of_all_silos()
    {
        var listener = $"listener-{Guid.NewGuid():N}";
        await using var cluster = await TestClusters.DeployAsync(silo =>
            silo.AddWriteOnceGrainStorage("PubSubStore").AddMemoryStreams(ListenerGrain.Provider)
        );
        await cluster.Grains("n1").GetGrain<IListenerGrain>(listener).SubscribeAsync();
        await HearsAsync(1);
        await cluster.KillAllAsync();
        await cluster.StartSilosAsync(3);
        await HearsAsync(2);

        // What is sent while the silos find each other may be lost: the events are in memory.
        Task HearsAsync(int number) => Eventually.IsAsync($"the listener hears {number}", async () =>
            {
                try
                {
                    var streams = cluster.Services("n2").GetRequiredKeyedService<IStreamProvider>(ListenerGrain.Provider);
                    await streams.GetStream<int>(StreamId.Create(ListenerGrain.Namespace, listener)).OnNextAsync(number);
                }
                catch (Exception exception) when (GrainCallFailures.IsTransient(exception)) { }
                return ListenerGrain.HasHeard(listener, number);
            });
    }
}
