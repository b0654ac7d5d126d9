using Microsoft.Extensions.DependencyInjection;
using Orleans.Streams;

namespace Actors.Server.Tests;

/// <summary>Orleans' memory streams keep their subscriptions in our storage.</summary>
public sealed class MemoryStreamsTests
{
    [Fact(Timeout = 600_000)]
    public async Task Subscriptions_survive_the_death_of_all_silos()
    {
        var listener = $"listener-{Guid.NewGuid():N}";
        await using var nodes = new NodeSet();
        await StartAsync(nodes);
        await nodes.Services("n1").GetRequiredService<IGrainFactory>().GetGrain<IListenerGrain>(listener).SubscribeAsync();
        await HearsAsync(1);
        await Task.WhenAll(nodes.Nodes.Keys.Select(nodes.KillAsync));
        await StartAsync(nodes);
        await HearsAsync(2);

        // What is sent while the silos find each other may be lost: the events are in memory.
        Task HearsAsync(int number) => Eventually.IsAsync($"the listener hears {number}", async () =>
            {
                try
                {
                    var streams = nodes.Services("n2").GetRequiredKeyedService<IStreamProvider>(ListenerGrain.Provider);
                    await streams.GetStream<int>(StreamId.Create(ListenerGrain.Namespace, listener)).OnNextAsync(number);
                }
                catch (Exception exception) when (exception is OrleansException or TimeoutException) { }
                return ListenerGrain.HasHeard(listener, number);
            });
    }

    private static Task StartAsync(NodeSet nodes) =>
        nodes.StartAsync(
            (silo, name) =>
                silo.UseWriteOnce(o => nodes.Fill(o, name)).AddWriteOnceGrainStorage("PubSubStore").AddMemoryStreams(ListenerGrain.Provider)
        );
}
