using System.Threading.Channels;
using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;
using Actors.Runtime;
using Actors.Server.Clustering;
using Actors.Server.Membership;
using Actors.Server.Transport;
using Microsoft.Extensions.Logging;

namespace Actors.Server.Changes;

/// <summary>
/// Keeps the stores of a node in the latest configuration of its cluster: hears of it from the register that decides it or from other
/// nodes, notes it, and moves the stores. So a change goes on whichever node is gone, the one that asked for it included.
/// </summary>
/// <param name="node">This node.</param>
/// <param name="peers">The other nodes.</param>
/// <param name="memory">What the node knows of its further store on all nodes.</param>
/// <param name="logger">For what changes.</param>
internal sealed partial class Reconfiguration(string node, PeerClient peers, StoreMemory memory, ILogger logger, TimeProvider time)
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1),
        Poll = TimeSpan.FromMilliseconds(50);

    private readonly Channel<ClusterConfiguration> _heard = Channel.CreateUnbounded<ClusterConfiguration>();
    private readonly SemaphoreSlim _moving = new(1);
    private volatile ClusterConfiguration _present = ClusterConfiguration.First;
    private TaskCompletionSource _moved = NewSignal();
    private volatile IReadOnlyList<string> _earlier = [];
    private int _isLooking;

    /// <summary>The one that the stores of this node are in.</summary>
    public ClusterConfiguration Present => _present;

    /// <summary>Since when this process is in it.</summary>
    public DateTimeOffset PresentSince { get; private set; } = time.GetUtcNow();

    /// <summary>Those that move with it.</summary>
    public RunningStores Stores { get; } = new(time);

    /// <summary>The nodes that inherit something in the present configuration.</summary>
    public IReadOnlyList<string> Heirs => _present.HeirsOf(Clustering.Layout);

    /// <summary>Completes when the stores have moved to the configuration after the present one.</summary>
    public Task Moved => Volatile.Read(ref _moved).Task;

    /// <summary>The formats that this node reads.</summary>
    public FormatRange Formats { get; set; } = FormatRange.Present;

    /// <summary>The nodes and guests that did not read this node's latest format when <see cref="AutomaticChanges"/> last asked.</summary>
    public IReadOnlyList<string> Earlier
    {
        get => _present.Format < Formats.Max ? _earlier : [];
        set => _earlier = value;
    }

    /// <summary>The nodes that have not inherited yet all that they must; none if the configuration is settled.</summary>
    /// <param name="registers">The registers of identity.</param>
    /// <param name="replaced">See <see cref="ClusterConfiguration.ProofsOf"/>.</param>
    /// <exception cref="ClusteringException">No quorum answers.</exception>
    public async Task<List<string>> FindUnfinishedHeirsAsync(
        ClusterConfiguration configuration,
        RetryingRegisters registers,
        string[] replaced,
        CancellationToken cancellationToken
    )
    {
        var heirs = new List<string>();
        foreach (var (heir, key) in configuration.ProofsOf(configuration.HeirsOf(Clustering.Layout), replaced))
            if (await registers.ReadAsync(key, cancellationToken) is null)
                heirs.Add(heir);
        return heirs;
    }

    /// <summary>Another node, or a register, has told of a configuration, which is news or not.</summary>
    public void OnConfiguration(ClusterConfiguration? told)
    {
        if (told?.Epoch > _present.Epoch)
            _heard.Writer.TryWrite(told);
    }

    /// <summary>The same for a configuration that was just decided. Completes when the stores have moved to it.</summary>
    public Task MoveToAsync(ClusterConfiguration decided, CancellationToken cancellationToken)
    {
        OnConfiguration(decided);
        return ReachAsync(decided.Epoch, cancellationToken);
    }

    /// <summary>Completes when all stores are in an epoch, or in a later one.</summary>
    public async Task ReachAsync(long epoch, CancellationToken cancellationToken)
    {
        // The signal first: the stores may move at any moment.
        while (Moved is var moved && _present.Epoch < epoch)
            await moved.WaitAsync(cancellationToken);
    }

    /// <summary>Asks the other nodes for their configuration, unless that is being done: one of them does not understand this node any
    /// more, or is not understood.</summary>
    public void Refresh() => _ = LookAsync();

    private async Task LookAsync()
    {
        await Detached.FromCaller();
        if (Interlocked.Exchange(ref _isLooking, 1) != 0)
            return;
        try
        {
            await peers.DescribeAsync(null, CancellationToken.None);
            await Task.Delay(Poll, time);
        }
        finally
        {
            Volatile.Write(ref _isLooking, 0);
        }
    }

    /// <summary>Takes the configuration that the node begins with: what its store has noted, or what others have told since.</summary>
    /// <param name="store">The store of the clustering.</param>
    /// <exception cref="StoreException">It cannot be read or written.</exception>
    /// <exception cref="ClusteringException">This node does not read the format that the cluster works in.</exception>
    public void Begin(IRegisterStore store)
    {
        _present = Readable(NodeRecords.ConfigurationOf(store));
        while (_heard.Reader.TryRead(out var told))
            if (Readable(told).Epoch > _present.Epoch)
            {
                store.Note(NodeKeys.OwnConfiguration, AcceptorState.Initial with { Chosen = told.Proposal });
                _present = told;
            }
        peers.Move(_present);
    }

    private ClusterConfiguration Readable(ClusterConfiguration configuration) =>
        Formats.RefusalOfStored(configuration.Format) is { } refusal ? throw new ClusteringException(refusal) : configuration;

    /// <summary>Takes care of one more store of the node, from now on.</summary>
    /// <param name="name">See <see cref="StoreIds"/>.</param>
    /// <param name="store">The running store.</param>
    public async Task AttachAsync(string name, PaxosNode store)
    {
        await _moving.WaitAsync();
        try
        {
            Stores.Add(name, store);
            // It was opened while the others moved.
            if (store.Layout.Epoch < _present.Epoch)
            {
                var replaced = _present.ReplacedSince(store.Layout.Epoch).ToHashSet();
                if (replaced.Contains(node))
                    await store.RenewAsync();
                await store.MoveAsync(_present.SuccessionOf(name, store.Layout)!, replaced);
            }
        }
        finally
        {
            _moving.Release();
        }
    }

    /// <summary>Ends that: the store is about to close. It moves when it is opened again.</summary>
    public async Task DetachAsync(string name)
    {
        // First, because a move tries until the store has moved or is gone.
        Stores.Remove(name);
        await _moving.WaitAsync();
        _moving.Release();
    }

    private PaxosNode Clustering => Stores.Require(StoreIds.Clustering);

    /// <summary>The register that decides the next configuration tells of it also when the node that asked for it has told
    /// no other.</summary>
    public async Task WatchAsync(CancellationToken cancellationToken)
    {
        try
        {
            for (var next = _present.Epoch + 1; ; next++)
            {
                OnConfiguration(
                    ClusterConfiguration.Decode((await Clustering.WaitAsync(NodeKeys.Configuration(next), cancellationToken)).Value)
                );
                next = Math.Max(next, _present.Epoch);
            }
        }
        catch (NodeStoppedException)
        {
            // The store is stale, and the node has said so.
        }
    }

    /// <summary>Follows the configurations until it is cancelled.</summary>
    /// <param name="onReplaced">Called before the stores of this node move to a configuration in which other ones count in their place,
    /// with what moves them.</param>
    /// <param name="onRefused">Called with the reason if the cluster goes on without this node, which does not read its format.</param>
    public async Task FollowAsync(Func<Func<Task>, Task> onReplaced, Func<string, Task> onRefused, CancellationToken cancellationToken)
    {
        await foreach (var told in _heard.Reader.ReadAllAsync(cancellationToken))
        {
            if (told.Epoch <= _present.Epoch)
                continue;
            if (Formats.RefusalOfStored(told.Format) is { } refusal)
            {
                await onRefused(refusal);
                return;
            }
            peers.Move(told);
            // Before this node moves: until the others have moved too it has no quorum.
            var telling = peers.TellAsync(told, cancellationToken);
            if (told.GenerationOf(node) == _present.GenerationOf(node))
                await MoveAsync(told, cancellationToken);
            else
                await onReplaced(() => MoveAsync(told, cancellationToken));
            await telling;
        }
    }

    private async Task MoveAsync(ClusterConfiguration next, CancellationToken cancellationToken)
    {
        await _moving.WaitAsync(cancellationToken);
        try
        {
            var replaced = next.ReplacedSince(_present.Epoch).ToHashSet();
            if (replaced.Contains(node))
                await Task.WhenAll(Stores.All.Select(store => StoreAsync(store.Name, store.Store.RenewAsync, cancellationToken)));
            // Noted before any store moves: a node that began with an earlier configuration than that of a store could not use the store.
            await StoreAsync(StoreIds.Clustering, () => Clustering.NoteAsync(NodeKeys.OwnConfiguration, next.Proposal), cancellationToken);
            memory.Move(Clustering.Layout, next.LayoutOf(StoreIds.Clustering, Clustering.Layout), replaced);
            await Task.WhenAll(
                Stores.All.Select(store =>
                    StoreAsync(
                        store.Name,
                        () => store.Store.MoveAsync(next.SuccessionOf(store.Name, store.Store.Layout)!, replaced),
                        cancellationToken
                    )
                )
            );
            (_present, PresentSince) = (next, time.GetUtcNow());
            Interlocked.Exchange(ref _moved, NewSignal()).SetResult();
        }
        finally
        {
            _moving.Release();
        }
        // Every cluster leaves its setup and takes new formats without an operator. A cluster of one starts quietly.
        var routine = Clustering.Layout.Nodes.Count > 1 ? LogLevel.Information : LogLevel.Debug;
        var isRoutine = next.Before is null or { PlannedZones: not null } && !next.Replaced.Any();
        LogMoved(
            isRoutine ? routine : LogLevel.Warning,
            node,
            next.Epoch,
            next.Format,
            string.Join(", ", Clustering.Layout.Nodes.Select(name => next.Members?.ZoneOf(name) is { } zone ? $"{name} in {zone}" : name)),
            string.Join(", ", Stores.Acceptors.Select(store => $"{store.Value} of {store.Key}")),
            next.Replaced.Any() ? string.Join(", ", next.Replaced) : "none"
        );
    }

    private static TaskCompletionSource NewSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Tries until it is stored, or the store is about to close. Before, the node answers nothing in the new epoch. A store
    /// that is behind takes nothing, and answers nothing.</summary>
    private async Task StoreAsync(string name, Func<Task> store, CancellationToken cancellationToken)
    {
        while (Stores.Find(name) is not null)
        {
            try
            {
                await store();
                return;
            }
            catch (StoreBehindException)
            {
                return;
            }
            catch (StoreException exception)
            {
                LogWaits(node, exception.Message);
            }
            await Task.Delay(Pause, time, cancellationToken);
        }
    }

    [LoggerMessage(
        Message = "Node {Node} is in epoch {Epoch} of the cluster, with format {Format}. Nodes: {Nodes}. Acceptors: {Acceptors}. "
            + "Nodes with new stores: {Replaced}."
    )]
    private partial void LogMoved(LogLevel level, string node, long epoch, int format, string nodes, string acceptors, string replaced);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Node {Node} cannot move to the next configuration yet: {Problem}")]
    private partial void LogWaits(string node, string problem);
}
