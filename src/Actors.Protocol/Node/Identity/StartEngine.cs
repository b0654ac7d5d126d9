using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Identity;

/// <summary>
/// The rules of a node's start. The node votes only after it has verified that its stores are those it voted with, and that no other
/// process has started on them since. If verification fails, the node runs without voting, because it may have forgotten promises.
/// </summary>
/// <remarks>
/// <para>The host makes one call at a time, and each call returns the next step. The engine opens and closes the gate.</para>
/// <para>
/// A process draws a random id and tries start number k, one more than the last number in its store. (1) The register
/// <see cref="NodeKeys.Start"/> decides one id, so one process holds the number. (2) That process records the number durably. (3)
/// <see cref="NodeKeys.Open"/> decides the same id. (4) The process votes. If another process holds the number and the store has no record
/// of it, this process proposes void for (3). If void wins, the holder has never voted and never will, and k + 1 is next. Otherwise the
/// holder had recorded the number, so this store is a stale copy. docs/contributing/model/start.pml checks every interleaving.
/// </para>
/// <para>
/// <see cref="NodeKeys.Stores"/> binds the node's stores at its first start. A store that is added later, for example by a new version of
/// the application, is bound in <see cref="NodeKeys.AddedStore"/> before its first vote. Peers can verify only that it is the store of that
/// first start. The node also records the added store locally, and refuses to vote if it is missing later. If the node has been an heir
/// without it, the store lacks registers, and is refused: see <see cref="StoreHistory"/>.
/// </para>
/// <para>
/// The node's own votes count on these registers, unless it is a newcomer: otherwise there would be no quorum with one of three nodes down.
/// Its store may be a copy that has forgotten its vote, but each quorum contains another node, which has not. So the node first asks all
/// peers, and believes any single peer that knows of (3), with 3 or 5 acceptors, whether or not a quorum of peers is up. A stale copy goes
/// undetected only if all peers that know of (3) are down.
/// </para>
/// <para>
/// A cluster of one has no other node in its quorum. It takes the same steps on its own votes, so it still notices two stores that do not
/// belong together, but no empty or older data directory. If it must not vote, it stops: no other node could decide for it.
/// </para>
/// </remarks>
internal sealed partial class StartEngine
{
    private readonly string _name,
        _node;
    private readonly ClusterIdentity _identity;
    private readonly IReadOnlyList<string> _nodes;
    private readonly ClusterConfiguration _configuration;
    private readonly StoreIds _stores,
        _noted;
    private readonly VotingGate _gate;
    private readonly Dictionary<string, StartRecord> _others = [];
    private StopRecord _stopped;
    private bool _isAdmitted,
        _knowsOpen,
        _asksAgain = true;
    private Proposal? _binding;
    private Func<Proposal, StartStep>? _onDecided;
    private Func<StartStep>? _onRemembered,
        _onMoved;

    /// <summary>The operator's command that replaces the node, for the end of messages.</summary>
    public string ReplaceCommand { get; init; }

    /// <param name="node">The name of this node.</param>
    /// <param name="boot">A random id that is unique to this process.</param>
    /// <param name="identity">The cluster identity from the node's settings.</param>
    /// <param name="stores">The stores that the node has opened.</param>
    /// <param name="records">The records of the node's own store; read once, by this constructor.</param>
    /// <param name="gate">The engine closes it now, and opens it when the node may vote.</param>
    /// <param name="configuration">The current configuration; null for the initial one.</param>
    public StartEngine(
        string node,
        Guid boot,
        ClusterIdentity identity,
        StoreIds stores,
        NodeRecords records,
        VotingGate gate,
        ClusterConfiguration? configuration = null
    )
    {
        (_name, _identity, _stores, _gate, _configuration) = (node, identity, stores, gate, configuration ?? ClusterConfiguration.First);
        ReplaceCommand = $"actors replace {node}";
        _node = _configuration.BoundNameOf(node);
        _nodes = _configuration.LayoutOf(StoreIds.Clustering, identity.ToLayout()).Nodes;
        var last = records.LastStart;
        (Start, IsFresh, _stopped) = (new StartRecord(last + 1, boot), records.IsFresh, records.StopOf(_node, last) ?? StopRecord.Empty);
        (_noted, _history) = (records.OwnStores, new StoreHistory(_configuration, identity.Nodes));
        gate.Close("The node is starting and waits for a majority of the nodes.");
    }

