using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Listing;
using Actors.Protocol.Register;
using Actors.Runtime.Metrics;
using Actors.Runtime.Tracing;
using Microsoft.Extensions.Logging;

namespace Actors.Runtime;

/// <summary>
/// Paxos on one store: the store, the one thread of its acceptors, and its proposers. The grains and HTTP/2 endpoints that call it keep no
/// state, so their number does not matter.
/// </summary>
internal sealed class PaxosNode : IDisposable
{
    /// <summary>The most registers that the acceptors inherit between two answers: that takes about a millisecond.</summary>
    private const int InheritedAtOnceMax = 128;

    private readonly PaxosNodeSettings _settings;
    private readonly IRegisterStore _store;
    private readonly ILogger _logger;
    private readonly StoreMemory _memory;
    private readonly NodeRules _rules;
    private readonly AcceptorLoop _acceptors;
    private readonly NodeProposers _proposers;
    private readonly CancellationTokenSource _stopping = new();
    private readonly LogThrottle _violated;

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
            new AcceptorEngine(store, start, Layout.Epoch, AwaitedBy(settings.Succession)),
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
    public string? NotVotingReason => _rules.NotVotingReason(_acceptors.NotVotingReason ?? _store.Failure?.Message);

    /// <summary>
    /// Completes when the nodes have told what they have seen of this node's store (see <see cref="Protocol.Node.RollCall"/>), or the node
    /// stops. Before, it does not vote; if it is behind, it never will.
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

    /// <summary>Whether another node is skipped at present because it does not answer.</summary>
    public bool Suspects(string node) => _proposers.Suspects(node);

    /// <summary>What this node knows of the stores of all nodes, in the order of the layout.</summary>
    public IReadOnlyList<StoreMark> Marks => _rules.Marks.All;

    /// <inheritdoc cref="NodeProposers.Decided"/>
    public KnownDecisions Decided => _proposers.Decided;

    /// <summary>Makes one more proposer, for what must not wait behind anything else.</summary>
    public ProposerLoop AddProposer() => _proposers.Add();

    /// <summary>Answers messages to this node's acceptors once all that the replies rest on is durable.</summary>
    /// <inheritdoc cref="AcceptorLoop.ProcessAsync" path="/param"/>
    /// <exception cref="NotVotingException">The node does not vote, or not on one of them.</exception>
    /// <exception cref="StoreException">Nothing may be answered.</exception>
    public async Task<AcceptorAnswer> ProcessAsync(AcceptorRequest asked, bool goesOnBriefly = false)
    {
        if (_rules.OnRequest(asked) is { } refusal)
            throw new NotVotingException(Name, refusal);
        try
        {
            return _rules.Answer(asked, await _acceptors.ProcessAsync(asked, goesOnBriefly).ConfigureAwait(false));
        }
        catch (StoreException exception)
        {
            StopIfBehind(exception);
            if (_rules.AnswerWithoutStore(asked) is { } answer)
                return answer;
            throw;
        }
    }

    /// <summary>Stores a decision that this node was told of. Not a vote.</summary>
    /// <exception cref="StoreException">It may be stored or not.</exception>
    public Task LearnAsync(RegisterKey key, Proposal proposal) => ProcessOwnAsync(null, new RegisterMessage(key, new Learn(proposal)));

    /// <summary>Has this node's store note something for the node itself, durably. Not a vote.</summary>
    /// <exception cref="StoreException">It may have noted it or not.</exception>
    public Task NoteAsync(RegisterKey key, Proposal value) => DoAsync(acceptors => acceptors.Note(key, value));

    /// <summary>
    /// Hears how far the stores of all nodes, in the order of the layout, are known to have come. If this node's store is behind, the node
    /// does not vote any more.
    /// </summary>
    /// <returns>Why the store is behind; null if it is not, or cannot be read at present.</returns>
    public Task<string?> HearAsync(IReadOnlyList<StoreMark> marks)
    {
        var known = _rules.Marks;
        known.Note(known.Layout.Epoch, marks);
        return CompareAsync();
    }

    /// <summary>Has the acceptors compare what is known of their store with it.</summary>
    /// <inheritdoc cref="HearAsync" path="/returns"/>
    private async Task<string?> CompareAsync()
    {
        try
        {
            await ProcessOwnAsync(Name).ConfigureAwait(false);
        }
        catch (StoreException exception)
        {
            // The acceptors have heard it. They refuse for good, or will compare it with the store as soon as that can be read.
            StopIfBehind(exception);
            return exception is StoreBehindException ? exception.Message : null;
        }
        return null;
    }

