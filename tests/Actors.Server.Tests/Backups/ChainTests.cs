using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Actors.Operations;
using Actors.Server.Clustering;
using Actors.Server.Hosting;
using Actors.Server.Node;
using Actors.Server.Timelines;
using Actors.Storage.RocksDb;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Orleans.Storage;

namespace Actors.Server.Tests;

/// <summary>A follower beside real nodes. The simulation has the rules under faults.</summary>
public sealed class ChainTests : IAsyncDisposable, IProgress<BackupEvent>
{
    private readonly NodeSet _nodes = new();
    private readonly TempDirectory _directory = new();
    private readonly ConcurrentQueue<BackupEvent> _events = new();
    private readonly CancellationTokenSource _stopping = new();
    private Task _following = Task.CompletedTask;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private IClusterOperator Operator => _nodes.Services("n1").GetRequiredService<IClusterOperator>();

    [Fact]
    public async Task A_chain_outlasts_a_restart_and_a_purge_but_not_its_restore()
    {
        await _nodes.StartAsync(Build);
        await WriteAsync("ada-the-customer", "first");
        await WriteAsync("bo", "first life");
        using var node = Follow();
        await Eventually.IsAsync("the chain has all nodes", async () =>
            (await BackupCatalog.ReadAsync(_directory.Path, Token)).Chains is [.., { IsUnfinished: false, End.Position.Cursors.Count: 3 }]
        );
        var first = await NextMomentAsync();

        await _nodes.StopAsync("n3");
        await WriteAsync("ada-the-customer", new string('x', 400_000));
        var second = await NextMomentAsync();
        await _nodes.StartAsync("n3", Build("n3"));
        await WriteAsync("ada-the-customer", null);
        await WriteAsync("bo", null);
        await Eventually.IsAsync("no file has the id", async () =>
        {
            await Operator.CompactAsync(cancellationToken: Token);
            return _nodes.Nodes.Keys.All(name => Files.With(_nodes.DataOf(name), "ada-the-customer") is []);
        });
        await WriteAsync("bo", "second life");
        var nightly = await node.BeginBackupAsync(Token);
        var third = await NextMomentAsync();

        Assert.NotNull(await node.ReadBackupAsync(nightly.Id, null, Token));
        Assert.Equal(first.Link!.Chain, third.Link!.Chain);
        Assert.Equal(["first", "first life"], await ReadAsync(first));
        Assert.Equal([new string('x', 400_000), "first life"], await ReadAsync(second));
        Assert.Equal(["second life"], await ReadAsync(third));

        var original = await TimelineAsync("n1");
        Assert.Equal(original.Id, (await TimelineAsync("n3")).Id);
        await _nodes.StopAsync();
        _nodes.Forget();
        await _nodes.StartAsync(Build);
        await SaysAsync("backups of another cluster");
        Assert.NotEqual(original.Cluster, (await TimelineAsync("n1")).Cluster);
        Assert.Equal(second.TakenAt, (await Operator.RestoreFromDirectoryAsync(_directory.Path, second.TakenAt, null, Token)).TakenAt);
        await SaysAsync("The cluster was restored");
        var restored = await TimelineAsync("n1");
        Assert.Equal((original.Cluster, original.Id), (restored.Cluster, restored.Parent));
        Assert.NotNull(restored.Branch);
        Assert.Equal(await ReadAsync(second), await ReadAsync(await NextMomentAsync()));
    }

    [Fact]
    public async Task It_begins_anew_when_notes_overflow()
    {
        await _nodes.StartAsync((silo, name) => silo.UseWriteOnce(options => _nodes.Fill(options, name)));
        await WriteAsync("ada", "first");
        using var node = Follow();
        var stores = _nodes.Nodes.Keys.Select(name => _nodes.Services(name).GetRequiredService<RegisterHost>().Node).ToList();
        Assert.Equal(["first"], await ReadAsync(await NextMomentAsync()));

        await LimitAsync(1);
        await Eventually.IsAsync("the notes overflow", async () =>
        {
            await WriteAsync("ada", "later");
            return _events.Any(each => each.Message.Contains("overflowed"));
        });
        await LimitAsync(long.MaxValue);
        Assert.Equal(["later"], await ReadAsync(await NextMomentAsync()));

        Task LimitAsync(long bytes) =>
            Task.WhenAll(stores.Select(store => store.DoAsync(acceptors => acceptors.OpenNotes().BytesMax = bytes)));
    }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await _following.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        await _nodes.DisposeAsync();
        _directory.Dispose();
    }

    void IProgress<BackupEvent>.Report(BackupEvent value) => _events.Enqueue(value);

    private OperatorClient Follow()
    {
        var node = new OperatorClient(OperatedNodes.CallerOf(_nodes.Nodes["n2"]));
        var options = new ContinuousBackupOptions { Every = TimeSpan.FromMilliseconds(400) };
        _following = new BackupFollower(
            _directory.Path,
            options,
            _ => Task.FromResult<IBackupNode>(node),
            this,
            TimeProvider.System
        ).RunAsync(_stopping.Token);
        return node;
    }

    private Task<Timeline> TimelineAsync(string node) => _nodes.Services(node).GetRequiredService<ClusterTimeline>().ReadAsync(Token);

    private Task SaysAsync(string text) =>
        Eventually.IsAsync($"it says '{text}'", () => Task.FromResult(_events.Any(each => each.Message.Contains(text))));

    private async Task<BackupMoment> NextMomentAsync()
    {
        var now = DateTimeOffset.UtcNow;
        BackupMoment? latest = null;
        await Eventually.IsAsync("there is a later moment", async () =>
            (latest = (await BackupCatalog.ReadAsync(_directory.Path, Token)).Moments.LastOrDefault())?.TakenAt > now
        );
        return latest!;
    }

    private static async Task<List<string>> ReadAsync(BackupMoment moment)
    {
        using var pages = await moment.OpenAsync(Token);
        var (data, values, after) = (new BackupData(pages), new List<string>(), (string?)null);
        do
        {
            var page = await data.ListStatesAsync(new(), after, 100, withBytes: true, Token);
            values.AddRange(page.States.Select(state => (string)JsonNode.Parse(state.Bytes!.Value.Span)!["Note"]!));
            after = page.Next;
        } while (after is not null);
        return values;
    }

    private async Task WriteAsync(string key, string? value)
    {
        var (grain, state) = (GrainId.Create("followed", key), new GrainState<Wishes>());
        var storage = _nodes.Services("n1").GetRequiredService<IGrainStorage>();
        await storage.ReadStateAsync("notes", grain, state);
        state.State = new() { Note = value! };
        await (value is null ? storage.ClearStateAsync("notes", grain, state) : storage.WriteStateAsync("notes", grain, state));
    }

    private IHost Build(string node) =>
        NodeSet.Build(builder =>
        {
            builder.UseOrleans(silo => silo.UseWriteOnce(options => _nodes.Fill(options, node)));
            builder.Services.AddSingleton<RegisterStoreFactory>(name =>
                RocksDbRegisterStore.Open(NodeDirectory.RegistersOf(_nodes.DataOf(name)), name, new() { Compress = false })
            );
        });
}
