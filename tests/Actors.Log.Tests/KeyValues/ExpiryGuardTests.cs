using System.Text.Json;
using Actors.Log.KeyValues;
using Actors.Log.Machines;

namespace Actors.Log.Tests;

/// <summary>Items expire in maps that no process uses.</summary>
public sealed class ExpiryGuardTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly MemoryRegisters _registers = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>The guard has found no such item at first, and closed the map.</summary>
    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_guard_wakes_for_an_item_that_expires_and_writes_nothing_before(bool isPascalCase)
    {
        var options = Maps.Options with { Json = isPascalCase ? new JsonSerializerOptions() : JsonSerializerOptions.Web };
        var guard = new ExpiryGuard(new(_registers, "kv", ExpiringMap.Of("kv", options)!.ToOptions(), TimeProvider.System, null));
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(Token);
        Task woken;
        await using (var map = new KeyValueMap(_registers, options: options))
        {
            await map.SetAsync("stays", [1], cancellationToken: Token);
            var decided = _registers.Decided.Count;
            woken = guard.WaitForItemAsync(await guard.ExpireAllAsync(Token), stop.Token);
            await map.SetAsync("stays", [2], cancellationToken: Token);
            Assert.Equal((false, decided + 1), (woken.IsCompleted, _registers.Decided.Count));
            await map.TransactAsync(t => t.Set("goes", [1], expiresAfter: Second), cancellationToken: Token);
        }
        await woken;
        var again = guard.RunOnceAsync(stop.Token);
        await using var reader = new KeyValueMachine(_registers, "kv", options, TimeProvider.System, null).New(MachineRole.Onlooker);
        await Eventually.IsAsync("it has expired", async () => (await reader.QueryAsync(Token)).State.Keys is ["stays"]);
        Assert.Equal([new ExpiringMap("kv", isPascalCase)], await ListedAsync());
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => again);
    }

    /// <summary>With other options than the application's, it would trim its log, or stop it with another hash.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task An_onlooker_takes_no_snapshot()
    {
        await using (var map = new KeyValueMachine(_registers, "kv", Maps.Options, TimeProvider.System, null).New(MachineRole.Onlooker))
            for (var i = 0; i < 100; i++)
                await map.ExecuteAsync(new KeyValueCommand("a", [1]), Token);
        Assert.Equal(100, _registers.Decided.Count);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_map_that_an_earlier_release_has_filled_is_listed_when_it_is_opened()
    {
        await using (var earlier = new KeyValueMachine(_registers, "old", Maps.Options, TimeProvider.System, null).New(MachineRole.Member))
        {
            await earlier.RequireRulesAsync(KeyValueMachine.Rules, Token);
            await earlier.ExecuteAsync(new KeyValueCommand("a", [1]) { ExpiresAfter = TimeSpan.FromDays(1) }, Token);
        }
        Assert.Empty(await ListedAsync());
        await using var map = new KeyValueMap(_registers, "old", Maps.Options);
        await map.GetAsync("a", Token);
        await Eventually.IsAsync("it is listed", async () => await ListedAsync() is [{ Name: "old" }]);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Each_map_is_listed_once()
    {
        var names = Enumerable.Range(0, 20).Select(i => $"{i:D2}").ToList();
        await Task.WhenAll(names.Concat(names).Select(name => Task.Run(() => new ExpiringMaps(_registers).AddAsync(new(name), Token))));
        Assert.Equal(names, (await ListedAsync()).Select(map => map.Name).Order());
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_map_whose_JSON_the_nodes_cannot_read_says_so()
    {
        var (log, json) = (new LogLines(), new JsonSerializerOptions { PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower });
        await using var map = new KeyValueMap(_registers, options: Maps.Options with { Json = json }, loggers: log);
        await map.SetAsync("a", [1], Second, cancellationToken: Token);
        Assert.True(log.Has("expire only while a process uses it"));
        Assert.Empty(await ListedAsync());
    }

    private async Task<IReadOnlyList<ExpiringMap>> ListedAsync() => (await new ExpiringMaps(_registers).ReadAsync(Token)).Maps;
}
