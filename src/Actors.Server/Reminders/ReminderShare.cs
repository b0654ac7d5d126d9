using System.Collections.Concurrent;
using Actors.Runtime;
using Actors.Server.Calls;
using Actors.Server.Declarations;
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
    private readonly KnownSilos _silos;
    private readonly TimeProvider _time;
    private readonly SiloAddress _own;
    private readonly Lazy<Task> _ready;
    private readonly ITimer _timer;

    /// <summary>Delays the read after a silo has joined, whose own read should not queue behind those of all others. Meanwhile
    /// <see cref="TickDelivery"/> drops the ticks that have moved.</summary>
    private readonly ITimer _shrunk;
    private readonly CancellationTokenSource _stopping = new();
    private readonly ConcurrentQueue<string?> _written = new();
    private readonly Lock _lock = new();

    /// <summary>Whether a silo of 0.5 has reminders. It counts as having them until it has answered.</summary>
    private Dictionary<SiloAddress, bool> _earlier = [];
    private SiloView _view = new([], IsComplete: false);
    private volatile ReminderOwners _owners = new([], "", new HashSet<SiloAddress>(), new());
    private int _isGathering;

    // Orleans discards the result of a read when it begins another one, so a large share would never be scheduled.
    private int _reads;
    private (long Ended, TimeSpan Pause) _lastRead;

    public ReminderShare(IServiceProvider services, KnownSilos silos, ILocalSiloDetails own, [OwnClock] TimeProvider time)
    {
        (_services, _silos, _own, _time) = (services, silos, own.SiloAddress, time);
        _timer = Detached.Timer(time, LookAtWritten, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        _shrunk = Detached.Timer(time, () => Notify(mayRest: true), Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        _notices = new(
            (silo, due) => services.GetRequiredService<SiloService<IReminderNoticeService>>().At(silo).OnChangedAsync(due),
            time
        );
        _ready = new(() =>
        {
            silos.Follow(view => Change(view, lacking: null));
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

    /// <summary>Whether no silo with the table comes before this one.</summary>
    public async Task<bool> IsFirstAsync(CancellationToken cancellationToken) =>
        (await FindOwnersAsync(cancellationToken)).Silos.FirstOrDefault()?.Address.Equals(_own) != false;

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
                OnWritten(grain: null);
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

    /// <summary>A reminder was set or removed, and not by Orleans' service on this silo: by a copy, or at a silo that was its owner a
    /// moment ago. Orleans would notice only after minutes.</summary>
    /// <param name="grain">The text of its grain's id; null for all.</param>
    public void OnWritten(string? grain)
    {
        _written.Enqueue(grain);
        if (Interlocked.Exchange(ref _isGathering, 1) == 0)
            _timer.Change(Pause, Timeout.InfiniteTimeSpan);
    }

    public void Dispose()
    {
        _stopping.Cancel();
        _notices.Stop();
        _timer.Dispose();
        _shrunk.Dispose();
    }

    private void LookAtWritten()
    {
        Volatile.Write(ref _isGathering, 0);
        var isOwn = false;
        while (_written.TryDequeue(out var text))
            isOwn = isOwn || text is null || GrainTypes.ReadingsOf(text).Any(Ticks);
        if (isOwn)
            Notify(mayRest: true);
    }

    /// <summary>Has Orleans read the share: now, or after the read that is under way.</summary>
    private void Notify(bool mayRest)
    {
        bool waits;
        lock (_lock)
            waits = _reads > 0 || (mayRest && _time.GetElapsedTime(_lastRead.Ended) < _lastRead.Pause);
        if (waits)
            OnWritten(grain: null);
        else
            Changed?.Invoke();
    }

    private void Change(SiloView? view, SiloAddress? lacking)
    {
        bool mayHaveGrown;
        lock (_lock)
        {
            var (before, owners) = (_earlier, _owners);
            _view = view ?? _view;
            _earlier = _view
                .Silos.Where(static silo => silo.IsEarlier)
                .ToDictionary(
                    static silo => silo.Address,
                    silo => !silo.Address.Equals(lacking) && before.GetValueOrDefault(silo.Address, true)
                );
            foreach (var silo in _earlier.Keys.Except(before.Keys))
                Task.Run(() => AskAsync(silo)).Ignore();
            _owners = new(
                _view.Silos,
                _services.GetRequiredService<IOptions<ClusterOptions>>().Value.ServiceId,
                _earlier.Where(static silo => silo.Value).Select(static silo => silo.Key).ToHashSet(),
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

    private async Task AskAsync(SiloAddress silo)
    {
        var earlier = new EarlierReminders(_services);
        var hasService = await RegisterRetry.UntilKnownAsync(
            token => earlier.HasServiceAsync(silo, token),
            _time,
            _stopping.Token,
            _ => _silos.Current.Silos.Any(each => each.Address.Equals(silo))
        );
        if (!hasService)
            Change(view: null, lacking: silo);
    }
}
