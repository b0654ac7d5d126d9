using Actors.Bench.Systems;
using Actors.Bench.Systems.Actors;

namespace Actors.Bench.Storage;

/// <summary>Grains with a stored state, which are activated cold.</summary>
/// <param name="count">How many.</param>
/// <param name="settings">For how long, and where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class StoredGrains(int count, BenchSettings settings, Progress progress)
{
    private const int Versions = 3;

    /// <summary>Has silos write each version of each grain. That takes a minute, so the stores are kept for the next run.</summary>
    /// <param name="silos">The build that writes them.</param>
    /// <param name="cancellationToken">Gives up.</param>
    /// <returns>The directory of the stores.</returns>
    public async Task<string> FillAsync(SiloCluster silos, CancellationToken cancellationToken)
    {
        var filled = Path.Combine(settings.Directory, $"stored-{ActorsHosts.Release}-{count}x{Versions}");
        if (Directory.Exists(filled))
            return filled;
        progress.Say($"Writing {count:N0} grains {Versions} times each. Later runs use {filled} again.");
        var directory = settings.EmptyPlace("filling");
        await using (var running = await silos.StartAsync(directory, cancellationToken))
        {
            await SiloCluster.OrderAsync(running, new SiloOrder.Fill(StoringGrains.WriteOnce, count, Versions));
            await Task.WhenAll(Enumerable.Range(0, SiloSettings.Count).Select(running.StopAsync));
        }
        Directory.Move(directory, filled);
        return filled;
    }

    /// <summary>Writes each grain once: after a vacuum, PostgreSQL has nothing of earlier versions.</summary>
    public async Task FillPostgresAsync(RunningSystem running, CancellationToken cancellationToken)
    {
        await SiloCluster.OrderAsync(running, new SiloOrder.Fill(StoringGrains.Postgres, count, Versions: 1));
        await PostgresServers.SettleAsync(cancellationToken);
    }

    /// <summary>Starts silos on a copy of filled stores.</summary>
    public async Task<RunningSystem> StartAsync(SiloCluster silos, string filled, CancellationToken cancellationToken)
    {
        var directory = settings.EmptyPlace(silos.Apart is null ? "silos" : "silos-apart");
        await Tool.RunAsync("cp", ["--archive", filled, directory], "cp", "apt-get install coreutils", cancellationToken);
        return await silos.StartAsync(directory, cancellationToken);
    }

    /// <summary>Warms up the code with a tenth of the grains.</summary>
    public Task WarmUpAsync(RunningSystem running, string way, TimeSpan time) =>
        SiloCluster.OrderAsync(running, new SiloOrder.Reactivate(way, WarmUpGrains, time));

    /// <summary>The order to activate a round's share of the others, which these silos have never read.</summary>
    /// <param name="way">The storage.</param>
    /// <param name="round">The round, from 1.</param>
    public SiloOrder Activation(string way, int round)
    {
        var share = (count - WarmUpGrains) / settings.Rounds;
        return new SiloOrder.Activate(way, WarmUpGrains + ((round - 1) * share), share, settings.Times.Window);
    }

    private int WarmUpGrains => (count + 9) / 10;
}
