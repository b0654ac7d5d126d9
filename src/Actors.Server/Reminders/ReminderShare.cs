using Actors.Runtime;
using Actors.Server.Calls;
using Actors.Server.Sharing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Orleans.Configuration;
using Orleans.Reminders;

namespace Actors.Server.Reminders;

/// <summary>Keeps the <see cref="ReminderOwners"/> up to date, from its first use on, and tells when the share of this silo may have
/// changed.</summary>
internal sealed class ReminderShare : IDisposable
{
    /// <summary>Changes of the table are gathered for so long, because Orleans then reads the whole share.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    /// <summary>After a read of the share, the next one waits for as long as it took, up to this time.</summary>
    private static readonly TimeSpan RestMax = TimeSpan.FromSeconds(10);

    private readonly IServiceProvider _services;
    private readonly ReminderNotices _notices;
    private readonly TimeProvider _time;
    private readonly SiloAddress _own;
    private readonly Lazy<Task> _ready;
    private readonly ITimer _timer;

    /// <summary>Delays the read after a silo has joined, whose own read should not queue behind those of all others. Meanwhile
    /// <see cref="TickDelivery"/> drops the ticks that have moved.</summary>
    private readonly ITimer _shrunk;
    private readonly Lock _lock = new();
    private volatile ReminderOwners _owners = new([], "", new());
    private int _isGathering;

    // Orleans discards the result of a read when it begins another one, so a large share would never be scheduled.
    private int _reads;
    private (long Ended, TimeSpan Pause) _lastRead;

    public ReminderShare(IServiceProvider services, KnownSilos silos, ILocalSiloDetails own, [OwnClock] TimeProvider time)
    {
        (_services, _own, _time) = (services, own.SiloAddress, time);
        _timer = Detached.Timer(time, OnGathered, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        _shrunk = Detached.Timer(time, () => Notify(mayRest: true), Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        _notices = new(
            (silo, due) => services.GetRequiredService<SiloService<IReminderNoticeService>>().At(silo).OnChangedAsync(due),
            time
        );
        _ready = new(() =>
        {
            silos.Follow(Change);
            return silos.Ready;
        });
    }

    /// <summary>Other reminders may be those of this silo now.</summary>
    public event Action? Changed;

    private TimeProvider Calendar => field ??= _services.GetRequiredKeyedService<TimeProvider>(ReminderTimeProviderNames.Reminders);

    /// <summary>The owners, once a silo that starts knows the others.</summary>
    public async Task<ReminderOwners> FindOwnersAsync(CancellationToken cancellationToken)
    {
        await _ready.Value.WaitAsync(cancellationToken);
        return _owners;
    }

    /// <summary>Whether this silo ticks the reminders of a grain now.</summary>
    public bool Ticks(GrainId grain) => _owners.Ticks(_own, grain);

    /// <summary>How many silos with the table come before this one. A silo that is not active yet is never the first.</summary>
    public async Task<int> CountEarlierAsync(CancellationToken cancellationToken)
    {
        var silos = (await FindOwnersAsync(cancellationToken)).Silos.ToList();
        return silos.FindIndex(silo => silo.Address.Equals(_own)) is >= 0 and var place ? place : silos.Count + 1;
    }

    /// <summary>Runs Orleans' read of the share. If the read fails, Orleans is asked for another one.</summary>
    public async Task ReadAsync(Func<ReminderSelection, Task> read, CancellationToken cancellationToken)
    {
        await FindOwnersAsync(cancellationToken);
        var (began, isRead) = (_time.GetTimestamp(), false);
        ReminderSelection share;
        lock (_lock)
            (share, _reads) = (_owners.ShareOf(_own), _reads + 1);
        try
        {
            await read(share);
            isRead = true;
        }
        finally
        {
            var took = _time.GetElapsedTime(began);
            lock (_lock)
                (_reads, _lastRead) = (_reads - 1, (_time.GetTimestamp(), took < RestMax ? took : RestMax));
            if (!isRead)
                ReadSoon();
        }
    }

    /// <summary>This silo has set or removed a row.</summary>
    /// <param name="grain">The reminder's grain.</param>
    /// <param name="row">The reminder that it has set, replaced or removed; null if that is unknown.</param>
    /// <param name="isScheduled">Whether Orleans' service on this silo has made the change.</param>
    public void OnChanged(GrainId grain, ReminderRow? row, bool isScheduled)
    {
        var now = Calendar.GetUtcNow().UtcDateTime;
        if (_owners.OwnerOf(grain)?.Address is { } owner)
            _notices.OnChanged(owner, row?.NextTick(now) ?? now, isKnown: isScheduled && owner.Equals(_own));
    }

    /// <summary>Has Orleans read the share after a short pause. By itself, it would notice a change of another silo only after
    /// minutes.</summary>
    public void ReadSoon()
    {
        if (Interlocked.Exchange(ref _isGathering, 1) == 0)
            _timer.Change(Pause, Timeout.InfiniteTimeSpan);
    }

    public void Dispose()
    {
        _notices.Stop();
        _timer.Dispose();
        _shrunk.Dispose();
    }

    private void OnGathered()
    {
        Volatile.Write(ref _isGathering, 0);
        Notify(mayRest: true);
    }

    /// <summary>Has Orleans read the share: now, or after the read that is under way.</summary>
    private void Notify(bool mayRest)
    {
        bool waits;
        lock (_lock)
            waits = _reads > 0 || (mayRest && _time.GetElapsedTime(_lastRead.Ended) < _lastRead.Pause);
        if (waits)
            ReadSoon();
        else
            Changed?.Invoke();
    }

    private void Change(SiloView view)
    {
        bool mayHaveGrown;
        lock (_lock)
        {
            var owners = _owners;
            _owners = new(
                view.Silos,
                _services.GetRequiredService<IOptions<ClusterOptions>>().Value.ServiceId,
                _services.GetRequiredService<IOptions<ConsistentRingOptions>>().Value
            );
            _notices.OnSilos([.. _owners.Silos.Select(static silo => silo.Address)]);
            mayHaveGrown = _owners.MayGiveMoreTo(_own, owners);
        }
        if (mayHaveGrown)
            Notify(mayRest: false);
        else
            _shrunk.Change(RestMax, Timeout.InfiniteTimeSpan);
    }
}
