using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Proposing;

/// <summary>
/// All that a node, or a client of the nodes, does to get registers decided. It runs a <see cref="Proposer"/> for each register that
/// callers ask for, and tells each caller how it ends. <see cref="Rounds"/> takes care of what is sent, and of nodes that do not answer.
/// </summary>
/// <remarks>
/// Calls drive the engine, one at a time. Each says what happened and when (as time since any fixed moment, never going back);
/// <see cref="TakeEffects"/> says what to do about it. The engine has no clock, task or thread, so the simulation runs this very class.
/// Safety does not depend on its timing, only on <see cref="Proposer"/> and on <see cref="ProposerIds"/>, which never gives an id twice.
/// </remarks>
internal sealed class ProposerEngine
{
    private readonly ProposerIds _ids;
    private readonly ProposerOptions _options;
    private readonly KnownDecisions _decided;
    private readonly Timers _timers = new();
    private readonly Dictionary<RegisterKey, Operation> _open = [];
    private readonly Watches _watches;
    private readonly Peers _peers;
    private readonly Rounds _rounds;
    private readonly KnownGeneration _generation;
    private readonly LastSlotReads _lastSlots;
    private Effects _effects = new();
    private TimeSpan _now;

    /// <param name="layout">The nodes and the acceptors of each register.</param>
    /// <param name="ids">The ids of this node or client in this start. All its engines share them.</param>
    /// <param name="options">Valid options.</param>
    /// <param name="random">For random pauses.</param>
    /// <param name="decided">The decisions that the process remembers; null if it has no other proposer.</param>
    /// <param name="marks">What the process knows of the stores of all nodes; null if it has no other proposer.</param>
    public ProposerEngine(
        ClusterLayout layout,
        ProposerIds ids,
        ProposerOptions options,
        Random random,
        KnownDecisions? decided = null,
        StoreMarks? marks = null
    )
    {
        if (options.Problem() is { } problem)
            throw new ArgumentException(problem, nameof(options));
        (_ids, _options, _decided) = (ids, options, decided ?? new KnownDecisions());
        _peers = new Peers(layout, marks ?? new StoreMarks(layout), options, _timers);
        _rounds = new Rounds(_peers, _timers, options, random);
        _generation = new KnownGeneration(_peers);
        _lastSlots = new LastSlotReads(ids.Node, _peers, _rounds, _timers, _generation, TellLast);
        _watches = new Watches(_timers, random, options.WaitProbeMax);
    }

    /// <summary>When to call <see cref="OnTimer"/> next; null if no call is due.</summary>
    public TimeSpan? NextTimer => _timers.Next;

    /// <summary>Whether a node is skipped at present.</summary>
    public bool Suspects(string node) => _peers.Find(node) is { Suspected: true };

    /// <summary>Moves to the next configuration. Votes collected in the old one no longer count: every open operation begins again with a
    /// new proposer, for the same proposal, callers and deadlines. Replies to old batches are ignored.</summary>
    /// <param name="next">A decided configuration of a later epoch.</param>
    /// <param name="marks">What is known of the stores in that epoch. It takes what this engine knows.</param>
    public void Move(ClusterLayout next, StoreMarks marks, TimeSpan now)
    {
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(next.Epoch, _peers.Layout.Epoch, nameof(next));
        _now = now;
        _lastSlots.EndAll();
        var operations = _timers.Waiting.OfType<Operation>().ToList();
        foreach (var operation in operations)
            Close(operation);
        _peers.Move(next, marks);
        foreach (var operation in operations)
            Reopen(operation);
    }

    /// <summary>What to do since the last call; null if nothing. Messages to one node that several calls want sent travel
    /// together.</summary>
    public Effects? TakeEffects()
    {
        TellEnded();
        _peers.TakeEffects(_effects, _now);
        if (_effects is { Batches.Count: 0, Completions.Count: 0, Failures.Count: 0, Suspicions.Count: 0 })
            return null;
        var effects = _effects;
        _effects = new Effects();
        return effects;
    }

    /// <summary>Gets the register decided, with this proposal or another one.</summary>
    /// <remarks>A writer of a log also passes the <see cref="SystemKey"/> of the register, which may make it the owner.</remarks>
    public void Propose(Caller caller, RegisterKey key, Proposal proposal, TimeSpan timeout, TimeSpan now, SystemKey? slot = null)
    {
        _now = now;
        var given = slot?.Key == key ? slot : null;
        Join(key, proposal, new Waiter(caller, now, now + timeout), given, owns: given?.TakeOwnership(_ids) == true);
    }

