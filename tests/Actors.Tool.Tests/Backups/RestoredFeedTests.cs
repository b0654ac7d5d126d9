using Actors.Server.Clustering;
using Actors.Server.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Actors.Tool.Tests;

/// <summary>An old and a new cluster have the same feed, with one target.</summary>
public sealed class RestoredFeedTests : IDisposable
{
    private const string Feed = "carts";

    private readonly TempDirectory _files = new();
    private readonly Target _target = new();
    private readonly ToolLine _tool = new();
    private readonly string _address = $"127.0.0.1:{FreePorts.Consecutive(3)}";

    public RestoredFeedTests() => _tool.Options = ["--node", _address, "--connect-timeout", "60"];

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => _files.Dispose();

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task A_trial_restore_leaves_the_target_to_production_until_it_is_adopted()
    {
        using IHost production = Build("old", $"127.0.0.1:{FreePorts.Consecutive(3)}"),
            trial = Build("new", _address);
        await production.StartAsync(Token);
        await FeedAsync(production);
        var backup = Path.Combine(_files.Path, "backup");
        await production.Services.GetRequiredService<IClusterOperator>().BackUpToFileAsync(backup, null, Token);
        await FeedAsync(production);
        var owner = _target.Stored.Owner;

        var starting = trial.StartAsync(Token);
        await Eventually.IsAsync("the node waits for a backup", async () =>
        {
            await _tool.RunAsync("status");
            return _tool.Output.Contains("waits for a backup", StringComparison.Ordinal);
        });
        Assert.True(await _tool.RunAsync("restore", backup) == 0, _tool.Error);
        await starting;
        await Eventually.IsAsync("the feed waits", async () =>
        {
            await _tool.RunAsync("status");
            return _tool.Output.Contains("ahead of the backup", StringComparison.Ordinal);
        });
        await FeedAsync(production);
        Assert.Equal(owner, _target.Stored.Owner);

        await production.StopAsync(Token);
        Assert.Equal(0, await _tool.RunAsync("feed", "adopt", Feed));
        await FeedAsync(trial);
        Assert.NotEqual(owner, _target.Stored.Owner);
        await trial.StopAsync(Token);
    }

    [Fact(Explicit = true, Timeout = Hang.AfterMs)]
    public async Task After_a_move_the_feed_goes_on_by_itself()
    {
        using (var single = Build("old", $"127.0.0.1:{FreePorts.Consecutive(3)}"))
        {
            await single.StartAsync(Token);
            await FeedAsync(single);
            await FeedAsync(single);
            await single.StopAsync(Token);
        }
        using var moved = Build("new", _address);
        var starting = moved.StartAsync(Token);
        Assert.True(await _tool.RunAsync("move", Path.Combine(_files.Path, "old")) == 0, _tool.Error);
        await starting;
        await FeedAsync(moved);
        await moved.StopAsync(Token);
    }

    private static async Task FeedAsync(IHost host)
    {
        await host.Services.GetRequiredService<IGrainFactory>().GetGrain<ICartGrain>(1).AddAsync("tea");
        await host.Services.GetRequiredService<IStateFeeds>().WaitAsync(Feed, Token);
    }

    private IHost Build(string node, string address)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.UseOrleans(silo => silo.UseWriteOnce(Fill));
        builder.Services.AddStateFeed(Feed, "cart", _ => new Handler(_target));
        return builder.Build();

        void Fill(WriteOnceNodeOptions options)
        {
            (options.Node, options.Nodes[node], options.Acceptors) = (node, address, 1);
            (options.DataDirectory, options.Restore) = (Path.Combine(_files.Path, node), node is "new");
        }
    }

    private sealed class Target
    {
        public TargetMark Stored { get; set; } = new(0, null);
    }

    private sealed class Handler(Target target) : IStateFeedHandler
    {
        public TargetMark? Mark { get; private set; }

        public Task<long?> GetVersionAsync(CancellationToken cancellationToken) => Task.FromResult<long?>((Mark = target.Stored).Version);

        public Task HandleAsync(StateBatch batch, CancellationToken cancellationToken)
        {
            target.Stored = new(batch.Version, batch.Owner);
            return Task.CompletedTask;
        }

        public Task RemoveOlderAsync(long version, CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
