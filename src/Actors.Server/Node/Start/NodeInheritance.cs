using Actors.Operations;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Server.Changes;
using Actors.Server.Clustering;
using Actors.Server.Membership;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Node.Start;

/// <summary>Fills all stores of a node that is an heir: with the registers of its lost stores, or with its share of the registers after a
/// change of the nodes or acceptors.</summary>
internal sealed class NodeInheritance(
    MembershipSettings settings,
    KnownCluster cluster,
    MembershipStore store,
    VotingState voting,
    RetryingRegisters identity
)
{
    private readonly ZoneWarning _zone = new(settings.Node, settings.Options.NamedZone, settings.Loggers.CreateLogger(LogCategories.Start));

    /// <summary>Whether the stores of a replaced node must still inherit.</summary>
    public async Task<bool> IsDueAsync(StoreIds ids, CancellationToken cancellationToken)
    {
        // A store notes its first start only after all stores have inherited.
        if (store.Records.LastStart > 0)
            return false;
        // If other stores are bound, the replacements were lost too. Keep these stores unused for a second replace.
        var binding = await UntilKnownAsync(() => identity.ReadAsync(NodeKeys.Stores(cluster.BoundName), cancellationToken));
        return binding is null || ids.DifferenceTo(StoreIds.Decode(binding.Value)) is null;
    }

    /// <summary>Inherits what the lost stores held. The gates stay closed, and report the progress.</summary>
    public Task InheritLostStoresAsync(long replacedIn, CancellationToken cancellationToken) =>
        InheritAsync(
            cluster.Configuration,
            replacedIn,
            progress => voting.Close($"The node's stores are new. The node {progress}"),
            cancellationToken
        );

    /// <summary>Runs until it is cancelled, and fills the store of the clustering only. If another node is down, the registers of a start
    /// have no quorum without their heir.</summary>
    public async Task InheritDuringStartAsync(CancellationToken cancellationToken)
    {
        var own = cluster.Reconfiguration.Stores.Require(StoreIds.Clustering);
        while (true)
        {
            var (moved, configuration) = (cluster.Reconfiguration.Moved, cluster.Configuration);
            if (configuration.SuccessionOf(StoreIds.Clustering, own.Layout)?.AwaitedBy(settings.Node, noted: null) is not null)
                try
                {
                    await Begin(configuration, configuration.Epoch, _ => { }).RunAsync(StoreIds.Clustering, own, cancellationToken);
                }
                finally
                {
                    voting.Inheritance = null;
                }
            await moved.WaitAsync(cancellationToken);
        }
    }

    /// <summary>Runs until it is cancelled. If another node is removed or registers get more acceptors, this node inherits its new share,
    /// and votes on all other registers meanwhile. Before registers get fewer acceptors, all nodes inherit.</summary>
    public async Task InheritSharesAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            var (moved, configuration) = (cluster.Reconfiguration.Moved, cluster.Configuration);
            _zone.OnConfiguration(configuration);
            if (cluster.Reconfiguration.Heirs.Contains(settings.Node) && !configuration.Replaced.Contains(settings.Node))
            {
                await InheritAsync(configuration, configuration.Epoch, _ => { }, cancellationToken);
                var (key, done) = (NodeKeys.Inherited(configuration.Epoch, settings.Node), new RegisterValue(default, "text/plain"));
                var proposal = new Proposal(ProposalId.New(), done);
                await UntilKnownAsync(() => identity.ProposeAsync(key, proposal, cancellationToken));
            }
            voting.InheritedIn = configuration.Epoch;
            await moved.WaitAsync(cancellationToken);
        }
    }

    private async Task InheritAsync(
        ClusterConfiguration configuration,
        long epoch,
        Action<InheritanceProgress> onProgress,
        CancellationToken cancellationToken
    )
    {
        var loop = Begin(configuration, epoch, onProgress);
        foreach (var name in store.Names)
            await loop.RunAsync(name, await cluster.Reconfiguration.Stores.GetAsync(name, cancellationToken), cancellationToken);
        if (!store.Names.Contains(StoreIds.Registers) && await UntilKnownAsync(() => NeedsRegistersAsync(configuration, cancellationToken)))
            await loop.StallAsync(
                StoreIds.Registers,
                $"The cluster has the store '{StoreIds.Registers}', and this node runs without it. Start it with {StoreKinds.Remedy}.",
                cancellationToken
            );
        voting.Inheritance = null;
    }

    private InheritanceLoop Begin(ClusterConfiguration configuration, long epoch, Action<InheritanceProgress> onProgress)
    {
        var logger = settings.Loggers.CreateLogger<InheritanceLoop>();
        var loop = new InheritanceLoop(
            settings.Node,
            configuration,
            epoch,
            cluster.Peers,
            onProgress,
            logger,
            settings.Scheduler,
            settings.Time
        );
        voting.Inheritance = loop;
        onProgress(loop.Progress);
        return loop;
    }

    private Task<bool> NeedsRegistersAsync(ClusterConfiguration configuration, CancellationToken cancellationToken) =>
        new StoreHistory(configuration, cluster.Identity.Nodes).AskAsync(
            history => history.IsNeededBy(settings.Node),
            identity,
            cancellationToken
        );

    /// <summary>Retries a call until a quorum answers.</summary>
    private static async Task<T> UntilKnownAsync<T>(Func<Task<T>> call)
    {
        while (true)
        {
            try
            {
                return await call();
            }
            catch (ClusteringException) { }
        }
    }
}
