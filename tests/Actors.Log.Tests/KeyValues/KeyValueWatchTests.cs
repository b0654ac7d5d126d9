using Actors.Log.KeyValues;

namespace Actors.Log.Tests;

public sealed class KeyValueWatchTests
{
    private readonly MemoryRegisters _registers = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_watch_shows_what_is_there_and_then_each_change_once()
    {
        await using KeyValueMap map = Map(),
            other = Map();
        await map.SetAsync("a/1", [1], cancellationToken: Token);
        await map.SetAsync("a/2", [2], cancellationToken: Token);
        await map.SetAsync("b", [3], cancellationToken: Token);
        var first = new TaskCompletionSource();
        var watch = map.WatchAsync("a/", cancellationToken: Token)
            .UntilAsync(change =>
            {
                first.TrySetResult();
                return change.Key == "a/end";
            });
        await first.Task;
        await other.SetAsync("a/1", [4], cancellationToken: Token);
        await other.SetAsync("b", [5], cancellationToken: Token);
        await map.RemoveAsync("a/2", cancellationToken: Token);
        await map.RemoveAsync("a/2", cancellationToken: Token);
        await map.TransactAsync(t => t.Set("a/3", [6]).Set("b", [7]).Remove("a/1"), cancellationToken: Token);
        await map.SetAsync("a/end", [8], cancellationToken: Token);
        Assert.Equal(
            [
                "Present a/1=1 v0+",
                "Present a/2=2 v3",
                "Set a/1=4 v4",
                "Removed a/2= v6",
                "Set a/3=6 v7+",
                "Removed a/1= v9",
                "Set a/end=8 v10",
            ],
            (await watch).Select(change => change.Text())
        );
    }

