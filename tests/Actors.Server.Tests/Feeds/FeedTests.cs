using System.Diagnostics.Metrics;
using Actors.GrainState.Versions;
using Actors.Operations;
using Actors.Server.Feeds;
using Microsoft.Extensions.DependencyInjection;
using Orleans.TestingHost;

namespace Actors.Server.Tests;

/// <summary>Feeds on healthy nodes in memory, one for each test.</summary>
public sealed class FeedTests(FeedTests.Silos silos) : IClassFixture<FeedTests.Silos>
{
    private static CancellationToken End => TestContext.Current.CancellationToken;

    private IServiceProvider Silo => silos.Cluster.Services("n2");

    private IStateFeeds Feeds => Silo.GetRequiredService<IStateFeeds>();

    [Fact]
    public async Task Writes_and_clears_arrive_also_of_large_states_and_long_ids()
    {
        var (mirror, key) = (await BeginAsync("plain"), new string('z', 500));
        var cart = silos.Cluster.Grains("n1").GetGrain<ICartGrain>("plain-a");
        for (var items = 1; items <= 20; items++)
            await mirror.HasAsync(Silo, $"a={await cart.AddAsync(1)}");
        await mirror.SetAsync(Silo, "large", 2, padding: 200_000);
        await mirror.SetAsync(Silo, key, 3);
        await new Mirror("other").SetAsync(Silo, key, 4);
        await Eventually.IsAsync("they arrive unasked", () => Task.FromResult(mirror.Rows == $"a=20 large=2 {key}=3"));
        await mirror.SetAsync(Silo, key, null);
        await mirror.SetAsync(Silo, "large", null);
        await mirror.HasAsync(Silo, "a=20");
    }

    [Theory(Timeout = Hang.AfterMs), InlineData(false), InlineData(true)]
    public async Task A_change_outlives_a_leader_that_stops_at_any_await_of_its_start(bool targetIsRestored)
    {
        var (mirror, term) = (new Mirror($"stopped{targetIsRestored}") { Version = 0 }, 0);
        var feed = new FeedDefinition(mirror.Name, $"cart/{mirror.Name}-", _ => mirror);
        await using var services = new ServiceCollection().AddSingleton(feed).BuildServiceProvider();
        for (var (number, wasReached) = (1, true); wasReached; number++)
        {
            await mirror.SetAsync(Silo, "a", number);
            if (targetIsRestored && number > 1)
            {
                mirror.Version = 1;
                mirror.Plant("erased");
            }

            wasReached = await LeadAsync(stopsAt: number, until: () => mirror.Rows.StartsWith($"a={number}", StringComparison.Ordinal));

            Assert.False(await LeadAsync(stopsAt: int.MaxValue, until: () => mirror.Rows == $"a={number}"));

            Task<bool> LeadAsync(int stopsAt, Func<bool> until)
            {
                var leader = ActivatorUtilities.CreateInstance<FeedLeader>(Silo, services);
                var leadership = new Leadership(FeedDefinition.Prefix + mirror.Name, ++term);
                return StopAtAwait.RunAsync(stopsAt, lost => leader.ExecuteAsync(leadership, lost), until);
            }
        }
        await Feeds.RemoveAsync(mirror.Name, End);
    }

    [Fact]
    public async Task Other_writes_and_its_own_place_make_a_feed_write_nothing()
    {
        var mirror = await BeginAsync("idle");
        var place = Silo.GetRequiredService<GrainLogs>().StateOf(FeedLog.Prefix + mirror.Name);
        var (slot, since) = (-1L, 0L);
        await Eventually.IsAsync("the place rests for longer than between two of its writes", async () =>
        {
            await new Mirror("other").SetAsync(Silo, "a", 1);
            if ((await place.FindAsync(0)).Slot is var last && last != slot)
                (slot, since) = (last, Environment.TickCount64);
            return Environment.TickCount64 - since > 2500;
        });
    }

