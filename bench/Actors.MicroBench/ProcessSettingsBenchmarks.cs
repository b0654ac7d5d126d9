using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Nodes;
using BenchmarkDotNet.Attributes;
using BenchmarkDotNet.Configs;
using BenchmarkDotNet.Engines;
using BenchmarkDotNet.Jobs;

namespace Actors.MicroBench;

/// <summary>What each setting of <c>Actors.Server.targets</c> costs an application's own work, which calls nothing of ours. Each
/// measurement is a new process, because one setting acts only on a method's first calls.</summary>
[Config(typeof(Settings))]
public class ProcessSettingsBenchmarks
{
    private const int CacheItems = 500_000;

    private readonly ConcurrentDictionary<int, string> _cache = new();
    private readonly Line[] _lines = [.. Enumerable.Range(0, 2000).Select(i => new Line($"sku-{i}", i % 7, i * 0.37m))];
    private byte[] _json = [];

    [GlobalSetup(Target = nameof(ParseJsonBesideCache))]
    public void FillCache()
    {
        _json = JsonSerializer.SerializeToUtf8Bytes(_lines);
        for (var key = 0; key < CacheItems; key++)
            _cache[key] = $"item {key}";
    }

    /// <summary>Eight callers parse 92 KB each, and replace some items of the cache.</summary>
    [Benchmark]
    public Task ParseJsonBesideCache() => Task.WhenAll(Enumerable.Range(0, 8).Select(caller => ParseAsync(new Random(caller))));

    /// <summary>Short pieces of work, each of which the pool schedules anew, as it does for a chain of grain calls.</summary>
    [Benchmark]
    public async Task AwaitInTurn()
    {
        for (var call = 0; call < 300_000; call++)
            await Task.Run(() => Sum(_lines.AsSpan(0, 200)));
    }

    /// <summary>Plain code of the application, during its first calls.</summary>
    [Benchmark]
    public decimal FirstRequests()
    {
        var total = 0m;
        for (var request = 0; request < 5000; request++)
            total += Sum(_lines) + Cheapest(_lines);
        return total;
    }

    private async Task ParseAsync(Random random)
    {
        for (var request = 0; request < 200; request++)
        {
            var lines = JsonNode.Parse(_json)!.AsArray();
            foreach (var (index, line) in lines.Index())
                if ((string)line!["Sku"]! is var sku && index % 100 == 0)
                    _cache[random.Next(CacheItems)] = sku;
            await Task.Yield();
            GC.KeepAlive(lines);
        }
    }

    private static decimal Sum(ReadOnlySpan<Line> lines)
    {
        var sum = 0m;
        foreach (var line in lines)
            sum += line.Quantity * line.Price;
        return sum;
    }

    private static decimal Cheapest(Line[] lines) =>
        lines.Where(line => line.Quantity > 0).OrderBy(line => line.Sku.Length).Min(line => line.Price);

    private sealed record Line(string Sku, int Quantity, decimal Price);

    private sealed class Settings : ManualConfig
    {
        public Settings()
        {
            // The collector of a web application.
            var job = Job.Default.WithGcServer(true).WithStrategy(RunStrategy.ColdStart).WithLaunchCount(11).WithIterationCount(1);
            AddJob(job.WithId("default").AsBaseline());
            AddJob(job.WithId("gen0 of 4 MiB").WithEnvironmentVariable("DOTNET_GCGen0MaxBudget", "400000"));
            AddJob(job.WithId("no spinning").WithEnvironmentVariable("DOTNET_ThreadPool_UnfairSemaphoreSpinLimit", "0"));
            AddJob(job.WithId("1000 calls").WithEnvironmentVariable("DOTNET_TC_CallCountThreshold", "3E8"));
            HideColumns("EnvironmentVariables");
        }
    }
}
