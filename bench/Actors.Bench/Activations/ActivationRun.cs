using Actors.Bench.Load;
using Actors.Bench.Results;
using Actors.Bench.Systems.Actors;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Bench.Activations;

/// <summary>
/// Measures how many grains three silos of this process activate, with and without each layer that makes an activation single. All callers
/// use the first silo, and all ways take turns, because the machine changes.
/// </summary>
/// <param name="settings">How often, for how long, and where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class ActivationRun(BenchSettings settings, Progress progress) : ComparedRun(ActivationComparison.Comparison)
{
    public override async Task RunAsync(CancellationToken cancellationToken)
    {
        string[] ways = [Comparison.Own, .. Comparison.Others];
        foreach (var way in ways)
            await MeasureAsync(way, new LoadTimes(TimeSpan.Zero, settings.FirstWarmUp / ways.Length), cancellationToken);
        for (var round = 0; round < settings.Rounds; round++)
            foreach (var way in Rounds.InTurn(round + 1, ways))
                Add(
                    Measurement.Of(
                        round,
                        way,
                        ActivationComparison.Activate,
                        ActivationComparison.Callers,
                        await MeasureAsync(way, settings.Times, cancellationToken)
                    )
                );
    }

    private async Task<LoadResult> MeasureAsync(string way, LoadTimes times, CancellationToken cancellationToken)
    {
        // New silos each time, because activations stay in memory.
        await using var silos = await LocalSilos.StartAsync(
            settings.EmptyPlace("activations"),
            silo => silo.AddWriteOnceGrainDirectory(ActivatedGrains.Strong),
            cancellationToken
        );
        var (grains, keys) = (silos.Services.GetRequiredService<IGrainFactory>(), new Keys());
        var result = await ClosedLoop.RunAsync(
            ActivationComparison.Callers,
            (caller, index) => grains.GetGrain<IActivatedGrain>(GrainId.Create(way, keys.Key(caller, index))).CallAsync(),
            times,
            [],
            null,
            cancellationToken
        );
        progress.Say($"{way}: {Progress.Describe(result)}");
        return result;
    }
}
