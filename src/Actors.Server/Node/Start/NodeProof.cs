using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Runtime;
using Actors.Server.Changes;
using Actors.Server.Clustering;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Node.Start;

/// <summary>Shows that a node may vote: its stores are the ones that it voted with, or have inherited what the lost stores held. Runs in
/// the background, and again whenever the cluster replaces the node's stores.</summary>
internal sealed partial class NodeProof(
    MembershipSettings settings,
    KnownCluster cluster,
    MembershipStore store,
    VotingState voting,
    MembershipPaxos paxos,
    AutomaticChanges changes,
    CancellationToken stopping
)
{
    private readonly ILogger _logger = settings.Loggers.CreateLogger(LogCategories.Start);
    private readonly NodeInheritance _inheritance = new(settings, cluster, store, voting, paxos.Identity);
    private readonly TaskCompletionSource _isClear = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private CancellationTokenSource _proving = new();
    private Task _proof = Task.CompletedTask;

    /// <summary>Completes when the node votes, refuses to vote, or begins to inherit.</summary>
    /// <exception cref="ClusteringException">The other nodes belong to another cluster, or run an incompatible version.</exception>
    public Task IsClear => _isClear.Task;

    public void Begin()
    {
        _proving = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        _proof = ProveAsync(_proving.Token);
    }

    /// <summary>Cancels the proof. The gates stay as they are.</summary>
    public async Task EndAsync()
    {
        await _proving.CancelAsync();
        await _proof.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>The next configuration replaces this node's stores. In it, the present stores must not vote before a new proof.</summary>
    /// <param name="move">Moves the stores to that configuration.</param>
    public async Task BeginAgainAsync(Func<Task> move)
    {
        await EndAsync();
        voting.VotesSince = null;
        voting.Close("The cluster has replaced the stores of this node.");
        await move();
        Begin();
    }

    /// <summary>The node cannot read the cluster's format. It does not vote until a later version is installed.</summary>
    public async Task RefuseAsync(string refusal)
    {
        await EndAsync();
        voting.Close(refusal);
        if (!_isClear.TrySetException(new ClusteringException(refusal)))
            LogRefused(settings.Node, refusal);
    }

    private async Task ProveAsync(CancellationToken cancellationToken)
    {
        await Detached.FromCaller();
        try
        {
            await CheckStoresAsync(cancellationToken);
            voting.VotesSince = voting.RegistersGate.NotVotingReason is null ? settings.Time.GetUtcNow() : null;
            _isClear.TrySetResult();
            if (voting.VotesSince is not null)
                await _inheritance.InheritSharesAsync(cancellationToken);
        }
        catch (Exception exception) when (!cancellationToken.IsCancellationRequested)
        {
            if (_isClear.TrySetException(exception))
                return;
            // The silo is stopping, or the next start would meet the same failure.
            if (exception is StoreException or ClusteringException or NodeStoppedException or ObjectDisposedException)
                LogNotShown(exception, settings.Node);
            else
                settings.EndProcess("The node could not check or fill its stores, and must restart.", exception);
        }
    }

    /// <summary>Ends with open gates, or with gates that stay closed.</summary>
    private async Task CheckStoresAsync(CancellationToken cancellationToken)
    {
        var (node, configuration) = (settings.Node, cluster.Configuration);
        cluster.Peers.BoundName = configuration.BoundNameOf(node);
        var ids = new StoreIds(
            store
                .Others.ToDictionary(other => other.Name, other => other.Open())
                .Append(new(StoreIds.Clustering, paxos.Node.StoreId))
                .ToDictionary()
        );
        if (configuration.GenerationOf(node) is > 0 and var replacedIn && !await TakeOverAsync(replacedIn, ids, cancellationToken))
            return;
        var engine = new StartEngine(node, Guid.NewGuid(), cluster.Identity, ids, store.Records, voting.MembershipGate, configuration)
        {
            ReplaceCommand = cluster.CommandOf($"replace {node}"),
            Inherited = () => store.Others.FirstOrDefault(other => other.Name == StoreIds.Registers)?.Inherited,
        };
        voting.Engine = engine;
        var start = new StartLoop(settings, cluster, store, voting, paxos, changes, _inheritance, engine, configuration.Epoch);
        await start.RunAsync(cancellationToken);
    }

    /// <summary>The cluster has replaced this node's stores. New stores must not vote before they hold what the lost stores held.</summary>
    /// <returns>False if these are the replaced stores.</returns>
    private async Task<bool> TakeOverAsync(long replacedIn, StoreIds ids, CancellationToken cancellationToken)
    {
        if (store.StoreGeneration is { } own && own != replacedIn)
        {
            voting.Close(
                $"The stores of this node were replaced in epoch {replacedIn} of the cluster, and these are older. Stop it, delete "
                    + "its data directory and start it again: it inherits what the other nodes hold."
            );
            return false;
        }
        if (await _inheritance.IsDueAsync(ids, cancellationToken))
        {
            // The silo's start must go on, because it starts the Paxos nodes of the other stores, which inherit too.
            _isClear.TrySetResult();
            await _inheritance.InheritLostStoresAsync(replacedIn, cancellationToken);
        }
        return true;
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "Node {Node} does not vote: {Reason}")]
    private partial void LogRefused(string node, string reason);

    [LoggerMessage(Level = LogLevel.Error, Message = "Node {Node} does not vote, because the check of its stores failed. Start it again.")]
    private partial void LogNotShown(Exception exception, string node);
}
