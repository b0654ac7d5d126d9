using Actors.Runtime.Metrics;
using Microsoft.Extensions.Options;
using Orleans.Configuration;

namespace Actors.Server.Node;

/// <summary>Counts the calls of a silo that could not run at once.</summary>
internal sealed class AdmissionCounts(IOptions<SiloOptions> silo, [OwnClock] TimeProvider time)
{
    /// <summary>A longer wait is overload, although the call is admitted.</summary>
    private static readonly TimeSpan LongWait = TimeSpan.FromSeconds(5);

    private long _admitted,
        _waitMs,
        _shed,
        _overloadedAt = long.MinValue;

    /// <summary>Raised for each call that is shed, or has waited long.</summary>
    public event Action? Overloaded;

    public string Silo => silo.Value.SiloName;

    public long Admitted => Volatile.Read(ref _admitted);

    /// <summary>The sum of the admitted calls' waits.</summary>
    public long WaitMs => Volatile.Read(ref _waitMs);

    public long Shed => Volatile.Read(ref _shed);

    public bool WasOverloadedWithin(TimeSpan span) =>
        Volatile.Read(ref _overloadedAt) is not long.MinValue and var at && time.GetElapsedTime(at) <= span;

    public void OnWaited(TimeSpan wait, bool isShed)
    {
        Interlocked.Increment(ref isShed ? ref _shed : ref _admitted);
        if (!isShed)
            Interlocked.Add(ref _waitMs, (long)wait.TotalMilliseconds);
        WriteOnceMeter.AdmissionWait.Record(
            wait.TotalSeconds,
            new(WriteOnceMeter.NodeTag, Silo),
            new(WriteOnceMeter.OutcomeTag, isShed ? "shed" : "admitted")
        );
        if (!isShed && wait < LongWait)
            return;
        Volatile.Write(ref _overloadedAt, time.GetTimestamp());
        Overloaded?.Invoke();
    }
}
