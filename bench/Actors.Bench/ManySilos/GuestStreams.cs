using System.Collections.Concurrent;
using Actors.Bench.Load;
using Actors.Bench.Results;
using Actors.Bench.Streams;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Configuration;
using Orleans.Providers;
using Orleans.Providers.Streams.Common;
using Orleans.Streams;

namespace Actors.Bench.ManySilos;

/// <summary>The events that a silo sends. Each stream has one <see cref="Receiver"/>.</summary>
internal sealed class GuestStreams(IServiceProvider silo)
{
    public const int Subscribers = 1_000,
        FirstEvents = 90;

    public const string Provider = "events";

    private const int BacklogEventBytes = 10_000,
        SmallEventBytes = 100,
        Senders = 64,
        StreamsOfLoneProducer = 64;

    private static long s_last;

    public static void Add(ISiloBuilder silo, bool hasBacklog)
    {
        if (!hasBacklog)
        {
            silo.AddWriteOnceStreams(Provider);
            return;
        }
        // The default caches of the eight queues would hold two thirds of the backlog.
        silo.AddWriteOnceStreams(Provider, options => options.CacheBytes = 2 << 20);
        // The subscribers hang while the backlog grows. No event is to be repeated or dead-lettered for that.
        silo.Configure<SiloMessagingOptions>(options => options.ResponseTimeout = TimeSpan.FromMinutes(30));
        silo.Services.Configure<StreamPullingAgentOptions>(Provider, options => options.MaxEventDeliveryTime = TimeSpan.FromHours(1));
    }

    /// <summary>Completes when the event is stored.</summary>
    /// <returns>A task that completes when a subscriber in this process has the event.</returns>
    public async Task<Task> SendAsync(int stream, long number, int size)
    {
        var (bytes, received) = (new byte[size], Receiver.ExpectAsync(stream, number));
        Random.Shared.NextBytes(bytes);
        await silo.GetRequiredKeyedService<IStreamProvider>(Provider)
            .GetStream<SentEvent>(StreamId.Create(Receiver.Space, $"{stream}"))
            .OnNextAsync(new SentEvent(stream, number, bytes));
        return received;
    }

    /// <summary>Chance decides which silo delivers a queue, and a silo's own events come sooner. So the producers are in the silo with the
    /// fewest queues, and a lone one goes through many streams.</summary>
    public static async Task<Measurement> DeliverAsync(IServiceProvider[] silos, EventLoad load, LoadTimes times, CancellationToken token)
    {
        var queues = await Task.WhenAll(silos.Select(CountQueuesAsync));
        var streams = new GuestStreams(silos[Array.IndexOf(queues, queues.Min())]);
        var (first, deliveries) = (s_last, new ConcurrentQueue<Task>());
        var result = await (
            load.Pace == Pace.Random
                ? PoissonLoop.RunAsync(GuestLoads.PerSecond, () => CallAsync(0), times, [], token)
                : ClosedLoop.RunAsync(load.Producers, (producer, _) => CallAsync(producer), times, [], null, token)
        );
        await Task.WhenAll(deliveries).WaitAsync(TimeSpan.FromMinutes(3), token);
        return new(0, "", "", 0, result.OpsPerSecond, result.P50Ms, result.P99Ms) { Calls = s_last - first };

        async Task CallAsync(int producer)
        {
            var number = Interlocked.Increment(ref s_last);
            var stream = load.Producers == 1 ? (int)(number % StreamsOfLoneProducer) : producer;
            var received = await streams.SendAsync(stream, number, load.Bytes);
            if (load.Pace == Pace.Stored)
                deliveries.Enqueue(received);
            else
                await received;
        }
    }

    /// <summary>The subscribers hang until all events are stored. Then each takes another time for an event, up to 2 s.</summary>
    public async Task<Measurement> DrainAsync(int megabytes, FetchedBytes fetched, CancellationToken token)
    {
        var stored = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Receiver.Work = async sent =>
        {
            await stored.Task;
            await Task.Delay(2 * sent.Producer, token);
        };
        var deliveries = new Task[megabytes * (1_000_000 / BacklogEventBytes)];
        await Parallel.ForAsync(
            0,
            deliveries.Length,
            new ParallelOptions { MaxDegreeOfParallelism = Senders, CancellationToken = token },
            async (number, _) => deliveries[number] = await SendAsync(number % Subscribers, number, BacklogEventBytes)
        );
        var before = await fetched.ReadAsync();
        stored.SetResult();
        await Task.WhenAll(deliveries).WaitAsync(token);
        Receiver.Work = null;
        return Measurement.None with { Bytes = (await fetched.ReadAsync() - before) / (megabytes * 1e6) };
    }

    /// <summary>Sends small events in turn, each to another stream.</summary>
    public async Task ProduceAsync()
    {
        for (var stream = 0; stream < FirstEvents; stream++)
            _ = await SendAsync(stream, -1, SmallEventBytes);
    }

    private static async Task<int> CountQueuesAsync(IServiceProvider silo)
    {
        var provider = silo.GetRequiredKeyedService<IControllable>(Provider);
        return (int)(await provider.ExecuteCommand((int)PersistentStreamProviderCommand.GetNumberRunningAgents, null!))!;
    }
}
