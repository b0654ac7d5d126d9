using Actors.Log.KeyValues;
using Actors.Log.Machines;

namespace Actors.Log.Tests;

public sealed class KeyValueMapTests
{
    private readonly MemoryRegisters _registers = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_value_is_changed_only_on_its_condition()
    {
        await using var map = Map();
        Assert.Null(await map.GetAsync("k", Token));
        Assert.Equal(new KeyValueResult(false, null, false), await map.TryUpdateAsync("k", [1], 1, cancellationToken: Token));
        Assert.Equal(new KeyValueResult(true, 1, false), await map.TryAddAsync("k", [1], cancellationToken: Token));
        Assert.Equal(new KeyValueResult(false, 1, true), await map.TryAddAsync("k", [2], cancellationToken: Token));
        Assert.Equal(new KeyValueResult(false, 1, true), await map.TryUpdateAsync("k", [2], 9, cancellationToken: Token));
        Assert.Equal(new KeyValueResult(true, 2, true), await map.TryUpdateAsync("k", [2], 1, "text/plain", cancellationToken: Token));
        var item = await map.GetAsync("k", Token);
        Assert.Equal([2], item!.Value);
        Assert.Equal(("text/plain", 2L), (item.ContentType, item.Version));
        Assert.Equal(new KeyValueResult(false, 2, true), await map.RemoveAsync("k", 1, cancellationToken: Token));
        Assert.Equal(new KeyValueResult(true, null, true), await map.RemoveAsync("k", 2, cancellationToken: Token));
        Assert.Null(await map.GetAsync("k", Token));
        Assert.Equal(new KeyValueResult(true, null, false), await map.RemoveAsync("k", cancellationToken: Token));
        // A version is never given again, not to an item that was removed and made anew either.
        Assert.Equal(new KeyValueResult(true, 4, false), await map.SetAsync("k", [1], cancellationToken: Token));
    }

    [Fact]
    public async Task A_change_is_made_once_for_an_id()
    {
        await using var map = Map();
        var id = await map.NewIdAsync(null, Token);
        for (var i = 0; i < 2; i++)
            Assert.Equal(new KeyValueResult(true, 1, false), await map.TryAddAsync("k", [1], id: id, cancellationToken: Token));
        await Assert.ThrowsAsync<IdReusedException>(() => map.TryAddAsync("k", [2], id: id, cancellationToken: Token));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Of_those_who_change_one_version_exactly_one_does()
    {
        KeyValueMap[] maps = [Map(), Map(), Map()];
        async Task IncrementAsync(KeyValueMap map)
        {
            for (var done = 0; done < 20; )
            {
                var item = await map.GetAsync("n", Token);
                byte[] next = [(byte)((item?.Value[0] ?? 0) + 1)];
                var result = item is null
                    ? await map.TryAddAsync("n", next, cancellationToken: Token)
                    : await map.TryUpdateAsync("n", next, item.Version, cancellationToken: Token);
                if (result.Done)
                    done++;
            }
        }
        await Task.WhenAll(maps.Select(IncrementAsync));
        foreach (var map in maps)
        {
            Assert.Equal(60, (await map.GetAsync("n", Token))!.Value[0]);
            await map.DisposeAsync();
        }
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task All_of_it_is_there_after_snapshots()
    {
        await using (var map = Map())
            for (var i = 0; i < 200; i++)
                await map.SetAsync($"{i % 20}", [(byte)i], cancellationToken: Token);
        await using var anew = Map();
        for (var i = 0; i < 20; i++)
            Assert.Equal(180 + i, (await anew.GetAsync($"{i}", Token))!.Value.Single());
    }

    [Fact]
    public async Task What_is_too_long_is_refused()
    {
        await using var map = Map();
        await Assert.ThrowsAsync<ArgumentException>(() => map.SetAsync("", [1], cancellationToken: Token));
        var (key, value) = (new string('k', KeyValueMap.KeyMax), new byte[KeyValueMap.ValueBytesMax]);
        await Assert.ThrowsAsync<ArgumentException>(() => map.SetAsync(key + "k", [1], cancellationToken: Token));
        await Assert.ThrowsAsync<ArgumentException>(() => map.SetAsync(key, [.. value, 1], cancellationToken: Token));
        await Assert.ThrowsAsync<ArgumentException>(() => map.SetAsync(key, [1], "text/ü", cancellationToken: Token));
        Assert.True((await map.SetAsync(key, value, cancellationToken: Token)).Done);
    }

    private KeyValueMap Map() => new(_registers, options: new StateMachineOptions { SnapshotDistance = 16 });
}
