using Actors.Protocol.Register;

namespace Actors.Protocol.Node.Proposing;

/// <summary>
/// The callers on this node that wait for registers to be decided by any proposer. A hint wakes them. A hint may be lost, so
/// the engine also reads each register at growing intervals. All reads fall on common moments, so those for thousands of
/// callers travel in a few batches.
/// </summary>
/// <param name="timers">Returns a <see cref="Watch"/> when its next read is due.</param>
/// <param name="random">For the intervals.</param>
/// <param name="pauseMax">The longest interval.</param>
internal sealed class Watches(Timers timers, Random random, TimeSpan pauseMax)
{
    private const int DoublingsMax = 6;
    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(250);

    // No pause is shorter than a step, so no moment is missed.
    private readonly TimeSpan _step = FirstPause < pauseMax ? FirstPause : pauseMax;

    private readonly Dictionary<RegisterKey, Watch> _byKey = [];

    /// <summary>The watch if the caller is its first: a read is due at once. Otherwise null.</summary>
    public Watch? Join(RegisterKey key, Caller caller)
    {
        var isJoined = _byKey.TryGetValue(key, out var watch);
        if (!isJoined)
            _byKey.Add(key, watch = new Watch(key));
        watch!.Callers.Add(caller);
        return isJoined ? null : watch;
    }

    /// <summary>Forgets a caller. It gets no outcome.</summary>
    public void Leave(RegisterKey key, Caller caller)
    {
        if (_byKey.TryGetValue(key, out var watch) && watch.Callers.Remove(caller) && watch.Callers.Count == 0)
            End(key);
    }

    /// <summary>Forgets all callers that wait for a register.</summary>
    /// <returns>Those callers.</returns>
    public IReadOnlyList<Caller> End(RegisterKey key)
    {
        if (!_byKey.Remove(key, out var watch))
            return [];
        watch.Due = null;
        return watch.Callers;
    }

    /// <summary>A read has found no decision. The next one is due later, if a caller still waits.</summary>
    public void LookLater(Watch watch, TimeSpan now)
    {
        if (watch.Callers.Count == 0)
            return;
        var pause = FirstPause * (1 << Math.Min(++watch.Looks, DoublingsMax)) * (0.5 + random.NextDouble());
        var due = now + (pause < pauseMax ? pause : pauseMax);
        timers.Set(watch, new TimeSpan(due.Ticks - (due.Ticks % _step.Ticks)));
    }
}

/// <summary>The callers on this node that wait for one register to be decided.</summary>
internal sealed class Watch(RegisterKey key) : Timed
{
    public RegisterKey Key => key;
    public List<Caller> Callers { get; } = [];

    /// <summary>How many reads have found no decision.</summary>
    public int Looks { get; set; }
}

/// <summary>The engine's own read for the callers that wait for a register.</summary>
internal sealed class WatchRead(Watch watch) : Caller
{
    public Watch Watch => watch;

    public override void Complete(Outcome outcome) => throw new InvalidOperationException("A look is told by the engine itself.");
}
