using Actors.Server.Background;
using Actors.Server.Membership;
using Actors.Server.Node;
using Actors.Server.Repairs;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Health;

/// <summary>Paces an orchestrator that restarts the nodes in turn. Each wait has a limit, so a broken cluster can be restarted.</summary>
/// <param name="isNeeded">Whether this silo votes in a cluster that has a quorum.</param>
/// <param name="sync">Ends when all nodes have all earlier writes, or when waiting does not help.</param>
internal sealed class Rollout(Func<Task<bool>> isNeeded, Func<CancellationToken, Task> sync, TimeProvider time)
{
    /// <summary>In this time, callers stop coming, and the peers count again on the node that was restarted before.</summary>
    public static readonly TimeSpan StopDelay = TimeSpan.FromSeconds(10);

    /// <summary>Ends a sync that has outlived its callers.</summary>
    private static readonly TimeSpan SyncMax = TimeSpan.FromMinutes(10);

    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private Task<bool>? _syncing;
    private long? _firstAskedAt;
    private volatile bool _hasSynced;

    public static Rollout Of(IServiceProvider services)
    {
        var (silo, host) = (services.GetRequiredService<IServing>(), services.GetRequiredService<JobHost>());
        return new(IsNeededAsync, SyncAsync, services.OwnClock());

        bool IsNode() => services.GetRequiredService<ISiloMembership>() is MembershipHost { Cluster.RemovalNote: null };

        async Task<bool> IsNeededAsync() =>
            await silo.FindProblemAsync() is null && IsNode() && await silo.FindQuorumProblemAsync() is null;

        async Task SyncAsync(CancellationToken late)
        {
            using var either = CancellationTokenSource.CreateLinkedTokenSource(late, host.Stopping);
            if (IsNode())
                await services.GetRequiredService<ClusterRepair>().SyncAsync(scans: false, _ => Task.CompletedTask, either.Token);
        }
    }

    /// <summary>Whether the nodes have been in sync once since this silo's start. Ask only while the silo is ready.</summary>
    /// <param name="limit">The answer is true after this time, counted from the first call.</param>
    public bool HasCaughtUp(TimeSpan limit)
    {
        lock (_lock)
            if (_hasSynced || time.GetElapsedTime(_firstAskedAt ??= time.GetTimestamp()) >= limit)
                return true;
        _ = JoinSyncAsync();
        return _hasSynced;
    }

    /// <summary>Waits until the cluster can do without this silo.</summary>
    /// <returns>False if the limit has passed first.</returns>
    public async Task<bool> WaitToStopAsync(TimeSpan limit, CancellationToken cancellationToken)
    {
        var began = time.GetTimestamp();
        for (Task<bool>? syncing = null; ; await Task.Delay(Pause, time, cancellationToken))
        {
            if (syncing is { IsCompleted: true } && !await syncing)
                syncing = null;
            var mayStop = syncing is { IsCompletedSuccessfully: true, Result: true } || !await isNeeded();
            if (time.GetElapsedTime(began) is var waited && (waited >= limit || (mayStop && waited >= StopDelay)))
                return mayStop;
            if (!mayStop)
                syncing ??= JoinSyncAsync();
        }
    }

    /// <summary>Probes need no login, so all callers share one sync.</summary>
    private Task<bool> JoinSyncAsync()
    {
        lock (_lock)
            return _syncing is { IsCompleted: false } ? _syncing : _syncing = TrySyncAsync();
    }

    private async Task<bool> TrySyncAsync()
    {
        using var late = new CancellationTokenSource(SyncMax, time);
        try
        {
            await sync(late.Token);
            return _hasSynced = true;
        }
        catch (OperationCanceledException)
        {
            return false;
        }
    }
}
