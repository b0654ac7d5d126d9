using Actors.Bench.Load;
using Actors.Bench.Results;
using Actors.Bench.Systems;

namespace Actors.Bench.Places;

/// <summary>Measures decisions of systems whose servers are in three places, with a caller beside each server.</summary>
/// <param name="systems">The systems, which listen on the addresses of the places.</param>
/// <param name="settings">How often, for how long, and where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class PlacesRun(IReadOnlyList<IPlacedSystem> systems, BenchSettings settings, Progress progress)
    : ComparedRun(PlaceComparison.Comparison)
{
    private const int WarmUpCallers = 64,
        Lost = Distances.Places - 1;

    // Time for a new leader, and for estimates of the round trips.
    private static readonly TimeSpan Settle = TimeSpan.FromSeconds(10);

    public override async Task RunAsync(CancellationToken cancellationToken)
    {
        foreach (var system in systems)
            progress.Say($"{system.Name}: {await system.VersionAsync(cancellationToken)}");
        var network = await DelayedNetwork.OpenAsync(PlaceComparison.Even, cancellationToken);
        for (var round = 0; round < settings.Rounds; round++)
            foreach (var system in Rounds.InTurn(round + 1, systems))
                await RunAsync(system, network, round, cancellationToken);
    }

    private async Task RunAsync(IPlacedSystem system, DelayedNetwork network, int round, CancellationToken cancellationToken)
    {
        network.Move(PlaceComparison.Even);
        var directory = settings.EmptyPlace($"{system.Name}-places");
        await using (var running = await RunningSystem.StartAsync(new PlacedSystem(system, network), directory, cancellationToken))
        {
            var callers = Enumerable
                .Range(0, Distances.Places)
                .Select(place => RemoteCaller.Start(network[place], system.Name, place))
                .ToList();
            try
            {
                await MeasureAsync(callers, WarmUpCallers, new LoadTimes(TimeSpan.Zero, settings.FirstWarmUp));
                foreach (var distances in (Distances[])[PlaceComparison.Uneven, PlaceComparison.Even])
                {
                    network.Move(distances);
                    var places = await MeasureAsync(callers, 1, settings.Times with { WarmUp = Settle });
                    foreach (var (place, one) in places.Index())
                        Add(one, PlaceComparison.From(distances, place));
                }
                network.CutOff(Lost);
                var left = (await MeasureAsync(callers[..Lost], 1, settings.Times with { WarmUp = Settle })).OrderBy(one => one.P50Ms);
                Add(left.First(), PlaceComparison.BetterPlace);
                Add(left.Last(), PlaceComparison.WorsePlace);
            }
            finally
            {
                callers.ForEach(caller => caller.Dispose());
            }

            Task<Measurement[]> MeasureAsync(IEnumerable<RemoteCaller> from, int count, LoadTimes times) =>
                running.GuardAsync(token => Task.WhenAll(from.Select(caller => caller.MeasureAsync(count, times, token))));
        }
        Directory.Delete(directory, recursive: true);

        void Add(Measurement one, string workload)
        {
            this.Add(one with { Round = round + 1, Workload = workload });
            progress.Say($"round {round + 1}/{settings.Rounds}, {system.Name}, {workload}: p50 {one.P50Ms:0.0} ms");
        }
    }
}
