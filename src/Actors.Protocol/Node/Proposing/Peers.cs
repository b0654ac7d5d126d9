using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Proposing;

/// <summary>The nodes as a proposer sees them in one epoch: what queues for each, and what to expect of those that keep a register. Nothing
/// here counts as an answer.</summary>
internal sealed class Peers(ClusterLayout layout, StoreMarks marks, ProposerOptions options, Timers timers)
{
    private const int ExponentMax = 6;
    private const int SlowQuorumFactor = 4;

    // A classic round takes twice the messages and writes, so it must save more than nodes in one place can differ.
    private static readonly TimeSpan ClassicRoundCost = TimeSpan.FromMilliseconds(5);

    private static readonly TimeSpan HintDelay = TimeSpan.FromMilliseconds(5);

    private readonly Hints _hints = new();
    private readonly List<Peer> _unsent = [];
    private readonly List<Suspicion> _suspicions = [];
    private Peer[] _all = [.. layout.Nodes.Select((name, index) => new Peer(name, index, options))];

    /// <summary>The nodes and the acceptors of each register.</summary>
    public ClusterLayout Layout { get; private set; } = layout;

    /// <summary>What is known of the stores of all nodes.</summary>
    public StoreMarks Marks { get; private set; } = marks;

    public IReadOnlyList<Peer> All => _all;

    /// <summary>A node by its name; null if there is none.</summary>
    public Peer? Find(string node) => Layout.IndexOf(node) is >= 0 and var index ? _all[index] : null;

    /// <summary>Goes on in the next epoch. What queues for an operation is dropped.</summary>
    public void Move(ClusterLayout next, StoreMarks nextMarks)
    {
        nextMarks.Follow(Marks);
        var known = _all.ToDictionary(peer => peer.Node);
        _all =
        [
            .. next.Nodes.Select(
                (name, index) =>
                    known.TryGetValue(name, out var peer) ? peer.Move(index, key => next.Keeps(index, key)) : new Peer(name, index, options)
            ),
        ];
        (Layout, Marks) = (next, nextMarks);
        _unsent.Clear();
    }

    /// <summary>Queues a message for a node, unless the node is skipped at present.</summary>
    public void Post(int node, Envelope envelope, bool suspectsToo, TimeSpan now)
    {
        var peer = _all[node];
        if (!suspectsToo && !peer.MaySend(now))
            return;
        peer.Enqueue(envelope);
        MarkUnsent(peer);
    }

    /// <summary>Sends a message that no caller waits for. It travels with the next one to each node, or alone after a short
    /// delay.</summary>
    public void Hint(ReadOnlySpan<int> nodes, RegisterMessage message, TimeSpan now)
    {
        foreach (var node in nodes)
            Post(node, new Envelope(null, 0, message, now), suspectsToo: false, now);
        if (_hints.Due is null)
            timers.Set(_hints, now + HintDelay);
    }

    /// <summary>Whether a batch was sent in this epoch. Votes of an earlier one were given under other quorums.</summary>
    public bool AreOfEpoch(Batch batch) => batch.Epoch == Layout.Epoch;

    /// <summary>A node has answered the first messages of a batch. The others are sent again.</summary>
    public void OnAnswer(Batch batch, int replies, TimeSpan now)
    {
        if (!batch.Peer.Finish(batch, now))
            return;
        if (batch.Peer.Suspected)
            _suspicions.Add(new Suspicion(batch.Node, false));
        batch.Peer.OnAnswer(batch, replies, now);
        if (replies < batch.Envelopes.Length)
            batch.Peer.Return(batch.Envelopes.AsSpan(replies));
    }

    /// <summary>A node has answered another proposer of this one.</summary>
    public void OnAlive(string node, TimeSpan now)
    {
        if (Find(node) is not { Suspected: true } peer)
            return;
        peer.Trust(now);
        _suspicions.Add(new Suspicion(node, false));
    }

    /// <summary>Skips a node from now on.</summary>
    /// <returns>What queued for it.</returns>
    public Envelope[] Suspect(Peer peer, TimeSpan now)
    {
        if (!peer.Suspected)
            _suspicions.Add(new Suspicion(peer.Node, true));
        return peer.Suspect(now);
    }

    /// <summary>Sends the queued hints now, even if no other message goes with them.</summary>
    public void Hurry()
    {
        foreach (var peer in _all)
        {
            peer.Hurry();
            MarkUnsent(peer);
        }
    }

    /// <summary>The same for one node, unless it is busy. Under load, hints that travel alone would double the batches.</summary>
    public void HurryIfIdle(int node)
    {
        if (_all[node] is not { WasIdle: true } peer)
            return;
        peer.Hurry();
        MarkUnsent(peer);
    }

    /// <summary>Something may be ready to be sent to a node.</summary>
    public void MarkUnsent(Peer peer)
    {
        if (!_unsent.Contains(peer))
            _unsent.Add(peer);
    }

