using Actors.Protocol.Node;
using Actors.Protocol.Node.Identity;
using Actors.Protocol.Node.Proposing;
using Actors.Protocol.Register;
using Actors.Runtime.Metrics;

namespace Actors.Runtime;

/// <summary>Runs the <see cref="ProposerEngine"/> of a node or client: calls it under a lock, one call at a time, and then does what it
/// asks for. The engine makes all decisions; this class has only the clock, the lock and the sending.</summary>
/// <remarks>After an exception, such as a lack of memory, the engine may be in any state, so a new one takes its place. That is as safe as
/// a crash of the proposer: ids are never reused, and open calls end with an unknown outcome.</remarks>
internal sealed class ProposerLoop : IDisposable
{
    private static readonly TimeSpan RestartPause = TimeSpan.FromMilliseconds(100),
        TimeoutMax = TimeSpan.MaxValue / 2;

    private readonly Lock _lock = new();
    private readonly Func<ProposerEngine> _newEngine;
    private readonly string _node;
    private readonly Send _send;
    private readonly TimeSpan _messageTimeout;
    private readonly TimeProvider _time;
    private readonly Action<Suspicion> _onSuspicion;
    private readonly Action<Exception> _onRestarted;
    private readonly CallMetrics? _metrics;
    private readonly long _started;
    private readonly ITimer _timer;
    private readonly IDisposable? _bypass;
    private readonly CancellationTokenSource _stopping = new();
    private ProposerEngine _engine;
    private volatile CancellationTokenSource _engineEnds;
    private Exception? _failure;
    private TimeSpan _timerDue = TimeSpan.MaxValue;

    /// <summary>See <see cref="IAcceptorTransport.SendAsync"/>. Also reaches this node's own acceptors. The node is an index into
    /// <see cref="ClusterLayout.Nodes"/>.</summary>
    public delegate Task<AcceptorAnswer> Send(int node, AcceptorRequest request, CancellationToken cancellationToken);

