using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Admitting;

/// <summary>The rules of admission control: which calls of a process run, which wait, and which are shed. Without them, all calls of a
/// burst would run at once, and expire together. A call that waits has sent nothing.</summary>
/// <remarks>One caller at a time. Each passes the time since any fixed moment.</remarks>
/// <param name="waitingBytesMax">The bytes of waiting calls at which the queue is full.</param>
internal sealed class AdmissionQueue(long waitingBytesMax)
{
    /// <summary>Two full batches run, and the calls of some seconds may wait.</summary>
    public const int RunningMax = 1024,
        WaitingMax = 200_000;

    private readonly AdmissionWindow _window = new();
    private readonly List<AdmissionFlow> _backlogged = [];

    public Load Running { get; private set; }

    public Load Waiting { get; private set; }

    public bool IsWindowFull => Running.Bytes >= _window.Bytes;

    private bool HasRoom => Running.Calls < RunningMax && !IsWindowFull;

    /// <summary>Admits a call that need not wait. Each flow may always run one call, so no flow can block another.</summary>
    public bool TryAdmit(AdmissionCall call, TimeSpan now)
    {
        call.ArrivedAt = now;
        call.Flow.OnSize(call.Bytes);
        if (call.Flow.Waiting.Calls > 0 || (call.Flow.Running.Calls > 0 && !(HasRoom && _backlogged.Count == 0)))
            return false;
        Admit(call, now);
        return true;
    }

    /// <summary>Lets a call wait that was not admitted. False if it is shed.</summary>
    public bool TryEnqueue(AdmissionCall call, TimeSpan now)
    {
        var flow = call.Flow;
        // Memory first, so that a failed allocation changes nothing.
        _backlogged.EnsureCapacity(_backlogged.Count + 1);
        // The activations bound the final calls, and free their memory only afterwards.
        var isFull = call.Priority != CallPriority.Final && IsFull(Waiting, 1) && IsFull(flow.Waiting, _backlogged.Count);
        if (!flow.TryAdd(call, isFull, now))
            return false;
        if (flow.Waiting.Calls == 1)
            _backlogged.Add(flow);
        Waiting = Waiting.With(call.Bytes);
        return true;
    }

    /// <summary>An admitted call has ended. Call <see cref="AdmitNext"/> afterwards.</summary>
    public void Leave(AdmissionCall call, TimeSpan now)
    {
        _window.OnEnded(call, IsWindowFull, now);
        call.Flow.OnEnded(call);
        (Running, call.Flow.Running) = (Running.Without(call.Charge), call.Flow.Running.Without(call.Charge));
    }

    /// <summary>Admits the next call of the flow that has the least under way; null if none may run.</summary>
    public AdmissionCall? AdmitNext(TimeSpan now)
    {
        AdmissionFlow? least = null;
        foreach (var flow in _backlogged)
            if (least is null || ShareOf(flow) < ShareOf(least))
                least = flow;
        if (least is not { Next: { } call } || !(HasRoom || least.Running.Calls == 0))
            return null;
        Withdraw(call);
        Admit(call, now);
        return call;
    }

    /// <summary>Sheds one call that has waited for too long; null if there is none.</summary>
    public AdmissionCall? ShedNext(TimeSpan now)
    {
        foreach (var flow in _backlogged)
            if (flow.FindLate(now) is { } call)
            {
                Withdraw(call);
                return call;
            }
        return null;
    }

    /// <summary>Takes a call out of its line. False if it does not wait.</summary>
    public bool Withdraw(AdmissionCall call)
    {
        if (!call.Flow.Remove(call))
            return false;
        Waiting = Waiting.Without(call.Bytes);
        if (call.Flow.Waiting.Calls == 0)
            _backlogged.Remove(call.Flow);
        return true;
    }

    /// <summary>A full queue refuses only the flows that have their share of it.</summary>
    private bool IsFull(Load waiting, int shares) => waiting.Calls >= WaitingMax / shares || waiting.Bytes >= waitingBytesMax / shares;

    private double ShareOf(AdmissionFlow flow) =>
        Math.Max((double)flow.Running.Calls / RunningMax, (double)flow.Running.Bytes / _window.Bytes);

    private void Admit(AdmissionCall call, TimeSpan now)
    {
        call.Flow.OnAdmitted(call, now);
        call.Charge = Math.Min(call.Bytes > 0 ? call.Bytes : call.Flow.UsualBytes, RegisterValue.MaxBytes);
        (Running, call.Flow.Running) = (Running.With(call.Charge), call.Flow.Running.With(call.Charge));
    }
}
