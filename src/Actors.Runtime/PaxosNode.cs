using Actors.Protocol.Node;
using Actors.Protocol.Node.Accepting;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;
using Actors.Runtime.Metrics;
using Microsoft.Extensions.Logging;

namespace Actors.Runtime;

/// <summary>
/// Paxos on one store: the store, the one thread of its acceptors, and its proposers. The grains and HTTP/2 endpoints that call it keep no
/// state, so their number does not matter.
/// </summary>
internal sealed partial class PaxosNode : IDisposable
{
    private readonly PaxosNodeSettings _settings;
    private readonly IRegisterStore _store;
    private readonly ILogger _logger;
    private readonly StoreMemory _memory;
    private readonly NodeRules _rules;
    private readonly AcceptorLoop _acceptors;
    private readonly NodeProposers _proposers;
    private readonly CancellationTokenSource _stopping = new();
    private readonly LogThrottle _violated;
    private long _repairTicks;

    private PaxosNode(
        PaxosNodeSettings settings,
        IRegisterStore store,
        StoreMark start,
        NodeMetrics? metrics,
        ILogger logger,
        VotingGate gate,
        StoreMemory memory
    )
    {
        (_settings, _store, Metrics, _logger, _memory) = (settings, store, metrics, new SafeLogger(logger), memory);
        _rules = new NodeRules(Name, settings.Layout, settings.Succession?.Before, gate, memory.Marks);
        _violated = new LogThrottle(settings.Time);
        Incarnation = start.Incarnation;
        Epochs = new EpochWait(settings, _rules, _stopping.Token);
        Inquiries = new Inquiries(_rules, AskAsync);
        var ids = new ProposerIds(Name, Incarnation, Random.Shared);
        _proposers = new NodeProposers(settings, _rules, ids, AskVotesAsync, VotesAsync, Metrics, _logger);
        _acceptors = new AcceptorLoop(
            new AcceptorEngine(store, start, Layout.Epoch, AwaitedBy(settings.Succession))
            {
                Keeps = Keeps,
                Repairs = { Brings = key => settings.IsRepaired && Keeps(key) },
            },
            _proposers.OnChosen,
            OnViolated,
            OnVoting,
            settings.Observer,
            Metrics,
            settings.Node
        );
        Proposer = AddProposer();
    }

    /// <summary>
    /// Starts a node on its store, which the node owns from now on. It votes while the gate is open, always if there is none. It knows from
    /// the beginning what the memory knows of stores, and the memory keeps what the node knows at its end.
    /// </summary>
    /// <exception cref="StoreException">
    /// The store cannot say durably that the node has started once more, or it was used by another node or under another layout. It is
    /// disposed of.
    /// </exception>
    public static PaxosNode Start(
        PaxosNodeSettings settings,
        IRegisterStore store,
        ILogger logger,
        VotingGate? gate = null,
        StoreMemory? memory = null
    )
    {
        var metrics = settings.Measured ? new NodeMetrics(settings.Node, settings.Layout, store, settings.Time) : null;
        if (metrics is not null)
            store = new MeasuredStore(store, settings.Time, metrics.OnStoreWrite);
        StoreMark start;
        try
        {
            if (StoreOwner.Claim(store, settings.Node, settings.Layout) is { } conflict)
                throw new StoreException(store.Sequence > 0 ? conflict : $"{conflict} {StoreOwner.NeverVoted}");
            // Before the first ballot: a ballot of an earlier start must never be used for another value.
            var sequence = store.Sequence;
            start = new StoreMark(store.RaiseIncarnation(), sequence);
        }
        catch
        {
            store.Dispose();
            throw;
        }
        var node = new PaxosNode(settings, store, start, metrics, logger, gate ?? new VotingGate(), memory ?? new StoreMemory());
        node.RollCall = new RollCallLoop(node._rules.RollCall, node.AskWhatWasSeenAsync, settings.Time).RunAsync(node._stopping.Token);
        metrics?.Publish(node.Suspects);
        var layout = settings.Layout;
        // Operators compare these lines between nodes. A cluster of one has nothing to compare.
        var level = layout.Nodes.Count > 1 ? LogLevel.Information : LogLevel.Debug;
        logger.Started(level, node.Name, node.Incarnation, store.StoreId, layout.Quorums.Acceptors, string.Join(", ", layout.Nodes));
        return node;
    }

    /// <summary>The node's name.</summary>
    public string Name => _settings.Node;

    /// <summary>How often it has started.</summary>
    public long Incarnation { get; }

    /// <summary>The id of its store.</summary>
    public Guid StoreId => _store.StoreId;

    /// <summary>Why it does not vote, null if it does.</summary>
    public string? NotVotingReason => _rules.NotVotingReason(StoreProblem);

    /// <summary>Why it would not vote if its start were verified; null if it would.</summary>
    public string? ProblemBesideStart => _rules.ProblemBesideStart(StoreProblem);