    /// <summary>The current start attempt.</summary>
    public StartRecord Start { get; private set; }

    /// <summary>
    /// The marks in the stop records that this node and its peers know. The acceptors must receive them before the gate opens. The node's
    /// own record is not enough, because its store may be the stale copy.
    /// </summary>
    public StopRecord Stopped => _stopped.In(_configuration, _identity.Nodes, _nodes);

    /// <summary>Whether the node's store has never been verified in the cluster that it is configured for.</summary>
    public bool IsFresh { get; }

    /// <summary>Whether the store is new and the cluster is not. Then only the peers vote on this node's identity.</summary>
    public bool IsNewcomer { get; private set; }

    /// <summary>Whether the store of the clustering may inherit while the start goes on: the registers of this start may be among those
    /// that it awaits. A new store must stay unused, because it may stand for a lost one.</summary>
    public bool MayInherit => _isAdmitted && !IsFresh;

    /// <summary>How many nodes must be up, including this node.</summary>
    public int Majority => _nodes.Count / 2 + 1;

    private bool IsAlone => _nodes.Count == 1;

    /// <summary>Takes the answers of the peers that replied in time to <see cref="StartStep.Ask"/>.</summary>
    public StartStep OnAnswers(IReadOnlyList<NodeIntroduction> answers)
    {
        // Two node lists could each find a quorum. Similar lists cannot, because a node first needs a majority with its own list.
        if (
            IsFresh
            && answers
                .Select(answer => _identity.Conflict(answer.Cluster, $"node '{answer.Node}'"))
                .FirstOrDefault(conflict => conflict is not null)
                is { } other
        )
            return new StartStep.Stops(other);
        // A node is counted once, however often its answer arrives.
        var ours = answers
            .Where(answer => answer.Cluster.Fingerprint == _identity.Fingerprint && _nodes.Contains(answer.Node.Split('@')[0]))
            .DistinctBy(answer => answer.Node)
            .ToList();
        var missing = _nodes.Except([_name]).Count() - ours.Count;
        if (_nodes.Count - missing < Majority)
            return new StartStep.Ask();
        Hear(ours);
        // The start does not wait for peers that are down. But the only peer that knows of a later start may be slow, so retry once.
        if (missing > 0 && _asksAgain)
        {
            _asksAgain = false;
            return new StartStep.Ask();
        }
        if (_isAdmitted)
            return _knowsOpen ? RefuseStart() : DecideStart();
        // A store of an earlier cluster of the same name also claims to be bound, so compare with the binding that the peers know.
        var difference = ours.Select(answer => answer.Binding is null ? null : _stores.DifferenceTo(answer.Binding))
            .FirstOrDefault(found => found is not null);
        if (difference is not null)
            return RefuseStores(difference);
        _isAdmitted = true;
        return Admit(exists: ours.Any(answer => answer.IsBound));
    }

    /// <summary>
    /// Whether an heir may read the node's store of the clustering before this start is registered. The registration may need that very
    /// heir. So the peers take its place: a quorum of each register, in this epoch and the one before, must know of no later start.
    /// </summary>
    /// <param name="succession">What changes with the present epoch.</param>
    /// <param name="answers">What the peers of both epochs answer about <see cref="Start"/>.</param>
    public bool MayBeSource(Succession succession, IEnumerable<NodeIntroduction> answers)
    {
        var ours = answers.Where(answer => answer.Cluster.Fingerprint == _identity.Fingerprint).ToList();
        string[] heard = [_name, .. ours.Where(answer => answer.IsBound).Select(answer => answer.Node.Split('@')[0])];
        return MayInherit
            && !ours.Any(answer => answer.KnowsOpen)
            && succession.AreEnough(heard.Intersect(succession.Sources))
            && succession.Present.Covers(heard);
    }

    /// <summary>Continues after the write of <see cref="StartStep.Remember"/> or <see cref="StartStep.Note"/>.</summary>
    public StartStep OnRemembered() => Take(ref _onRemembered)();

    /// <summary>
    /// Refuses to vote because the store is stale and accepts no more writes. The engine proposes nothing further: an opened start would
    /// lock out the up-to-date store.
    /// </summary>
    /// <param name="reason">The cause and the remedy.</param>
    public StartStep OnStoreBehind(string reason) => IsAlone ? StopAlone("a store lacks writes that it had before") : Refuse(reason);

