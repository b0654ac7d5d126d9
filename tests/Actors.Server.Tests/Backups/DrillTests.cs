using System.Collections.Concurrent;
using System.Threading.Channels;
using Actors.Operations;
using Actors.Server.Clustering;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Orleans.Storage;

namespace Actors.Server.Tests;

/// <summary>A drill beside its production, which shows how much work would have run. tests/chaos/moments adds streams and jobs.</summary>
public sealed class DrillTests
{
    private static readonly TimeSpan Period = TimeSpan.FromMilliseconds(200);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task A_drill_serves_its_data_and_runs_nothing_until_it_is_promoted()
    {
        using var backups = new TempDirectory();
        await using NodeSet production = new(1),
            drill = new(1);
        var (real, trial, alarm) = (new Work(), new Work(), $"{Guid.NewGuid()}");
        await production.StartAsync(_ => Build(production, real, restore: false));
        await Get<IGrainFactory>(production).GetGrain<ICartGrain>("ada").AddAsync(2);
        await FollowAsync(production, backups.Path, each => each.Kind is BackupEventKind.Full);

        var host = Build(drill, trial, restore: true);
        var (started, cluster) = (drill.StartAsync("n1", host), host.Services.GetRequiredService<IClusterOperator>());
        await host.AwaitsBackupAsync();
        await cluster.RestoreMomentAsync(backups.Path, new() { Drill = true }, null, Token);
        await started;
        await Get<IGrainFactory>(drill).GetGrain<IAlarmGrain>(alarm).SetAsync(TimeSpan.Zero, TimeSpan.FromDays(1));
        await drill.StopAsync();
        await drill.StartAsync(_ => Build(drill, trial, restore: true));
        Assert.Equal(3, await Get<IGrainFactory>(drill).GetGrain<ICartGrain>("ada").AddAsync(1));
        await FollowAsync(drill, backups.Path, each => each.Message.Contains("is a restore drill"));
        var before = real.Done.Count(kind => kind is "schedule");
        await Eventually.IsAsync("production goes on", () => Task.FromResult(real.Done.Count(kind => kind is "schedule") > before + 2));

        var status = await Get<IClusterOperator>(drill).GetStatusAsync(Token);
        Assert.Equal((true, (await Get<IClusterOperator>(production).GetStatusAsync(Token)).Identity), (status.IsDrill, status.Identity));
        Assert.Contains(status.Problems, problem => problem is { Name: "drill", IsNotice: true });
        await Eventually.IsAsync("the feed names the drill", async () =>
            await Get<IStateFeeds>(drill).ListAsync(Token) is [{ Detail: { } detail }] && detail.Contains("'actors promote'")
        );
        Assert.Equal(("", 0), (string.Join(' ', trial.Done), AlarmGrain.Rung(alarm)));

        Assert.True(await Get<IClusterOperator>(drill).PromoteAsync(Token));
        await Get<IGrainFactory>(drill).GetGrain<ICartGrain>("ada").AddAsync(1);
        await Eventually.IsAsync("all work runs", () => Task.FromResult(trial.Done.Distinct().Count() == 4 && AlarmGrain.Rung(alarm) > 0));

        // The other timeline's chain does not lock production out.
        await FollowAsync(drill, backups.Path, each => each.Kind is BackupEventKind.Full);
        await FollowAsync(production, backups.Path, each => each.Kind is BackupEventKind.Increment);
        var catalog = await BackupCatalog.ReadAsync(backups.Path, Token);
        Assert.Equal(2, catalog.Chains.Count);
        Assert.Contains("competing timelines", Assert.Throws<BackupException>(() => catalog.LineOf(default)).Message);
    }

    private static T Get<T>(NodeSet nodes)
        where T : notnull => nodes.Services("n1").GetRequiredService<T>();

    private static async Task FollowAsync(NodeSet nodes, string directory, Func<BackupEvent, bool> isLast)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(Token);
        using var node = new OperatorClient(OperatedNodes.CallerOf(nodes.Nodes["n1"]));
        var events = Channel.CreateUnbounded<BackupEvent>();
        var told = new Progress<BackupEvent>(each => events.Writer.TryWrite(each));
        var follower = new BackupFollower(
            directory,
            new() { Every = Period },
            _ => Task.FromResult<IBackupNode>(node),
            told,
            TimeProvider.System
        );
        var following = follower.RunAsync(end.Token);
        await events.Reader.ReadAllAsync(Token).FirstAsync(isLast, Token);
        await end.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => following);
    }

    private static IHost Build(NodeSet nodes, Work work, bool restore) =>
        NodeSet.Build(builder =>
        {
            builder.UseOrleans(silo =>
                silo.UseWriteOnceReminders()
                    .UseWriteOnce(options =>
                    {
                        nodes.Fill(options, "n1");
                        (options.Acceptors, options.Restore) = (1, restore);
                    })
                    .AddWriteOnceGrainStorageAsDefault(options => options.MoveFrom = "old")
            );
            builder.Services.AddSingleton(work).AddKeyedSingleton<IGrainStorage>("old", work);
            builder
                .Services.AddClusterSingleton<Work>("singleton")
                .AddSchedule<Work>("schedule", "* * * * * *")
                .AddStateFeed("feed", "", _ => work);
        });

    private sealed class Work : IClusterSingleton, IScheduledJob, IStateFeedHandler, IGrainStorage
    {
        public ConcurrentQueue<string> Done { get; } = [];

        public Task ExecuteAsync(Leadership term, CancellationToken lost) => Note("singleton");

        public Task ExecuteAsync(ScheduledAttempt attempt, CancellationToken lost) => Note("schedule");

        public Task HandleAsync(StateBatch batch, CancellationToken cancellationToken) => Note("feed");

        public Task RemoveOlderAsync(long version, CancellationToken cancellationToken) => Note("feed");

        public Task ReadStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState) => Task.CompletedTask;

        public Task WriteStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState) => Note("copy");

        public Task ClearStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState) => Note("copy");

        private Task Note(string kind)
        {
            Done.Enqueue(kind);
            return Task.CompletedTask;
        }
    }
}
