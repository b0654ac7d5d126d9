namespace Actors.Server.Calls;

/// <summary>Counts the ticks of reminders that this silo sends late, or must send again. Thread-safe.</summary>
internal sealed class LateTicks
{
    /// <summary>A first tick may be sent a second after its time without any fault.</summary>
    private static readonly TimeSpan LateAfter = TimeSpan.FromSeconds(5);

    /// <summary>A timer may fire early, and its tick would then seem a whole period late.</summary>
    private static readonly TimeSpan EarlyMax = TimeSpan.FromSeconds(1);

    private long _begun,
        _ended;

    /// <summary>The ticks that have become late, and those of them whose delivery has ended.</summary>
    public (long Begun, long Ended) Counts
    {
        get
        {
            var ended = Volatile.Read(ref _ended);
            return (Volatile.Read(ref _begun), ended);
        }
    }

    /// <summary>Follows one tick until the result is disposed.</summary>
    /// <param name="firstDue">The stored time of a first tick, which Orleans may not know; null for a later tick.</param>
    public Delivery Follow(TickStatus status, DateTime? firstDue = null)
    {
        var delivery = new Delivery(this);
        if ((status.CurrentTickTime - firstDue ?? DelayOfLater(status)) > LateAfter)
            delivery.OnLate();
        return delivery;
    }

    private static TimeSpan DelayOfLater(TickStatus status) =>
        status.Period > TimeSpan.Zero
            ? TimeSpan.FromTicks((status.CurrentTickTime - status.FirstTickTime + EarlyMax).Ticks % status.Period.Ticks) - EarlyMax
            : TimeSpan.Zero;

    /// <summary>One tick with all its repeats. It counts once.</summary>
    internal sealed class Delivery(LateTicks ticks) : IDisposable
    {
        private bool _isLate;

        public void OnLate()
        {
            if (!_isLate)
                Interlocked.Increment(ref ticks._begun);
            _isLate = true;
        }

        public void Dispose()
        {
            if (_isLate)
                Interlocked.Increment(ref ticks._ended);
        }
    }
}