    [Fact]
    public async Task A_refused_state_is_set_aside_until_the_handler_takes_it()
    {
        var mirror = await BeginAsync("picky");
        var bad = mirror.IdOf("bad");
        mirror.Before = batch => batch.States.Any(state => state.Id == bad) ? throw new FormatException("secret") : Task.CompletedTask;
        await Feeds.PauseAsync(mirror.Name, End);
        foreach (var key in (string[])["a", "bad", "c"])
            await mirror.SetAsync(Silo, key, 1);
        Assert.Equal("feed-behind", Assert.Single(FeedProblems.Of(await InPhaseAsync(mirror, FeedPhase.Paused))).Kind);
        Assert.Equal("", mirror.Rows);

        await Feeds.ResumeAsync(mirror.Name, End);
        var all = Feeds.WaitAsync(mirror.Name, End);
        await Feeds.WaitAsync(mirror.Name, mirror.IdOf("c").Grain, End);
        var status = await InPhaseAsync(mirror, FeedPhase.Following);
        Assert.Equal(("a=1 c=1", "cart/picky-bad", false), (mirror.Rows, Assert.Single(status.SetAside).Grain, all.IsCompleted));
        Assert.DoesNotContain("secret", Assert.Single(FeedProblems.Of(status), problem => problem.Kind == "feed-refused").Detail);

        mirror.Before = _ => Task.CompletedTask;
        await all;
        Assert.Equal("a=1 bad=1 c=1", mirror.Rows);
    }

    [Theory]
    [InlineData("down", 0)]
    [InlineData("mute", 1)]
    public async Task A_target_that_is_down_loses_nothing_even_if_it_takes_empty_batches(string name, int failsFrom)
    {
        var mirror = await BeginAsync(name);
        mirror.Before = batch => batch.States.Count >= failsFrom ? throw new IOException("No connection.") : Task.CompletedTask;
        await Feeds.PauseAsync(name, End);
        await Task.WhenAll(Enumerable.Range(10, 60).Select(key => mirror.SetAsync(Silo, $"{key}", 1)));
        await Feeds.ResumeAsync(name, End);
        Assert.Equal(failsFrom > 0, (await InPhaseAsync(mirror, FeedPhase.Failing)).SetAside.Count > 0);
        Assert.True(LagOf(name) > 0);
        mirror.Before = _ => Task.CompletedTask;
        await mirror.HasAsync(Silo, string.Join(' ', Enumerable.Range(10, 60).Select(key => $"{key}=1")));
    }

    [Fact]
    public async Task A_list_mends_a_target_after_a_rebuild_and_if_it_is_behind_or_ahead()
    {
        var mirror = await BeginAsync("mended");
        await mirror.SetAsync(Silo, "a", 1);
        mirror.Plant("stray");
        await Feeds.RebuildAsync(mirror.Name, End);
        await mirror.HasAsync(Silo, "a=1");

        mirror.Plant("behind");
        mirror.Version = 0;
        await mirror.HasAsync(Silo, "a=1");

        mirror.Plant("ahead");
        mirror.Version *= 2;
        await mirror.SetAsync(Silo, "a", 2);
        await mirror.HasAsync(Silo, "a=2");
    }

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task A_list_removes_no_row_while_the_handler_throws_for_every_state()
    {
        var (mirror, keys) = (await BeginAsync("broken"), Enumerable.Range(10, 20));
        var rows = string.Join(' ', keys.Select(key => $"{key}=1"));
        await Task.WhenAll(keys.Select(key => mirror.SetAsync(Silo, $"{key}", 1)));
        await mirror.HasAsync(Silo, rows);
        mirror.Plant("stray");
        mirror.Before = batch => batch.States is [] ? Task.CompletedTask : throw new IOException();
        await Feeds.RebuildAsync(mirror.Name, End);
        await Feeds.WaitAsync(mirror.Name, mirror.IdOf("none").Grain, End);
        Assert.Equal($"{rows} stray=0", mirror.Rows);
        mirror.Before = _ => Task.CompletedTask;
        await Eventually.IsAsync("the next list removes the stray row", () => Task.FromResult(mirror.Rows == rows));
    }