    /// <summary>Wherever a watcher broke off, the next one goes on: in the same process, and in one that begins after several
    /// snapshots.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_watch_goes_on_at_any_version_that_the_log_still_has()
    {
        var all = new List<KeyValueChange>();
        await using (var map = Map())
        {
            var watch = map.WatchAsync(cancellationToken: Token).UntilAsync(change => change.Key == "end");
            await map.ListPageAsync(cancellationToken: Token);
            for (var i = 0; i < 60; i++)
                if (i % 5 == 4)
                    await map.RemoveAsync($"{(i - 1) % 7}", cancellationToken: Token);
                else if (i % 11 == 5)
                    await map.TransactAsync(t => t.Set($"{i % 7}", [(byte)i]).Set("both", [(byte)i]), cancellationToken: Token);
                else
                    await map.SetAsync($"{i % 7}", [(byte)i], cancellationToken: Token);
            await map.SetAsync("end", [0], cancellationToken: Token);
            all.AddRange((await watch).Where(change => change.Kind != KeyValueChangeKind.Present));
            foreach (var change in all.SkipLast(1))
                Assert.Equal(After(change), await ResumeAsync(map, change.Version));
        }
        await using var anew = Map();
        var oldest = long.MaxValue;
        foreach (var change in all.SkipLast(1).Reverse())
            try
            {
                Assert.Equal(After(change), await ResumeAsync(anew, change.Version));
                oldest = change.Version;
            }
            catch (KeyValueHistoryException)
            {
                break;
            }
        // The second newest snapshot is at least 16 slots old, and most of them have a change.
        Assert.InRange(oldest, 1, all[^1].Version - 14);
        await Eventually.IsAsync("the first change is too old", async () =>
        {
            await using var later = Map();
            for (var i = 0; i < 16; i++)
                await later.SetAsync("end", [0], cancellationToken: Token);
            return await Record.ExceptionAsync(() => ResumeAsync(later, 1)) is KeyValueHistoryException;
        });

        IEnumerable<string> After(KeyValueChange from) =>
            all.Where(change => change.Version > from.Version).Select(change => change.Text());
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_version_that_the_map_never_had_is_refused()
    {
        await using var map = Map();
        Assert.Contains("version 7", (await Assert.ThrowsAsync<KeyValueHistoryException>(() => ResumeAsync(map, 7))).Message, default);
        await Assert.ThrowsAsync<ArgumentOutOfRangeException>(() => ResumeAsync(map, -1));
    }

    /// <summary>A watcher that knows the last version of the first rules may have missed a removal, which had none.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_version_of_the_first_rules_is_too_old()
    {
        await using (var earlier = Maps.Earlier(_registers))
        {
            await earlier.ExecuteAsync(new KeyValueCommand("a", [1]), Token);
            await earlier.ExecuteAsync(new KeyValueCommand("a", null), Token);
        }
        await using var map = Map();
        await Assert.ThrowsAsync<KeyValueHistoryException>(() => ResumeAsync(map, 1));
        var page = await map.ListPageAsync(cancellationToken: Token);
        await map.SetAsync("end", [1], cancellationToken: Token);
        Assert.Equal(["Set end=1 v3"], await ResumeAsync(map, page.Version));
    }

    [Theory(Timeout = Hang.AfterMs)]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_first_watch_of_a_map_resumes_in_another_process(bool hasFirstRules)
    {
        if (hasFirstRules)
            await using (var earlier = Maps.Earlier(_registers))
                await earlier.ExecuteAsync(new KeyValueCommand("old", [1]), Token);
        await using var other = new KeyValueMap(_registers.Connect());
        KeyValueChange last;
        await using (var map = new KeyValueMap(_registers))
        {
            var watch = await map.BeginWatchAsync("live/", after: null, Token);
            for (var key = 0; key < 150; key++)
                await other.SetAsync($"live/{key}", [1], cancellationToken: Token);
            last = (await watch.UntilAsync(change => change.Key == "live/49"))[^1];
        }

        var rest = await other.WatchAsync("live/", last.Version, Token).UntilAsync(change => change.Key == "live/149");

        Assert.Equal(Enumerable.Range(50, 100).Select(key => $"live/{key}"), rest.Select(change => change.Key));
    }

    [Fact]
    public void A_watcher_that_is_too_slow_is_told_and_keeps_nothing()
    {
        var history = new KeyValueHistory("kv", bytesMax: 10_000);
        var state = KeyValueState.Empty.Upgraded();
        history.OnLoaded(state);
        var (slow, quick, watch) = (history.Join().Place, history.Join().Place, history.Watch(""));
        for (var i = 0; i < 100; i++)
        {
            (state, _) = state.Apply(new KeyValueCommand("a", new byte[1000]), rules: 2);
            history.OnApplied(state);
            Assert.Equal(i + 1, Assert.Single(history.Read(watch, 0, ref quick, out _)).Version);
        }
        var refused = Assert.Throws<KeyValueHistoryException>(() => history.Read(watch, 0, ref slow, out _));
        Assert.Contains("fell behind", refused.Message, StringComparison.Ordinal);
        Assert.Null(history.Find(1));
        var recent = history.Find(95)!.Value;
        Assert.Equal([96, 97, 98, 99, 100], history.Read(watch, 0, ref recent, out _).Select(change => change.Version));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task Only_watchers_of_a_changed_prefix_wake()
    {
        var signals = new PrefixSignals();
        string[] prefixes = ["", "a", "a/", "a/b", "b", new string('a', KeyValueMap.KeyMax + 1)];
        var watched = prefixes.ToDictionary(prefix => prefix, prefix => signals.Join(prefix, latest: 6));
        var waiting = watched.ToDictionary(watcher => watcher.Key, watcher => watcher.Value.WaitAsync().AsTask());
        Assert.Same(watched["a"].Signal, signals.Join("a", latest: 6).Signal);
        signals.OnChanged("a/c", 7);
        foreach (var prefix in (string[])["", "a", "a/"])
            Assert.Equal((7, 7), (await waiting[prefix], watched[prefix].Signal.Latest));
        signals.Leave(watched["a/b"]);
        Assert.NotSame(watched["a/b"].Signal, signals.Join("a/b", latest: 7).Signal);
        signals.OnAllChanged(9, next: 8);
        Assert.Equal((8, 9), (await waiting["b"], watched["b"].Signal.Latest));
        Assert.False(waiting["a/b"].IsCompleted);
    }

    /// <summary>However many other changes there are: 10,000 watchers would each read all of them.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_watcher_looks_at_no_change_behind_its_own()
    {
        var (history, state) = (new KeyValueHistory("kv", bytesMax: 10_000), KeyValueState.Empty.Upgraded());
        history.OnLoaded(state);
        var (place, watch) = (history.Join().Place, history.Watch("a/"));
        Assert.Empty(history.Read(watch, 0, ref place, out var next));
        Set("a/1", 1);
        place = await next!.Value;
        Set("b", 10);
        Assert.Equal("a/1", Assert.Single(history.Read(watch, 0, ref place, out _)).Key);
        Set("b", 1000);
        Assert.Empty(history.Read(watch, 0, ref place, out next));
        Set("a/2", 1);
        place = await next!.Value;
        Assert.Equal("a/2", Assert.Single(history.Read(watch, 0, ref place, out _)).Key);

        void Set(string key, int times)
        {
            for (; times > 0; times--)
            {
                (state, _) = state.Apply(new KeyValueCommand(key, []), rules: 2);
                history.OnApplied(state);
            }
        }
    }

    /// <summary>All its watchers then do. The first to go on has the log read, while others still wake.</summary>
    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_watcher_whose_process_fell_behind_is_told_although_another_has_read_the_log_by_then()
    {
        var (history, log, state) = (new KeyValueHistory("kv"), new KeyValueReplay(), KeyValueState.Empty.Upgraded());
        history.OnLoaded(state);
        log.OnLoaded(state);
        var (place, watch) = (history.Join().Place, history.Watch(""));
        Assert.Empty(history.Read(watch, 0, ref place, out var next));
        for (var i = 0; i < 3; i++)
        {
            (state, _) = state.Apply(new KeyValueCommand("a", []), rules: 2);
            log.OnApplied(state);
        }
        history.OnLoaded(state);
        history.Prepend(log);
        place = await next!.Value;
        Assert.Throws<KeyValueHistoryException>(() => history.Read(watch, 0, ref place, out _));
        var resumed = history.Find(0)!.Value;
        Assert.Equal([1, 2, 3], history.Read(watch, 0, ref resumed, out _).Select(change => change.Version));
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_watch_ends_with_its_map()
    {
        var map = Map();
        var watch = map.WatchAsync(cancellationToken: Token).UntilAsync(_ => false);
        await map.GetAsync("a", Token);
        await map.DisposeAsync();
        await Assert.ThrowsAsync<ObjectDisposedException>(() => watch);
    }

    private KeyValueMap Map() => new(_registers, options: Maps.Options);

    private static async Task<IEnumerable<string>> ResumeAsync(KeyValueMap map, long after) =>
        (await map.WatchAsync("", after, Token).UntilAsync(change => change.Key == "end")).Select(change => change.Text());
}
