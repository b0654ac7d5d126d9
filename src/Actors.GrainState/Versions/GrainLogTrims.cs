using Actors.Log;
using Actors.Protocol.Register;
using Actors.Runtime;

namespace Actors.GrainState.Versions;

/// <summary>Makes the nodes forget the old slots of a grain's log, for one writer. A trim that is lost costs only space: a later one
/// includes its slots, and so does the sweep.</summary>
/// <param name="slots">Those of the log, as this writer reaches them.</param>
internal sealed class GrainLogTrims(LogSlots slots, TimeProvider time, WaitingTrims waiting)
{
    /// <summary>The number of slots between two trims that go to all nodes.</summary>
    public const int Every = 16;

    /// <summary>A trim and the decision that it stores would take a third of the CPU time of a small write. So where trims cannot ride on
    /// accepts, those of such a state are <see cref="Interval"/> apart, unless one is due for <see cref="Every"/>.</summary>
    private const int SmallBytesMax = 4 * 1024;

    /// <summary>A trim of more slots goes to all nodes.</summary>
    private const int RecentMax = 2;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    /// <summary>A writer whose writes are less far apart will probably write again, and that write trims at no cost.</summary>
    private static readonly TimeSpan GapMax = TimeSpan.FromSeconds(15);

    private readonly Lock _lock = new();

    // The slot that this writer has won last, the first one that it needs, and what it has trimmed.
    private long _latest = -1,
        _needed,
        _floor;
    private long? _trimmedAt;
    private long _writtenAt;

    // Runs while the writer waits for a pause. Until then its writes trim by themselves, which takes a guest no read.
    private ITimer? _timer;

    // After this time without a write, the writer trims, unless many others wait: a few of its recent gaps, and so less than a minute.
    private TimeSpan _pause = Interval;

    /// <summary>The writer has won a slot with a version of a state. Parts are forgotten with their version.</summary>
    public void OnVersion(long before, long latest, RegisterValue record, long? replacedFrom = null, bool hasRidden = false) =>
        OnWritten(before, latest, StateRecord.FirstSlotOf(record, latest), record.Bytes.Length, replacedFrom, hasRidden);

    /// <summary>The writer has won a slot. Unless readers ask for the last slot, it trims only now and then.</summary>
    /// <param name="before">The slot that counted before.</param>
    /// <param name="latest">The slot that counts now.</param>
    /// <param name="needed">The first slot that is still needed.</param>
    /// <param name="bytes">The size of the value.</param>
    /// <param name="replacedFrom">The first slot of the version before, with its parts; null for <paramref name="before"/>.</param>
    /// <param name="hasRidden">Whether the accept has trimmed all below the slot before <paramref name="latest"/>.</param>
    public void OnWritten(long before, long latest, long needed, int bytes, long? replacedFrom = null, bool hasRidden = false)
    {
        var isDue = latest / Every > before / Every;
        if (!slots.ReadsLast)
        {
            if (isDue)
                Trim(needed);
            return;
        }
        long? from;
        long floor;
        lock (_lock)
        {
            var (isOwn, now) = (before == _latest, time.GetTimestamp());
            var gap = time.GetElapsedTime(_writtenAt, now);
            _pause = hasRidden && gap < GapMax ? new(Math.Max(Interval.Ticks, Math.Max(4 * gap.Ticks, _pause.Ticks / 2))) : Interval;
            var mayWait = hasRidden
                ? gap < GapMax || gap < 2 * waiting.Pause
                : !isDue && bytes <= SmallBytesMax && _trimmedAt is { } at && time.GetElapsedTime(at, now) < Interval;
            (_latest, _needed, _writtenAt) = (latest, needed, now);
            if (hasRidden)
                _floor = latest - 1;
            if (isOwn && needed == latest && mayWait)
            {
                if (_timer is null)
                    BeginWait();
                return;
            }
            // Another writer's slot stays for one more write: that writer may still ask whether it has won.
            floor = isOwn ? needed : Math.Min(needed, before);
            if (hasRidden && floor <= _floor)
                return;
            from =
                isDue || latest - (replacedFrom ?? before) != 1 ? null
                : isOwn ? _floor
                : floor - 1;
            (_floor, _trimmedAt) = (floor, isOwn ? _writtenAt : null);
        }
        if (floor > 0)
            Trim(floor, from);
    }

    /// <summary>Calls <see cref="TrimRestAsync"/> after the writer has ended. If the next activation has written by then, that trim
    /// changes no row.</summary>
    public async Task TrimAfterEndAsync()
    {
        bool mayWait;
        lock (_lock)
            mayWait = !TryEndWait() && _needed == _latest && _floor == _latest - 1;
        if (mayWait)
            await waiting.AwaitNextActivationAsync(time).ConfigureAwait(false);
        await TrimRestAsync().ConfigureAwait(false);
    }

    /// <summary>Trims what was kept, for another writer or for speed. Call it after the last write. Never fails.</summary>
    public async Task TrimRestAsync()
    {
        long latest,
            needed;
        long? from;
        lock (_lock)
        {
            if (_floor >= _needed)
                return;
            // After several writes, the acceptors of the last one need the trim too: they store an owner's decision with it.
            from = _trimmedAt is null ? _floor : null;
            (latest, needed, _floor) = (_latest, _needed, _needed);
        }
        try
        {
            // Unlike a node, a guest may have outlived its cluster. In one that was restored, an earlier slot may be the last one.
            if (
                slots.Peers is { IsNode: true }
                || await slots.Of(slots.Name).ReadAsync(latest, CancellationToken.None).ConfigureAwait(false) is not null
            )
                Trim(needed, from);
        }
        catch (Exception)
        {
            // Only space is lost.
        }
    }

    /// <summary>Trims below a slot. No caller waits for a silent node.</summary>
    /// <param name="below">The slot.</param>
    /// <param name="from">The first slot that is probably left; null if that is unknown. The sweep finds any before it.</param>
    public void Trim(long below, long? from = null)
    {
        try
        {
            // All nodes get the first floor of a log: in a large cluster, their reads begin there.
            if (from > 0 && below - from is > 0 and <= RecentMax and var recent)
                slots.TrimRecent(below, (int)recent);
            else
                slots.TrimSoon(below);
        }
        catch (Exception)
        {
            // The latest slot is decided all the same.
        }
    }

    private void BeginWait()
    {
        _timer = Detached.Timer(time, OnTimer, _pause, Timeout.InfiniteTimeSpan);
        waiting.Enter();
    }

    private bool TryEndWait()
    {
        if (_timer is null)
            return false;
        _timer.Dispose();
        _timer = null;
        waiting.Leave();
        return true;
    }

    private void OnTimer()
    {
        lock (_lock)
        {
            var left = (_pause > waiting.Pause ? _pause : waiting.Pause) - time.GetElapsedTime(_writtenAt);
            if (left > TimeSpan.Zero)
                _timer?.Change(TimeSpan.FromMilliseconds(Math.Ceiling(left.TotalMilliseconds)), Timeout.InfiniteTimeSpan);
            if (left > TimeSpan.Zero || !TryEndWait())
                return;
        }
        _ = TrimRestAsync();
    }
}
