using Actors.Bench.Load;
using Actors.Bench.Results;
using Actors.Bench.Systems.Actors;
using Actors.Operations;
using Actors.Protocol.Node.Identity;
using Actors.Server.Background;
using Actors.Server.Clustering;
using Actors.Server.Compaction;
using Actors.Server.Node;
using Actors.Server.Scrubbing;
using Actors.Server.Sweeps;
using Microsoft.Extensions.DependencyInjection;
using Orleans.Storage;

namespace Actors.Bench.Storage;

/// <summary>What nodes do in the background, and the steps that give them something to do.</summary>
internal enum WorkStep
{
    /// <summary>Writes new states that expire some day.</summary>
    Create,

    /// <summary>A pass of the expiry, which notes the time in each of them.</summary>
    Expire,

    /// <summary>Clears them.</summary>
    Clear,

    /// <summary>A sweep at full rate, which purges them.</summary>
    Purge,

    /// <summary>This node rewrites its files.</summary>
    Compact,

    /// <summary>The fourth node is added, and starts its silo.</summary>
    Add,

    /// <summary>Waits until that node has inherited.</summary>
    Inherit,

    /// <summary>Waits until this node has deleted what it no longer accepts, and freed the space.</summary>
    Clean,

    /// <summary>The fourth node is removed, and the others inherit.</summary>
    Remove,

    /// <summary>This node verifies its checksums.</summary>
    Scrub,

    /// <summary>An anti-entropy pass, as for <c>actors sync --full</c>.</summary>
    Compare,

    /// <summary>That pass, a scrub and a sweep at the same time.</summary>
    Together,
}

/// <summary>Has a silo do its background work now, and ends when that has ended.</summary>
/// <param name="services">The services of the silo.</param>
internal sealed class SiloWork(IServiceProvider services)
{
    /// <summary>The storage whose states come and go.</summary>
    public const string Storage = "passing";

    private const int Callers = 256;

    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(100),
        StatusPoll = TimeSpan.FromMilliseconds(500), // As the tool does. A status asks all nodes several times.
        RefusedMax = TimeSpan.FromMinutes(1);

    private (GrainId Grain, GrainState<StoredValue> State)[] _states = [];

    private IClusterOperator Cluster => services.GetRequiredService<IClusterOperator>();

    private IGrainStorage Stored => services.GetRequiredKeyedService<IGrainStorage>(Storage);

    public async Task<Measurement> RunAsync(SiloOrder.Work order, CancellationToken token)
    {
        var (joiner, address) = (ActorsHosts.NameOf(SiloSettings.Count), SiloSettings.LoopbackOf(SiloSettings.Count));
        await (
            order.Step switch
            {
                WorkStep.Create => CreateAsync(order.States, token),
                WorkStep.Expire => ExpireAsync(order.Time, token),
                WorkStep.Clear => EachAsync(Stored.ClearStateAsync, token),
                WorkStep.Purge => PurgeAsync(token),
                WorkStep.Compact => CompactAsync(),
                WorkStep.Add => ChangeAsync(() => Cluster.AddAsync(joiner, address, cancellationToken: token), IsPastStart, token),
                WorkStep.Inherit => AwaitAsync(status => status.Settled, token),
                WorkStep.Clean => AwaitCleanupAsync(token),
                WorkStep.Scrub => ScrubAsync(token),
                WorkStep.Compare => CompareAsync(token),
                WorkStep.Together => Task.WhenAll(CompareAsync(token), ScrubAsync(token), PurgeAsync(token)),
                _ => ChangeAsync(() => Cluster.RemoveAsync(joiner, cancellationToken: token), status => status.Settled, token),
            }
        );
        return Measurement.None;
    }

    private Task CreateAsync(int count, CancellationToken token)
    {
        _states =
        [
            .. Enumerable.Range(0, count).Select(_ => (NewGrain(), new GrainState<StoredValue>(new() { Value = Keys.Value(0, 0) }))),
        ];
        return EachAsync(Stored.WriteStateAsync, token);

        static GrainId NewGrain() => GrainId.Create(StoringGrains.WriteOnce, $"{Random.Shared.NextInt64():X}");
    }

    private Task EachAsync(Func<string, GrainId, IGrainState<StoredValue>, Task> call, CancellationToken token) =>
        Parallel.ForEachAsync(
            _states,
            new ParallelOptions { MaxDegreeOfParallelism = Callers, CancellationToken = token },
            async (each, _) => await call("value", each.Grain, each.State)
        );

    /// <summary>A pass takes a minute for 100,000 states, at a steady rate, so its beginning shows all of it.</summary>
    private async Task ExpireAsync(TimeSpan time, CancellationToken token)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(token);
        limit.CancelAfter(time);
        try
        {
            if (!await services.GetRequiredService<StateExpiry>().RunAsync(Storage, limit.Token))
                throw new BenchException("The expiry has failed on some states.");
        }
        catch (OperationCanceledException) when (!token.IsCancellationRequested) { }
    }

    private async Task PurgeAsync(CancellationToken token)
    {
        if (
            await services.GetRequiredService<Sweeper>().RunAsync(onLogs: null, token)
            is not { Failed: 0, NamesStayBecause: null }
                and var left
        )
            throw new BenchException($"The sweep has left states: {left}");
    }

    private async Task ScrubAsync(CancellationToken token)
    {
        if (await services.GetRequiredService<Scrubber>().PassAsync(token) is PassResult.Failed failed)
            throw new BenchException(failed.Reason);
    }

    private Task CompareAsync(CancellationToken token) => services.GetRequiredService<SiloRepairs>().SyncAsync(scans: true, token);

    private async Task CompactAsync()
    {
        if (await services.GetRequiredService<Compactor>().CompactAsync() is { } problem)
            throw new BenchException(problem);
    }

    private async Task ChangeAsync(Func<Task<string?>> change, Func<ClusterStatus, bool> isDone, CancellationToken token)
    {
        var before = (await Cluster.GetStatusAsync(token)).Epoch;
        for (var waited = TimeSpan.Zero; await change() is { } refusal; waited += Poll)
            await (waited < RefusedMax ? Task.Delay(Poll, token) : throw new BenchException(refusal));
        await AwaitAsync(status => status.Epoch > before && isDone(status), token);
    }

    /// <summary>A new node inherits the few registers of the membership first, and the application's after the start of its silo.</summary>
    private static bool IsPastStart(ClusterStatus status) => status.Settled || status.Nodes.Any(node => node.Inherits?.Registers > 1_000);

    private async Task AwaitAsync(Func<ClusterStatus, bool> holds, CancellationToken token)
    {
        while (!holds(await Cluster.GetStatusAsync(token)))
            await Task.Delay(StatusPoll, token);
    }

    private async Task AwaitCleanupAsync(CancellationToken token)
    {
        var node = services.GetRequiredService<RegisterHost>().Node;
        while (CleanupRecord.Of(node.Inspect) is not { IsWhole: true, AwaitsCompaction: false } record || record.Epoch != node.Layout.Epoch)
            await Task.Delay(Poll, token);
    }
}
