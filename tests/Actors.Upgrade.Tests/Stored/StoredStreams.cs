using System.Collections.Concurrent;
using Actors.Streaming;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Orleans.Configuration;
using Orleans.Providers.Streams.Common;
using Orleans.Streams;

namespace Actors.Upgrade.Tests.Stored;

/// <summary>Events with their tokens, a subscription, and an event that a subscription did not take.</summary>
internal static class StoredStreams
{
    /// <summary>The provider that keeps its events.</summary>
    public const string Events = "events";

    /// <summary>The provider that soon gives up on an event.</summary>
    private const string Impatient = "impatient";

    private const string Orders = "orders",
        Refusing = "refusing",
        Later = "later";

    public static IReadOnlyList<StoredThing> Things { get; } =
    [
        new("stream", "placed paid packed", WriteEventsAsync, FindEventsAsync) { Since = "0.4" },
        new("event that was not taken", ListenerGrain.Poison, WriteFailureAsync, FindFailureAsync) { Since = "0.4" },
    ];

    public static void Configure(ISiloBuilder silo) =>
        silo.AddWriteOnceStreams(Events, options => options.Queues = 3)
            .AddStartupTask(KeepEventsAsync, ServiceLifecycleStage.RuntimeInitialize)
            .AddWriteOnceStreams(Impatient, options => options.Queues = 1)
            .Services.Configure<StreamPullingAgentOptions>(Impatient, options => options.MaxEventDeliveryTime = TimeSpan.FromSeconds(1));

    public static IAsyncStream<string> Open(IServiceProvider services, string provider, string key) =>
        services.GetRequiredKeyedService<IStreamProvider>(provider).GetStream<string>("kept", key);

    public static IListenerGrain Listener(IServiceProvider services, string key) =>
        services.GetRequiredService<IGrainFactory>().GetGrain<IListenerGrain>(key);

    /// <summary>Kept stores get older than the longest retention that is valid. So it is set after the validation.</summary>
    private static Task KeepEventsAsync(IServiceProvider services, CancellationToken cancellationToken)
    {
        services.GetRequiredService<IOptionsMonitor<WriteOnceStreamOptions>>().Get(Events).Retention = TimeSpan.FromDays(36_500);
        return Task.CompletedTask;
    }

    private static async Task WriteEventsAsync(IServiceProvider services)
    {
        var (stream, listener) = (Open(services, Events, Orders), Listener(services, Orders));
        await listener.SubscribeAsync(Events);
        await stream.OnNextAsync("placed");
        await stream.OnNextBatchAsync(["paid", "packed"]);
        await Eventually.IsAsync("the listener has the events", async () => (await listener.HeardAsync()).Length == 3);
    }

    /// <summary>Demands that the subscription gets a new event, with a later token, and that a replay shows each event with the token that
    /// it had.</summary>
    private static async Task<string?> FindEventsAsync(IServiceProvider services)
    {
        var (stream, listener, later) = (Open(services, Events, Orders), Listener(services, Orders), $"{Later} {Guid.NewGuid()}");
        var (first, replayed) = ((await listener.HeardAsync())[0], new ConcurrentQueue<Heard>());
        var replay = await stream.SubscribeAsync(
            (@event, token) =>
            {
                replayed.Enqueue(Heard.Of(@event, token));
                return Task.CompletedTask;
            },
            new EventSequenceTokenV2(first.Number, first.Index)
        );
        await stream.OnNextAsync(later);
        await Eventually.IsAsync("the listener has the new event", async () => (await listener.HeardAsync())[^1].Event == later);
        await Eventually.IsAsync("the replay has the new event", () => Task.FromResult(replayed.Any(each => each.Event == later)));
        await replay.UnsubscribeAsync();
        Assert.Equal(await listener.HeardAsync(), replayed.Distinct());
        return string.Join(
            ' ',
            replayed.Select(each => each.Event).Where(each => !each.StartsWith(Later, StringComparison.Ordinal)).Distinct()
        );
    }

    private static async Task WriteFailureAsync(IServiceProvider services)
    {
        await Listener(services, Refusing).SubscribeAsync(Impatient);
        await Open(services, Impatient, Refusing).OnNextAsync(ListenerGrain.Poison);
        await Eventually.IsAsync("the event is given up", async () => await FindFailureAsync(services) == ListenerGrain.Poison);
    }

    private static async Task<string?> FindFailureAsync(IServiceProvider services)
    {
        var failures = await services.GetRequiredKeyedService<IStreamFailures>(Impatient).ListAsync();
        return string.Join(' ', failures.SelectMany(failure => failure.GetEvents<string>()).Select(each => each.Event).Distinct());
    }
}
