using Actors.Log.KeyValues;
using Actors.Simulation.Worlds;

namespace Actors.Log.Tests;

public sealed class KeyValueExpiryTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly MemoryRegisters _registers = new();
    private TimeSpan _now;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Timeout = Hang.AfterMs)]
    public Task An_item_expires_after_its_time_and_a_watch_shows_it() =>
        Eventually.IsAsync("the items are written and watched within their second", () => TryExpireAsync(new()));

    private static async Task<bool> TryExpireAsync(MemoryRegisters registers)
    {
        await using KeyValueMap map = new(registers, options: Maps.Options),
            other = new(registers, options: Maps.Options);
        var began = TimeProvider.System.GetTimestamp();
        await map.SetAsync("a", [1], Second, cancellationToken: Token);
        await map.TryAddAsync("b", [1], Second, cancellationToken: Token);
        var item = await map.GetAsync("a", Token);
        var update = await map.TryUpdateAsync("b", [2], 2, TimeSpan.FromDays(1), cancellationToken: Token);
        var watch = await other.BeginWatchAsync("", after: null, Token);
        if (TimeProvider.System.GetElapsedTime(began) >= Second)
            return false;
        Assert.Equal(Second, item!.ExpiresAfter);
        Assert.True(update.Done);
        var seen = await watch.UntilAsync(change => change.Kind == KeyValueChangeKind.Expired);
        Assert.Equal("Expired a= v4", seen[^1].Text());
        Assert.True(TimeProvider.System.GetElapsedTime(began) >= Second);
        Assert.Null(await map.GetAsync("a", Token));
        Assert.NotNull(await map.GetAsync("b", Token));
        return true;
    }

    /// <summary>No command follows the snapshot, so the process must look at what it has loaded.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task An_item_of_a_snapshot_expires_too()
    {
        await using (var map = new KeyValueMap(_registers, options: Maps.Options))
            for (var i = 0; i < 40; i++)
                await map.SetAsync("a", [(byte)i], TimeSpan.FromSeconds(2), cancellationToken: Token);
        await using var anew = new KeyValueMap(_registers, options: Maps.Options);
        await Eventually.IsAsync("the item has expired", async () => await anew.GetAsync("a", Token) is null);
    }

    [Fact]
    public void An_item_that_was_set_again_begins_anew()
    {
        var (watch, state) = (New(), KeyValueState.Empty.Upgraded());
        Set("a", 10);
        Set("b", 10);
        Set("c", 10);
        _now = 6 * Second;
        Assert.Null(watch.TakeDue());
        Set("a", 10);
        Set("b", null);
        _now = 11 * Second;
        Assert.Equal([new("c", 3)], watch.TakeDue()!);
        // The command is under way, or lost.
        Assert.Null(watch.TakeDue());
        _now = 17 * Second;
        Assert.Equal([new("a", 4), new("c", 3)], watch.TakeDue()!.OrderBy(due => due.Key));
        (state, _) = state.Apply(
            new KeyValueCommand("", null)
            {
                Expired = new Dictionary<string, long> { ["a"] = 1, ["c"] = 3 },
            },
            rules: 2
        );
        Assert.Equal(["a", "b"], state.Keys.ToList());

        void Set(string key, int? seconds)
        {
            (state, _) = state.Apply(new KeyValueCommand(key, [1]) { ExpiresAfter = seconds * Second }, rules: 2);
            watch.OnApplied(state);
        }
    }

    [Fact]
    public void Sessions_that_are_renewed_all_the_time_are_looked_at_no_more_often_for_it()
    {
        var (watch, state) = (New(), KeyValueState.Empty.Upgraded());
        for (var i = 0; i < 20_000; i++)
        {
            _now += TimeSpan.FromMilliseconds(1);
            (state, _) = state.Apply(
                new KeyValueCommand("a", i % 3 == 0 ? null : [1]) { ExpiresAfter = TimeSpan.FromDays(1 + (i % 2)) },
                rules: 2
            );
            watch.OnApplied(state);
        }
        Assert.InRange(watch.Looks, 1, 2000);
        _now += TimeSpan.FromDays(3);
        Assert.Equal([new("a", state.Version)], watch.TakeDue()!);
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Times_out_of_range_are_refused()
    {
        await using var map = new KeyValueMap(_registers, options: Maps.Options);
        foreach (var time in (TimeSpan[])[TimeSpan.Zero, -Second, TimeSpan.FromMilliseconds(999), TimeSpan.MaxValue])
            await Assert.ThrowsAsync<ArgumentException>(() => map.SetAsync("a", [1], time, cancellationToken: Token));
    }

    private ExpiryWatch New() => new(new SkewedTime(() => _now));
}
