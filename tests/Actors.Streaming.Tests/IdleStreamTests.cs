using Microsoft.Extensions.DependencyInjection;
using Orleans.Configuration;
using Orleans.Streams;

namespace Actors.Streaming.Tests;

/// <summary>Orleans stores a list of agents and subscriptions for each stream id.</summary>
public sealed class IdleStreamTests
{
    private const string Provider = "idle";

    private static CancellationToken End => TestContext.Current.CancellationToken;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Only_a_stream_with_a_subscription_keeps_its_list()
    {
        await using var silos = await SiloCluster.StartAsync(nodes: 1, acceptors: 1, silo: silo =>
            silo.AddWriteOnceStreams(Provider, options => options.Queues = 1)
                .Services.Configure<StreamPullingAgentOptions>(Provider, options =>
                    options.StreamInactivityPeriod = TimeSpan.FromSeconds(1)
                )
        );
        var (kept, removed, probe) = (Stream("kept"), Stream("removed"), new Probe());
        await kept.SubscribeAsync((IAsyncObserver<int>)probe);
        var handle = await removed.SubscribeAsync((IAsyncObserver<int>)probe);
        await Stream("unheard").OnNextAsync(0);
        await removed.OnNextAsync(1);
        await kept.OnNextAsync(2);
        await probe.WaitForAsync(1);
        await probe.WaitForAsync(2);
        await handle.UnsubscribeAsync();

        await OnlyKeptIsListedAsync();
        await Eventually.IsAsync("the agent has left the idle stream", async () =>
            await Rendezvous().ProducerCount(new(Provider, kept.StreamId)) == 0
        );
        await kept.OnNextAsync(3);
        await probe.WaitForAsync(3);

        // As a silo leaves it that was killed, or that ran 0.4.
        var silo = silos.Services("n1").GetRequiredService<ILocalSiloDetails>().SiloAddress;
        var agent = SystemTargetGrainId.Create(GrainType.Create("sys.svc.stream.agent"), silo, "killed");
        await Rendezvous().RegisterProducer(new(Provider, Stream("left").StreamId), agent.GrainId);
        await silos.StopAsync("n1");
        await silos.StartAsync("n1");
        await OnlyKeptIsListedAsync();

        IAsyncStream<int> Stream(string key) => StreamCluster.StreamOf<int>(silos.Services("n1"), Provider, StreamId.Create("ids", key));

        IStreamPubSub Rendezvous() =>
            (IStreamPubSub)Activator.CreateInstance(Orleans10.Internals.TypeOf("GrainBasedPubSubRuntime"), silos.Grains("n1"))!;

        Task OnlyKeptIsListedAsync() => Eventually.IsAsync("one list is left", async () =>
            {
                var page = await silos
                    .Services("n1")
                    .GetRequiredService<IGrainStates>()
                    .ListPageAsync("pubsubrendezvous", cancellationToken: End);
                return page is { States: [var only], Next: null } && $"{only.Id.Grain}".EndsWith("/kept", StringComparison.Ordinal);
            });
    }
}
