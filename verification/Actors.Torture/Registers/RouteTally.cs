using System.Collections.Concurrent;

namespace Actors.Torture.Registers;

/// <summary>Counts the results of calls, from any thread.</summary>
internal sealed class RouteTally
{
    private readonly ConcurrentDictionary<string, long> _failures = new();
    private long _calls;
    private long _decisions;
    private long _fast;
    private long _failuresWhileDown;

    /// <summary>Of the calls that decided a register.</summary>
    public Latencies Latencies { get; } = new();

    public GapMeter Gap { get; } = new();

    public long Calls => _calls;

    /// <summary>Registers whose winner was told that it won.</summary>
    public long Decisions => _decisions;

    /// <summary>Those of them that needed no classic round.</summary>
    public long Fast => _fast;

    /// <summary>Calls without an answer, by kind of failure.</summary>
    public IReadOnlyDictionary<string, long> Failures => _failures;

    /// <summary>
    /// Calls without an answer while the only node of the route was down. They could not succeed.
    /// </summary>
    public long FailuresWhileDown => _failuresWhileDown;

    public void OnCall() => Interlocked.Increment(ref _calls);

    public void OnDecision(TimeSpan latency, bool fast)
    {
        Interlocked.Increment(ref _decisions);
        if (fast)
            Interlocked.Increment(ref _fast);
        Latencies.Add(latency);
    }

    public void OnFailure(string kind, bool down)
    {
        if (down)
            Interlocked.Increment(ref _failuresWhileDown);
        else
            _failures.AddOrUpdate(kind, 1, (_, count) => count + 1);
    }
}