    /// <summary>Continues with the winner of <see cref="StartStep.Decide"/>.</summary>
    public StartStep OnDecided(Proposal winner) => Take(ref _onDecided)(winner);

    private void Hear(IReadOnlyList<NodeIntroduction> answers)
    {
        _knowsOpen |= answers.Any(answer => answer.KnowsOpen);
        foreach (var answer in answers)
        {
            if (answer.Opened is { } opened)
                _others[answer.Node] = opened;
            if (answer.Stop is { } stop)
                _stopped = _stopped.With(stop);
        }
    }

    private StartStep Admit(bool exists)
    {
        // Refuse a stale copy before it votes on anything.
        if (_knowsOpen)
            return RefuseStart();
        if (IsFresh && exists)
        {
            // A node that lost its store may have cast, and forgotten, a vote for the old binding. So its peers decide alone, and one of
            // them remembers. The node still votes on the identity of other nodes: with fewer acceptors than nodes, two newcomers would
            // otherwise wait for each other. A replaced node votes on nothing. If its new stores are also lost before they are bound, the
            // next stores must not appear to have forgotten votes.
            IsNewcomer = true;
            _gate.Close(
                "The node has a new store in an existing cluster, and waits for the other nodes to accept that store.",
                _node != _name ? null : key => NodeKeys.AreOfIdentity(key) && !NodeKeys.AreOf(_node, key)
            );
            return DecideLayout();
        }
        _gate.Close("The node is starting, and its stores are not confirmed yet.", NodeKeys.AreOfIdentity);
        return IsFresh ? Remember(NodeKeys.Founder(_node), Of(NodeKeys.Founder(_node), _stores.Encode()), DecideLayout) : DecideLayout();
    }

    private StartStep DecideLayout() => Decide(NodeKeys.Layout(_identity.ClusterId), _identity.Encode(), OnLayout);

    private StartStep OnLayout(Proposal winner) =>
        _identity.Conflict(winner.Value, "the one that its registers name") is { } conflict
            ? new StartStep.Stops(conflict)
            : Decide(NodeKeys.Stores(_node), _stores.Encode(), OnStores);

    private StartStep OnStores(Proposal binding)
    {
        var bound = StoreIds.Decode(binding.Value);
        // The local record only tells that an added store must be present. The store's register decides which id it must have.
        var difference = _stores.DifferenceTo(bound)
            ?? _noted.Beyond(_stores).Select(missing => _stores.DifferenceTo(missing.Store)).FirstOrDefault();
        if (difference is not null)
            return RefuseStores(difference);
        _binding = binding;
        return VerifyAdded();
    }

    private StartStep DecideStart() => Decide(NodeKeys.Start(_node, Start.Number), Start.Proposal, OnStart);

    private StartStep OnStart(Proposal winner)
    {
        var open = NodeKeys.Open(_node, Start.Number);
        // Record the number before opening it: then a later process without the record knows that its store is a stale copy.
        if (winner == Start.Proposal)
            return Note(NodeKeys.OwnStart(_node), Of(NodeKeys.OwnStart(_node), Start.Encode()), () =>
                Decide(open, Start.Proposal, OnOpened)
            );
        // A build before 0.3 recorded its start before registering it, and this store lacks that record.
        return StartRecord.VotesUnopened(winner) ? RefuseStart() : Decide(open, StartRecord.VoidOf(open), OnLeft);
    }

    /// <summary>Another process holds the start number. Its open register tells whether that process may have voted.</summary>
    private StartStep OnLeft(Proposal opened)
    {
        if (opened != StartRecord.VoidOf(NodeKeys.Open(_node, Start.Number)))
            return RefuseStart();
        Start = Start with { Number = Start.Number + 1 };
        (_knowsOpen, _asksAgain) = (false, true);
        return new StartStep.Ask();
    }

    // Only a process on a copy of this store voids the number of a running process.
    private StartStep OnOpened(Proposal opened) => opened == Start.Proposal ? RememberOthers(new(_others)) : RefuseStart();

