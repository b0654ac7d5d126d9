using System.Collections.Concurrent;
using System.Globalization;

namespace Actors.Upgrade.Tests;

/// <summary>Callers that race for registers and count, each through whatever node serves. They notice nothing of an upgrade: any call that
/// fails at a node that is not about to stop ends them.</summary>
internal sealed class Load : IAsyncDisposable
{
    private const int Callers = 4;

    /// <summary>Of a caller between its calls. Without it, the processes that start would wait for those that answer.</summary>
    private static readonly TimeSpan Rest = TimeSpan.FromMilliseconds(100);

    private readonly UpgradeCluster _nodes;
    private readonly CancellationTokenSource _enough = new();
    private readonly ConcurrentDictionary<string, string> _decided = new();
    private readonly ConcurrentDictionary<long, Guid> _counts = new();
    private readonly Task _calls;

    public Load(UpgradeCluster nodes)
    {
        _nodes = nodes;
        _calls = Task.WhenAll(Enumerable.Range(0, Callers).Select(caller => CallAsync($"caller{caller}")));
    }

    /// <summary>Ends the calls, and demands that all went well.</summary>
    public async Task EndAsync()
    {
        await _enough.CancelAsync();
        await _calls;
        Assert.NotEmpty(_counts);
        var total = long.Parse(await AskAsync(client => client.GetAsync("/counter")), CultureInfo.InvariantCulture);
        Assert.Equal(_counts.Count, total);
    }

    public async ValueTask DisposeAsync()
    {
        await _enough.CancelAsync();
        await _calls.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _enough.Dispose();
    }

    private async Task CallAsync(string caller)
    {
        for (var i = 0; !_enough.IsCancellationRequested; i++)
        {
            var key = $"race-{i}";
            var winner = await AskAsync(client => client.PutAsync($"/registers/{key}/{caller}", null));
            Assert.Equal(winner, _decided.GetOrAdd(key, winner));
            var id = Guid.NewGuid();
            var count = long.Parse(await AskAsync(client => client.PostAsync($"/counter/{id}", null)), CultureInfo.InvariantCulture);
            Assert.Equal(id, _counts.GetOrAdd(count, id));
            await Task.Delay(Rest);
        }
    }

    private async Task<string> AskAsync(Func<HttpClient, Task<HttpResponseMessage>> call)
    {
        while (true)
        {
            var node = Random.Shared.GetItems([.. _nodes.Serving.Keys], 1)[0];
            try
            {
                using var answer = await call(_nodes.Clients[node]);
                return await answer.EnsureSuccessStatusCode().Content.ReadAsStringAsync();
            }
            catch (HttpRequestException) when (!_nodes.Serving.ContainsKey(node))
            {
                // It was asked just before it was to stop: the same call goes to another one.
            }
        }
    }
}
