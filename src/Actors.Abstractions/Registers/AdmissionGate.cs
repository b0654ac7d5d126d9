using Actors.Protocol.Node.Admitting;
using Actors.Protocol.Register;
using Actors.Runtime;

namespace Actors.Infrastructure;

/// <summary>Runs the <see cref="AdmissionQueue"/> of a node, guest or client with a lock, a clock and tasks.</summary>
internal sealed class AdmissionGate
{
    /// <summary>The outcome of a call that was shed.</summary>
    public static readonly Outcome Overloaded = new(OutcomeKind.Unknown, null, 0, 0) { IsOverloaded = true };

    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(50);

    private readonly Lock _lock = new();
    private readonly AdmissionQueue _queue = new(GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / 8);
    private readonly PacedRefusals _refusals = new();
    private readonly TimeProvider _time;
    private readonly long _started;
    private ITimer? _timer;

    public AdmissionGate(TimeProvider time) => (_time, _started) = (time, time.GetTimestamp());

    /// <summary>Gets the wait of each call that could not run at once, and whether the call was shed.</summary>
    public Action<TimeSpan, bool>? Waited { get; set; }

    public int WaitingCalls => _queue.Waiting.Calls;

    public TimeProvider Time => _time;

    private TimeSpan Now => _time.GetElapsedTime(_started);

    /// <inheritdoc cref="AdmissionQueue.TryAdmit"/>
    public bool TryEnter(Ticket ticket)
    {
        lock (_lock)
            return ticket.IsAdmitted = _queue.TryAdmit(ticket, Now);
    }

    /// <summary>Waits for the turn of a call that <see cref="TryEnter"/> has not admitted.</summary>
    /// <returns>Null if the call is admitted; otherwise its outcome.</returns>
    public async Task<Outcome?> WaitAsync(Ticket ticket, CancellationToken cancellationToken)
    {
        var turn = ticket.Turn = new(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_lock)
        {
            _timer ??= Detached.Timer(_time, OnTick, Tick, Tick);
            if (_queue.TryEnqueue(ticket, Now))
                Advance(Now);
            else
                _refusals.Add(turn, Overloaded);
        }
        var refusal = await turn.Task.WaitAsync(cancellationToken).ConfigureAwait(false);
        if (refusal is null or { IsOverloaded: true })
            Waited?.Invoke(Now - ticket.ArrivedAt, refusal is not null);
        return refusal;
    }

    /// <inheritdoc cref="AdmissionFlow.OnLastingOverload"/>
    public void OnLastingOverload(AdmissionFlow flow)
    {
        lock (_lock)
            flow.OnLastingOverload(Now);
    }

    private void OnNoQuorum(Ticket ticket, Outcome outcome)
    {
        lock (_lock)
            if (ticket.Flow.OnNoQuorum(ticket, Now))
                while (ticket.Flow.Next is Ticket next && _queue.Withdraw(next))
                    _refusals.Add(next.Turn!, outcome);
    }

    private void Leave(Ticket ticket)
    {
        lock (_lock)
        {
            var now = Now;
            if (!_queue.Withdraw(ticket) && ticket.IsAdmitted)
                _queue.Leave(ticket, now);
            ticket.IsAdmitted = false;
            Advance(now);
        }
    }

    private void OnTick()
    {
        lock (_lock)
        {
            Advance(Now);
            if (WaitingCalls > 0)
                return;
            _timer?.Dispose();
            _timer = null;
        }
    }

    private void Advance(TimeSpan now)
    {
        while (_queue.ShedNext(now) is Ticket late)
            _refusals.Add(late.Turn!, Overloaded);
        while (_queue.AdmitNext(now) is Ticket next)
        {
            next.IsAdmitted = true;
            next.Turn!.SetResult(null);
        }
    }

    /// <summary>A call at the gate. Dispose of it when the call ends, however it ends.</summary>
    internal sealed class Ticket(AdmissionGate gate, AdmissionFlow flow, int bytes, TimeSpan waitMax, CallPriority priority = default)
        : AdmissionCall(flow, bytes, waitMax, priority),
            IDisposable
    {
        public bool IsAdmitted { get; set; }

        public TaskCompletionSource<Outcome?>? Turn { get; set; }

        /// <summary>The calls that wait behind this one learn of the outage now, and not one window after the other.</summary>
        /// <param name="missing">See <see cref="Outcome.Missing"/>.</param>
        public void OnNoQuorum(string? missing = null) =>
            gate.OnNoQuorum(this, new(OutcomeKind.NoQuorum, null, 0, 0) { Missing = missing });

        public void Dispose() => gate.Leave(this);
    }
}
