using Actors.Operations;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Runtime;
using Actors.Server.Background;
using Actors.Server.Clustering;
using Actors.Server.Membership;
using Actors.Storage.RocksDb.Pacing;

namespace Actors.Server.Changes;

/// <summary>The files of the store with the application's registers.</summary>
internal interface IStoreFiles
{
    /// <summary>Null for a store that is not ours.</summary>
    long? SizeBytes { get; }

    /// <summary>Removes from the files all that the store has deleted before this call.</summary>
    /// <returns>Why some of it may be left; null if nothing is.</returns>
    Task<string?> CompactAsync();
}

/// <summary>Once a change of the cluster is settled, deletes the registers that this node no longer accepts, and frees their space: see
/// <see cref="CleanupPass"/>. The store of the clustering has only registers of identity, which stay.</summary>
internal sealed class Cleaner(
    string node,
    ClusterIdentity identity,
    Reconfiguration reconfiguration,
    VotingGate gate,
    Func<RetryingRegisters> registers,
    IStoreFiles files,
    CleanupHealth health,
    Scheduler scheduler
)
{
    /// <summary>A failed write makes the store reload, and votes wait for that. So retries are rare.</summary>
    private static readonly TimeSpan RetryPause = TimeSpan.FromSeconds(10);

    /// <summary>Each configuration has a routine of its own, which the next one ends.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        while (!stopping.IsCancellationRequested)
        {
            var (moved, configuration) = (reconfiguration.Moved, reconfiguration.Present);
            using var epoch = CancellationTokenSource.CreateLinkedTokenSource(stopping);
            var routine = new Routine(CleanupHealth.Subject, health.Failures, token => PassAsync(configuration, token))
            {
                Retry = failures => failures > 0 ? RetryPause : TimeSpan.Zero,
            };
            var cleaning = scheduler.Until(epoch.Token).RunAsync(routine);
            await moved.WaitAsync(stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await epoch.CancelAsync();
            await cleaning;
        }
    }

    private async Task<PassResult> PassAsync(ClusterConfiguration configuration, CancellationToken cancellationToken)
    {
        try
        {
            return await CleanAsync(configuration, cancellationToken);
        }
        catch (OtherConfigurationException)
        {
            // The store has moved on, so the next routine is about to begin.
            return new PassResult.Finished();
        }
        finally
        {
            health.OnEnd();
        }
    }

    private async Task<PassResult> CleanAsync(ClusterConfiguration configuration, CancellationToken cancellationToken)
    {
        var store = await reconfiguration.Stores.GetAsync(StoreIds.Registers, cancellationToken);
        if (CleanupPass.Of(configuration, StoreIds.Registers, store.Layout, node) is not { } pass)
            return new PassResult.Finished();
        // A store that is refused stays as it is.
        if (gate.NotVotingReason is not null)
            return new PassResult.Interrupted();
        var clustering = reconfiguration.Stores.Require(StoreIds.Clustering);
        await Task.WhenAll(pass.Proofs.Select(proof => clustering.WaitAsync(proof, cancellationToken)));
        // After a failure, this reads the store back.
        await store.HearAsync([]);
        if (!pass.ProgressOf(CleanupRecord.Of(store.Inspect)).IsWhole)
            await RequireStoresAsync(configuration, cancellationToken);
        var record = await DeleteAsync(store, pass, cancellationToken);
        health.OnDeleted();
        if (record.AwaitsCompaction)
            await FreeAsync(store, record, cancellationToken);
        return new PassResult.Finished();
    }

    private async Task FreeAsync(PaxosNode store, CleanupRecord record, CancellationToken cancellationToken)
    {
        // The compactor reports its failures, and tries again.
        var before = files.SizeBytes;
        if (before is not null && await files.CompactAsync().WaitAsync(cancellationToken) is not null)
            return;
        await store.NoteAsync(NodeKeys.OwnCleanup, (record with { AwaitsCompaction = false }).ToProposal());
        health.OnFreed(record.Deleted, before, files.SizeBytes);
    }

    private async Task RequireStoresAsync(ClusterConfiguration configuration, CancellationToken cancellationToken)
    {
        var history = new StoreHistory(configuration, identity.Nodes);
        if (await history.AskAsync(static known => known.NodesWithout(), registers(), cancellationToken) is [var lacking, ..])
            throw new ClusteringException(
                $"{lacking} has never had the store '{StoreIds.Registers}', so it lacks its share. Start it with {StoreKinds.Remedy}."
            );
    }

    private async Task<CleanupRecord> DeleteAsync(PaxosNode store, CleanupPass pass, CancellationToken cancellationToken)
    {
        using var job = scheduler.Begin(CleanupHealth.Subject, JobPriority.Low);
        health.OnBegin();
        while (true)
        {
            var record = await store.CleanAsync(pass);
            if (record.IsWhole)
                return record;
            health.OnStep(record.Deleted);
            job.Progress = () => $"{Amounts.Of(record.Deleted, "register")} deleted";
            await job.RestAsync(0, cancellationToken);
        }
    }
}
