using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Orleans.Configuration;
using Orleans.Messaging;
using Orleans.Streams;
using Orleans.Streams.Core;
using static Actors.Streaming.Tests.StreamCluster;

namespace Actors.Streaming.Tests;

/// <summary>An Orleans client that subscribes, and then makes no call. Orleans closes its connections to gateways that are not
/// listed.</summary>
[Collection<OnStreamCluster>]
public sealed class ListeningClientTests(StreamCluster cluster) : IGatewayListProvider, IAsyncLifetime
{
    private IHost _client = null!;
    private volatile IReadOnlyList<string> _listed = cluster.Silos.Nodes;
    private int _connections;

    public TimeSpan MaxStaleness => TimeSpan.FromMilliseconds(100);

    public bool IsUpdatable => true;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task It_connects_to_each_gateway_that_comes_back()
    {
        await ListAsync(["n1"]);
        await ListAsync(cluster.Silos.Nodes);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task After_an_outage_it_is_subscribed_again_and_gets_what_it_missed_or_is_told()
    {
        var (kept, brief, empty, left) = (
            await ListenAsync(Kept),
            await ListenAsync(Brief),
            await ListenAsync(Kept),
            await ListenAsync(Kept)
        );
        foreach (var listener in new[] { kept, brief })
        {
            await listener.Stream.OnNextAsync(0);
            await listener.Probe.WaitForAsync(0);
        }
        await left.Handle.UnsubscribeAsync();

        await ListAsync([]);
        await Task.WhenAll(new[] { kept, brief, empty }.Select(MissAsync));
        await ListAsync(cluster.Silos.Nodes);
        // Nothing but the order of two threads decides that the loss of the last connection is told after the return of the first.
        foreach (var observer in _client.Services.GetServices<IClusterConnectionStatusObserver>().OfType<Resubscriber>())
        {
            observer.NotifyGatewayCountChanged(1, 0, connectionRecovered: true);
            observer.NotifyGatewayCountChanged(0, 1, connectionRecovered: false);
        }

        await kept.Probe.ExpectAsync(0, 1, 2);
        await brief.Probe.ExpectAsync(0, Probe.Gap);
        await empty.Probe.ExpectAsync(Probe.Gap);
        foreach (var listener in new[] { kept, brief, empty })
        {
            await listener.Stream.OnNextAsync(3);
            await listener.Probe.WaitForAsync(3);
        }
        Assert.Empty(kept.Probe.Errors);
        Assert.False(await IsSubscribedAsync(left));
        // The handle is still that of the subscription.
        await kept.Handle.UnsubscribeAsync();
        Assert.False(await IsSubscribedAsync(kept));
    }

    public async ValueTask InitializeAsync()
    {
        _client = await cluster.ConnectAsync(client =>
            client
                .AddGatewayCountChangedHandler(
                    (_, count) =>
                        // Changes are told in any order.
                        Interlocked.Add(ref _connections, count.NumberOfConnectedGateways - count.PreviousNumberOfConnectedGateways)
                )
                .Configure<GatewayOptions>(options => options.GatewayListRefreshPeriod = MaxStaleness)
                .Services.AddSingleton<IGatewayListProvider>(this)
        );
        await ListAsync(cluster.Silos.Nodes);
    }

    public async ValueTask DisposeAsync()
    {
        await _client.StopAsync();
        _client.Dispose();
    }

    Task IGatewayListProvider.InitializeGatewayListProvider() => Task.CompletedTask;

    Task<IList<Uri>> IGatewayListProvider.GetGateways() =>
        Task.FromResult<IList<Uri>>([
            .. _listed.Select(node => cluster.Silos.Services(node).GetRequiredService<ILocalSiloDetails>().GatewayAddress.ToGatewayUri()),
        ]);

    private Task ListAsync(IReadOnlyList<string> nodes)
    {
        _listed = nodes;
        return Eventually.IsAsync($"the client has {nodes.Count} connections", () =>
            Task.FromResult(Volatile.Read(ref _connections) == nodes.Count)
        );
    }

    private async Task<Listening> ListenAsync(string provider)
    {
        var (stream, probe) = (cluster.NewStream(provider), new Probe());
        var handle = await StreamOf<int>(_client.Services, provider, stream.StreamId).SubscribeAsync((IAsyncObserver<int>)probe);
        return new(stream, probe, handle);
    }

    /// <summary>Sends events until they count as delivered without the listener.</summary>
    private async Task MissAsync(Listening listener)
    {
        var other = new Probe();
        await listener.Stream.SubscribeAsync((IAsyncObserver<int>)other);
        await listener.Stream.OnNextAsync(1);
        await listener.Stream.OnNextAsync(2);
        await other.WaitForAsync(2);
        await cluster.DeliveredAsync(listener.Stream.ProviderName, other.TokenOf(2));
        Assert.False(await IsSubscribedAsync(listener));
    }

    private async Task<bool> IsSubscribedAsync(Listening listener)
    {
        var manager = cluster
            .Silos.Services("n1")
            .GetRequiredService<IStreamSubscriptionManagerAdmin>()
            .GetStreamSubscriptionManager(StreamSubscriptionManagerType.ExplicitSubscribeOnly);
        var all = await manager.GetSubscriptions(listener.Stream.ProviderName, listener.Stream.StreamId);
        return all.Any(subscription => subscription.SubscriptionId == listener.Handle.HandleId);
    }

    private sealed record Listening(IAsyncStream<int> Stream, Probe Probe, StreamSubscriptionHandle<int> Handle);
}
