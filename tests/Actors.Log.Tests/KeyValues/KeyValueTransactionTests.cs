using Actors.Log.KeyValues;
using Actors.Log.Machines;

namespace Actors.Log.Tests;

public sealed class KeyValueTransactionTests
{
    private readonly MemoryRegisters _registers = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task All_changes_are_made_or_none()
    {
        await using var map = Map();
        var first = await map.TransactAsync(t => t.IfAbsent("a").Set("a", [1]).Set("b", [2], "text/plain"), cancellationToken: Token);
        Assert.Equal((true, 2L), (first.Done, first.Version));
        Assert.Equal([new(true, 1, false), new(true, 2, false)], first.Changes);
        var second = await map.TransactAsync(
            t => t.If("a", 1).If("b", 7).Remove("a").Else(other => other.Remove("b").Remove("c")),
            cancellationToken: Token
        );
        Assert.Equal((false, 3L), (second.Done, second.Version));
        Assert.Equal([new(true, null, true), new(true, null, false)], second.Changes);
        Assert.NotNull(await map.GetAsync("a", Token));
        Assert.Null(await map.GetAsync("b", Token));
        var third = await map.TransactAsync(t => t.IfPresent("b").Set("a", [9]), cancellationToken: Token);
        Assert.Equal((false, 3L, 0), (third.Done, third.Version, third.Changes.Count));
        Assert.Equal(1, (await map.GetAsync("a", Token))!.Version);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_repeated_transaction_is_made_once()
    {
        await using KeyValueMap map = Map(),
            other = Map();
        var id = await map.NewIdAsync(null, Token);
        foreach (var each in (KeyValueMap[])[map, other, map])
        {
            var result = await each.TransactAsync(t => t.IfAbsent("a").Set("a", [1]), id, Token);
            Assert.Equal((true, 1L), (result.Done, result.Version));
        }
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_transaction_that_does_not_fit_changes_nothing()
    {
        await using var map = new KeyValueMap(_registers, options: Maps.Options, quota: new MachineQuota(Keys: 2));
        await Assert.ThrowsAsync<QuotaExceededException>(() =>
            map.TransactAsync(t => t.Set("a", [1]).Set("b", [1]).Set("c", [1]), cancellationToken: Token)
        );
        Assert.Empty(await map.ListAsync("", Token).ToListAsync(Token));
        Assert.True((await map.TransactAsync(t => t.Set("a", [1]).Set("b", [1]), cancellationToken: Token)).Done);
        Assert.True((await map.TransactAsync(t => t.Remove("a").Set("c", [1]), cancellationToken: Token)).Done);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task What_is_not_valid_is_refused_before_it_is_sent()
    {
        await using var map = Map();
        await RefusedAsync(t => Enumerable.Range(0, KeyValueTransaction.KeysMax + 1).ToList().ForEach(i => t.IfAbsent($"{i}")));
        await RefusedAsync(t => t.Set("a", [1]).Remove("a"));
        await RefusedAsync(t => t.Set("", [1]));
        await RefusedAsync(t => t.Set("a", [1], "text/ü"));
        await RefusedAsync(t => t.Set("a", [1], "", TimeSpan.Zero));
        await RefusedAsync(t => t.Set("a", new byte[KeyValueMap.ValueBytesMax + 1]));
        await RefusedAsync(t => t.Set("a", new byte[30_000]).Set("b", new byte[30_000]));
        await Assert.ThrowsAsync<InvalidOperationException>(() =>
            map.TransactAsync(t => t.Else(other => other.IfAbsent("a")), cancellationToken: Token)
        );
        var largest = await map.TransactAsync(
            t => Enumerable.Range(0, KeyValueTransaction.KeysMax).ToList().ForEach(i => t.Set($"{i}", [1])),
            cancellationToken: Token
        );
        Assert.Equal(KeyValueTransaction.KeysMax, largest.Version);

        Task RefusedAsync(Action<KeyValueTransaction> build) =>
            Assert.ThrowsAsync<ArgumentException>(() => map.TransactAsync(build, cancellationToken: Token));
    }

    private KeyValueMap Map() => new(_registers, options: Maps.Options);
}
