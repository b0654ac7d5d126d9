using Actors.Protocol.Node.Identity;
using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Accepting;

/// <summary>
/// The acceptors of all registers of one node, in front of its store. It takes whatever messages are waiting, makes one write of all
/// that they change, and only then lets any reply go: first store, then adopt, then answer.
/// </summary>
/// <remarks>
/// One caller at a time. What it remembers beside the store is what the store holds, and which of it is known to be chosen: nothing is
/// adopted before it is stored, and everything is forgotten when storing fails.
/// </remarks>
internal sealed class AcceptorEngine
{
    private readonly Func<AcceptorState, AcceptorMessage, AcceptorStep> _rules = Acceptor.Handle;
    private readonly StoreMark _start;
    private readonly AcceptorMemory _memory;
    private readonly Dictionary<RegisterKey, AcceptorState> _touched = [],
        _changes = [];
    private readonly List<SlotKey> _trims = [];
    private StoreMark _seen;
    private bool _isRenewed;
    private Exception? _broken;

    /// <param name="store">The node's store, its incarnation raised.</param>
    /// <param name="start">This start's incarnation, and the store's sequence before it was raised.</param>
    /// <param name="epoch">The one that the store belongs to: see <see cref="StoreOwner"/>.</param>
    /// <param name="awaited">The registers that the store has yet to inherit in that epoch; null if there are none.</param>
    /// <exception cref="StoreException">The store cannot be read.</exception>
    public AcceptorEngine(IRegisterStore store, StoreMark start, long epoch = 0, Predicate<RegisterKey>? awaited = null)
    {
        (_start, _memory, Epoch) = (start, new AcceptorMemory(store), epoch);
        (Inheritance, Restore) = (new StoreInheritance(this, _memory, awaited), new StoreRestore(this, _memory));
        (Purges, Cleanup) = (new StorePurges(_memory), new StoreCleanup(this, _memory));
        Repairs = new StoreRepairs(this, _memory);
        _memory.Notes.Load();
        _memory.Journal.Load(store, epoch);
    }

    /// <summary>With other rules than <see cref="Acceptor"/>'s: for the simulation, which shows what goes wrong.</summary>
    internal AcceptorEngine(
        IRegisterStore store,
        StoreMark start,
        Func<AcceptorState, AcceptorMessage, AcceptorStep> rules,
        long epoch = 0,
        Predicate<RegisterKey>? awaited = null
    )
        : this(store, start, epoch, awaited) => _rules = rules;

    /// <summary>The epoch whose requests it answers, and no others.</summary>
    public long Epoch { get; private set; }

    /// <summary>Why this node does not vote at present, null if it does.</summary>
    public string? NotVotingReason
    {
        get => field ?? Restore.NotVotingReason;
        private set;
    }

    /// <summary>Whether the node keeps a row: see <see cref="ClusterLayout.Keeps"/>.</summary>
    public Predicate<RegisterKey> Keeps { get; set; } = static _ => true;

    /// <summary>Takes what the store inherits from those of other nodes.</summary>
    public StoreInheritance Inheritance { get; }

    /// <summary>Deletes the logs of cleared states.</summary>
    public StorePurges Purges { get; }

    /// <summary>Deletes the registers that the node no longer accepts.</summary>
    public StoreCleanup Cleanup { get; }

    /// <summary>Takes the decisions that the node has missed.</summary>
    public StoreRepairs Repairs { get; }

    /// <summary>Keeps reads of the disk away from the acceptors' thread.</summary>
    public ColdReads ColdReads => field ??= new(_memory);

    /// <summary>Takes a backup.</summary>
    public StoreRestore Restore { get; }