    [Fact]
    public async Task A_call_that_returns_after_the_end_of_the_term_confirms_nothing()
    {
        using var term = new CancellationTokenSource();
        var log = new FeedLog(Silo.GetRequiredService<GrainLogs>(), "ended");
        await log.ReadAsync();
        using var calls = new HandlerCalls(new Mirror("ended"), log, timeout: null, TimeProvider.System, term.Token);
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => calls.CallAsync((_, _) => term.CancelAsync()));
    }

    [Fact]
    public async Task A_former_leader_has_its_late_batch_sent_again()
    {
        var mirror = await BeginAsync("late");
        var log = new FeedLog(Silo.GetRequiredService<GrainLogs>(), mirror.Name);
        mirror.Before = _ =>
            log.ChangeAsync(record => record with { Term = long.MaxValue, Place = record.Place! with { Open = [] } }, default);
        await mirror.SetAsync(Silo, "a", 1);
        await Eventually.IsAsync("the state is open again", async () =>
            await new FeedLog(Silo.GetRequiredService<GrainLogs>(), mirror.Name).ReadAsync() is { Term: long.MaxValue, Place.Open.Count: 1 }
        );
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_pause_cancels_a_call_that_hangs()
    {
        var (mirror, hangs) = (await BeginAsync("hung"), new TaskCompletionSource());
        mirror.Before = _ => hangs.TrySetResult() ? Task.Delay(Timeout.Infinite, mirror.Token) : Task.CompletedTask;
        await mirror.SetAsync(Silo, "a", 1);
        await hangs.Task;
        await Feeds.PauseAsync(mirror.Name, End);
        await InPhaseAsync(mirror, FeedPhase.Paused);
        await Feeds.ResumeAsync(mirror.Name, End);
        await mirror.HasAsync(Silo, "a=1");
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task With_a_timeout_a_state_that_hangs_the_handler_is_set_aside()
    {
        var mirror = await BeginAsync("timed");
        mirror.Before = batch => Task.Delay(batch.States.Any(state => state.Id == mirror.IdOf("a")) ? Timeout.Infinite : 0, mirror.Token);
        await mirror.SetAsync(Silo, "a", 1);
        await mirror.SetAsync(Silo, "b", 2);
        await Feeds.WaitAsync(mirror.Name, mirror.IdOf("b").Grain, End);
        Assert.Equal(
            ("b=2", "TimeoutException"),
            (mirror.Rows, Assert.Single((await InPhaseAsync(mirror, FeedPhase.Following)).SetAside).Reason)
        );
        mirror.Before = _ => Task.CompletedTask;
    }

    [Fact]
    public async Task The_SQLSTATE_of_an_outage_sets_no_state_aside()
    {
        var mirror = await BeginAsync("full");
        mirror.Before = batch => batch.States is [] ? Task.CompletedTask : throw new DiskFullException();
        await mirror.SetAsync(Silo, "a", 1);
        Assert.Empty((await InPhaseAsync(mirror, FeedPhase.Failing)).SetAside);
        mirror.Before = _ => Task.CompletedTask;
        await mirror.HasAsync(Silo, "a=1");
    }

    [Fact]
    public async Task A_selection_without_a_class_or_a_state_gets_a_suggestion()
    {
        Assert.Contains("Do you mean cart?", (await InPhaseAsync(new("typo"), FeedPhase.Failing)).Detail);
        var selections = Silo.GetRequiredService<FeedSelections>();
        foreach (var typed in (string[])["ICartGrain", "carts", "Cart/eu-", "   cart\u00a0"])
            Assert.Contains("Do you mean cart?", (await selections.FindUnmatchedAsync(typed, End))!.Detail);
        Assert.Contains("mean Default?", (await selections.FindUnmatchedAsync(new() { Storage = "default" }, End))!.Detail);
        Assert.Contains(
            "(U+0020). Do you mean Default?",
            (await selections.FindUnmatchedAsync(new() { Storage = "Default " }, End))!.Detail
        );
        Assert.Null(await selections.FindUnmatchedAsync("cart/none", End));
    }

    [Fact]
    public async Task A_rename_names_the_feeds_that_it_affects()
    {
        await BeginAsync("idle");
        var renamer = Silo.GetRequiredService<Data.TypeRenamer>();
        Assert.Contains(
            "Feed 'idle' selects cart/idle-*. Its target gains the moved states.",
            (await renamer.StepAsync(new("gone", "cart"), null, isDryRun: true, End)).Feeds!
        );
        Assert.Empty((await renamer.StepAsync(new("gone", "other"), null, isDryRun: true, End)).Feeds!);
        Assert.Contains("loses", FeedSelections.EffectOf(new("cart", "basket"), await InPhaseAsync(new("idle"), FeedPhase.Following)));
    }

    [Fact]
    public async Task Mistakes_are_refused_with_their_cause()
    {
        Assert.Contains("no feed 'none'", (await Assert.ThrowsAsync<ArgumentException>(() => Feeds.WaitAsync("none", End))).Message);
        await Assert.ThrowsAsync<ArgumentException>(() => Feeds.PauseAsync("none", End));
        await Assert.ThrowsAsync<InvalidOperationException>(() => Feeds.RemoveAsync("plain", End));
        var services = new ServiceCollection().AddStateFeed<Mirror>("twice", "cart");
        Assert.All(["twice", "", "a/b", ".."], name => Assert.Throws<ArgumentException>(() => services.AddStateFeed<Mirror>(name, "cart")));
    }

    private static double LagOf(string feed)
    {
        var lag = 0.0;
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, own) =>
        {
            if (instrument.Name == "write_once.feed.lag")
                own.EnableMeasurementEvents(instrument);
        };
        listener.SetMeasurementEventCallback<double>((_, value, tags, _) => lag += feed.Equals(tags[1].Value) ? value : 0);
        listener.Start();
        listener.RecordObservableInstruments();
        return lag;
    }

    private async Task<Mirror> BeginAsync(string name)
    {
        var mirror = silos.Mirrors.Single(each => each.Name == name);
        await mirror.HasAsync(Silo, "");
        return mirror;
    }

    private async Task<FeedStatus> InPhaseAsync(Mirror mirror, FeedPhase phase)
    {
        FeedStatus status = null!;
        await Eventually.IsAsync($"the feed is {phase}", async () =>
            (status = (await Feeds.ListAsync(End)).Single(feed => feed.Name == mirror.Name)).Phase == phase
        );
        return status;
    }

    private sealed class DiskFullException : System.Data.Common.DbException
    {
        public override string SqlState => "53100";
    }

    public sealed class Silos : IAsyncLifetime
    {
        internal List<Mirror> Mirrors { get; } =
        [
            new("plain"),
            new("idle"),
            new("picky"),
            new("down"),
            new("mute"),
            new("mended"),
            new("late"),
            new("hung"),
            new("timed"),
            new("full"),
            new("broken"),
        ];

        internal InProcessTestCluster Cluster { get; private set; } = null!;

        public async ValueTask InitializeAsync() =>
            Cluster = await TestClusters.DeployAsync(silo =>
            {
                Mirrors.ForEach(mirror => mirror.AddTo(silo));
                silo.Services.Configure<StateFeedOptions>("timed", o => o.HandlerTimeout = TimeSpan.FromMilliseconds(300));
                silo.Services.AddStateFeed("typo", "Cart", _ => new Mirror("typo"));
            });

        public async ValueTask DisposeAsync()
        {
            await Cluster.KillAllAsync();
            await Cluster.DisposeAsync();
        }
    }
}
