using System.Diagnostics;
using System.Globalization;
using Actors.Bench.Load;
using Actors.Bench.Results;
using Actors.Bench.Systems;
using Actors.Bench.Systems.Actors;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Bench.Storage;

/// <summary>
/// Stops and starts each silo of the application in turn, while an Orleans client has grains write at a fixed pace. Callers that wait for
/// their answers would use all cores, and their latency would only show what a start takes of these. Some grains keep their state in Redis,
/// which is not restarted: their steps are those of Orleans, .NET and the machine.
/// </summary>
/// <param name="silos">Silos with Redis.</param>
/// <param name="running">Their processes.</param>
/// <param name="settings">For how long.</param>
/// <param name="progress">Where to write the latency of each second, and why calls have failed.</param>
internal sealed class RollingRestart(SiloCluster silos, RunningSystem running, BenchSettings settings, Progress progress)
{
    public const int Grains = 1000;

    /// <summary>How the name of a phase ends in which a silo stops.</summary>
    public const string Stops = "stops";

    private const int RedisGrains = 100;

    /// <summary>All phases together.</summary>
    public static string Whole(Layout layout) => layout == Layout.Guests ? "the restart of guests" : "the restart";

    /// <summary>The first phase.</summary>
    public static string Before(Layout layout) => $"before {Whole(layout)}";

    public static IReadOnlyList<string> Phases(Layout layout) =>
        [
            Before(layout),
            .. from silo in Enumerable.Range(0, SiloSettings.Count)
            from phase in (string[])[Stops, "is down", "starts", "is back"]
            select $"{(layout == Layout.Guests ? $"guest {silo + 1}" : ActorsHosts.NameOf(silo))} {phase}",
        ];

    public async Task<IReadOnlyList<Measurement>> RunAsync(CancellationToken cancellationToken)
    {
        using var client = ActorsHosts.Client(
            Enumerable.Range(0, SiloSettings.Count).Select(node => $"127.0.0.1:{SiloSettings.PortOf(node) + 2}"),
            tls: null
        );
        await client.StartAsync(cancellationToken);
        var factory = client.Services.GetRequiredService<IGrainFactory>();
        var (own, redis) = (GrainsOf(factory, StoringGrains.WriteOnce, Grains), GrainsOf(factory, StoringGrains.Redis, RedisGrains));
        IStoringGrain[] all = [.. own, .. redis];
        await ClosedLoop.RunAsync(
            all.Length,
            (caller, index) => all[caller].StoreAsync(Keys.Value(caller, index)),
            new LoadTimes(TimeSpan.Zero, settings.FirstWarmUp / 2),
            [],
            null,
            cancellationToken
        );
        var (ownWriters, redisWriters) = (new PacedWriters(own), new PacedWriters(redis));
        List<long> bounds;
        await using (ownWriters)
        await using (redisWriters)
            bounds = await RestartAsync(cancellationToken);
        await client.StopAsync(cancellationToken);
        return [.. Measure(StoringGrains.WriteOnce, ownWriters, bounds), .. Measure(StoringGrains.Redis, redisWriters, bounds)];
    }

    private static IStoringGrain[] GrainsOf(IGrainFactory factory, string way, int count) =>
        [.. Enumerable.Range(0, count).Select(key => factory.Get<IStoringGrain>(way, key))];

    /// <returns>When each of <see cref="Phases"/> began, and when the last one ended.</returns>
    private async Task<List<long>> RestartAsync(CancellationToken cancellationToken)
    {
        await Task.Delay(settings.FirstWarmUp / 2, cancellationToken);
        List<long> bounds = [Stopwatch.GetTimestamp()];
        await PhaseAsync(Task.Delay(settings.Times.Window, cancellationToken));
        for (var silo = silos.First; silo < silos.Count; silo++)
        {
            await PhaseAsync(running.StopAsync(silo));
            await PhaseAsync(Task.Delay(settings.Times.Window, cancellationToken));
            running.StartAgain(silo);
            await PhaseAsync(SiloCluster.AwaitAsync(running, silo, silos.Count));
            await PhaseAsync(Task.Delay(settings.Times.Window, cancellationToken));
        }
        return bounds;

        async Task PhaseAsync(Task phase)
        {
            await phase;
            bounds.Add(Stopwatch.GetTimestamp());
        }
    }

    private IEnumerable<Measurement> Measure(string way, PacedWriters writers, List<long> bounds)
    {
        foreach (var (index, phase) in Phases(silos.Layout).Index())
        {
            var (from, to) = (bounds[index], bounds[index + 1]);
            var seconds = new List<string>();
            for (var second = from; second < to; second += Stopwatch.Frequency)
                if (writers.Between(second, Math.Min(second + Stopwatch.Frequency, to)) is { } calls)
                    seconds.Add(calls.P50Ms.ToString("0.0", CultureInfo.InvariantCulture));
            progress.Say($"{way}, {phase}, p50 ms of each second: {string.Join(' ', seconds)}");
            foreach (var cause in writers.FailuresBetween(from, to).GroupBy(failure => failure.GetType()))
                progress.Say($"{way}, {phase}: {cause.Count()} × {cause.Key.Name}, such as: {cause.First().Message.Split('\n')[0]}");
            yield return new Measurement(0, way, phase, Grains, P50Ms: writers.Between(from, to)?.P50Ms);
        }
        yield return new Measurement(
            0,
            way,
            Whole(silos.Layout),
            Grains,
            FailedPercent: writers.Between(bounds[0], bounds[^1])?.FailedPercent
        );
    }
}
