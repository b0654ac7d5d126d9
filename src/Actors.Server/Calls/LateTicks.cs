namespace Actors.Server.Calls;

/// <summary>Counts the ticks of reminders that this silo sends late, or must send again. Thread-safe.</summary>
internal sealed class LateTicks
{
    private long _waiting,
        _ended;

    /// <summary>The ticks that have become late, and those of them that were delivered.</summary>
    public (long Begun, long Ended) Counts =>
        Volatile.Read(ref _ended) is var ended ? (ended + Volatile.Read(ref _waiting), ended) : default;

    /// <summary>So many late ticks wait now.</summary>
    public void OnSurvey(long waiting) => Volatile.Write(ref _waiting, waiting);

    public void OnDelivered() => Interlocked.Increment(ref _ended);
}
