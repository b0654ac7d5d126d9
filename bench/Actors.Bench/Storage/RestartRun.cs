namespace Actors.Bench.Storage;

/// <summary>Measures a <see cref="RollingRestart"/>, with new silos in each round.</summary>
/// <param name="settings">How often, for how long, and where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class RestartRun(BenchSettings settings, Progress progress) : ComparedRun(RestartComparison.Comparison)
{
    public override async Task RunAsync(CancellationToken cancellationToken)
    {
        var silos = new SiloCluster(typeof(RestartRun).Assembly.Location) { HasRedis = true };
        for (var round = 1; round <= settings.Rounds; round++)
        {
            progress.Say($"round {round}/{settings.Rounds}");
            await using var redis = await RedisServer.StartAsync(settings.EmptyPlace("redis"), cancellationToken);
            await using var running = await silos.StartAsync(settings.EmptyPlace("silos"), cancellationToken);
            foreach (var phase in await new RollingRestart(running, settings, progress).RunAsync(cancellationToken))
                Add(phase with { Round = round });
        }
        settings.EmptyPlace("redis");
        settings.EmptyPlace("silos");
    }
}