    /// <param name="node">The node that proposes.</param>
    /// <param name="newEngine">Makes an engine that only this loop uses.</param>
    /// <param name="send">Sends a batch to acceptors.</param>
    /// <param name="messageTimeout">How long a small batch may take before it counts as lost. A large one may take
    /// <see cref="Batch.Travel"/> longer.</param>
    /// <param name="time">The clock.</param>
    /// <param name="onSuspicion">Called when it suspects a node or trusts it again.</param>
    /// <param name="onRestarted">Called when an engine has failed and been replaced. No message should cause that.</param>
    /// <param name="metrics">Counts how calls end; null to count nothing.</param>
    public ProposerLoop(
        string node,
        Func<ProposerEngine> newEngine,
        Send send,
        TimeSpan messageTimeout,
        TimeProvider time,
        Action<Suspicion> onSuspicion,
        Action<Exception> onRestarted,
        CallMetrics? metrics = null
    )
    {
        (_engine, _engineEnds) = (newEngine(), CancellationTokenSource.CreateLinkedTokenSource(_stopping.Token));
        (_node, _newEngine, _send, _messageTimeout, _time) = (node, newEngine, send, messageTimeout, time);
        (_onSuspicion, _onRestarted, _metrics) = (onSuspicion, onRestarted, metrics);
        _started = time.GetTimestamp();
        _timer = Detached.Timer(time, OnTimer, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        _bypass = time == TimeProvider.System ? PoolBypass.Add(TickIfDue) : null;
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
        var caller = NewCaller(CallKind.Propose, key, timeout);
        Run((engine, now) => engine.Propose(caller, key, proposal, timeout, now, slot));
        return caller.Task.WaitAsync(cancellationToken);
    }

    /// <inheritdoc cref="ProposerEngine.Read"/>
    /// <exception cref="NodeStoppedException">The loop is disposed.</exception>
    /// <exception cref="InvariantException">The acceptors contradict each other, so the value of the register is unknown.</exception>
    public Task<Outcome> ReadAsync(RegisterKey key, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var caller = NewCaller(CallKind.Read, key, timeout);
        Run((engine, now) => engine.Read(caller, key, timeout, now));
        return caller.Task.WaitAsync(cancellationToken);
    }

    /// <inheritdoc cref="ProposerEngine.ReadLast"/>
    /// <exception cref="NodeStoppedException">The loop is disposed.</exception>
    public Task<Outcome> ReadLastAsync(SlotKey log, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var caller = NewCaller(CallKind.ReadLast, key: null);
        Run((engine, now) => engine.ReadLast(caller, log, timeout, now));
        return caller.Task.WaitAsync(cancellationToken);
    }

    /// <inheritdoc cref="ProposerEngine.Wait"/>
    /// <exception cref="NodeStoppedException">The loop is disposed.</exception>
    public async Task<Proposal> WaitAsync(RegisterKey key, CancellationToken cancellationToken)
    {
        while (true)
        {
            var caller = NewCaller(CallKind.Wait, key);
            Run((engine, now) => engine.Wait(caller, key, now));
            try
            {
                if ((await caller.Task.WaitAsync(cancellationToken).ConfigureAwait(false)).Proposal is { } winner)
                    return winner;
            }
            catch (OperationCanceledException)
            {
                Run((engine, _) => engine.StopWaiting(caller, key));
                caller.Leave();
                throw;
            }
        }
    }

    /// <inheritdoc cref="ProposerEngine.OnChosen"/>
    public void OnChosen(IReadOnlyList<KeyValuePair<RegisterKey, Proposal>> chosen) =>
        Run(
            (engine, now) =>
            {
                foreach (var (key, proposal) in chosen)
                    engine.OnChosen(key, proposal, now);
            }
        );

    /// <inheritdoc cref="ProposerEngine.Trim"/>
    public void Trim(SlotKey below) => Run((engine, now) => engine.Trim(below, now));

    /// <inheritdoc cref="ProposerEngine.TrimRecent"/>
    public void TrimRecent(SlotKey below, int slots) => Run((engine, now) => engine.TrimRecent(below, slots, now));

    /// <inheritdoc cref="ProposerEngine.Move"/>
    public void Move(ClusterLayout next, StoreMarks marks) => Run((engine, now) => engine.Move(next, marks, now));

    /// <inheritdoc cref="ProposerEngine.Suspects"/>
    public bool Suspects(string node)
    {
        lock (_lock)
            return _failure is null && _engine.Suspects(node);
    }

    /// <inheritdoc cref="ProposerEngine.OnAlive"/>
    public void OnAlive(string node)
    {
        if (Suspects(node))
            Run((engine, now) => engine.OnAlive(node, now));
    }

    /// <summary>Tells all present and later callers to ask another node.</summary>
    public void Dispose()
    {
        _bypass?.Dispose();
        _timer.Dispose();
        _stopping.Cancel();
    }

    private TaskCaller NewCaller(CallKind kind, RegisterKey? key, TimeSpan timeout = default)
    {
        // An overflow inside the engine would end the calls of all others.
        ArgumentOutOfRangeException.ThrowIfGreaterThan(timeout, TimeoutMax);
        return new(_node, kind, _time.GetTimestamp(), _engineEnds.Token, _stopping.Token)
        {
            MayBeLease = key is { } named && KeySpace.MayHoldLease(named),
        };
    }

    private void TickIfDue()
    {
        lock (_lock)
            if (Now < _timerDue)
                return;
        OnTimer();
    }

    private void OnTimer()
    {
        lock (_lock)
            _timerDue = TimeSpan.MaxValue;
        if (TryRestart() is var (failure, ended))
        {
            // If the callers cannot be told, the exception of this timer ends the process. They would wait without end.
            _onRestarted(failure);
            ended.Cancel();
        }
        // The watch knows only real time.
        if (_time == TimeProvider.System)
            Run(static (engine, now) => engine.OnTimer(now, ThreadPoolWatch.HasStalledWithin(engine.NoQuorumAfter)));
        else
            Run(static (engine, now) => engine.OnTimer(now));
    }

    private (Exception Failure, CancellationTokenSource Ended)? TryRestart()
    {
        lock (_lock)
        {
            if (_failure is not { } failure)
                return null;
            var ended = _engineEnds;
            try
            {
                (_engine, _engineEnds, _failure) = (_newEngine(), CancellationTokenSource.CreateLinkedTokenSource(_stopping.Token), null);
                return (failure, ended);
            }
            catch (OutOfMemoryException)
            {
                _timer.Change(RestartPause, Timeout.InfiniteTimeSpan);
                return null;
            }
        }
    }

    /// <summary>Allocates nothing, and leaves the rest to the timer.</summary>
    private void Fail(ProposerEngine engine, Exception exception)
    {
        lock (_lock)
            if (engine == _engine && _failure is null)
            {
                _failure = exception;
                _timer.Change(RestartPause, Timeout.InfiniteTimeSpan);
            }
    }

    /// <param name="call">What has happened.</param>
    /// <param name="sender">For the end of a batch, the only engine that knows the batch.</param>
    private void Run(Action<ProposerEngine, TimeSpan> call, ProposerEngine? sender = null)
    {
        ProposerEngine engine;
        Effects? effects;
        lock (_lock)
        {
            engine = sender ?? _engine;
            // Callers learn by themselves that their engine has ended.
            if (engine != _engine || _failure is not null || _stopping.IsCancellationRequested)
                return;
            try
            {
                call(engine, Now);
                effects = engine.TakeEffects();
                SetTimer();
            }
            catch (Exception exception)
            {
                Fail(engine, exception);
                return;
            }
        }
        try
        {
            if (effects is not null)
                CarryOut(engine, effects);
        }
        catch (Exception exception)
        {
            Fail(engine, exception);
        }
    }

    private void CarryOut(ProposerEngine engine, Effects effects)
    {
        foreach (var suspicion in effects.Suspicions)
            _onSuspicion(suspicion);
        _metrics?.OnCompleted(effects.Completions);
        // Callers first: they wait, while many batches only spread decisions.
        foreach (var (caller, outcome) in effects.Completions)
            caller.Complete(outcome);
        foreach (var (caller, exception) in effects.Failures)
            caller.Fail(exception);
        foreach (var batch in effects.Batches)
            _ = DeliverAsync(engine, batch);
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

    private async Task DeliverAsync(ProposerEngine sender, Batch batch)
    {
        await Detached.FromCaller();
        AcceptorAnswer? answer = null;
        Exception? failure = null;
        try
        {
            using var deadline = new CancellationTokenSource(_messageTimeout + batch.Travel, _time);
            var request = new AcceptorRequest(_node, batch.Seen, batch.Heard, batch.Messages) { Epoch = batch.Epoch };
            answer = await _send(batch.NodeIndex, request, deadline.Token).WaitAsync(deadline.Token).ConfigureAwait(false);
        }
        catch (Exception exception)
        {
            // Whatever the cause, the node may have processed the batch: a missing vote, never a refusal.
            failure = exception;
        }
        try
        {
            OnDelivered(sender, batch, answer, failure);
        }
        catch (Exception exception)
        {
            // The engine would wait for this batch without end.
            Fail(sender, exception);
        }
    }

    private void OnDelivered(ProposerEngine sender, Batch batch, AcceptorAnswer? answer, Exception? failure)
    {
        if (answer is { Replies: { Count: > 0 } replies, Mark: var mark } && replies.Count <= batch.Messages.Count)
            Run((engine, now) => engine.OnReplies(batch, replies, mark, now), sender);
        else
            Run((engine, now) => engine.OnFailure(batch, now, failure is null ? "Malformed answer" : Silence.ReasonOf(failure)), sender);
    }
}
