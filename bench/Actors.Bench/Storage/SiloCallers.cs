using System.Diagnostics;
using Actors.Bench.Load;
using Actors.Bench.Results;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Bench.Storage;

/// <summary>The callers in a silo.</summary>
/// <param name="services">The services of the silo.</param>
/// <param name="node">Which silo of the application it is, from 0.</param>
internal sealed class SiloCallers(IServiceProvider services, int node)
{
    /// <summary>How many callers activate or fill stored grains.</summary>
    public const int Activating = 500;

    // Above the keys of the grains that write.
    private const long FirstStored = 1_000_000;

    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(100),
        RetryMax = TimeSpan.FromMinutes(1);

    private readonly IGrainFactory _grains = services.GetRequiredService<IGrainFactory>();
    private (TaskCompletionSource End, Task<Measurement> Writes)? _begun;
    private long _scattered;

    private SiloWork Work => field ??= new(services);

    /// <returns>Its numbers, without round and load.</returns>
    public Task<Measurement> RunAsync(SiloOrder order, CancellationToken cancellationToken) =>
        order switch
        {
            SiloOrder.AwaitSilos silos => AwaitSilosAsync(silos.Count, cancellationToken),
            SiloOrder.Write write => WriteAsync(write, cancellationToken),
            SiloOrder.Change change => EachAsync(change, StoringGrains.WriteOnce, change.Count, TimeSpan.MaxValue, index =>
                ChangeAsync(change, index)
            ),
            SiloOrder.Fill fill => EachAsync(fill, fill.Way, fill.Grains, TimeSpan.MaxValue, index =>
                RetryAsync(() => FillAsync(fill, index), cancellationToken)
            ),
            SiloOrder.Reactivate again => EachAsync(again, again.Way, int.MaxValue, again.Time, index => ReactivateAsync(again, index)),
            SiloOrder.Activate once => EachAsync(once, once.Way, once.Grains, once.Time, index =>
                ReadAsync(once.Way, once.First + index, deactivates: false)
            ),
            SiloOrder.Spread spread => new SiloFeeds(services).WriteAsync(spread, cancellationToken),
            SiloOrder.List list => new SiloFeeds(services).ListAsync(list.Feed, cancellationToken),
            SiloOrder.Transfer transfer => new SiloTransfers(services, transfer).RunAsync(cancellationToken),
            SiloOrder.Large large => new SiloLargeStates(_grains, large).RunAsync(cancellationToken),
            SiloOrder.Scatter scatter => ScatterAsync(scatter, cancellationToken),
            SiloOrder.Begin begin => BeginAsync(begin, cancellationToken),
            SiloOrder.End => EndAsync(),
            SiloOrder.Work work => Work.RunAsync(work, cancellationToken),
            _ => throw new UnreachableException(),
        };

    private async Task<Measurement> AwaitSilosAsync(int count, CancellationToken cancellationToken)
    {
        while (services.GetRequiredService<IClusterManifestProvider>().Current.Silos.Count != count)
            await Task.Delay(RetryDelay, cancellationToken);
        return Measurement.None;
    }

    private async Task<Measurement> WriteAsync(
        SiloOrder.Write order,
        CancellationToken cancellationToken,
        Action? onWindow = null,
        Task? until = null
    )
    {
        var grains = Enumerable
            .Range(node, order.Callers * order.GrainsPerCaller)
            .Select(key => _grains.Get<IStoringGrain>(order.Way, key))
            .ToArray();
        foreach (var some in grains.Chunk(order.Callers))
            await Task.WhenAll(some.Select(grain => RetryAsync(() => grain.StoreAsync(Keys.Value(0, 0)), cancellationToken)));
        var result = await ClosedLoop.RunAsync(
            order.Callers,
            (caller, index) =>
                grains[(caller * order.GrainsPerCaller) + (index % order.GrainsPerCaller)].StoreAsync(Keys.Value(caller, index)),
            order.Times,
            order.Processes ?? [],
            onWindow,
            cancellationToken,
            until
        );
        return Measurement.Of(0, order.Way, "", order.Callers, result) with
        {
            CpuSPer1000 = Per1000(order, result.Cpu, result.Latencies.TotalCount),
        };
    }

