namespace Actors.Bench.Storage;

/// <summary>Measures a <see cref="RollingRestart"/>, with new silos in each round.</summary>
/// <param name="layouts">Where the application runs. Only its silos restart.</param>
/// <param name="settings">How often, for how long, and where the data goes.</param>
/// <param name="progress">Where to say what is being done.</param>
internal sealed class RestartRun(Layout[] layouts, BenchSettings settings, Progress progress) : ComparedRun(RestartComparison.Comparison)
{
    public override async Task RunAsync(CancellationToken cancellationToken)
    {
        for (var round = 1; round <= settings.Rounds; round++)
            foreach (var layout in layouts)
            {
                progress.Say($"round {round}/{settings.Rounds}, {layout}");
                var silos = SiloRun.Silos with { HasRedis = true, Layout = layout };
                await using var redis = await RedisServer.StartAsync(settings.EmptyPlace("redis"), cancellationToken);
                await using var running = await silos.StartAsync(settings.EmptyPlace("silos"), cancellationToken);
                foreach (var phase in await new RollingRestart(silos, running, settings, progress).RunAsync(cancellationToken))
                    Add(phase with { Round = round });
            }
        settings.EmptyPlace("redis");
        settings.EmptyPlace("silos");
    }
}
