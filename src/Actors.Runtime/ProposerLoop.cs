using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;
using Actors.Runtime.Metrics;

namespace Actors.Runtime;

/// <summary>Runs the <see cref="ProposerEngine"/> of a node or client: calls it under a lock, one call at a time, and then does what it
/// asks for. The engine makes all decisions; this class has only the clock, the lock and the sending.</summary>
internal sealed class ProposerLoop : IDisposable
{
    private readonly Lock _lock = new();
    private readonly ProposerEngine _engine;
    private readonly string _node;
    private readonly Send _send;
    private readonly TimeSpan _messageTimeout;
    private readonly TimeProvider _time;
    private readonly Action<Suspicion> _onSuspicion;
    private readonly Action<Exception> _onBroken;
    private readonly CallMetrics? _metrics;
    private readonly long _started;
    private readonly ITimer _timer;
    private readonly CancellationTokenSource _stopping = new();
    private TimeSpan _timerDue = TimeSpan.MaxValue;

    /// <summary>See <see cref="IAcceptorTransport.SendAsync"/>. Also reaches this node's own acceptors. The node is an index into
    /// <see cref="ClusterLayout.Nodes"/>.</summary>
    public delegate Task<AcceptorAnswer> Send(int node, AcceptorRequest request, CancellationToken cancellationToken);

