using System.Collections.Concurrent;
using System.Diagnostics;
using Actors.Protocol.Register;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Streams;

namespace Actors.Streaming.Tests;

/// <summary>What idle processes log while their cluster has no quorum.</summary>
public sealed class OutageLogTests
{
    private const int BytesMax = 100_000;

    private readonly ConcurrentDictionary<string, LogLines> _logs = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory(Timeout = Hang.AfterMs, Explicit = true)]
    [InlineData("n2", "n3")]
    [InlineData("n1", "n2", "n3")]
    public async Task A_minute_without_a_quorum_shows_in_the_log_and_costs_no_process_100_KB(params string[] killed)
    {
        await using var shop = new ServedShop { Logs = LogOf };
        await shop.StartNodesAsync();
        await shop.StartShopAsync("guest");
        var client = await shop.StartClientAsync("client");
        foreach (var name in Enumerable.Range(0, 8).Select(number => $"c{number}"))
        {
            await shop.CustomerOf("guest", name).RemindAsync("tick", TimeSpan.Zero, TimeSpan.FromSeconds(10));
            await shop.CustomerOf("guest", name).SubscribeAsync();
            await StreamCluster.StreamOf<int>(client, ServedShop.Provider, StreamId.Create("news", name)).SubscribeAsync(Ignore);
            _ = client.GetRequiredService<IRegisters>().WaitAsync(new RegisterKey(name), Token);
            await shop.UntilAsync('g', $"tick {name}");
        }

        await Task.WhenAll(killed.Select(shop.Nodes.KillAsync));
        foreach (var log in _logs.Values)
            log.All.Clear();

        var outage = Stopwatch.StartNew();
        await Eventually.IsAsync("a minute has passed", () => Task.FromResult(outage.Elapsed.TotalMinutes >= 1 || TooLong().Any()));
        Assert.Empty(TooLong());
        await LogOf("guest").WaitAsync("cannot reach a quorum of the nodes");
        await LogOf("client").WaitAsync("cannot reach a quorum of the nodes");

        static Task Ignore(int number, StreamSequenceToken? token) => Task.CompletedTask;
    }

    private LogLines LogOf(string process) => _logs.GetOrAdd(process, _ => new());

    /// <summary>Each log beyond the limit, by its largest category.</summary>
    private IEnumerable<string> TooLong() =>
        from log in _logs
        let sizes = log.Value.All.AggregateBy(line => line.Category, 0, (sum, line) => sum + $"{line.Category}{line}".Length).ToList()
        where sizes.Sum(size => size.Value) >= BytesMax
        select $"{log.Key}: {sizes.MaxBy(size => size.Value)}";
}
