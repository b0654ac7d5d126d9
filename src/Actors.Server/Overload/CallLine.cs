using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Protocol.Node.Admitting;
using Actors.Server.Node;

namespace Actors.Server.Overload;

/// <summary>Runs the <see cref="CallPace"/> of one grain method. Waiting calls begin a few at a time, each time from the end of the thread
/// pool's queue, so all started work goes first.</summary>
/// <remarks>Only calls to grains with state in the registers are shed. Any other call that cannot wait is sent, and left to
/// Orleans.</remarks>
/// <param name="timeout">The response timeout of the method, which includes the wait.</param>
internal sealed class CallLine(
    GrainType type,
    TimeSpan timeout,
    CallPace pace,
    StateAdmission admission,
    AdmissionCounts counts,
    TimeProvider time
) : IThreadPoolWorkItem
{
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(50),
        Day = TimeSpan.FromDays(1);

    private readonly Lock _lock = new();
    private readonly AdmissionFlow _flow = new();
    private readonly long _started = time.GetTimestamp();
    private ITimer? _timer;
    private bool _isScheduled;
    private int _running,
        _unsent;

    private enum Turn
    {
        Send,
        Overloaded,
        NoQuorum,
    }

    private AdmissionLane? States => field ??= admission.Find(type);

    private int Outages => States?.Flow.Outages ?? 0;

    private TimeSpan Now => time.GetElapsedTime(_started);

    private TimeSpan Timeout => timeout > TimeSpan.Zero && timeout < Day ? timeout : Day;

    private TimeSpan WaitMax => admission.Time is { IsDefault: false, WaitMax: var set } && set < 0.9 * Timeout ? set : 0.9 * Timeout;

    public Task SendAsync(IOutgoingGrainCallContext context)
    {
        if (Volatile.Read(ref _unsent) == 0 && pace.Passes(_running, States?.Flow))
            return RunAsync(context);
        // Orleans does not repeat the tick of a reminder, and counts failed deliveries against a subscriber.
        var isOfRuntime = context.SourceContext?.GrainId.IsSystemTarget() == true;
        var call = new Call(_flow, isOfRuntime ? Day : WaitMax, isOfRuntime) { Outages = Outages };
        return TryHold(call, context) ?? SendOrRefuseAsync(call, Turn.Overloaded, context);
    }

    void IThreadPoolWorkItem.Execute()
    {
        for (var i = 0; i < CallPace.AtOnce; i++)
        {
            if (TakeNext() is not var (call, turn))
                return;
            call.Source.TrySetResult(turn);
        }
        ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
    }

    /// <summary>Null if the call cannot wait.</summary>
    private Task? TryHold(Call call, IOutgoingGrainCallContext context)
    {
        lock (_lock)
        {
            _timer ??= time.CreateTimer(_ => OnProgress(), null, Tick, Tick);
            if (!_flow.TryAdd(call, _flow.Waiting.Calls >= AdmissionQueue.WaitingMax, call.ArrivedAt = Now))
                return null;
            _unsent++;
            Schedule();
            // Inside the lock: a turn that came while the call was beginning to await it would resume the call out of order.
            return WaitAsync(call, context);
        }
    }

    private async Task WaitAsync(Call call, IOutgoingGrainCallContext context)
    {
        Task sent;
        try
        {
            // Orleans finds the calling grain by its scheduler.
            var turn = await call
                .Source.Task.WaitAsync(context.Request.GetCancellationToken())
                .ConfigureAwait(context.SourceContext is not null);
            sent = SendOrRefuseAsync(call, turn, context);
        }
        finally
        {
            lock (_lock)
            {
                _flow.Remove(call);
                _unsent--;
                Schedule();
            }
        }
        // The caller's code must not run in the thread that serves the line.
        if (sent.IsCompleted)
            await Task.Yield();
        var left = Timeout - (Now - call.ArrivedAt);
        // Orleans' own timeout is less exact than this, and has the better message.
        if (call.FinishesWork || left > Timeout - TimeSpan.FromSeconds(1))
            await sent.ConfigureAwait(false);
        else
            await sent.WaitAsync(left > Tick ? left : Tick, time).ConfigureAwait(false);
    }

    /// <summary>Counts a call's wait. A shed call fails as Orleans reports the failure of a grain's storage.</summary>
    private Task SendOrRefuseAsync(Call call, Turn turn, IOutgoingGrainCallContext context)
    {
        var cause = turn == Turn.Send || call.FinishesWork ? null : States?.Refusal(turn == Turn.Overloaded);
        if (cause is not NoQuorumException)
            counts.OnWaited(Now - call.ArrivedAt, isShed: cause is not null);
        return cause is null ? RunAsync(context) : Task.FromException(new OrleansException(cause.Message, cause));
    }

    private async Task RunAsync(IOutgoingGrainCallContext context)
    {
        Interlocked.Increment(ref _running);
        try
        {
            await context.Invoke().ConfigureAwait(false);
        }
        finally
        {
            Interlocked.Decrement(ref _running);
            if (Volatile.Read(ref _unsent) > 0)
                OnProgress();
        }
    }

    private void OnProgress()
    {
        lock (_lock)
        {
            pace.OnProgress();
            Schedule();
        }
    }

    private void Schedule() => _isScheduled = _isScheduled || ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);

    /// <summary>The next call that leaves the line; null if none does now.</summary>
    private (Call Call, Turn Turn)? TakeNext()
    {
        lock (_lock)
        {
            var now = Now;
            if (_flow.FindLate(now) is Call late)
                return Leave(late, Turn.Overloaded);
            if (_flow.Next is not Call next)
            {
                _timer?.Dispose();
                _timer = null;
            }
            else if (next.Outages != Outages && !next.FinishesWork)
                return Leave(next, Turn.NoQuorum);
            // A grain sends in its own turn, so its calls would pile up there, and leave together.
            else if (_unsent - _flow.Waiting.Calls < CallPace.AtOnce && pace.TryBegin(_running, States?.Flow, now))
            {
                _flow.OnAdmitted(next, now);
                return Leave(next, Turn.Send);
            }
            _isScheduled = false;
            return null;
        }
    }

    private (Call, Turn) Leave(Call call, Turn turn)
    {
        _flow.Remove(call);
        return (call, turn);
    }

    private sealed class Call(AdmissionFlow flow, TimeSpan waitMax, bool isOfRuntime) : AdmissionCall(flow, 0, waitMax, isOfRuntime)
    {
        /// <summary>The caller goes on in the thread that gives the turn, so calls are sent in their order.</summary>
        public TaskCompletionSource<Turn> Source { get; } = new();

        /// <summary>Those of the states when the call came.</summary>
        public int Outages { get; init; }
    }
}