    /// <summary>
    /// Answers a batch. Replies are in the order of the messages. One that the protocol rules out changes nothing, and is answered as if it
    /// had only asked to <see cref="Read"/>: that is no answer to it, and harms nothing else in the batch.
    /// </summary>
    /// <param name="messages">The messages; none is fine.</param>
    /// <param name="seen">The highest mark of this store that any of the senders has seen.</param>
    /// <exception cref="StoreBehindException">The store lacks writes that others have seen. This node does not vote any more until it is
    /// started again.</exception>
    /// <exception cref="StoreException">Nothing may be answered: it is unknown what was written. The next call reads everything back
    /// first.</exception>
    public AcceptorResult Process(IReadOnlyList<RegisterMessage> messages, StoreMark seen)
    {
        if (_broken is not null)
            throw _broken;
        try
        {
            // Heard whatever happens to the store: it is not told twice.
            if (!_isRenewed)
                _seen = StoreMark.Join(_seen, seen);
            if (_memory.MustReopen)
            {
                _memory.Reopen();
                Inheritance.OnReopened();
                Purges.OnReopened();
            }
            RequireAllSeen();
            var result = Answer(messages);
            NotVotingReason = null;
            return result;
        }
        catch (Exception exception)
        {
            _memory.Doubt();
            if (exception is StoreBehindException)
                _broken = exception;
            NotVotingReason = exception.Message;
            throw;
        }
    }

    /// <summary>Refuses a request of another epoch: a vote counts only under the layout that it is given in. Called for each request at the
    /// moment when it is processed, because <see cref="Move"/> may have come while it waited. A store that is behind does not move, and
    /// <see cref="Process"/> refuses whatever the epoch.</summary>
    /// <exception cref="OtherConfigurationException">It was made in another epoch.</exception>
    /// <exception cref="StoreException">A backup is being restored.</exception>
    public void RequireEpoch(AcceptorRequest request)
    {
        if (request.Messages.Count > 0 && Restore.NotVotingReason is { } restoring)
            throw new StoreException(restoring);
        if (_broken is null && request.Epoch != Epoch)
            throw new OtherConfigurationException(
                $"'{request.From}' has sent a request of epoch {request.Epoch}; this node's acceptors answer in epoch {Epoch}."
            );
    }

    /// <summary>
    /// Moves the store to the next configuration, durably. When this returns, no acceptor of this node will ever answer in an earlier
    /// epoch: only then may others read what they hold.
    /// </summary>
    /// <param name="node">The node's name.</param>
    /// <param name="next">A decided configuration of a later epoch.</param>
    /// <param name="awaited">The registers that the store has yet to inherit in that epoch; null if there are none.</param>
    /// <exception cref="StoreException">It is unknown whether the store has moved; it must be asked again. Or the store is behind or
    /// belongs to another node, and has not moved.</exception>
    public void Move(string node, ClusterLayout next, Predicate<RegisterKey>? awaited = null)
    {
        try
        {
            Process([], default);
        }
        catch (StoreBehindException)
        {
            // It answers nothing in any epoch. But the rest of its node moves, and must reach it if a later epoch renews it.
            Epoch = next.Epoch;
            throw;
        }
        _memory.Keep(store =>
        {
            if (StoreOwner.Claim(store, node, next) is { } conflict)
                throw new StoreException(conflict);
        });
        (Epoch, _isRenewed) = (next.Epoch, false);
        _memory.Journal.End();
        Inheritance.Begin(awaited);
    }

    /// <summary>The store takes the place of a lost one: what others have seen of that one does not hold for it. They may still tell until
    /// the store moves to the epoch in which it is new, and are not heard.</summary>
    public void Renew()
    {
        (_seen, _broken, _isRenewed) = (default, null, true);
        _memory.Doubt();
    }

    /// <summary>Keeps all registers as they are now readable: see <see cref="IRegisterStore.Freeze"/>.</summary>
    /// <exception cref="StoreException">The store is behind, cannot be read, or has yet to inherit registers.</exception>
    public FrozenStore Freeze()
    {
        Process([], default);
        if (!Inheritance.IsOver)
            throw new StoreException("The node has yet to inherit registers of a node that was removed.");
        return new(StoreGeneration.Of(_memory.Store), _memory.Store.Freeze());
    }

    /// <summary>The notes of the store's changes, after it has been read back if a write has failed.</summary>
    /// <exception cref="StoreException">The store is behind, or cannot be read.</exception>
    public ChangeNotes OpenNotes()
    {
        Process([], default);
        return _memory.Notes;
    }