    /// <param name="node">The node that proposes.</param>
    /// <param name="engine">Used by this loop only.</param>
    /// <param name="send">Sends a batch to acceptors.</param>
    /// <param name="messageTimeout">How long a small batch may take before it counts as lost. A large one may take
    /// <see cref="Batch.Travel"/> longer.</param>
    /// <param name="time">The clock.</param>
    /// <param name="onSuspicion">Called when it suspects a node or trusts it again.</param>
    /// <param name="onBroken">Called if the engine itself fails, which no message should cause. The loop is then disposed.</param>
    /// <param name="metrics">Counts how calls end; null to count nothing.</param>
    public ProposerLoop(
        string node,
        ProposerEngine engine,
        Send send,
        TimeSpan messageTimeout,
        TimeProvider time,
        Action<Suspicion> onSuspicion,
        Action<Exception> onBroken,
        CallMetrics? metrics = null
    )
    {
        (_node, _engine, _send, _messageTimeout, _time) = (node, engine, send, messageTimeout, time);
        (_onSuspicion, _onBroken, _metrics) = (onSuspicion, onBroken, metrics);
        _started = time.GetTimestamp();
        _timer = time.CreateTimer(_ => OnTimer(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    /// <inheritdoc cref="ProposerEngine.Propose"/>
    /// <exception cref="NodeStoppedException">The loop is disposed.</exception>
    /// <exception cref="InvariantException">The acceptors contradict each other, so the value of the register is unknown.</exception>
    public Task<Outcome> ProposeAsync(
        RegisterKey key,
        Proposal proposal,
        TimeSpan timeout,
        CancellationToken cancellationToken,
        SystemKey? slot = null
    )
    {
        var caller = NewCaller(CallKind.Propose);
        Run((engine, now) => engine.Propose(caller, key, proposal, timeout, now, slot));
        return caller.Task.WaitAsync(cancellationToken);
    }

    /// <inheritdoc cref="ProposerEngine.Read"/>
    /// <exception cref="NodeStoppedException">The loop is disposed.</exception>
    /// <exception cref="InvariantException">The acceptors contradict each other, so the value of the register is unknown.</exception>
    public Task<Outcome> ReadAsync(RegisterKey key, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var caller = NewCaller(CallKind.Read);
        Run((engine, now) => engine.Read(caller, key, timeout, now));
        return caller.Task.WaitAsync(cancellationToken);
    }

    /// <inheritdoc cref="ProposerEngine.ReadLast"/>
    /// <exception cref="NodeStoppedException">The loop is disposed.</exception>
    public Task<Outcome> ReadLastAsync(SlotKey log, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var caller = NewCaller(CallKind.ReadLast);
        Run((engine, now) => engine.ReadLast(caller, log, timeout, now));
        return caller.Task.WaitAsync(cancellationToken);
    }

    /// <inheritdoc cref="ProposerEngine.Wait"/>
    /// <exception cref="NodeStoppedException">The loop is disposed.</exception>
    public async Task<Proposal> WaitAsync(RegisterKey key, CancellationToken cancellationToken)
    {
        var caller = NewCaller(CallKind.Wait);
        Run((engine, now) => engine.Wait(caller, key, now));
        try
        {
            return (await caller.Task.WaitAsync(cancellationToken).ConfigureAwait(false)).Proposal!;
        }
        catch (OperationCanceledException)
        {
            Run((engine, _) => engine.StopWaiting(caller, key));
            caller.Leave();
            throw;
        }
    }

    /// <inheritdoc cref="ProposerEngine.OnChosen"/>
    public void OnChosen(IReadOnlyList<KeyValuePair<RegisterKey, Proposal>> chosen) =>
        Hear(
            (engine, now) =>
            {
                foreach (var (key, proposal) in chosen)
                    engine.OnChosen(key, proposal, now);
            }
        );

    /// <inheritdoc cref="ProposerEngine.Trim"/>
    public void Trim(SlotKey below) => Hear((engine, now) => engine.Trim(below, now));

    /// <inheritdoc cref="ProposerEngine.TrimRecent"/>
    public void TrimRecent(SlotKey below, int slots) => Hear((engine, now) => engine.TrimRecent(below, slots, now));

    /// <inheritdoc cref="ProposerEngine.Move"/>
    public void Move(ClusterLayout next, StoreMarks marks) => Hear((engine, now) => engine.Move(next, marks, now));

    /// <inheritdoc cref="ProposerEngine.Suspects"/>
    public bool Suspects(string node)
    {
        lock (_lock)
            return _engine.Suspects(node);
    }

    /// <inheritdoc cref="ProposerEngine.OnAlive"/>
    public void OnAlive(string node)
    {
        if (Suspects(node))
            Hear((engine, now) => engine.OnAlive(node, now));
    }

    /// <summary>Tells all present and later callers to ask another node.</summary>
    public void Dispose()
    {
        _timer.Dispose();
        _stopping.Cancel();
    }

    private TaskCaller NewCaller(CallKind kind) => new(_node, kind, _time.GetTimestamp(), _stopping.Token);

    private void OnTimer()
    {
        lock (_lock)
            _timerDue = TimeSpan.MaxValue;
        Hear((engine, now) => engine.OnTimer(now));
    }

    /// <summary>Like <see cref="Run"/>, for events without a caller. No code would catch their exceptions, and one from a timer would
    /// end the process.</summary>
    private void Hear(Action<ProposerEngine, TimeSpan> call)
    {
        try
        {
            Run(call);
        }
        catch (Exception exception)
        {
            Dispose();
            _onBroken(exception);
        }
    }

    private void Run(Action<ProposerEngine, TimeSpan> call)
    {
        // Callers learn by themselves that the loop has stopped.
        if (_stopping.IsCancellationRequested)
            return;
        Effects? effects;
        lock (_lock)
        {
            call(_engine, Now);
            effects = _engine.TakeEffects();
            SetTimer();
        }
        if (effects is null)
            return;
        foreach (var suspicion in effects.Suspicions)
            _onSuspicion(suspicion);
        _metrics?.OnCompleted(effects.Completions);
        // Callers first: they wait, while many batches only spread decisions.
        foreach (var (caller, outcome) in effects.Completions)
            caller.Complete(outcome);
        foreach (var (caller, exception) in effects.Failures)
            caller.Fail(exception);
        foreach (var batch in effects.Batches)
            _ = DeliverAsync(batch);
    }

    private TimeSpan Now => _time.GetElapsedTime(_started);

    private void SetTimer()
    {
        // An early tick is harmless, so the timer is only ever set to an earlier time: most operations end before their timer.
        if (_engine.NextTimer is not { } due || due >= _timerDue)
            return;
        _timerDue = due;
        var delay = due - Now;
        // Timers count in milliseconds. Rounding down would tick too early, again and again.
        _timer.Change(TimeSpan.FromMilliseconds(Math.Max(1, Math.Ceiling(delay.TotalMilliseconds))), Timeout.InfiniteTimeSpan);
    }

    private async Task DeliverAsync(Batch batch)
    {
        AcceptorAnswer answer;
        using var deadline = new CancellationTokenSource(_messageTimeout + batch.Travel, _time);
        try
        {
            var request = new AcceptorRequest(_node, batch.Seen, batch.Heard, batch.Messages) { Epoch = batch.Epoch };
            answer = await _send(batch.NodeIndex, request, deadline.Token).WaitAsync(deadline.Token).ConfigureAwait(false);
            if (answer.Replies.Count == 0 || answer.Replies.Count > batch.Messages.Count)
                throw new InvalidDataException($"{answer.Replies.Count} replies to {batch.Messages.Count} messages.");
        }
        catch (Exception)
        {
            // Whatever the cause, the node may have processed the batch: a missing vote, never a refusal.
            Hear((engine, now) => engine.OnFailure(batch, now));
            return;
        }
        Hear((engine, now) => engine.OnReplies(batch, answer.Replies, answer.Mark, now));
    }
}