    /// <summary>Has this node's acceptor alone forget the slots of a log below one, all of which must be decided: see <see cref="Trim"/>.
    /// Not a vote.</summary>
    /// <exception cref="StoreException">It may have forgotten them or not.</exception>
    public Task ForgetAsync(SlotKey below) => ProcessOwnAsync(null, RegisterMessage.Trim(below));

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

    /// <summary>See <see cref="StoreInheritance.Take"/>. The acceptors answer others in between.</summary>
    /// <exception cref="StoreException">It is unknown what was written.</exception>
    public async Task InheritAsync(InheritanceStep step)
    {
        foreach (var part in step.InParts(InheritedAtOnceMax))
            await DoAsync(acceptors => acceptors.Inheritance.Take(part)).ConfigureAwait(false);
    }

    /// <summary>Keeps the acceptors from answering until the result is released, and no longer than a while.</summary>
    /// <exception cref="StoreException">The store cannot be read, or is behind.</exception>
    /// <exception cref="NotSupportedException">The store cannot be backed up.</exception>
    public async Task<StoreHold> HoldAsync(TimeSpan max)
    {
        var hold = new StoreHold(max);
        await (await Task.WhenAny(hold.Begun, DoAsync(hold.Run)).ConfigureAwait(false)).ConfigureAwait(false);
        return hold;
    }

    /// <summary>Has the acceptors do something for the node itself, in whatever epoch they are. Completes when it is done, and fails as it
    /// does.</summary>
    public Task DoAsync(Action<AcceptorEngine> does) => _acceptors.DoAsync(does);

    /// <inheritdoc cref="StoreGeneration.ReadPage"/>
    public StorePage ReadPage(RegisterKey? after, int bytesMax) => StoreGeneration.ReadPage(_store, after, bytesMax);

    /// <summary>A part of its store, for a list.</summary>
    public StoreRange Range(RangeRequest request) => new(_store, request);

    /// <summary>Gets a register decided, with this proposal or another. Ends before the operation timeout.</summary>
    public Task<Outcome> ProposeAsync(RegisterKey key, Proposal proposal, CancellationToken cancellationToken, SystemKey? slot = null) =>
        CallAsync(Proposer, key, proposal, cancellationToken, slot);

    /// <summary>Looks at a register. Linearizable. Ends before the operation timeout.</summary>
    public Task<Outcome> ReadAsync(RegisterKey key, CancellationToken cancellationToken) =>
        CallAsync(Proposer, key, null, cancellationToken);

    /// <summary>See <see cref="ProposerEngine.ReadLast"/>. Before its format, the outcome is a guess from this node's own store.</summary>
    /// <exception cref="NodeStoppedException">The node has stopped.</exception>
    public Task<Outcome> ReadLastAsync(SlotKey log, CancellationToken cancellationToken)
    {
        if (Layout.Format < ReadLast.Format)
            return Task.FromResult(Outcome.NoLastSlot with { Slot = GuessLastSlot(log) });
        var observed = ObservedCall.BeginLast(Name, log);
        var call = Proposer.ReadLastAsync(log, _settings.OperationTimeout, cancellationToken);
        return observed is null ? call : observed.EndAsync(call);
    }

    /// <summary>Proposes through one of this node's proposers, or reads if there is no proposal.</summary>
    /// <exception cref="NodeStoppedException">The node has stopped.</exception>
    public Task<Outcome> CallAsync(
        ProposerLoop proposer,
        RegisterKey key,
        Proposal? own,
        CancellationToken cancellationToken,
        SystemKey? slot = null
    )
    {
        var observed = ObservedCall.Begin(_settings.Observer, Name, key, own);
        var call = own is null
            ? proposer.ReadAsync(key, _settings.OperationTimeout, cancellationToken)
            : proposer.ProposeAsync(key, own, _settings.OperationTimeout, cancellationToken, slot);
        return observed is null ? call : observed.EndAsync(call);
    }

    /// <summary>Completes with the winner as soon as the register is decided, by any proposer.</summary>
    public Task<Proposal> WaitAsync(RegisterKey key, CancellationToken cancellationToken) => Proposer.WaitAsync(key, cancellationToken);

    /// <summary>What this node's acceptor of a register has stored. Changes nothing.</summary>
    /// <exception cref="StoreException">It cannot be read.</exception>
    public AcceptorState Inspect(RegisterKey key) => _store.Read(key);

    /// <summary>What this node's acceptor of a register holds, and whether it knows that it is chosen. Changes nothing, and leaves no
    /// trace.</summary>
    /// <exception cref="StoreException">It cannot be read.</exception>
    public async Task<AcceptorState> HoldsAsync(RegisterKey key) =>
        Inquiries.StateOf(
            (
                await _acceptors
                    .ProcessAsync(_rules.Request(null, RegisterMessage.Inspect(key)) with { From = INodeObserver.Onlooker })
                    .ConfigureAwait(false)
            ).Replies[0]
        )!;

