using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Proposing;

/// <summary>A node as this one sees it: what queues for it, what is under way, how fast it answers, and whether it is suspected. Suspicion
/// means only that a node is skipped. It never counts as an answer.</summary>
internal sealed class Peer(string node, int index, ProposerOptions options)
{
    private static readonly TimeSpan CongestedFor = TimeSpan.FromSeconds(5);

    private readonly List<Batch> _underWay = [];
    private readonly BatchLimits _limits = new(options);
    private int _readsUnderWay;
    private TimeSpan _nextProbe,
        _readTime;
    private TimeSpan? _answeredAt,
        _congestedAt;
    private Batch? _express;
    private bool _isUrgent,
        _isPressing;

    public string Node => node;
    public int Index => index;
    public bool Suspected { get; private set; }

    /// <summary>Why the last batch has failed, for error messages; null after an answer.</summary>
    public string? Failure { get; set; }

    /// <summary>Whether a hint queues. Then a batch will leave after now, because hints never become stale.</summary>
    public bool HasHint => Outbox.HasHint || Reads.HasHint;

    /// <summary>Whether its latest request for a vote found no other vote or hint queued or under way. Then no next batch is in sight
    /// that would take a hint along.</summary>
    public bool WasIdle { get; private set; }

    public RoundTrips RoundTrips { get; private init; } = new(options);

    private Outbox Outbox => field ??= new(_limits);

    /// <summary>Reads may wait for the node's disk, and a batch is answered as a whole. So they travel apart from votes.</summary>
    private Outbox Reads => field ??= new(_limits);

    /// <summary>The same node in the next epoch. Its speed, its last answer and the decisions that it has not been told yet stay valid. All
    /// other messages that queue for it belong to the old epoch, and are dropped.</summary>
    /// <param name="newIndex">Its index in the next layout.</param>
    /// <param name="keeps">Whether it keeps a register in that layout. The decision of any other could arrive after its cleanup, and
    /// stay.</param>
    public Peer Move(int newIndex, Predicate<RegisterKey> keeps)
    {
        var moved = new Peer(node, newIndex, options)
        {
            Suspected = Suspected,
            RoundTrips = RoundTrips,
            _nextProbe = _nextProbe,
            _answeredAt = _answeredAt,
        };
        foreach (var (operation, acceptor, hint, postedAt) in Clear())
            if (operation is null && (hint.Message is not Learn || keeps(hint.Key)))
                // Its store may be another one now, which has no votes of the old epoch.
                moved.Enqueue(
                    new(
                        null,
                        acceptor,
                        hint.Message is Learn learn ? hint with { Message = learn with { IsHeld = false } } : hint,
                        postedAt
                    )
                );
        return moved;
    }

    /// <summary>Whether it has answered any message since a moment.</summary>
    public bool HasAnsweredSince(TimeSpan time) => _answeredAt >= time;

    /// <summary>Whether to send to it now. A suspected node gets a message only now and then.</summary>
    public bool MaySend(TimeSpan now)
    {
        if (!Suspected)
            return true;
        if (now < _nextProbe || _underWay.Count > 0)
            return false;
        _nextProbe = now + options.ProbeInterval;
        return true;
    }

    /// <summary>Queues a message for the next batch. A hint, which belongs to no operation, does not cause a batch.</summary>
    public void Enqueue(Envelope envelope)
    {
        if (IsRead(envelope))
        {
            // A hint may spare the read a round. But it must not queue behind other reads.
            if (_readsUnderWay + Reads.Count == 0 && Outbox.HasOnlyHints)
                Reads.Return(Outbox.Clear());
            Reads.Add(envelope);
            return;
        }
        if (envelope.Operation is not null)
            WasIdle = Outbox.Count == 0 && _underWay.Count == _readsUnderWay;
        Outbox.Add(envelope, IsCongested(envelope.PostedAt));
        _isUrgent |= envelope.Operation is not null;
        _isPressing |= envelope is { Operation: not null, Message.Message: not Accept { Ballot.IsPrepared: false } };
    }

    /// <summary>Sends the queued hints now, even if no other message goes with them.</summary>
    public void Hurry() => _isUrgent = Outbox.Count > 0;

    /// <summary>The next batch to send; null if none is due or if enough are under way. What queues meanwhile travels together.</summary>
    public Batch? TryTake(TimeSpan now) => TryTakeVotes(now) ?? TryTakeReads(now);

    private Batch? TryTakeReads(TimeSpan now) =>
        Reads.Count > 0 && _readsUnderWay < (Suspected ? 1 : options.BatchesUnderWayMax) && Reads.Take() is [_, ..] reads
            ? Send(reads, now, hasReads: true)
            : null;

    private Batch? TryTakeVotes(TimeSpan now)
    {
        // In a large batch, or behind one, the renewal of a lease would wait at the acceptor for the batches of all other senders.
        if (_express is null && IsCongested(now) && Outbox.Take(expressOnly: true) is [_, ..] express)
            return _express = Send(express, now);
        var underWay = _underWay.Count - _readsUnderWay - (_express is null ? 0 : 1);
        if (!_isUrgent || underWay >= (Suspected ? 1 : options.BatchesUnderWayMax))
            return null;
        if (underWay > 0 && !_isPressing && !_limits.AreWorthAnother(Outbox.Count, Outbox.Bytes))
            return null;
        var envelopes = Outbox.Take();
        _isUrgent = Outbox.Count > 0;
        _isPressing &= _isUrgent;
        return envelopes.Length == 0 ? null : Send(envelopes, now);
    }

