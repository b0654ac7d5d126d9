using Actors.Operations;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Runtime;
using Actors.Server.Changes;
using Actors.Server.Clustering;
using Actors.Server.Membership;
using Actors.Server.Transport;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Node;

/// <summary>
/// Shows that a running node may vote: its stores are those that it voted with, or hold what the lost ones must have known. Does so again
/// whenever the cluster replaces the stores, and records at the end what the next start needs for it.
/// </summary>
/// <param name="node">The node.</param>
/// <param name="own">The gate of the node's own acceptors. <see cref="MembershipHost.Gate"/> is that of its other stores.</param>
/// <param name="stores">The other stores that it votes with.</param>
/// <param name="registers">The registers by which nodes are known.</param>
/// <param name="peers">The other nodes.</param>
/// <param name="reconfiguration">The configuration that the stores are in.</param>
/// <param name="changes">Knows the configuration with which a new cluster begins.</param>
/// <param name="waits">Told what it waits for.</param>
/// <param name="loggers">For the node.</param>
/// <param name="time">The clock.</param>
/// <param name="stopping">Cancelled when the node is to stop.</param>
internal sealed partial class NodeProof(
    MembershipHost node,
    VotingGate own,
    IReadOnlyList<IBoundStore> stores,
    RetryingRegisters registers,
    PeerClient peers,
    Reconfiguration reconfiguration,
    AutomaticChanges changes,
    WaitLog waits,
    ILoggerFactory loggers,
    TimeProvider time,
    CancellationToken stopping
)
{
    private readonly ILogger _logger = loggers.CreateLogger(LogCategories.Start);
    private readonly TaskCompletionSource _isClear = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private CancellationTokenSource _proving = new();
    private Task _proof = Task.CompletedTask;
    private StartEngine? _start;
    private volatile InheritanceLoop? _inheritance;
    private long _inheritedIn = -1;

    /// <summary>Completes when it is clear whether the node may vote, or that its stores have to inherit first.</summary>
    /// <exception cref="ClusteringException">The other nodes are of another cluster, or run a version that cannot work beside this
    /// one.</exception>
    public Task IsClear => _isClear.Task;

    /// <summary>The start under which the node's stores vote; null if they do not.</summary>
    public StartRecord? Opened => node.Gate.NotVotingReason is null ? _start?.Start : null;

    /// <summary>How far the node has come with what it inherits; null if it has everything.</summary>
    public InheritanceProgress? Inherits => _inheritance?.Progress;

    /// <summary>Whether the node has everything that it must know in the present configuration.</summary>
    public bool HasInherited => _inheritedIn == node.Configuration.Epoch;

    /// <summary>Since when the node votes; null if it has not shown that it may.</summary>
    public DateTimeOffset? VotesSince { get; private set; }

    public void Begin()
    {
        _proving = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        _proof = ProveAsync(_proving.Token);
    }

    /// <summary>Ends it, with whatever it has shown.</summary>
    public async Task EndAsync()
    {
        await _proving.CancelAsync();
        await _proof.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>Other stores count in the place of this node's from the next configuration on: the present ones vote on nothing in it
    /// before they have shown that they are those.</summary>
    /// <param name="move">Moves them to it.</param>
    public async Task BeginAgainAsync(Func<Task> move)
    {
        await EndAsync();
        VotesSince = null;
        Close("The cluster has replaced the stores of this node.");
        await move();
        Begin();
    }

    /// <summary>The cluster goes on without this node until another version is installed here.</summary>
    public async Task RefuseAsync(string refusal)
    {
        await EndAsync();
        Close(refusal);
        if (!_isClear.TrySetException(new ClusteringException(refusal)))
            LogRefused(node.Name, refusal);
    }

    /// <summary>Has the others record what this node knows of all stores. A node that does not vote records nothing: its store may be the
    /// wrong one.</summary>
    /// <param name="running">The node's own store.</param>
    /// <param name="cancellationToken">Ends it.</param>
    public async Task RecordStopAsync(PaxosNode running, CancellationToken cancellationToken)
    {
        if (running.NotVotingReason is not null || Opened is not { } start)
            return;
        // What was heard and not compared with the store yet: recorded, it would keep this node from ever voting again.
        if (await running.HearAsync(running.Marks) is not null)
            return;
        var marks = stores.ToDictionary(store => store.Name, _ => node.Memory.Marks);
        marks[StoreIds.Clustering] = running.Marks;
        var record = new StopRecord(marks).RecordedIn(node.Configuration);
        var key = NodeKeys.Stop(node.Configuration.BoundNameOf(node.Name), start.Number);
        await registers.ProposeAsync(key, new Proposal(ProposalId.New(), record.Encode()), cancellationToken);
    }

    private void Close(string reason)
    {
        own.Close(reason);
        node.Gate.Close(reason);
    }

    /// <summary>Shows that the node may vote, or finds out that it must not.</summary>
    private async Task ProveAsync(CancellationToken cancellationToken)
    {
        try
        {
            await StartAsync(cancellationToken);
            VotesSince = node.Gate.NotVotingReason is null ? time.GetUtcNow() : null;
            _isClear.TrySetResult();
            if (VotesSince is not null)
                await InheritSharesAsync(cancellationToken);
        }
        catch (Exception exception) when (!cancellationToken.IsCancellationRequested)
        {
            if (!_isClear.TrySetException(exception))
                LogNotShown(exception, node.Name);
        }
    }

    private async Task StartAsync(CancellationToken cancellationToken)
    {
        var configuration = node.Configuration;
        peers.BoundName = configuration.BoundNameOf(node.Name);
        var ids = new StoreIds(
            stores
                .ToDictionary(store => store.Name, store => store.Open())
                .Append(new(StoreIds.Clustering, node.Registers.StoreId))
                .ToDictionary()
        );
        if (configuration.GenerationOf(node.Name) is > 0 and var generation && !await InheritAsync(generation, ids, cancellationToken))
            return;
        _start = new StartEngine(node.Name, Guid.NewGuid(), node.Identity, ids, node.Records, own, configuration)
        {
            ReplaceCommand = node.CommandOf($"replace {node.Name}"),
        };
        await new NodeStart(
            node.Registers,
            _start,
            node.Meet(),
            registers,
            node.Gate,
            Recall,
            changes.FindFirstAsync,
            reconfiguration.MoveToAsync,
            waits,
            _logger,
            time
        ).RunAsync(cancellationToken);

        // Before the stores move to another epoch, in which these marks may be in another order. A node that others have moved by then
        // recalls nothing; they have.
        void Recall(StopRecord stopped)
        {
            foreach (var store in stores)
                node.Memory.Note(stopped.Of(store.Name), configuration.Epoch);
        }
    }

    /// <summary>If another node is removed, this one keeps some of its registers. It inherits them while it votes on all others. The same
    /// is true if registers get more acceptors; before they get fewer, all inherit.</summary>
    private async Task InheritSharesAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            var (moved, configuration) = (reconfiguration.Moved, node.Configuration);
            if (reconfiguration.Heirs.Contains(node.Name) && !configuration.Replaced.Contains(node.Name))
            {
                await InheritAsync(configuration, configuration.Epoch, _ => { }, cancellationToken);
                await DecideAsync(NodeKeys.Inherited(configuration.Epoch, node.Name), cancellationToken);
            }
            _inheritedIn = configuration.Epoch;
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
        _inheritance = new InheritanceLoop(
            node.Name,
            configuration,
            epoch,
            peers,
            onProgress,
            loggers.CreateLogger<InheritanceLoop>(),
            time
        );
        onProgress(_inheritance.Progress);
        foreach (var store in stores.Select(store => store.Name).Prepend(StoreIds.Clustering))
            await _inheritance.RunAsync(store, await reconfiguration.Stores.GetAsync(store, cancellationToken), cancellationToken);
        _inheritance = null;
    }

    /// <summary>Gets a register decided whose value does not matter.</summary>
    private Task DecideAsync(RegisterKey key, CancellationToken cancellationToken) =>
        DecideAsync(key, new Proposal(ProposalId.New(), new RegisterValue(default, "text/plain")), cancellationToken);

    /// <summary>Gets a register decided, however long it takes.</summary>
    private async Task<Proposal> DecideAsync(RegisterKey key, Proposal proposal, CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                return await registers.ProposeAsync(key, proposal, cancellationToken);
            }
            catch (ClusteringException) { }
        }
    }

    /// <summary>New stores vote on nothing before they hold what the lost ones must have known.</summary>
    /// <returns>Whether the stores may take the place of the lost ones.</returns>
    private async Task<bool> InheritAsync(long generation, StoreIds ids, CancellationToken cancellationToken)
    {
        if (node.Generation is { } present && present != generation)
        {
            Close(
                $"The stores of this node were replaced in epoch {generation} of the cluster, and these are older. Stop it, delete "
                    + $"its data directory and start it again: it "
                    + "inherits what the other nodes hold."
            );
            return false;
        }
        // Its first start with these stores came after all of them had everything.
        if (node.Records.LastStart > 0)
            return true;
        // The stores that took the place of the lost ones are lost too. These stay unused, so that they can take theirs.
        if (await FindBindingAsync(cancellationToken) is { } bound && ids.DifferenceTo(bound) is not null)
            return true;
        // The silo starts meanwhile, and opens the other stores.
        _isClear.TrySetResult();
        await InheritAsync(node.Configuration, generation, progress => Close($"Its stores are new. {progress}"), cancellationToken);
        return true;
    }

    /// <summary>The stores that are bound to this node; null if none are yet. Asks until a quorum answers.</summary>
    private async Task<StoreIds?> FindBindingAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                var binding = await registers.ReadAsync(NodeKeys.Stores(node.Configuration.BoundNameOf(node.Name)), cancellationToken);
                return binding is null ? null : StoreIds.Decode(binding.Value);
            }
            catch (ClusteringException) { }
        }
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "Node {Node} does not vote: {Reason}")]
    private partial void LogRefused(string node, string reason);

    [LoggerMessage(Level = LogLevel.Error, Message = "Node {Node} does not vote, because the check of its stores failed. Start it again.")]
    private partial void LogNotShown(Exception exception, string node);
}
