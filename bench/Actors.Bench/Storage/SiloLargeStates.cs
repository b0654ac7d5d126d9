using System.Collections.Concurrent;
using Actors.Bench.Load;
using Actors.Bench.Results;

namespace Actors.Bench.Storage;

/// <summary>What callers do with large states.</summary>
internal enum LargeLoad
{
    /// <summary>Each grain writes once, and deactivates.</summary>
    Fill,

    /// <summary>The grains read their states in turn, and deactivate.</summary>
    Activate,

    /// <summary>Each caller has one grain write again and again.</summary>
    Write,
}

/// <summary>The callers of grains with large states. No call carries a state, so only the storage moves them.</summary>
internal sealed class SiloLargeStates(IGrainFactory grains, SiloOrder.Large order)
{
    /// <summary>Each round goes on where the one before has ended, so that short ones reach all states too.</summary>
    private static readonly ConcurrentDictionary<string, int> s_activated = new();

    private int Length => order.KiB * 1024;

    public static IStateGrain GrainOf(IGrainFactory grains, string way, int kiB, int index) =>
        grains.Get<IStateGrain>(way, ((long)kiB << 32) + index);

    public async Task<Measurement> RunAsync(CancellationToken cancellationToken)
    {
        if (order.Load is LargeLoad.Fill)
        {
            foreach (var some in Enumerable.Range(0, order.Grains).Chunk(order.Callers))
                await Task.WhenAll(some.Select(index => GrainOf(index).StoreRandomAsync(Length, deactivates: true)));
            return new(0, order.Way, "", order.Callers);
        }
        var result = await ClosedLoop.RunAsync(order.Callers, (caller, _) => CallAsync(caller), order.Times, [], null, cancellationToken);
        return Measurement.Of(0, order.Way, "", order.Callers, result) with { CpuSPer1000 = null };
    }

    private async Task CallAsync(int caller)
    {
        if (order.Load is LargeLoad.Write)
            await GrainOf(order.Grains + caller).StoreRandomAsync(Length, deactivates: false);
        else if (
            await GrainOf(s_activated.AddOrUpdate(order.Way, 0, (_, last) => last + 1) % order.Grains).MeasureAsync() is var read
            && read != Length
        )
            throw new BenchException($"A grain has read {read} characters from {order.Way}; it must be {Length}.");
    }

    private IStateGrain GrainOf(int index) => GrainOf(grains, order.Way, order.KiB, index);
}