    /// <summary>Ends when the calls count.</summary>
    private async Task<Measurement> BeginAsync(SiloOrder.Begin order, CancellationToken cancellationToken)
    {
        var (counts, end) = (new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously), new TaskCompletionSource());
        var write = new SiloOrder.Write(StoringGrains.WriteOnce, order.Callers, new(TimeSpan.Zero, Timeout.InfiniteTimeSpan));
        _begun = (end, WriteAsync(write, cancellationToken, counts.SetResult, end.Task));
        await await Task.WhenAny(counts.Task, _begun.Value.Writes);
        return Measurement.None;
    }

    private Task<Measurement> EndAsync()
    {
        _begun!.Value.End.SetResult();
        return _begun.Value.Writes;
    }

    private async Task<Measurement> ScatterAsync(SiloOrder.Scatter order, CancellationToken cancellationToken)
    {
        var result = await ClosedLoop.RunAsync(order.Callers, (_, _) => CallAsync(), order.Times, [], null, cancellationToken);
        return Measurement.Of(0, order.Way, "", order.Callers, result) with { CpuSPer1000 = null };

        async Task CallAsync()
        {
            var grain = _grains.Get<IStateGrain>(order.Way, ColdStates.KeyOf(Interlocked.Increment(ref _scattered), order.States));
            if (order.Writes)
                await grain.StoreRandomAsync(ColdStates.ValueLength, deactivates: true);
            else if (await grain.MeasureAsync() is not ColdStates.ValueLength and var read)
                throw new BenchException($"A grain has read {read} characters from {order.Way}; it must be {ColdStates.ValueLength}.");
        }
    }

    private static double? Per1000(SiloOrder order, CpuUsage used, long calls) =>
        order.Processes is null || calls == 0 ? null : used.Servers.TotalSeconds * 1000 / calls;

    /// <summary>For calls that are not measured. After the death of a silo, they fail until its grains are elsewhere.</summary>
    private static async Task RetryAsync(Func<Task> call, CancellationToken cancellationToken)
    {
        for (var started = Stopwatch.GetTimestamp(); ; await Task.Delay(RetryDelay, cancellationToken))
            try
            {
                await call();
                return;
            }
            catch (Exception) when (Stopwatch.GetElapsedTime(started) < RetryMax)
            {
                // Not yet.
            }
    }

    /// <summary>The versions count down, so the last one is the same for any number of them.</summary>
    private Task FillAsync(SiloOrder.Fill order, int index) =>
        Stored(order.Way, index).FillAsync([.. Enumerable.Range(0, order.Versions).Reverse().Select(left => Keys.Value(index, left))]);

    private Task ChangeAsync(SiloOrder.Change order, long index)
    {
        var key = LargeStates.FirstKey + ((order.First + (index * order.All / order.Count)) % order.All);
        return _grains.Get<IStateGrain>(StoringGrains.WriteOnce, key).FillAsync([LargeStates.NewValue(Random.Shared)]);
    }

    private async Task ReactivateAsync(SiloOrder.Reactivate order, int index)
    {
        try
        {
            await ReadAsync(order.Way, index % order.Grains, deactivates: true);
        }
        catch (OrleansMessageRejectionException)
        {
            // Orleans gives up a call that meets several activations while they end.
        }
    }

    private async Task ReadAsync(string way, int index, bool deactivates)
    {
        if (await Stored(way, index).ReadAsync(deactivates) is var read && read != Keys.Value(index, 0))
            throw new BenchException($"Grain {index} has read '{read}' from {way}; it must be '{Keys.Value(index, 0)}'.");
    }

    private IStateGrain Stored(string way, int index) => _grains.Get<IStateGrain>(way, FirstStored + index);

    /// <summary>Makes so many calls, or as many as begin in the time.</summary>
    private static async Task<Measurement> EachAsync(SiloOrder order, string way, int count, TimeSpan time, Func<int, Task> call)
    {
        var (cpu, started, begun) = (new CpuMeter(order.Processes ?? []), Stopwatch.GetTimestamp(), 0);
        await Task.WhenAll(Enumerable.Range(0, Activating).Select(_ => CallAsync()));
        var (calls, seconds) = (Math.Min(begun, count), Stopwatch.GetElapsedTime(started).TotalSeconds);
        return new Measurement(0, way, "", Activating, calls / seconds, CpuSPer1000: Per1000(order, cpu.Read(), calls));

        async Task CallAsync()
        {
            while (Stopwatch.GetElapsedTime(started) < time && Interlocked.Increment(ref begun) is var number && number <= count)
                await call(number - 1);
        }
    }
}