    /// <summary>Stores the peers' current starts, which this node may have missed while it was down. It may later be the only running node
    /// that knows them.</summary>
    private StartStep RememberOthers(Queue<KeyValuePair<string, StartRecord>> others) =>
        others.TryDequeue(out var other)
            ? Remember(NodeKeys.Open(other.Key, other.Value.Number), other.Value.Proposal, () => RememberOthers(others))
            // Before the first vote on other registers, so that the next starting node learns that the cluster exists.
            : Remember(NodeKeys.Stores(_node), _binding!, LeaveSetup);

    /// <summary>
    /// Epoch 0 only sets up a cluster. Builds without epochs count votes of epoch 0, so in it a node votes on identity registers only.
    /// </summary>
    private StartStep LeaveSetup()
    {
        if (_configuration.Epoch > 0)
            return AdmitAdded();
        var key = NodeKeys.Configuration(ClusterConfiguration.Serving.Epoch);
        _gate.Close("The node waits for a majority of the nodes to begin epoch 1.", other => other == key || NodeKeys.AreOfIdentity(other));
        return LeaveSetup(AdmitAdded);
    }

    private StartStep LeaveSetup(Func<StartStep> then)
    {
        _onMoved = then;
        var next = ClusterConfiguration.Serving;
        return Decide(NodeKeys.Configuration(next.Epoch), next.Proposal, decided => new StartStep.Move(
            ClusterConfiguration.Decode(decided.Value)
        ));
    }

    /// <summary>Continues after the refusal was reported. A node that does not vote still proposes, so it too must leave epoch 0, where
    /// builds without epochs would vote for its proposals.</summary>
    public StartStep OnRefused() => _configuration.Epoch > 0 ? new StartStep.Proposes() : LeaveSetup(static () => new StartStep.Proposes());

    /// <summary>Continues once the node's stores are in the configuration of <see cref="StartStep.Move"/>, or in a later one.</summary>
    public StartStep OnMoved() => Take(ref _onMoved)();

    private StartStep Open()
    {
        _gate.Open();
        return new StartStep.Votes();
    }

    private StartStep RefuseStores(string difference) =>
        IsAlone
            ? StopAlone(difference)
            : Refuse(
                $"{difference}. The node may have lost votes that it has cast. Start the node with its registered store; until then the "
                    + "other nodes continue without this node."
            );

    private StartStep RefuseStart() =>
        IsAlone
            ? StopAlone($"start {Start.Number} has happened before")
            : Refuse(
                $"start {Start.Number} of this node has happened before: its store was put back from before its last start, or a copy of "
                    + "it runs elsewhere. The node may have lost votes that it has cast. Put back the store that was last in use; "
                    + "until then the other nodes continue without this node."
            );

    private StartStep StopAlone(string cause)
    {
        var reason =
            $"Node '{_name}' is a cluster of one, and does not start: {cause}. Put back its whole data directory as it was when the node "
            + "last ran. Or delete the directory, with all that was decided, and restore a backup if you have one.";
        _gate.Close(reason);
        return new StartStep.Stops(reason);
    }

    private StartStep Refuse(string reason)
    {
        reason +=
            " 'actors status' has the next step. If the store is lost permanently, and a majority of the nodes has its stores, start the "
            + $"node with an empty data directory, and let it inherit what the other nodes hold: {ReplaceCommand}";
        _gate.Close(reason);
        return new StartStep.Refuses(reason);
    }

    private StartStep Decide(RegisterKey key, RegisterValue value, Func<Proposal, StartStep> then) => Decide(key, Of(key, value), then);

    private StartStep Decide(RegisterKey key, Proposal proposal, Func<Proposal, StartStep> then)
    {
        _onDecided = then;
        return new StartStep.Decide(key, proposal);
    }

    private StartStep Note(RegisterKey key, Proposal value, Func<StartStep> then)
    {
        _onRemembered = then;
        return new StartStep.Note(key, value);
    }

    private StartStep Remember(RegisterKey key, Proposal value, Func<StartStep> then)
    {
        _onRemembered = then;
        return new StartStep.Remember(key, value);
    }

    private static Proposal Of(RegisterKey key, RegisterValue value) => IdentityProposal.Of(key, value);

    private T Take<T>(ref T? awaited)
        where T : class
    {
        var taken = awaited ?? throw new InvariantException($"The start of '{_node}' has not asked for this.");
        awaited = null;
        return taken;
    }
}