    /// <summary>Tells the register's value, or that it was undecided at some moment after this call.</summary>
    public void Read(Caller caller, RegisterKey key, TimeSpan timeout, TimeSpan now)
    {
        _now = now;
        Join(key, null, new Waiter(caller, now, now + timeout));
    }

    /// <summary>Tells the last decided slot of a log without gaps and its winner, or that the log is empty, if one round trip proves it.
    /// Otherwise the outcome is unknown, with a guess: see <see cref="Outcome.Slot"/>.</summary>
    public void ReadLast(Caller caller, SlotKey log, TimeSpan timeout, TimeSpan now)
    {
        _now = now;
        _lastSlots.Begin(caller, log, now + (timeout < _options.NoQuorumAfter ? timeout : _options.NoQuorumAfter), now);
    }

    /// <summary>Tells the register's value as soon as it is decided. The call has no deadline: see <see cref="StopWaiting"/>.</summary>
    public void Wait(Caller caller, RegisterKey key, TimeSpan now)
    {
        _now = now;
        if (TellKnown(caller, key) || _watches.Join(key, caller) is not { } watch)
            return;
        if (IsNextSlot(key))
            _watches.LookLater(watch, now);
        else
            TakeLook(watch);
    }

    /// <summary>Forgets a caller of <see cref="Wait"/>. It gets no outcome.</summary>
    public void StopWaiting(Caller caller, RegisterKey key) => _watches.Leave(key, caller);

    /// <summary>What is known of the stores of all nodes in the present epoch.</summary>
    public StoreMarks Marks => _peers.Marks;

    /// <summary>Takes the replies to a batch, in the order of its messages, with the mark of the store behind them. Answers are bounded:
    /// messages without a reply are sent again.</summary>
    public void OnReplies(Batch batch, IReadOnlyList<AcceptorReply> replies, StoreMark mark, TimeSpan now)
    {
        _now = now;
        if (!_peers.AreOfEpoch(batch))
            return;
        Marks.Note(batch.Node, mark);
        InvariantException.ThrowUnless(
            replies.Count > 0 && replies.Count <= batch.Envelopes.Length,
            $"{batch.Node} sent {replies.Count} replies to {batch.Envelopes.Length} messages."
        );
        _peers.OnAnswer(batch, replies.Count, now);
        for (var i = 0; i < replies.Count; i++)
            if (
                replies[i] is OtherGeneration other
                && _generation.OnReply(batch.Messages[i], other) is { } list
                && !_open.ContainsKey(list)
            )
                Join(list, null, new Waiter(ListRead.Instance, now, now + _options.NoQuorumAfter));
        for (var i = 0; i < replies.Count; i++)
            if (batch.Envelopes[i] is { Operation: Operation { Done: false } operation, Acceptor: var acceptor })
                _rounds.OnReply(operation, acceptor, batch.Messages[i].Message, replies[i], now);
            else if (batch.Envelopes[i].Operation is LastSlotRead { Done: false } read)
                _lastSlots.OnReply(read, batch.NodeIndex, replies[i], now);
            else if (batch.Envelopes[i] is { Operation: Operation ended, Acceptor: var late })
                Rounds.OnLateReply(ended, late, replies[i]);
        _peers.MarkUnsent(batch.Peer);
    }

    /// <summary>A node has answered another proposer of this node. Without this, an engine that sends nothing itself would
    /// go on skipping it.</summary>
    public void OnAlive(string node, TimeSpan now)
    {
        _now = now;
        _peers.OnAlive(node, now);
    }

    /// <summary>No replies will come: the node is down, refuses, or took too long. It may have processed the batch all the same.</summary>
    public void OnFailure(Batch batch, TimeSpan now, string? reason = null)
    {
        _now = now;
        if (!_peers.AreOfEpoch(batch) || !batch.Peer.Finish(batch, now))
            return;
        batch.Peer.Failure = reason;
        _rounds.OnFailure(batch, now);
        foreach (var envelope in batch.Envelopes)
            if (envelope.Operation is LastSlotRead { Done: false } read)
                _lastSlots.OnReply(read, batch.NodeIndex, null, now);
    }