    /// <summary>Has the store note something for the node itself, durably: see <see cref="IRegisterStore.Note"/>.</summary>
    /// <exception cref="StoreException">It is unknown whether it was noted; or the store is behind, and nothing was.</exception>
    public void Note(RegisterKey key, Proposal value)
    {
        Process([], default);
        _memory.Keep(store => store.Note(key, AcceptorState.Initial with { Chosen = value }));
    }

    /// <summary>Proves that the disk takes a synced write.</summary>
    /// <exception cref="StoreException">The disk has failed, or the store is behind.</exception>
    public void Sync()
    {
        Process([], default);
        _memory.Keep(static store => store.Sync());
    }

    private AcceptorResult Answer(IReadOnlyList<RegisterMessage> messages)
    {
        ApplyLists(messages);
        _touched.Clear();
        _changes.Clear();
        _trims.Clear();
        var replies = new AcceptorReply[messages.Count];
        var chosen = new List<KeyValuePair<RegisterKey, Proposal>>();
        var violations = new List<string>();
        var (durable, decided) = (false, 0);
        for (var i = 0; i < replies.Length; i++)
        {
            var (key, message, _) = messages[i];
            if ((replies[i] = AnswerOfGeneration(messages[i])!) is not null || message is ReadLast)
                continue;
            if (message is Trim)
            {
                replies[i] = AnswerTrim(key);
                continue;
            }
            var state = _touched.GetValueOrDefault(key) ?? _memory.Read(key, (message as Learn)?.Proposal);
            var isAwaited = Inheritance.Awaits(key, state);
            // What the store has of it, if anything, is from long ago. Only a decision is true in every epoch.
            if (isAwaited && message is not Learn)
            {
                replies[i] = new NotReady();
                continue;
            }
            var step = Step(key, state, message, violations);
            replies[i] = step.Reply;
            if (step.Next is not { } next)
                continue;
            _touched[key] = next;
            if (message is Accept { Trims: true } && SlotKey.StateSlotBefore(key) is { } version && Holds(version.Key))
                _trims.Add(version);
            if (isAwaited || !IsKept(key, state, next))
                _changes[key] = next;
            if (next.Chosen is null ? next.Accepted != state.Accepted : next.Chosen != state.Held)
                _memory.Journal.Add(key, next);
            durable |= step.MustBeDurable;
            decided += CountsAsDecided(key, next) && !CountsAsDecided(key, state) ? 1 : 0;
            if (next.Chosen is { } value)
                chosen.Add(new(key, value));
        }
        // Refusals wait for the write too: they may rest on a promise made earlier in the same batch.
        _memory.Write(_changes, durable, _trims);
        _memory.Adopt(_touched);
        // They ask the store, so they come after the write.
        for (var i = 0; i < replies.Length; i++)
            if (messages[i].Message is ReadLast read)
                replies[i] ??= AnswerLast(messages[i].Key, read);
        return new AcceptorResult(replies, Mark, chosen, violations) { Decided = decided };
    }

    private AcceptorReply AnswerTrim(RegisterKey key)
    {
        if (!SlotKey.TryParse(key, out var below))
            return Learned.Instance;
        // The sweep's trims reach all nodes, because a former acceptor has its slots until its cleanup.
        if (!Keeps(below.FloorKey) && _memory.ReadLast(below.Log) == LastSlot.None)
            return Learned.Instance;
        var isOfState = PurgeList.Covers(key);
        var state = SlotKey.IsOfGrain(key) ? Current(key) : null;
        var waits = isOfState && state is { Held: null } && Repairs.MustPrecede(below);
        // The floor of a state travels with its versions, and the sweep repeats its lost trims.
        if (waits || !isOfState)
            _memory.Journal.Add(below.FloorKey, null);
        if (waits)
            return new NotReady();
        _trims.Add(below);
        if (state is not null)
            KeepDecisionAtFloor(key, state);
        return Learned.Instance;
    }

    private AcceptorState Current(RegisterKey key) => _touched.GetValueOrDefault(key) ?? _memory.Read(key);

    private bool Holds(RegisterKey key) => _touched.TryGetValue(key, out var state) ? state.Held is not null : _memory.Holds(key);