    /// <summary>Whether a node votes, as far as this one sees. One that does is not skipped any longer, nor is one that has left the
    /// cluster waited for.</summary>
    public async Task<bool> VotesAsync(string node)
    {
        if (Layout.IndexOf(node) < 0)
            return true;
        if (!await Inquiries.VotesAsync(node).ConfigureAwait(false))
            return false;
        _proposers.OnAlive(node);
        return true;
    }

    /// <summary>Has every node forget the slots of a log below one, in the background: see <see cref="ProposerEngine.Trim"/>.</summary>
    public void TrimSoon(SlotKey below) => Proposer.Trim(below);

    /// <summary>The slot below which this node has forgotten a log; 0 if its store cannot be read at present.</summary>
    public long FloorOf(SlotKey log)
    {
        try
        {
            return TrimmedSlot.FloorOf(_store.Read(log.FloorKey));
        }
        catch (StoreException)
        {
            return 0;
        }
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

    /// <summary>With more nodes than acceptors, the last slot in one store is mostly an earlier one.</summary>
    private long GuessLastSlot(SlotKey log)
    {
        try
        {
            return Layout.Nodes.Count > Layout.Quorums.Acceptors ? -1 : _store.FindLastSlot(new SlotKey(log.Log, FloorOf(log))) ?? -1;
        }
        catch (StoreException)
        {
            return -1;
        }
    }

    private Predicate<RegisterKey>? AwaitedBy(Succession? succession) => succession?.AwaitedBy(Name, InheritanceRecord.Of(_store.Read));

    /// <summary>Asks this node's own acceptors, in whatever epoch they are.</summary>
    private async Task<AcceptorResult> ProcessOwnAsync(string? seen, params RegisterMessage[] messages)
    {
        while (true)
        {
            try
            {
                return await _acceptors.ProcessAsync(_rules.Request(seen, messages)).ConfigureAwait(false);
            }
            catch (OtherConfigurationException)
            {
                // They have just moved, and the rest of the node is about to.
                await Task.Yield();
            }
        }
    }

    private Task<AcceptorAnswer> SendAsync(string node, AcceptorRequest request, CancellationToken cancellationToken) =>
        _settings.Observer is { IsOn: true } observer
            ? observer.SendAsync(node, request, DeliverAsync, cancellationToken)
            : DeliverAsync(node, request, cancellationToken);

    private Task<AcceptorAnswer> DeliverAsync(string node, AcceptorRequest request, CancellationToken cancellationToken)
    {
        if (node == Name)
            return ProcessAsync(request, goesOnBriefly: true);
        if (request.Messages.Count > 0)
            Metrics?.OnPeerBatch(request.Messages.Count);
        return _settings.Transport.SendAsync(node, request, cancellationToken);
    }

    /// <summary>Sends a request for a caller that may do anything next.</summary>
    private async Task<AcceptorAnswer> AskAsync(string node, AcceptorRequest request, CancellationToken cancellationToken)
    {
        try
        {
            return await SendAsync(node, request, cancellationToken)
                .WaitAsync(_settings.MessageTimeout, _settings.Time, cancellationToken)
                .ConfigureAwait(false);
        }
        finally
        {
            // The thread that brings the answer or the failure also works for others.
            await Task.Yield();
        }
    }

    private async Task<AcceptorAnswer> AskVotesAsync(int index, AcceptorRequest request, CancellationToken cancellationToken)
    {
        var node = Layout.Nodes[index];
        var answer = await SendAsync(node, request, cancellationToken).ConfigureAwait(false);
        if (_rules.OnAnswer(node, request, answer))
            await CompareAsync().ConfigureAwait(false);
        _proposers.OnAnswer(node);
        return answer;
    }

    private void StopIfBehind(StoreException exception)
    {
        if (exception is not StoreBehindException behind || _rules.OnStoreBehind(behind) is not { } reason)
            return;
        _proposers.Stop();
        _logger.Refuses(Name, reason);
    }

    private async Task AskWhatWasSeenAsync(string node, CancellationToken cancellationToken)
    {
        var request = _rules.Request(node);
        var answer = await AskAsync(node, request, cancellationToken).ConfigureAwait(false);
        _rules.OnAnswer(node, request, answer);
        await CompareAsync().ConfigureAwait(false);
    }

    private void OnVoting(string? problem)
    {
        if (problem is null)
            _logger.VotesAgain(Name);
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
