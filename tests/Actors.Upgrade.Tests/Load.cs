using System.Collections.Concurrent;
using System.Globalization;
using System.Text.Json;

namespace Actors.Upgrade.Tests;

/// <summary>Callers that race for registers, count, send events and set items that expire, each through whatever node serves. They notice
/// nothing of an upgrade: any call that fails at a node that is not about to stop ends them.</summary>
internal sealed class Load : IAsyncDisposable
{
    private static readonly string[] Callers = ["ada", "bob", "cy", "dee"];

    /// <summary>Of a caller between its calls. Without it, the processes that start would wait for those that answer.</summary>
    private static readonly TimeSpan Rest = TimeSpan.FromMilliseconds(200);

    private readonly UpgradeCluster _nodes;
    private readonly CancellationTokenSource _enough = new();
    private readonly ConcurrentDictionary<string, string> _decided = new();
    private readonly ConcurrentDictionary<long, Guid> _counts = new();
    private readonly Task<int[]> _events;

    private Load(UpgradeCluster nodes)
    {
        _nodes = nodes;
        _events = Task.WhenAll(Callers.Select(CallAsync));
    }

    /// <summary>How many counts were confirmed so far.</summary>
    public long Counted => _counts.Count;

    public static async Task<Load> StartAsync(UpgradeCluster nodes)
    {
        if (HasOngoing(nodes))
            await Task.WhenAll(Callers.Select(caller => nodes.AskAsync("n1", HttpMethod.Put, $"/streams/{caller}")));
        return new Load(nodes);
    }

    /// <summary>Ends the calls, and demands that all went well.</summary>
    public async Task EndAsync()
    {
        await _enough.CancelAsync();
        var events = await _events;
        Assert.NotEmpty(_counts);
        Assert.Equal(Counted, Number(await AskAsync(HttpMethod.Get, "/counter")));
        if (HasOngoing(_nodes))
            await Task.WhenAll([.. Callers.Zip(events, AllEventsArriveAsync), AllOccurrencesRunAsync(), AllItemsExpireAsync()]);
    }

    public async ValueTask DisposeAsync()
    {
        await _enough.CancelAsync();
        await ((Task)_events).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _enough.Dispose();
    }

    private static bool HasOngoing(UpgradeCluster nodes) => nodes.Application.Has("0.4");

    private static long Number(string text) => long.Parse(text, CultureInfo.InvariantCulture);

    /// <returns>The number of its events.</returns>
    private async Task<int> CallAsync(string caller)
    {
        var events = 0;
        for (var round = 0; !_enough.IsCancellationRequested; round++)
        {
            var key = $"race-{round}";
            var winner = await AskAsync(HttpMethod.Put, $"/registers/{key}/{caller}");
            Assert.Equal(winner, _decided.GetOrAdd(key, winner));
            var id = Guid.NewGuid();
            Assert.Equal(id, _counts.GetOrAdd(Number(await AskAsync(HttpMethod.Post, $"/counter/{id}")), id));
            // These cost the nodes several decisions each.
            if (HasOngoing(_nodes) && round % 4 == 0)
            {
                await AskAsync(HttpMethod.Post, $"/streams/{caller}/{events++}");
                await AskAsync(HttpMethod.Put, $"/sessions/{caller}-{round}");
            }
            await Task.Delay(Rest);
        }
        return events;
    }

    /// <summary>An event whose node stopped before its answer was sent again, and may be there twice.</summary>
    private async Task AllEventsArriveAsync(string caller, int events)
    {
        var path = $"/streams/{caller}";
        await Eventually.IsAsync($"the last event of {caller} arrives", async () => (await ListAsync(path)).Contains($"{events - 1}"));
        Assert.Equal(Enumerable.Range(0, events).Select(number => $"{number}"), (await ListAsync(path)).Distinct());
    }

    private async Task AllOccurrencesRunAsync()
    {
        var (path, now) = ($"/keys?prefix={Ongoing.Ticks}", $"{DateTimeOffset.UtcNow.ToUnixTimeSeconds()}");
        await Eventually.IsAsync("the schedule is up to date", async () => (await ListAsync(path)).Contains(now));
        var seconds = (await ListAsync(path)).Select(Number).ToList();
        Assert.Equal(seconds.Count, seconds[^1] - seconds[0] + 1);
    }

    private Task AllItemsExpireAsync() =>
        Eventually.IsAsync("all sessions have expired", async () => await ListAsync($"/keys?prefix={Ongoing.Sessions}") is []);

    private async Task<string[]> ListAsync(string path) => JsonSerializer.Deserialize<string[]>(await AskAsync(HttpMethod.Get, path))!;

    private async Task<string> AskAsync(HttpMethod method, string path)
    {
        while (true)
        {
            var node = Random.Shared.GetItems([.. _nodes.Serving.Keys], 1)[0];
            try
            {
                return await _nodes.AskAsync(node, method, path);
            }
            catch (HttpRequestException) when (!_nodes.Serving.ContainsKey(node))
            {
                // It was asked just before it was to stop: the same call goes to another one.
            }
        }
    }
}
