using Actors.Runtime;
using Microsoft.Extensions.Logging;
using Orleans.Services;

namespace Actors.Server.Reminders;

/// <summary>Tells the owner of a reminder that another silo has changed it.</summary>
/// <remarks>Orleans derives the address of a service from the full name of its interface: do not rename or move it.</remarks>
[Alias("actors.reminder-notices")]
internal interface IReminderNoticeService : IGrainService
{
    /// <param name="due">The soonest tick that the changes have added or removed.</param>
    [Alias("changed")]
    Task OnChangedAsync(DateTime due);
}

/// <inheritdoc cref="IReminderNoticeService"/>
internal sealed class ReminderNoticeService(GrainId id, Silo silo, ILoggerFactory loggers, WriteOnceReminderTable table)
    : GrainService(id, silo, loggers),
        IReminderNoticeService
{
    public Task OnChangedAsync(DateTime due)
    {
        if (table.IsNear(due))
            table.Share?.ReadSoon();
        return Task.CompletedTask;
    }
}

/// <summary>Tells silos to read their shares again, if this silo has changed a row behind their backs: as a copy, or as the owner that it
/// was a moment ago. Orleans would notice only after minutes. Thread-safe.</summary>
/// <param name="tell">Calls <see cref="IReminderNoticeService"/> at a silo.</param>
/// <param name="time">The clock.</param>
internal sealed class ReminderNotices(Func<SiloAddress, DateTime, Task> tell, TimeProvider time)
{
    /// <summary>A silo gets at most one notice in this time.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    /// <summary>For how long two silos may differ on the owner of a reminder.</summary>
    private static readonly TimeSpan LagMax = TimeSpan.FromMinutes(1);

    private readonly Lock _lock = new();

    /// <summary>For each owner whose rows this silo has changed lately: when it last did, and the soonest tick.</summary>
    private readonly Dictionary<SiloAddress, (long At, DateTime Due)> _changed = [];

    /// <summary>The silos that are being told, and the soonest tick of which each has yet to hear.</summary>
    private readonly Dictionary<SiloAddress, DateTime?> _telling = [];
    private HashSet<SiloAddress> _silos = [];

    /// <param name="owner">The owner of the reminder, as far as this silo knows.</param>
    /// <param name="due">The reminder's next tick.</param>
    /// <param name="isKnown">Whether that owner has made the change.</param>
    public void OnChanged(SiloAddress owner, DateTime due, bool isKnown)
    {
        lock (_lock)
        {
            var soonest = _changed.TryGetValue(owner, out var last) && !IsOld(last.At) ? Min(last.Due, due) : due;
            _changed[owner] = (time.GetTimestamp(), soonest);
            if (!isKnown)
                Tell(owner, due);
        }
    }

    /// <summary>A new owner may have read its share before a change that this silo has made for the old one.</summary>
    /// <param name="silos">Those that have the table now.</param>
    public void OnSilos(HashSet<SiloAddress> silos)
    {
        lock (_lock)
        {
            (var joined, _silos) = (silos.Except(_silos).ToList(), silos);
            foreach (var (owner, (at, due)) in _changed.ToList())
            {
                if (IsOld(at) || !silos.Contains(owner))
                    _changed.Remove(owner);
                if (!IsOld(at))
                    foreach (var silo in silos.Contains(owner) ? joined : [.. silos])
                        Tell(silo, due);
            }
        }
    }

    /// <summary>Ends the attempts.</summary>
    public void Stop()
    {
        lock (_lock)
            _silos = [];
    }

    private static DateTime Min(DateTime? one, DateTime other) => one < other ? one.Value : other;

    private bool IsOld(long at) => time.GetElapsedTime(at) > LagMax;

    private void Tell(SiloAddress silo, DateTime due)
    {
        var isRunning = _telling.TryGetValue(silo, out var untold);
        _telling[silo] = Min(untold, due);
        if (!isRunning)
            Detached.Run(() => TellAsync(silo));
    }

    private async Task TellAsync(SiloAddress silo)
    {
        while (TakeUntold(silo) is { } due)
        {
            try
            {
                await tell(silo, due).ConfigureAwait(false);
            }
            catch (Exception)
            {
                // The silo is told again until it has left.
                lock (_lock)
                    Tell(silo, due);
            }
            await Task.Delay(Pause, time).ConfigureAwait(false);
        }
    }

    private DateTime? TakeUntold(SiloAddress silo)
    {
        lock (_lock)
        {
            var due = _silos.Contains(silo) ? _telling[silo] : null;
            if (due is null)
                _telling.Remove(silo);
            else
                _telling[silo] = null;
            return due;
        }
    }
}