    /// <summary>This node has learned a decision from any source.</summary>
    public void OnChosen(RegisterKey key, Proposal proposal, TimeSpan now)
    {
        _now = now;
        Spread(key, proposal);
    }

    /// <summary>Makes the nodes of a log forget its slots below one: see <see cref="Register.Trim"/>. The messages travel with others.
    /// A node that misses its message forgets the slots when the log is trimmed again.</summary>
    public void Trim(SlotKey below, TimeSpan now)
    {
        _now = now;
        _peers.Hint(_peers.Layout.NodesOfLog(below.Key), RegisterMessage.Trim(below), now);
    }

    /// <summary>Like <see cref="Trim"/>, but notifies only the acceptors of the last <paramref name="slots"/> slots below the floor.
    /// Otherwise each node of a large cluster would write for each slot.</summary>
    public void TrimRecent(SlotKey below, int slots, TimeSpan now)
    {
        _now = now;
        int[] AcceptorsOf(int back) => _peers.Layout.AcceptorsOf(new SlotKey(below.Log, Math.Max(0, below.Slot - back)).Key);
        var nodes = _peers.Layout.AcceptorsOfAll ?? [.. Enumerable.Range(1, slots).SelectMany(AcceptorsOf).Distinct()];
        _peers.Hint(nodes, RegisterMessage.Trim(below), now);
    }

    /// <inheritdoc cref="ProposerOptions.NoQuorumAfter"/>
    public TimeSpan NoQuorumAfter => _options.NoQuorumAfter;

    /// <summary>Time has passed.</summary>
    /// <param name="wasStalled">Whether this process was too busy to read answers within <see cref="NoQuorumAfter"/>. Then silence ends no
    /// call before its deadline.</param>
    public void OnTimer(TimeSpan now, bool wasStalled = false)
    {
        _now = now;
        while (_timers.TryTake(now) is { } timed)
        {
            if (timed is Watch watch)
                TakeLook(watch);
            else if (timed is Operation operation)
                Attend(operation, wasStalled);
            else if (timed is LastSlotRead read)
                _lastSlots.Attend(read, now);
            else
                _peers.Hurry();
        }
    }

    private void Join(RegisterKey key, Proposal? own, Waiter waiter, SystemKey? slot = null, bool owns = false)
    {
        var bound = slot?.Slot.Generation;
        if (TellKnown(waiter.Caller, key))
            return;
        // A read whose messages were sent is not joined: it may report "undecided" for a moment before this caller came.
        if (_open.TryGetValue(key, out var operation) && operation.Admits(own, bound))
        {
            operation.Waiters.Add(waiter);
            if (waiter.NextCheck(_options.NoQuorumAfter, _now) is var check && check < operation.Due)
                _timers.Set(operation, check);
            return;
        }
        var trims = slot?.TakeTrim(_peers.Layout.TrimsRide) == true;
        var (displaces, isAwaited) = (slot?.Displaces == true, slot?.IsAwaited == true);
        Open(key, own, new List<Waiter>(1) { waiter }, bound, owns ? slot : null, trims: trims, displaces: displaces, isAwaited: isAwaited);
    }

    private void Reopen(Operation ended) =>
        Open(
            ended.Key,
            ended.Own,
            ended.Waiters,
            ended.Bound,
            wentOn: ended.MayHaveVotes,
            trims: ended.Trims,
            displaces: ended.Proposer.Displaces
        );

    private void Open(
        RegisterKey key,
        Proposal? own,
        List<Waiter> waiters,
        long? bound,
        SystemKey? owned = null,
        bool wentOn = false,
        bool trims = false,
        bool displaces = false,
        bool isAwaited = false
    )
    {
        var proposer = new Proposer(_peers.Layout.Quorums, _ids.Next(), own) { Displaces = displaces };
        var operation = new Operation(key, own, proposer, _peers.Layout.AcceptorsOf(key), waiters)
        {
            Generation = bound ?? _generation.Of(key),
            Bound = bound,
            WentOn = wentOn,
            Trims = trims,
            IsAwaited = isAwaited,
        };
        _open[key] = operation;
        _rounds.Begin(operation, owned, _now);
    }

