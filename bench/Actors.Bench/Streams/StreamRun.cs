using Actors.Bench.Load;
using Actors.Bench.Results;
using Actors.Bench.Systems.Actors;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Streams;

namespace Actors.Bench.Streams;

/// <summary>
/// Measures the time from <c>OnNextAsync</c> until the subscriber has the event, in three silos of this process. All providers take turns,
/// because the machine changes.
/// </summary>
/// <param name="settings">How often, for how long, and where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class StreamRun(BenchSettings settings, Progress progress) : ComparedRun(StreamComparison.Comparison)
{
    private static long s_last;

    public override async Task RunAsync(CancellationToken cancellationToken)
    {
        await using var silos = await LocalSilos.StartAsync(
            settings.EmptyPlace("streams"),
            silo => silo.AddWriteOnceStreams(StreamComparison.WriteOnce).AddMemoryStreams(StreamComparison.Memory),
            cancellationToken
        );
        string[] providers = [StreamComparison.WriteOnce, StreamComparison.Memory];
        var warmUp = new LoadTimes(TimeSpan.Zero, settings.FirstWarmUp / providers.Length);
        var (smallest, most) = (StreamComparison.Sizes[0], StreamComparison.Producers[^1]);
        foreach (var provider in providers)
            await MeasureAsync(silos.Services, provider, smallest, most, warmUp, cancellationToken);
        for (var round = 0; round < settings.Rounds; round++)
            foreach (var size in StreamComparison.Sizes)
            foreach (var producers in StreamComparison.Producers)
            foreach (var provider in Rounds.InTurn(round + 1, providers))
                Add(
                    Measurement.Of(
                        round,
                        provider,
                        size.Name,
                        producers,
                        await MeasureAsync(silos.Services, provider, size, producers, settings.Times, cancellationToken)
                    )
                );
    }

    private async Task<LoadResult> MeasureAsync(
        IServiceProvider services,
        string provider,
        (string Name, int Bytes) size,
        int producers,
        LoadTimes times,
        CancellationToken cancellationToken
    )
    {
        var streams = Enumerable
            .Range(0, producers)
            .Select(producer =>
                services
                    .GetRequiredKeyedService<IStreamProvider>(provider)
                    .GetStream<SentEvent>(StreamId.Create(Receiver.Space, $"{provider}-{producer}"))
            )
            .ToArray();
        var bytes = new byte[size.Bytes];
        Random.Shared.NextBytes(bytes);
        var result = await ClosedLoop.RunAsync(
            producers,
            async (producer, _) =>
            {
                var number = Interlocked.Increment(ref s_last);
                var received = Receiver.ExpectAsync(producer, number);
                await streams[producer].OnNextAsync(new SentEvent(producer, number, bytes));
                await received;
            },
            times,
            [],
            null,
            cancellationToken
        );
        progress.Say($"{provider}, {size.Name}, {producers} at a time: {Progress.Describe(result)}");
        return result;
    }
}
