using Actors.Infrastructure;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Runtime;
using Actors.Server.Background;
using Actors.Server.Changes;
using Actors.Server.Clustering;
using Actors.Server.Membership;
using Actors.Server.Node;
using Microsoft.Extensions.DependencyInjection;

namespace Actors.Server.Compaction;

/// <summary>Once a change of the cluster is settled, deletes the registers that this node no longer accepts, and frees their space: see
/// <see cref="CleanupPass"/>. The store of the clustering has only registers of identity, which stay.</summary>
internal sealed class Cleaner(
    Compactor compactor,
    CleanupHealth health,
    [OwnClock] TimeProvider time,
    JobHost host,
    ISiloMembership? membership = null
) : ServingWork(host)
{
    /// <summary>The rest after a step is so many times as long as the step, so that callers do not notice.</summary>
    private const int RestFactor = 3;

    /// <summary>A failed write makes the store reload, and votes wait for that. So retries are rare.</summary>
    private static readonly TimeSpan RetryPause = TimeSpan.FromSeconds(10),
        GatePause = TimeSpan.FromSeconds(1);

    public static void Add(IServiceCollection services)
    {
        services.AddSingleton<CleanupHealth>();
        services.AddSingleton<IProblemSource>(static services => services.GetRequiredService<CleanupHealth>());
        services.AddHostedService<Cleaner>();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (membership is MembershipHost node && !stoppingToken.IsCancellationRequested)
        {
            var (moved, configuration) = (node.Cluster.Reconfiguration.Moved, node.Configuration);
            using var epoch = CancellationTokenSource.CreateLinkedTokenSource(stoppingToken);
            var cleaning = RetryAsync(node, configuration, epoch.Token);
            await moved.WaitAsync(stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await epoch.CancelAsync();
            await cleaning.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            health.Forget();
        }
    }

    private async Task RetryAsync(MembershipHost node, ClusterConfiguration configuration, CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                await CleanAsync(node, configuration, cancellationToken);
                return;
            }
            catch (Exception exception) when (exception is not OtherConfigurationException && !cancellationToken.IsCancellationRequested)
            {
                health.OnFailure(exception.Message);
            }
            await Task.Delay(RetryPause, time, cancellationToken);
        }
    }

    private async Task CleanAsync(MembershipHost node, ClusterConfiguration configuration, CancellationToken cancellationToken)
    {
        var store = await node.Cluster.Reconfiguration.Stores.GetAsync(StoreIds.Registers, cancellationToken);
        if (CleanupPass.Of(configuration, StoreIds.Registers, store.Layout, node.Name) is not { } pass)
            return;
        // A store that is refused stays as it is.
        while (node.Voting.RegistersGate.NotVotingReason is not null)
            await Task.Delay(GatePause, time, cancellationToken);
        await Task.WhenAll(pass.Proofs.Select(proof => node.Registers.WaitAsync(proof, cancellationToken)));
        // After a failure, this reads the store back.
        await store.HearAsync([]);
        if (!pass.ProgressOf(CleanupRecord.Of(store.Inspect)).IsWhole)
            await RequireStoresAsync(node, configuration, cancellationToken);
        var record = await DeleteAsync(store, pass, cancellationToken);
        health.Forget();
        if (!record.AwaitsCompaction)
            return;
        // The compactor reports its failures, and tries again.
        var before = compactor.SizeBytes;
        if (before is not null && await compactor.CompactAsync().WaitAsync(cancellationToken) is not null)
            return;
        await store.NoteAsync(NodeKeys.OwnCleanup, (record with { AwaitsCompaction = false }).ToProposal());
        health.OnFreed(record.Deleted, before, compactor.SizeBytes);
    }

    private static async Task RequireStoresAsync(
        MembershipHost node,
        ClusterConfiguration configuration,
        CancellationToken cancellationToken
    )
    {
        var history = new StoreHistory(configuration, node.Identity.Nodes);
        if (await history.AskAsync(static known => known.NodesWithout(), node.Paxos.Identity, cancellationToken) is [var lacking, ..])
            throw new ClusteringException(
                $"{lacking} has never had the store '{StoreIds.Registers}', so it lacks its share. Start it with {StoreKinds.Remedy}."
            );
    }

    private async Task<CleanupRecord> DeleteAsync(PaxosNode store, CleanupPass pass, CancellationToken cancellationToken)
    {
        health.OnBegin();
        while (true)
        {
            var began = time.GetTimestamp();
            var record = await store.CleanAsync(pass);
            if (record.IsWhole)
                return record;
            health.OnStep(record.Deleted);
            // Rounded up, because a delay below a millisecond is none.
            var rest = Math.Ceiling(RestFactor * time.GetElapsedTime(began).TotalMilliseconds);
            await Task.Delay(TimeSpan.FromMilliseconds(rest), time, cancellationToken);
        }
    }
}