    private void Attend(Operation operation, bool wasStalled)
    {
        for (var i = operation.Waiters.Count - 1; i >= 0; i--)
        {
            var waiter = operation.Waiters[i];
            // A deadline that ends earlier says nothing about the quorum: the first answers may take longer.
            var missing = _now - waiter.Since < _options.NoQuorumAfter ? OutcomeKind.Unknown : _peers.Shortfall(operation, _now);
            if (waiter.Deadline > _now && (wasStalled || missing != OutcomeKind.NoQuorum))
                continue;
            Tell(waiter.Caller, operation.Outcome(missing, null) with { Missing = _peers.Missing(operation, _now) });
            operation.Waiters.RemoveAt(i);
        }
        if (operation.Waiters.Count == 0)
            Close(operation);
        else
            _rounds.Attend(operation, _now);
    }

    /// <summary>Tells the callers of operations how these have ended.</summary>
    private void TellEnded()
    {
        while (_rounds.TakeEnded() is { } operation)
        {
            Close(operation);
            if (operation.Failure is { } failure)
                foreach (var waiter in operation.Waiters)
                    Fail(waiter.Caller, failure);
            else if (operation is { IsRefused: true, Bound: null })
                Reopen(operation);
            else
                Tell(operation);
            if (operation.Decided is { } proposal)
                Spread(operation.Key, proposal);
        }
    }

    private void Close(Operation operation)
    {
        operation.Close();
        if (_open.TryGetValue(operation.Key, out var current) && current == operation)
            _open.Remove(operation.Key);
    }

    private void Spread(RegisterKey key, Proposal proposal)
    {
        _decided.Add(key, proposal);
        // The decision may be of another life of the log than the operation means, unless it is the operation's own proposal.
        if (_open.TryGetValue(key, out var operation) && !operation.Done && (!PurgeList.Covers(key) || operation.Own == proposal))
        {
            operation.Decided = proposal;
            Close(operation);
            Tell(operation);
        }
        foreach (var caller in _watches.End(key))
            Tell(caller, new Outcome(OutcomeKind.Decided, proposal, 0, 0));
    }

    private void TellLast(Caller caller, SlotKey log, Outcome outcome)
    {
        Tell(caller, outcome);
        if (outcome.Proposal is { } winner)
            Spread(new SlotKey(log.Log, outcome.Slot).Key, winner);
    }

    private bool TellKnown(Caller caller, RegisterKey key)
    {
        if (_decided.Find(key) is not { } proposal)
            return false;
        Tell(caller, new Outcome(OutcomeKind.Decided, proposal, 0, 0));
        return true;
    }

    /// <summary>Whether the register is the slot after one that this node knows to be decided. Then it is hardly ever decided already, and
    /// looking at it would cost more than its decision: every node that follows a log waits for every slot.</summary>
    private bool IsNextSlot(RegisterKey key) =>
        SlotKey.TryParse(key, out var slot) && slot.Slot > 0 && _decided.Knows(new SlotKey(slot.Log, slot.Slot - 1).Key);

    private void TakeLook(Watch watch) => Join(watch.Key, null, new Waiter(new WatchRead(watch), _now, _now + _options.NoQuorumAfter));

    private void Tell(Operation operation)
    {
        if (operation.Decided is { } winner)
            _generation.OnDecided(operation.Key, winner, _now);
        var kind =
            operation.IsRefused ? OutcomeKind.Unknown
            : operation.Decided is null ? OutcomeKind.Undecided
            : OutcomeKind.Decided;
        var outcome = operation.Outcome(kind, operation.Decided);
        foreach (var waiter in operation.Waiters)
            Tell(waiter.Caller, outcome);
    }

    private void Fail(Caller caller, InvariantException failure)
    {
        if (caller is WatchRead { Watch: var watch })
            _watches.LookLater(watch, _now);
        else if (caller is not ListRead)
            _effects.Failures.Add((caller, failure));
    }

    private void Tell(Caller caller, Outcome outcome)
    {
        if (caller is ListRead)
            return;
        if (caller is not WatchRead { Watch: var watch })
            _effects.Completions.Add((caller, outcome));
        else if (outcome.Kind == OutcomeKind.Decided)
            Spread(watch.Key, outcome.Proposal!);
        else
            _watches.LookLater(watch, _now);
    }
}
