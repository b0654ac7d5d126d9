using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Admitting;

/// <summary>Calls that wait in one line, such as those for the states of one grain type. Only its <see cref="AdmissionQueue"/> changes
/// it.</summary>
internal sealed class AdmissionFlow
{
    private static readonly TimeSpan Period = TimeSpan.FromSeconds(2);

    private long _period;
    private int _ended,
        _endedBefore;
    private TimeSpan _answeredUpTo,
        _noQuorumAt;

    /// <summary>The calls that finish started work, and then all others.</summary>
    public LinkedList<AdmissionCall>[] Lines { get; } =
    [
        [],
        [],
    ];

    public AdmissionCall? Next => (Lines[0].First ?? Lines[1].First)?.Value;

    public Load Waiting { get; set; }

    public Load Running { get; set; }

    /// <summary>The moving average of its values' sizes. A read counts with it, because its own size is unknown until it ends.</summary>
    public int UsualBytes { get; private set; }

    public TimeSpan? ShedAt { get; set; }

    /// <summary>Whether a new call is hopeless: the flow has just shed another, its line is a second old, and more calls wait than
    /// ended in the last 2 to 4 s. A burst may use its whole time, but under lasting overload a long line would only delay every
    /// call.</summary>
    public bool Sheds(TimeSpan now)
    {
        Turn(now);
        return now - ShedAt < 2 * Period && now - Lines[1].First?.Value.ArrivedAt > Period / 2 && Waiting.Calls > _ended + _endedBefore;
    }

    public void OnEnded(AdmissionCall call, TimeSpan now)
    {
        Turn(now);
        _ended++;
        if (call.IsAnswered && call.AdmittedAt > _answeredUpTo)
            _answeredUpTo = call.AdmittedAt;
        OnSize(call.Bytes);
    }

    /// <summary>A call has found no quorum. Returns whether the calls that wait would find none either: it is the first such call of its
    /// window, and no later call was answered. With more nodes than acceptors, an outage affects only some keys.</summary>
    public bool OnNoQuorum(AdmissionCall call, TimeSpan now)
    {
        call.IsAnswered = false;
        if (call.AdmittedAt < _noQuorumAt)
            return false;
        _noQuorumAt = now;
        return _answeredUpTo <= call.AdmittedAt;
    }

    public void OnSize(int bytes)
    {
        if (bytes > 0)
            UsualBytes = UsualBytes == 0 ? bytes : UsualBytes + ((bytes - UsualBytes) / 16);
    }

    private void Turn(TimeSpan now)
    {
        var period = now.Ticks / Period.Ticks;
        if (period != _period)
            (_endedBefore, _ended, _period) = (period == _period + 1 ? _ended : 0, 0, period);
    }
}

/// <summary>Some calls, and their bytes.</summary>
internal readonly record struct Load(int Calls, long Bytes)
{
    public Load With(int bytes) => new(Calls + 1, Bytes + bytes);

    public Load Without(int bytes) => new(Calls - 1, Bytes - bytes);
}

/// <summary>One call of the application, with all its rounds and parts.</summary>
/// <param name="flow">Its flow.</param>
/// <param name="bytes">The size of what it writes; 0 for a read.</param>
/// <param name="waitMax">How long it may wait: the same for all calls of a flow.</param>
/// <param name="finishesWork">Whether it goes first, as the write of a grain that has just read.</param>
internal class AdmissionCall(AdmissionFlow flow, int bytes, TimeSpan waitMax, bool finishesWork = false)
{
    public AdmissionFlow Flow => flow;

    /// <summary>The size of its value. A read may set it before it leaves.</summary>
    public int Bytes { get; set; } = bytes;

    public bool FinishesWork => finishesWork;

    public TimeSpan ArrivedAt { get; set; }

    public TimeSpan ExpiresAt => ArrivedAt + waitMax;

    public TimeSpan AdmittedAt { get; set; }

    /// <summary>Whether its end shows that a quorum answers.</summary>
    public bool IsAnswered { get; set; } = true;

    /// <summary>What it takes of the window.</summary>
    public int Charge { get; set; }

    /// <summary>A large value travels in parts, one after the other.</summary>
    public int Steps => 1 + (Bytes / RegisterValue.MaxBytes);

    /// <summary>Its place in its line; null unless it waits.</summary>
    public LinkedListNode<AdmissionCall>? Place { get; set; }
}