    /// <summary>Why its store takes no votes, such as damage, lost writes, or a full or hung disk; null if the store works.</summary>
    public string? StoreProblem =>
        _acceptors.NotVotingReason ?? _store.Failure?.Message ?? _settings.OtherDamage?.Invoke() ?? _settings.WhyFull?.Invoke() ?? Hang;

    /// <summary>How long one write may take before the disk counts as hung.</summary>
    public TimeSpan WriteTimeMax { get; set; } = TimeSpan.FromSeconds(30);

    private string? Hang =>
        _acceptors.BusyFor > WriteTimeMax
            ? $"The node's disk hangs: one write has been pending for over {WriteTimeMax.TotalSeconds:0} s. "
                + "Check the disk; the node resumes when the write ends."
            : null;

    /// <summary>
    /// Completes when the nodes have told what they have seen of this node's store (see <see cref="Protocol.Node.Accepting.RollCall"/>),
    /// or the node stops. Before, it does not vote; if it is behind, it never will.
    /// </summary>
    public Task RollCall { get; private set; } = Task.CompletedTask;

    /// <summary>The proposer of all that has none of its own.</summary>
    public ProposerLoop Proposer { get; }

    /// <summary>What it asks other nodes besides votes.</summary>
    public Inquiries Inquiries { get; }

    /// <summary>Lets what is sent in a later epoch wait until the node is in it.</summary>
    public EpochWait Epochs { get; }

    /// <summary>The nodes and acceptors, in the epoch that the node is in.</summary>
    public ClusterLayout Layout => _rules.Layout;

    /// <summary>What it has counted of itself; null unless <see cref="PaxosNodeSettings.Measured"/>.</summary>
    public NodeMetrics? Metrics { get; }

    /// <summary>The total time spent on callers and on repairs, so that jobs also yield to a repair that another node runs.</summary>
    public TimeSpan BusyTime => _acceptors.BusyTime + new TimeSpan(Interlocked.Read(ref _repairTicks));

    /// <summary>Whether another node is skipped at present because it does not answer.</summary>
    public bool Suspects(string node) => _proposers.Suspects(node);

    /// <summary>What this node knows of the stores of all nodes, in the order of the layout.</summary>
    public IReadOnlyList<StoreMark> Marks => _rules.Marks.All;

    /// <inheritdoc cref="NodeProposers.Decided"/>
    public KnownDecisions Decided => _proposers.Decided;

    /// <summary>Makes one more proposer, for what must not wait behind anything else.</summary>
    public ProposerLoop AddProposer() => _proposers.Add();

    /// <summary>
    /// Moves to a later epoch of the cluster: first the acceptors, durably, then all that is under way, which begins anew. Callers notice
    /// nothing.
    /// </summary>
    /// <param name="succession">What changes with it.</param>
    /// <param name="replaced">The nodes whose stores have been replaced since the present one.</param>
    /// <exception cref="StoreException">It is unknown whether the store has moved: it must be asked again.</exception>
    public async Task MoveAsync(Succession succession, IReadOnlyCollection<string> replaced)
    {
        var next = succession.Present;
        // A store whose last write failed is closed, and is read below.
        await CompareAsync().ConfigureAwait(false);
        var awaited = AwaitedBy(succession);
        try
        {
            await DoAsync(acceptors => acceptors.Move(Name, next, awaited)).ConfigureAwait(false);
        }
        catch (StoreBehindException)
        {
            // Its acceptors answer nothing in any epoch, but it proposes.
        }
        _proposers.Move(next, replaced);
        Epochs.OnMoved();
        Metrics?.Move(next);
    }

    /// <summary>See <see cref="AcceptorEngine.Renew"/>. Before the node moves to the epoch in which its store is new.</summary>
    public Task RenewAsync()
    {
        _rules.Renew();
        return DoAsync(acceptors => acceptors.Renew());
    }

    /// <summary>Stops: answers what has arrived, then closes the store.</summary>
    public void Dispose()
    {
        _stopping.Cancel();
        _proposers.Dispose();
        _acceptors.Dispose();
        // Of a store that may be the wrong one nothing is remembered: the right one would be refused when it is put back.
        if (NotVotingReason is null)
            _rules.Marks.Note(Name, _acceptors.Mark);
        _memory.Note(Marks, Layout.Epoch);
        Metrics?.Dispose();
        _store.Dispose();
    }

    private Predicate<RegisterKey>? AwaitedBy(Succession? succession) => succession?.AwaitedBy(Name, InheritanceRecord.Of(_store.Read));

    private bool Keeps(RegisterKey key) => Layout is var layout && layout.Keeps(layout.IndexOf(Name), key);

    private void OnVoting(string? problem)
    {
        if (problem is null)
            _logger.VotesAgain(Name);
        else if (problem == RestoreRecord.UnderWay)
            _logger.Restores(Name);
        else
            _logger.Refuses(Name, problem);
    }

    /// <summary>A sender can have as many as it likes, and the log is for others too.</summary>
    private void OnViolated(IReadOnlyList<string> violations)
    {
        if (_violated.IsDue(nameof(violations)))
            _logger.Violated(Name, violations[0]);
    }
}
