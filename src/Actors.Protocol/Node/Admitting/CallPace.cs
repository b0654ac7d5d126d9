namespace Actors.Protocol.Node.Admitting;

/// <summary>When a silo sends the calls of one grain method. A call that waits here has no activation and no work in the thread pool yet,
/// and shedding it costs a fraction of a failed activation.</summary>
/// <remarks>No call waits for another grain call to end, so long calls and recursion cannot block the line. The rules take
/// <c>running</c>, the method's unanswered calls, and <c>states</c>, the flow of its grain type's states, if any.</remarks>
/// <param name="isTick">Whether the calls are reminder ticks. All silos send them at the same moment, mostly to other silos, whose thread
/// pools the sender cannot see. So the answers set the pace.</param>
internal sealed class CallPace(bool isTick = false)
{
    /// <summary>How many calls begin for each turn of the thread pool's queue.</summary>
    public const int AtOnce = 32;

    /// <summary>Beyond so many unanswered ticks, one begins in each <see cref="TickInterval"/>: their handlers may be slow.</summary>
    private const int TicksMax = 256;

    private static readonly TimeSpan TickInterval = TimeSpan.FromMilliseconds(4),
        Caution = TimeSpan.FromSeconds(1);

    private TimeSpan? _backlogAt;
    private TimeSpan _nextTickAt;
    private int _credit;

    /// <summary>Whether a call may skip an empty line.</summary>
    public bool Passes(int running, AdmissionFlow? states) =>
        running
        < (
            HasBacklog(states) ? FewOf(states)
            : isTick ? TicksMax
            : AdmissionQueue.RunningMax
        );

    /// <summary>So many calls may always run, and a backlog of so many keeps the disks busy. They are not shed early, so they hold about
    /// 1 MiB: more would delay the recovery on a slow disk.</summary>
    private static int FewOf(AdmissionFlow? states) => Math.Clamp(1024 * 1024 / (1 + (states?.UsualBytes ?? 0)), 4, 64);

    /// <summary>A call has ended, or some time has passed.</summary>
    public void OnProgress() => _credit = Math.Min(_credit + 2, AdmissionQueue.RunningMax);

    /// <summary>Whether the next call of the line begins now. A call reaches its state only later, so near a backlog, calls begin at most
    /// twice as fast as they end.</summary>
    public bool TryBegin(int running, AdmissionFlow? states, TimeSpan now)
    {
        if (HasBacklog(states))
            (_backlogAt, _credit) = (now, 0);
        if (isTick && running >= TicksMax && !TryPassTick(now))
            return false;
        if (_credit == 0)
            return running < FewOf(states) || !(now - _backlogAt < Caution);
        _credit--;
        return true;
    }

    private bool TryPassTick(TimeSpan now)
    {
        if (_nextTickAt > now)
            return false;
        var earliest = now - (AtOnce * TickInterval);
        _nextTickAt = (_nextTickAt > earliest ? _nextTickAt : earliest) + TickInterval;
        return true;
    }

    private static bool HasBacklog(AdmissionFlow? states) => states?.Waiting.Calls >= FewOf(states);
}
