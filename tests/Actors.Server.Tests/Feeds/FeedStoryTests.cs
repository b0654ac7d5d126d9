using Actors.Operations;
using Actors.Server.Clustering;
using Actors.Server.Feeds;
using Actors.Server.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Actors.Server.Tests;

/// <summary>Feeds on real stores.</summary>
public sealed class FeedStoryTests
{
    private readonly Mirror _mirror = new("story");

    private static CancellationToken End => TestContext.Current.CancellationToken;

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task On_guests_a_feed_outlives_nodes_leaders_and_its_code()
    {
        await using var nodes = new NodeSet();
        await nodes.StartAsync((silo, name) => silo.UseWriteOnce(options => nodes.Fill(options, name)));
        await nodes.StartGuestAsync("web", silo => _mirror.AddTo(silo));
        var node = nodes.Services("n1");
        var feeds = node.GetRequiredService<IStateFeeds>();
        await _mirror.SetAsync(node, "a", 1);
        await _mirror.HasAsync(node, "a=1");

        await nodes.StopAsync("n3");
        await _mirror.SetAsync(node, "b", 2);
        await _mirror.HasAsync(node, "a=1 b=2");
        await nodes.StartAsync("n3", NodeSet.Build(builder => builder.UseOrleans(silo => silo.UseWriteOnce(o => nodes.Fill(o, "n3")))));
        await nodes.StopAsync("n2");
        await _mirror.SetAsync(node, "b", 3);
        await _mirror.HasAsync(node, "a=1 b=3");

        await nodes.StopAsync("web");
        await nodes.StartGuestAsync("next", silo => _mirror.AddTo(silo, keys: "b"));
        await _mirror.HasAsync(nodes.Services("next"), "b=3");

        await nodes.StopAsync("next");
        await Eventually.IsAsync("the feed without a silo is a problem", async () =>
            (await node.GetRequiredService<IClusterOperator>().GetStatusAsync(End)).Problems!.Any(problem =>
                problem.Remedy.Contains("feed remove story")
            )
        );
        await feeds.RemoveAsync(_mirror.Name, End);
        Assert.Empty(await feeds.ListAsync(End));
    }

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task The_audit_log_has_each_change_from_code()
    {
        await using var nodes = new NodeSet(1);
        var log = new LogLines();
        await nodes.StartAsync(
            (silo, node) =>
                _mirror.AddTo(
                    silo.UseWriteOnceLocalhost(FreePorts.Consecutive(4), nodes.DataOf(node)).ConfigureLogging(all => all.AddProvider(log))
                )
        );
        await _mirror.HasAsync(nodes.Services("n1"), "");
        var feeds = nodes.Services("n1").GetRequiredService<IStateFeeds>();

        await feeds.PauseAsync("story", End);
        await feeds.AdoptAsync("story", End);
        await feeds.RebuildAsync("story", End);
        await feeds.ResumeAsync("story", End);
        await Assert.ThrowsAsync<InvalidOperationException>(() => feeds.RemoveAsync("story", End));

        Assert.All(["pause", "adopt", "rebuild", "resume", "remove"], change =>
            Assert.Single(log.All, line => line.Text.Contains($"{change} feed ") && line.Text.Contains(nameof(IStateFeeds)))
        );
    }

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task While_silos_disagree_no_selected_row_is_deleted()
    {
        await using var nodes = new NodeSet();
        await nodes.StartAsync((builder, name) => builder.UseWriteOnce(o => nodes.Fill(o, name)));
        var node = nodes.Services("n1");
        foreach (var key in (string[])["a", "b", "c"])
            await _mirror.SetAsync(node, key, 1);
        await nodes.StartGuestAsync("first", silo => _mirror.AddTo(silo));
        await _mirror.HasAsync(nodes.Services("first"), "a=1 b=1 c=1");
        await nodes.StartGuestAsync("a", silo => _mirror.AddTo(silo, keys: "a"));
        await nodes.StartGuestAsync("b", silo => _mirror.AddTo(silo, keys: "b"));
        await nodes.StartGuestAsync("second", silo => _mirror.AddTo(silo));
        await nodes.StopAsync("first");
        await _mirror.SetAsync(node, "c", 2);
        await _mirror.HasAsync(node, "a=1 b=1 c=2");

        await nodes.StopAsync("second");
        await _mirror.HasAsync(node, "a=1 b=1 c=2");
        var leader = (await StatusOfLeaderAsync(node.GetRequiredService<IStateFeeds>())).Silo;
        await nodes.StopAsync(leader is "a" ? "b" : "a");
        await Eventually.IsAsync("the other rows leave", () => Task.FromResult(_mirror.Rows == $"{leader}=1"));
    }

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task More_bad_states_than_the_record_names_stop_no_good_one_and_outlast_their_leader()
    {
        await using var nodes = new NodeSet(1);
        var (port, keys) = (FreePorts.Consecutive(4), Enumerable.Range(1000, AsideStates.NamedMax + 100).Select(key => $"{key}").ToList());
        _mirror.Before = batch =>
            batch.States.All(state => state.Id == _mirror.IdOf("good")) ? Task.CompletedTask : throw new IOException();
        await StartAsync();
        var (silo, feeds) = (nodes.Services("n1"), nodes.Services("n1").GetRequiredService<IStateFeeds>());
        foreach (var some in keys.Append("good").Chunk(50))
            await Task.WhenAll(some.Select(key => _mirror.SetAsync(silo, key, 1)));
        _mirror.Plant(keys[0]);
        await feeds.RebuildAsync(_mirror.Name, End);
        await feeds.WaitAsync(_mirror.Name, _mirror.IdOf("good").Grain, End);
        var status = await StatusOfLeaderAsync(feeds);
        Assert.Equal((keys.Count, "1000=0 good=1"), (status.SetAsideCount, _mirror.Rows));
        var unnamed = keys.Select(key => $"{_mirror.IdOf(key).Grain}").Except(status.SetAside.Select(state => state.Grain)).First();
        var leader = silo.GetRequiredService<RunningFeeds>().Find(_mirror.Name)!;
        await Eventually.IsAsync("a wait for an unnamed state learns of it", async () =>
            await leader.ReportAsync(TimeSpan.Zero, unnamed) is { HasPassed: true, Status.SetAside: [_] }
        );
        await nodes.StopAsync();

        _mirror.Before = _ => Task.CompletedTask;
        await StartAsync();
        await _mirror.HasAsync(nodes.Services("n1"), string.Join(' ', keys.Append("good").Select(key => $"{key}=1")));

        Task StartAsync() => nodes.StartAsync((builder, node) => _mirror.AddTo(builder.UseWriteOnceLocalhost(port, nodes.DataOf(node))));
    }

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task One_silo_lists_after_a_missed_purge_and_not_after_a_restart()
    {
        await using var nodes = new NodeSet(1);
        var (port, seen, missed) = (FreePorts.Consecutive(4), new string('s', 500), new string('m', 500));
        var silo = await StartAsync();
        foreach (var key in (string[])["a", seen, missed])
            await _mirror.SetAsync(silo, key, 1);
        await _mirror.HasAsync(silo, $"a=1 {missed}=1 {seen}=1");
        await nodes.StopAsync();

        silo = await StartAsync();
        var (feeds, cluster) = (silo.GetRequiredService<IStateFeeds>(), silo.GetRequiredService<IClusterOperator>());
        // The sweep leaves overwritten versions for that long.
        silo.GetRequiredService<IOptions<WriteOnceOptions>>().Value.OperationTimeout = TimeSpan.FromSeconds(2);
        await _mirror.SetAsync(silo, seen, null);
        await _mirror.HasAsync(silo, $"a=1 {missed}=1");
        Assert.Null((await cluster.CompactAsync(cancellationToken: End)).Problem);
        Assert.Equal(1, _mirror.Lists);

        await feeds.PauseAsync(_mirror.Name, End);
        await _mirror.SetAsync(silo, missed, null);
        await silo.GetRequiredService<Sweeps.Sweeper>().RunAsync(_ => { }, End);
        await feeds.ResumeAsync(_mirror.Name, End);
        await _mirror.HasAsync(silo, "a=1");
        Assert.Equal(2, _mirror.Lists);

        _mirror.Before = batch => batch.States.Count > 0 ? throw new IOException() : Task.CompletedTask;
        await _mirror.SetAsync(silo, "a", null);
        Assert.Contains("Feed 'story'", (await cluster.CompactAsync(cancellationToken: End)).Problem);

        async Task<IServiceProvider> StartAsync()
        {
            await nodes.StartAsync((builder, node) => _mirror.AddTo(builder.UseWriteOnceLocalhost(port, nodes.DataOf(node))));
            return nodes.Services("n1");
        }
    }

    /// <summary>If the leader answers late, a list shows the stored record instead.</summary>
    private static async Task<FeedStatus> StatusOfLeaderAsync(IStateFeeds feeds)
    {
        FeedStatus status = null!;
        await Eventually.IsAsync("the leader answers", async () => (status = (await feeds.ListAsync(End))[0]).Phase != FeedPhase.Waiting);
        return status;
    }
}
