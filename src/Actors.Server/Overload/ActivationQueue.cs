using Actors.Infrastructure;
using Actors.Protocol.Node.Admitting;
using Actors.Runtime;
using Actors.Server.Node;

namespace Actors.Server.Overload;

/// <summary>The activations of one grain type that a silo has yet to begin. A few begin at a time, each time from the end of the thread
/// pool's queue, so that queue stays short. They pause while the reads of earlier activations queue, but never for a call's end.</summary>
/// <param name="states">The lane of the type's states.</param>
/// <param name="callTime">The time for calls on these states.</param>
/// <param name="stopping">Ends all pauses.</param>
internal sealed class ActivationQueue(
    AdmissionLane states,
    CallTime callTime,
    AdmissionCounts counts,
    TimeProvider time,
    CancellationToken stopping
) : IThreadPoolWorkItem
{
    /// <summary>So many waiting reads keep the nodes busy.</summary>
    public const int BacklogMax = 64;

    /// <summary>How many turns may be given and not yet used, and how many more are given each second. Otherwise a busy thread pool or a
    /// busy calling grain could stop the queue.</summary>
    private const int AtOnce = 32,
        PerSecondMin = 250;

    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(10);

    private readonly Lock _lock = new();
    private readonly AdmissionFlow _flow = new();
    private readonly long _started = time.GetTimestamp();
    private ITimer? _timer;
    private TimeSpan _servedAt;
    private bool _isScheduled;
    private int _unused;

    private TimeSpan Now => time.GetElapsedTime(_started);

    /// <summary>The turn of a call that arrives now.</summary>
    /// <param name="timeout">The response timeout of that call.</param>
    public Turn NewTurn(TimeSpan timeout)
    {
        var waitMax = !callTime.IsDefault && callTime.WaitMax < 0.9 * timeout ? callTime.WaitMax : 0.9 * timeout;
        var priority = states.Flow.HasParticipants ? CallPriority.Participant : CallPriority.Normal;
        return new(_flow, waitMax, priority) { ArrivedAt = Now, Outages = states.Flow.Outages };
    }

    /// <summary>Queues or sheds a turn, unless its wait has ended.</summary>
    public void Add(Turn turn)
    {
        lock (_lock)
        {
            if (turn.Source.Task.IsCompleted)
                return;
            if (_timer is null)
                (_timer, _servedAt) = (Detached.Timer(time, Schedule, Tick, Tick), Now);
            if (_flow.TryAdd(turn, _flow.Waiting.Calls >= AdmissionQueue.WaitingMax, Now))
                Schedule();
            else
            {
                states.OnLastingOverload();
                End(turn, states.Refusal(isOverloaded: true));
            }
        }
    }

    /// <summary>Ends the wait of a call that needs no turn any more.</summary>
    public void Skip(Turn turn)
    {
        lock (_lock)
        {
            _flow.Remove(turn);
            turn.Source.TrySetResult(null);
        }
    }

    /// <summary>A call has been sent, refused or given up. A grain sends on its own scheduler, so turns could pile up there, and all
    /// their calls would leave together.</summary>
    public void Leave(Turn turn)
    {
        lock (_lock)
        {
            Skip(turn);
            if (turn.IsUnused && --_unused < AtOnce / 2)
                Schedule();
            turn.IsUnused = false;
        }
    }

    void IThreadPoolWorkItem.Execute()
    {
        lock (_lock)
        {
            var now = Now;
            var turns = Math.Max(AtOnce - _unused, (int)((now - _servedAt).TotalSeconds * PerSecondMin));
            (_isScheduled, _servedAt) = (false, turns > 0 ? now : _servedAt);
            while (turns-- > 0 && TryEndNext(now)) { }
            if (_flow.Next is not null)
                return;
            _timer?.Dispose();
            _timer = null;
        }
    }

    private bool TryEndNext(TimeSpan now)
    {
        // An activation whose read would outlast its caller takes the disks from those that can still be answered.
        if (_flow.FindLate(now, margin: states.Flow.ReadWait) is Turn late)
            End(late, states.Refusal(isOverloaded: true));
        else if (_flow.Next is not Turn next)
            return false;
        else if (next.Outages != states.Flow.Outages)
            End(next, states.Refusal(isOverloaded: false));
        else if (states.Flow.ReadBacklog < BacklogMax || stopping.IsCancellationRequested)
        {
            _flow.OnAdmitted(next, now);
            next.IsGranted = true;
            End(next, refusal: null);
        }
        else
            return false;
        return true;
    }

    private void End(Turn turn, RegisterException? refusal)
    {
        if (turn.IsUnused = _flow.Remove(turn))
            _unused++;
        turn.Source.SetResult(refusal);
        if (refusal is not NoQuorumException)
            counts.OnWaited(Now - turn.ArrivedAt, isShed: refusal is not null);
    }

    private void Schedule()
    {
        lock (_lock)
            _isScheduled = _isScheduled || ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
    }

    /// <summary>One call's wait.</summary>
    internal sealed class Turn(AdmissionFlow flow, TimeSpan waitMax, CallPriority priority) : AdmissionCall(flow, 0, waitMax, priority)
    {
        /// <summary>Completes with the error of a refused call, and otherwise with null.</summary>
        public TaskCompletionSource<RegisterException?> Source { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        /// <summary>The <see cref="AdmissionFlow.Outages"/> of the states when the call came.</summary>
        public int Outages { get; init; }

        public bool IsGranted { get; set; }

        public bool IsUnused { get; set; }
    }
}
