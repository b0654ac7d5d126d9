using System.Text.Json;
using Actors.Log.KeyValues;
using Actors.Log.Machines;

namespace Actors.Log.Tests;

public sealed class KeyValueListTests
{
    private readonly MemoryRegisters _registers = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>Ordinal: a language would sort these otherwise, and treat some as equal.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_list_has_the_keys_of_its_prefix_in_ordinal_order_also_after_a_snapshot()
    {
        string[] keys = ["b", "B", "a/2", "a/10", "a/\u00AD", "a/", "a", "a0", "ä", "a/\u00E9", "a/e\u0301"];
        await using (var map = Map())
            for (var i = 0; i < 40; i++)
                await map.SetAsync(keys[i % keys.Length], [(byte)i], cancellationToken: Token);
        await using var anew = Map();
        foreach (var prefix in (string[])["", "a/", "a", "b", "c", "a/1"])
            Assert.Equal(
                keys.Where(key => key.StartsWith(prefix, StringComparison.Ordinal)).Order(StringComparer.Ordinal),
                (await anew.ListAsync(prefix, Token).ToListAsync(Token)).Select(entry => entry.Key)
            );
        await anew.RemoveAsync("a/2", cancellationToken: Token);
        Assert.DoesNotContain("a/2", (await anew.ListAsync("a/", Token).ToListAsync(Token)).Select(entry => entry.Key));
    }

    [Fact]
    public async Task Pages_follow_one_another_without_a_gap()
    {
        await using var map = Map();
        for (var i = 0; i < 7; i++)
            await map.SetAsync($"k{i}", [(byte)i], cancellationToken: Token);
        await map.SetAsync("j", [0], cancellationToken: Token);
        await map.SetAsync("l", [0], cancellationToken: Token);
        var seen = new List<string>();
        KeyValuePage page;
        do
        {
            page = await map.ListPageAsync("k", seen.LastOrDefault(), 3, Token);
            Assert.Equal(9, page.Version);
            seen.AddRange(page.Items.Select(entry => entry.Key));
        } while (page.HasMore);
        Assert.Equal(Enumerable.Range(0, 7).Select(i => $"k{i}"), seen);
        Assert.False((await map.ListPageAsync("k", "a", 7, Token)).HasMore);
        Assert.Empty((await map.ListPageAsync("k", "l", 7, Token)).Items);
        await Assert.ThrowsAsync<ArgumentOutOfRangeException>(() => map.ListPageAsync("k", limit: 0, cancellationToken: Token));
    }

    [Fact]
    public void Sorted_keys_follow_from_the_items()
    {
        var random = new Random(1);
        var state = KeyValueState.Empty;
        for (var i = 0; i < 500; i++)
        {
            (state, _) = state.Apply(new KeyValueCommand($"{random.Next(50)}", random.Next(3) == 0 ? null : [1]));
            Assert.Equal(state.Items.Keys.Order(StringComparer.Ordinal), state.List("").Select(entry => entry.Key));
        }
        var read = JsonSerializer.Deserialize<KeyValueState>(
            JsonSerializer.Serialize(state, JsonSerializerOptions.Web),
            JsonSerializerOptions.Web
        )!;
        Assert.Equal(state.Keys.ToList(), read.Keys.ToList());
    }

    private KeyValueMap Map() => new(_registers, options: new StateMachineOptions { SnapshotDistance = 16 });
}
