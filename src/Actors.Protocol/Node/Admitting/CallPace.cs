namespace Actors.Protocol.Node.Admitting;

/// <summary>When a silo sends the calls of one grain method. A call that waits here has no activation and no work in the thread pool yet,
/// and shedding it costs a fraction of a failed activation.</summary>
/// <remarks>No call waits for another grain call to end, so long calls and recursion cannot block the line. The rules take
/// <c>running</c>, the method's unanswered calls, and <c>backlog</c>, the calls on the states of its grain type that wait for
/// admission.</remarks>
internal sealed class CallPace
{
    /// <summary>So many calls may always run, and a backlog of so many keeps the disks busy.</summary>
    public const int Few = 64;

    /// <summary>How many calls begin for each turn of the thread pool's queue.</summary>
    public const int AtOnce = 32;

    private static readonly TimeSpan Caution = TimeSpan.FromSeconds(1);

    private TimeSpan? _backlogAt;
    private int _credit;

    /// <summary>Whether a call may skip an empty line.</summary>
    public static bool Passes(int running, int backlog) => running < (backlog < Few ? AdmissionQueue.RunningMax : Few);

    /// <summary>A call has ended, or some time has passed.</summary>
    public void OnProgress() => _credit = Math.Min(_credit + 2, AdmissionQueue.RunningMax);

    /// <summary>Whether the next call of the line begins now. A call reaches its state only later, so near a backlog, calls begin at most
    /// twice as fast as they end.</summary>
    public bool TryBegin(int running, int backlog, TimeSpan now)
    {
        if (backlog >= Few)
            (_backlogAt, _credit) = (now, 0);
        if (_credit == 0)
            return running < Few || !(now - _backlogAt < Caution);
        _credit--;
        return true;
    }
}
