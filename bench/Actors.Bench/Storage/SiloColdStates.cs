using Actors.Bench.Load;
using Actors.Bench.Results;

namespace Actors.Bench.Storage;

/// <summary>Callers that reach another stored grain with each call.</summary>
internal sealed class SiloColdStates(IGrainFactory grains)
{
    private long _scattered;

    public async Task<Measurement> ScatterAsync(SiloOrder.Scatter order, CancellationToken cancellationToken)
    {
        var result = await ClosedLoop.RunAsync(order.Callers, (_, _) => CallAsync(), order.Times, [], null, cancellationToken);
        return Measurement.Of(0, order.Way, "", order.Callers, result) with { CpuSPer1000 = null };

        async Task CallAsync()
        {
            var key = ColdStates.KeyOf(Interlocked.Increment(ref _scattered), order.States);
            var grain = grains.Get<IStateGrain>(order.Way, key);
            if (order.Writes)
                await grain.StoreRandomAsync(ColdStates.ValueLength, deactivates: true);
            else if (await grain.MeasureAsync() is var read && read != ColdStates.ValueLength)
                throw new BenchException($"A grain has read {read} characters from {order.Way}; it must be {ColdStates.ValueLength}.");
        }
    }
}