    private Batch Send(Envelope[] envelopes, TimeSpan now, bool hasReads = false)
    {
        var batch = new Batch(this, envelopes, now) { HasReads = hasReads };
        // A message to a node that is late gives its operation no more time.
        var lateAt = IsLate(now) ? now : now + TimeoutFor(batch, now);
        foreach (var envelope in envelopes)
            envelope.Operation?.OnSent(envelope.Acceptor, lateAt);
        _underWay.Add(batch);
        _readsUnderWay += hasReads ? 1 : 0;
        return batch;
    }

    /// <summary>Ends a batch. False if it was given up before.</summary>
    public bool Finish(Batch batch, TimeSpan now)
    {
        if (batch == _express)
            _express = null;
        if (IsLargeAndSlow(batch, now))
            _congestedAt = now;
        if (!_underWay.Remove(batch))
            return false;
        _readsUnderWay -= batch.HasReads ? 1 : 0;
        return true;
    }

    /// <summary>It has answered another proposer of this node, so it is no longer skipped.</summary>
    public void Trust(TimeSpan now) => (Suspected, _answeredAt) = (false, now);

    /// <summary>It has answered a batch, or as many of its first messages as fit into one answer.</summary>
    public void OnAnswer(Batch batch, int replies, TimeSpan now)
    {
        (Suspected, Failure, _answeredAt) = (false, null, now);
        RoundTrips.Observe(now - batch.WaitedSince, now);
        if (batch.HasReads)
            _readTime = now - batch.SentAt;
        _limits.OnAnswer(batch, replies, now);
    }

    /// <summary>Puts messages for whose replies an answer had no room in front of the queue.</summary>
    public void Return(ReadOnlySpan<Envelope> unanswered)
    {
        if (unanswered is [.., var last] && IsRead(last))
            Reads.Return(unanswered);
        else
            _isUrgent |= Outbox.Return(unanswered);
    }

    /// <summary>How far away it is. A node that is late is at least as far as it has kept this one waiting.</summary>
    public TimeSpan Distance(TimeSpan now) =>
        IsLate(now) && Silence(now) is var silence && silence > RoundTrips.Distance ? silence : RoundTrips.Distance;

    /// <summary>Whether its queue will soon be sent: the batch under way is not late yet.</summary>
    public bool IsMoving(TimeSpan now) => _underWay.Count > 0 && !IsLate(now);

    /// <summary>Whether it has owed an answer for so long that waiting is unwise. Messages that still queue do not count.</summary>
    public bool IsSilent(TimeSpan now) =>
        _underWay.Count > 0 && Silence(now) > options.SuspectAfter + 4 * RoundTrips.AnswerTimeout + _underWay[0].Travel;

    /// <summary>Skips the node from now on, and returns what queued for it: that would be stale when the node is back.</summary>
    public Envelope[] Suspect(TimeSpan now)
    {
        Suspected = true;
        _nextProbe = now + options.ProbeInterval;
        _limits.Halve();
        var dropped = Clear();
        foreach (var envelope in dropped)
            if (!envelope.IsStale)
                envelope.Operation?.OnDropped(envelope.Acceptor);
        _isUrgent = _isPressing = false;
        return dropped;
    }

    private Envelope[] Clear() => [.. Reads.Clear(), .. Outbox.Clear()];

    private static bool IsRead(Envelope envelope) => envelope.Message.Message is Read or ReadLast;

    /// <summary>Most round trips may be those of votes, which wait for no read of the disk.</summary>
    private TimeSpan ReadTimeout => new(Math.Max(RoundTrips.AnswerTimeout.Ticks, Math.Min(2 * _readTime.Ticks, options.PatienceMax.Ticks)));

    private bool IsCongested(TimeSpan now) =>
        now - _congestedAt < CongestedFor || (_underWay is [var oldest, ..] && IsLargeAndSlow(oldest, now));

    private bool IsLargeAndSlow(Batch batch, TimeSpan now) =>
        batch.Bytes > WireSize.SmallBatchMax && now - batch.SentAt > options.PatienceMax;

    /// <summary>Whether it should have answered by now.</summary>
    private bool IsLate(TimeSpan now) => _underWay.Count > 0 && Silence(now) > TimeoutFor(_underWay[0], now);

    /// <summary>Another round makes the acceptors write each vote again, so a congested node gets more time.</summary>
    private TimeSpan TimeoutFor(Batch batch, TimeSpan now) =>
        (batch.HasReads ? ReadTimeout : RoundTrips.AnswerTimeout)
        + batch.Travel
        + (now - _congestedAt < CongestedFor ? 2 * options.PatienceMax : default);

    /// <summary>For how long it has owed an answer and given none. A batch may be lost while the node answers others.</summary>
    private TimeSpan Silence(TimeSpan now) => now - (_answeredAt > _underWay[0].SentAt ? _answeredAt.Value : _underWay[0].SentAt);
}