    /// <summary>Adds what is to be sent now, and which nodes have become suspected or trusted. Each batch tells what is known of all
    /// stores.</summary>
    public void TakeEffects(Effects effects, TimeSpan now)
    {
        effects.Suspicions.AddRange(_suspicions);
        _suspicions.Clear();
        IReadOnlyList<StoreMark>? known = null;
        foreach (var peer in _unsent)
            while (peer.TryTake(now) is { } batch)
                effects.Batches.Add(batch.Telling(known ??= Marks.All, Layout.Epoch));
        _unsent.Clear();
    }

    /// <summary>How many acceptors of a register are not suspected.</summary>
    public int Reachable(Operation operation)
    {
        var count = 0;
        foreach (var acceptor in operation.Acceptors)
            if (!_all[acceptor].Suspected)
                count++;
        return count;
    }

    /// <summary>Of some acceptors of a register, the one that should answer first; null if all are suspected.</summary>
    public int? Quickest(Operation operation, Predicate<int> among, TimeSpan now)
    {
        var (quickest, least) = ((int?)null, TimeSpan.MaxValue);
        for (var i = 0; i < operation.Acceptors.Length; i++)
            if (_all[operation.Acceptors[i]] is { Suspected: false } peer && among(i))
                if (peer.RoundTrips.AnswerTimeout + peer.Distance(now) is var time && time < least)
                    (quickest, least) = (i, time);
        return quickest;
    }

    /// <summary>Whether the fast round is faster than a classic one. It takes one round trip to a larger quorum, and a classic round takes
    /// two to a smaller one. So a classic round is faster if only the larger quorum needs a node that is far away.</summary>
    public bool IsFastRoundBest(Operation operation, Func<Peer, TimeSpan, TimeSpan> distance, TimeSpan now)
    {
        Span<TimeSpan> distances = stackalloc TimeSpan[operation.Acceptors.Length];
        for (var i = 0; i < distances.Length; i++)
            distances[i] = _all[operation.Acceptors[i]] is { Suspected: false } peer ? distance(peer, now) : TimeSpan.MaxValue;
        distances.Sort();
        var (fast, classic) = (distances[Layout.Quorums.Fast - 1], distances[Layout.Quorums.Classic - 1]);
        return fast - classic <= classic + ClassicRoundCost;
    }

    /// <summary>Whether a quorum has not got its message yet but soon will. Another round would only lose the message's
    /// place in the queues.</summary>
    public bool Queues(Operation operation, TimeSpan now)
    {
        var phase = operation.Proposer.Phase;
        var needed = phase == ProposerPhase.FastAccepting ? Layout.Quorums.Fast : Layout.Quorums.Classic;
        if (phase == ProposerPhase.Lost || operation.Sent >= needed)
            return false;
        var moving = 0;
        for (var i = 0; i < operation.Acceptors.Length; i++)
            if (operation.IsQueued(i) && _all[operation.Acceptors[i]].IsMoving(now))
                moving++;
        return operation.Sent + moving >= needed;
    }

    /// <summary>Why there is no outcome: no quorum has answered any message, or only time is lacking.</summary>
    public OutcomeKind Shortfall(Operation operation, TimeSpan now) =>
        operation.Acceptors.Length - Silent(operation, now).Count() < Layout.Quorums.Classic ? OutcomeKind.NoQuorum : OutcomeKind.Unknown;

    /// <summary>The acceptors that do not answer, for the caller; null if all do.</summary>
    public string? Missing(Operation operation, TimeSpan now) =>
        Silent(operation, now).ToList() is [_, ..] silent
            ? $"{Layout.Quorums.Classic} of its {operation.Acceptors.Length} acceptors have to answer, and these do not: "
                + $"{string.Join(", ", silent.Select(peer => peer.Node))}."
                + string.Concat(from peer in silent where peer.Failure is not null select $" {peer.Node}: {peer.Failure}.")
            : null;

    /// <summary>How long to wait for a quorum: as long as the slowest node usually takes, longer and more randomly with
    /// every round.</summary>
    public TimeSpan AnswerTimeout(Operation operation, Random random)
    {
        var timeout = options.PatienceMin;
        foreach (var acceptor in operation.Acceptors)
        {
            var peer = _all[acceptor];
            if (!peer.Suspected && peer.RoundTrips.AnswerTimeout > timeout)
                timeout = peer.RoundTrips.AnswerTimeout;
        }
        var attempts = operation.Rounds + operation.Repeats;
        if (attempts == 0)
            return timeout;
        timeout *= (1 << Math.Min(attempts, ExponentMax)) * (0.5 + random.NextDouble());
        // A quorum that answers, but slowly, gets more time: giving up before its answers in every round would never end.
        var most = operation.Answered < Layout.Quorums.Classic ? options.PatienceMax : SlowQuorumFactor * options.PatienceMax;
        return timeout < most ? timeout : most * (0.5 + random.NextDouble() / 2);
    }

    private IEnumerable<Peer> Silent(Operation operation, TimeSpan now) =>
        operation
            .Acceptors.Select(acceptor => _all[acceptor])
            .Where((peer, i) => !operation.HasAnswered(i) && !peer.HasAnsweredSince(now - options.NoQuorumAfter));
}

/// <summary>When to tell acceptors of decisions that no other message has taken along.</summary>
internal sealed class Hints : Timed;