    /// <summary>Comes first in a batch, so that all its messages meet one generation.</summary>
    private void ApplyLists(IReadOnlyList<RegisterMessage> messages)
    {
        for (var i = 0; i < messages.Count; i++)
            if (messages[i] is { Message: Learn learn, Key: var key } && PurgeList.GenerationOf(key) is { } generation)
                Purges.Apply(generation, learn.Proposal);
    }

    /// <summary>The reply to a message that asks for the generation or means another one; null for any other message. No purge may begin
    /// while a store inherits: its sources would move on, and it would miss their lists.</summary>
    private AcceptorReply? AnswerOfGeneration(RegisterMessage message) =>
        message.Message is not ReadGeneration && Purges.Admits(message) ? null
        : message.Message is ReadGeneration && !(Inheritance.IsOver && _memory.Store.CanPurge) ? new NotReady()
        : new OtherGeneration(Purges.Generation);

    /// <summary>The reply speaks of all later slots, so a store that has yet to inherit any register must not give it.</summary>
    private AcceptorReply AnswerLast(RegisterKey key, ReadLast read) =>
        !Inheritance.IsOver || !SlotKey.TrySplit(key, out var log, out _) || _memory.ReadLast(log) is not { } last ? new NotReady()
        : read.WithValue || last.State == TrimmedSlot.State ? last
        : last with { State = ValueDigest.Of(last.State) };

    private AcceptorStep Step(RegisterKey key, AcceptorState state, AcceptorMessage message, List<string> violations)
    {
        try
        {
            return _rules(state, message);
        }
        catch (InvariantException violation)
        {
            violations.Add($"Register '{key}': {violation.Message}");
            return _rules(state, new Read());
        }
    }

    /// <summary>
    /// Whether the store holds enough of the next state, or will with this batch: a decision for what was accepted need not be written
    /// again, for any quorum can find it out. The registers of identity are read by the node itself, which has no other node to ask yet.
    /// Those of grains are read when a node is down, and two votes of the fast round would cost each activation a classic round. An owner
    /// may write again at once, so its decision waits for its trim.
    /// </summary>
    private bool IsKept(RegisterKey key, AcceptorState state, AcceptorState next) =>
        next.Chosen is { } chosen
        && state.Accepted?.Proposal == chosen
        && !NodeKeys.AreOfIdentity(key)
        && (!SlotKey.IsOfGrain(key) || state.Accepted.Ballot == Ballot.Owner);

    /// <summary>Under load, no hint follows a vote for the owner of a grain's slot.</summary>
    private static bool CountsAsDecided(RegisterKey key, AcceptorState state) =>
        state.Chosen is not null || (state.Accepted?.Ballot == Ballot.Owner && SlotKey.IsOfGrain(key));

    /// <summary>Stores the decision of the version that a grain's trim leaves, if only the memory has it.</summary>
    private void KeepDecisionAtFloor(RegisterKey key, AcceptorState state)
    {
        if (state.Chosen is not null && state != TrimmedSlot.State && (_touched.ContainsKey(key) || _memory.Store.Read(key).Chosen is null))
            _changes[key] = state;
    }

    /// <summary>How far the store has come.</summary>
    public StoreMark Mark => new(_start.Incarnation, _memory.Store.Sequence, Before: _start.Sequence);

    /// <summary>What an earlier start has told must have been there when this one began: what was written since must not make up for
    /// it.</summary>
    private void RequireAllSeen()
    {
        if (StoreMark.Join(Mark, _seen) != Mark)
            throw new StoreBehindException(Mark, _seen);
    }
}

/// <summary>What a batch of messages led to.</summary>
/// <param name="Replies">One reply for each message, in their order.</param>
/// <param name="Mark">How far the store has come. The receiver of the replies remembers it.</param>
/// <param name="Chosen">The registers whose value this node has learned with this batch, for callers that wait for them.</param>
/// <param name="Violations">Messages that the protocol rules out, for the log. None of them was carried out.</param>
internal sealed record AcceptorResult(
    IReadOnlyList<AcceptorReply> Replies,
    StoreMark Mark,
    IReadOnlyList<KeyValuePair<RegisterKey, Proposal>> Chosen,
    IReadOnlyList<string> Violations
)
{
    /// <summary>By how many registers the node's count of decisions rises. For metrics only.</summary>
    public int Decided { get; init; }
}
