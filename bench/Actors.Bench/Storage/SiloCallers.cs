using System.Diagnostics;
using Actors.Bench.Application;
using Actors.Bench.Load;
using Actors.Bench.Overload;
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

    private SiloWork Work => field ??= new(services);

    private SiloOpenWrites Open => field ??= new(this);

    private SiloColdStates Cold => field ??= new(_grains);

    /// <returns>Its numbers, without round and load.</returns>
    public Task<Measurement> RunAsync(SiloOrder order, CancellationToken cancellationToken) =>
        order switch
        {
            SiloOrder.AwaitSilos silos => AwaitSilosAsync(silos.Count, cancellationToken),
            SiloOrder.Write write => WriteAsync(write, cancellationToken),
            SiloOrder.Visit visit => new SiloVisits(_grains, visit).RunAsync(cancellationToken),
            SiloOrder.Totals totals => Task.FromResult(SiloTotals.Read(services, totals)),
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
            SiloOrder.Scatter scatter => Cold.ScatterAsync(scatter, cancellationToken),
            SiloOrder.Begin begin => Open.BeginAsync(begin, cancellationToken),
            SiloOrder.End => Open.EndAsync(),
            SiloOrder.Sync => services.GetRequiredService<SiloRepairs>().SyncAsync(scans: false, cancellationToken),
            SiloOrder.Work work => Work.RunAsync(work, cancellationToken),
            SiloOrder.Saturate closed => services.GetRequiredService<SiloOverload>().RunAsync(closed, cancellationToken),
            SiloOrder.Offer open => services.GetRequiredService<SiloOverload>().RunAsync(open, cancellationToken),
            _ => throw new UnreachableException(),
        };

    private async Task<Measurement> AwaitSilosAsync(int count, CancellationToken cancellationToken)
    {
        while (services.GetRequiredService<IClusterManifestProvider>().Current.Silos.Count != count)
            await Task.Delay(RetryDelay, cancellationToken);
        return Measurement.None;
    }

    public async Task<Measurement> WriteAsync(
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
