namespace Actors.Protocol.Reminders;

/// <summary>Keeps two silos from ticking one reminder at a time, without a message between them. A silo ticks only while it has lately read
/// the membership, and takes over only when all others must have read what it has read. Times are those of a monotonic clock.</summary>
internal sealed class ShareLease
{
    public static readonly TimeSpan Length = TimeSpan.FromSeconds(2);

    /// <summary>Allows for clocks that differ in their rates.</summary>
    public static readonly TimeSpan Wait = Length * 1.05;

    private TimeSpan _heldUntil = TimeSpan.MinValue,
        _exclusiveFrom = TimeSpan.MaxValue;

    public bool IsHeld(TimeSpan now) => now < _heldUntil;

    /// <summary>Whether a silo with work should renew it now.</summary>
    public bool IsAging(TimeSpan now) => !IsHeld(now + (Length / 2));

    /// <summary>Whether the earlier owners of this silo's share have stopped.</summary>
    public bool IsExclusive(TimeSpan now) => now >= _exclusiveFrom;

    /// <summary>A read of the membership has shown that this silo is not dead, and the silo follows what it has shown.</summary>
    /// <param name="asked">A moment before that read began.</param>
    public void OnConfirmed(TimeSpan asked) => _heldUntil = asked + Length;

    /// <param name="now">The moment.</param>
    /// <param name="isAlone">Whether no other silo can have a lease.</param>
    public void OnOwnersChanged(TimeSpan now, bool isAlone) => _exclusiveFrom = isAlone ? now : now + Wait;
}
