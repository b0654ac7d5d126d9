using Actors.Bench.Load;
using Actors.Bench.Results;
using Actors.Bench.Storage;

namespace Actors.Bench.Application;

/// <summary>An application's load: each call writes the state of a random grain. A tenth of the grains gets a third of the calls, and a
/// tenth of the calls activates a grain.</summary>
internal sealed class SiloVisits(IGrainFactory grains, SiloOrder.Visit order)
{
    public const int Grains = 20_000,
        KiB = 1;

    private const int SaturatingCallers = 256;

    public async Task<Measurement> RunAsync(CancellationToken cancellationToken)
    {
        var result = await (
            order.PerSecond is { } rate
                ? PoissonLoop.RunAsync(rate, CallAsync, order.Times, order.Processes!, cancellationToken)
                : ClosedLoop.RunAsync(SaturatingCallers, (_, _) => CallAsync(), order.Times, order.Processes!, null, cancellationToken)
        );
        // The callers are in one of the servers.
        return Measurement.Of(0, order.Way, "", 0, result with { Cpu = result.Cpu with { Client = TimeSpan.Zero } });
    }

    private async Task CallAsync()
    {
        var rank = (int)(Grains * Math.Pow(Random.Shared.NextDouble(), 2));
        var grain = SiloLargeStates.GrainOf(grains, order.Way, KiB, rank);
        try
        {
            await grain.StoreRandomAsync(KiB * 1024, deactivates: rank > 0.81 * Grains);
        }
        catch (OrleansMessageRejectionException)
        {
            // Orleans gives up a call that meets several activations while they end.
            await grain.StoreRandomAsync(KiB * 1024, deactivates: false);
        }
    }
}
