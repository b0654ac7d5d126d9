using Actors.Operations;
using Actors.Server.Data;
using Actors.Server.Sweeps;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Orleans.Storage;

namespace Actors.Server.Tests;

/// <summary>The features of grain state on nodes with <c>AddWriteOnce</c> alone, which have no membership.</summary>
public sealed class WithoutMembershipTests
{
    private readonly LogLines _log = new();

    private static CancellationToken End => TestContext.Current.CancellationToken;

    [Fact(Timeout = Hang.AfterMs)]
    public async Task States_are_listed_and_counted_and_the_ids_of_cleared_ones_are_purged()
    {
        await using var cluster = await StartAsync(_ => { });
        var node = cluster.Services("n1");
        var (ada, bo) = (Notebook("ada"), Notebook("bo"));
        await ada.WriteAsync("first");
        await bo.WriteAsync("first");
        await ada.ClearAsync();

        var listed = await node.GetRequiredService<IGrainStates>().ListAsync<Wishes>("notebook", End).ToListAsync(End);
        Assert.Equal(bo.Id, Assert.Single(listed).Id);
        var usage = await node.GetRequiredService<UsageCounter>().GetAsync(recount: false, End);
        Assert.Equal(1, usage.Groups.Single(group => group.Name == "notebook").States);
        await Eventually.IsAsync("no node has the id", async () =>
        {
            await node.GetRequiredService<Sweeper>().RunAsync(onLogs: null, End);
            return !cluster.Disks.Values.SelectMany(disk => disk.Durable.Keys).Any(key => key.Value.Contains(ada.Log));
        });

        await ada.WriteAsync("again");
        Assert.Equal(("again", "first"), (await ada.StoredAsync(), await bo.StoredAsync()));
        RequireNoErrors();

        SweptCluster.Activation Notebook(string key) =>
            new(node.GetRequiredKeyedService<IGrainStorage>("Default"), "Default", key, "notebook");
    }

    [Fact(Timeout = Hang.AfterMs)]
    public async Task A_feed_delivers_and_is_steered()
    {
        var mirror = new Mirror("alone");
        await using var cluster = await StartAsync(silo => mirror.AddTo(silo));
        var node = cluster.Services("n1");
        var feeds = node.GetRequiredService<IStateFeeds>();

        await mirror.SetAsync(node, "a", 1);
        await mirror.HasAsync(node, "a=1");
        await mirror.SetAsync(node, "a", 2);
        await mirror.HasAsync(node, "a=2");

        await feeds.PauseAsync(mirror.Name, End);
        await Eventually.IsAsync("the feed is paused", async () => await feeds.ListAsync(End) is [{ Phase: FeedPhase.Paused }]);
        RequireNoErrors();
    }

    private Task<SiloCluster> StartAsync(Action<ISiloBuilder> add) =>
        SiloCluster.StartAsync(silo: silo =>
        {
            silo.AddWriteOnceGrainStorageAsDefault().Services.AddSingleton<ILoggerProvider>(_log);
            add(silo);
        });

    private void RequireNoErrors() => Assert.DoesNotContain(_log.All, line => line.Level >= LogLevel.Error);
}
