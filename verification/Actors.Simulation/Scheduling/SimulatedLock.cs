namespace Actors.Simulation.Scheduling;

/// <summary>The lock of the schedule. A grant is over for the others once it was not renewed for the lease plus the drift.</summary>
internal sealed class SimulatedLock(ScheduleWorld world)
{
    private const double Drift = 0.05;

    private readonly Dictionary<long, TimeSpan> _renewedAt = [];
    private long _token;
    private bool _isTaken;

    /// <summary>The token of the latest attempt that has begun to work.</summary>
    public long? LatestBegun { get; set; }

    /// <summary>Takes the lock if it is free or over.</summary>
    /// <returns>The fencing token; null if another node has the lock.</returns>
    public long? TryTake()
    {
        if (world.Boundary.TakesLock && _isTaken && world.Events.Now - _renewedAt[_token] <= world.Plan.Lease * (1 + Drift))
            return null;
        if (_isTaken)
            world.Count("takes over");
        (_token, _isTaken) = (_token + 1, true);
        _renewedAt[_token] = world.Events.Now;
        return _token;
    }

    public bool Renew(long token)
    {
        if (token != _token || !_isTaken)
            return false;
        _renewedAt[token] = world.Events.Now;
        return true;
    }

    public void Release(long token)
    {
        if (token == _token)
            _isTaken = false;
        _renewedAt.Remove(token);
    }

    /// <summary>Whether the holder may still rely on its grant.</summary>
    public bool IsHeld(long token) => _renewedAt.TryGetValue(token, out var at) && world.Events.Now - at < world.Plan.Lease;
}
