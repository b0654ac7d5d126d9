using System.Threading.Channels;
using Actors.Protocol.Declarations;
using Actors.Protocol.Reminders;
using Actors.Runtime;
using Actors.Server.Calls;
using Actors.Server.Timelines;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Orleans.Reminders;

namespace Actors.Server.Reminders;

/// <summary>Does what the <see cref="Agenda{TKey}"/> of this silo says. All its work runs on the scheduler of the
/// <see cref="ReminderService"/>, so it needs no lock, and no notice comes between the choice of a tick and its message. This part reads
/// and stores.</summary>
internal sealed partial class ReminderTicker(
    WriteOnceReminderTable table,
    ReminderShare share,
    TickDelivery delivery,
    TickProblems problems,
    LateTicks late,
    DrillGate drill,
    OrleansReminders orleans,
    ILocalSiloDetails own,
    [FromKeyedServices(ReminderTimeProviderNames.Reminders)] TimeProvider calendar,
    [OwnClock] TimeProvider time,
    ILogger<ReminderTicker> logger
) : IDisposable
{
    private const ConfigureAwaitOptions Quietly = ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext;

    /// <summary>The progress is stored so often, so a kill repeats the ticks of this time.</summary>
    private const int BeatsToStore = 5;

    private const int WritesAtOnce = 64;

    private static readonly TimeSpan TakeoverPause = TimeSpan.FromMilliseconds(100),
        LastStoreMax = TimeSpan.FromSeconds(5);

    private readonly Agenda<ReminderKey> _agenda = new(table.Limits);
    private readonly Signal _toSend = new(),
        _toRead = new(),
        _toStore = new();
    private readonly CancellationTokenSource _stopping = new(),
        _stopped = new();
    private readonly LogThrottle _throttle = new(time);

    /// <summary>The progress that waits for its write, the earliest first.</summary>
    private readonly List<List<TickProgress>> _unstored = [];
    private TaskFactory _scheduler = Task.Factory;
    private ReminderOwners? _owners,
        _taken;

    /// <summary>The last time at which this silo had its lease, and the agenda its share.</summary>
    private TimeSpan _heldAt;
    private Task _storing = Task.CompletedTask;
    private (string? OfRows, string? OfLease) _hindrance;

    /// <summary>Whether this silo has once read all rows of its share.</summary>
    public bool IsLoaded { get; private set; }

    public void RunOn(TaskScheduler scheduler) => _scheduler = new(scheduler);

    public void Start()
    {
        orleans.Observe(() => _agenda.Count);
        RepeatAsync(SendAsync, _stopping.Token).Ignore();
        RepeatAsync(ReadAsync, _stopping.Token).Ignore();
        RepeatAsync(BeatAsync, _stopped.Token).Ignore();
        _storing = RepeatAsync(
            async () =>
            {
                await _toStore.WaitAsync(_stopped.Token);
                await StoreAsync(TickRecord.Note, _stopped.Token);
            },
            _stopped.Token
        );
    }

    /// <summary>Waits for the ticks under way, and stores what was delivered, so that the next owner repeats nothing.</summary>
    public async Task StopAsync()
    {
        await _stopping.CancelAsync();
        while (_steps > 0)
            await Task.Delay(TakeoverPause / 10, time);
        await _stopped.CancelAsync();
        await _storing;
        using var deadline = new CancellationTokenSource(LastStoreMax, time);
        await StoreAsync(TickRecord.Note, deadline.Token).ConfigureAwait(Quietly);
        // The marks wait for a stuck tick of the same grain, or for a backlog.
        await StoreAsync(TickRecord.Mark, deadline.Token).ConfigureAwait(Quietly);
    }

    /// <summary>Takes a notice.</summary>
    /// <returns>Whether this silo owns the reminder, so that each later owner reads its row afterwards; and, if the caller asks for that,
    /// whether the earlier owners have stopped.</returns>
    public Task<bool> OnChangedAsync(ReminderKey key, ChangeNotice notice, bool endsTicks) =>
        _scheduler
            .StartNew(async () =>
            {
                if (!share.Lease.IsHeld)
                    await share.ConfirmAsync();
                if (!Holds() || _owners!.OwnerOf(key.Grain)?.Address.Equals(own.SiloAddress) != true)
                    return false;
                var (type, hash) = (SiloDeclaration.ClassOf($"{key.Grain.Type}"), key.Grain.GetUniformHashCode());
                _agenda.OnChanged(key, type, hash, notice, table.Now);
                WakeIfDue();
                return !endsTicks || _agenda.Serves(type, hash) || share.AreExclusive(_owners);
            })
            .Unwrap();

    /// <summary>Some row with a tick at that time has changed.</summary>
    public Task ReadAgainAsync(TimeSpan due) =>
        table.Limits.IsDistant(due, table.Now) ? Task.CompletedTask : _scheduler.StartNew(() => _agenda.ReadAgain(table.Now));

    public void Dispose()
    {
        _stopping.Cancel();
        _stopped.Cancel();
        _alarm?.Dispose();
    }

    /// <summary>Whether this silo may tick what the agenda has now.</summary>
    private bool Holds()
    {
        var (now, isHeld) = (table.Now, share.Lease.IsHeld);
        FollowOwners();
        if (isHeld)
            _heldAt = now;
        return isHeld;
    }

    private void FollowOwners()
    {
        var (before, owners) = (_owners, _owners = share.Owners);
        if (before is null || before == owners)
            return;
        _unstored.Add(_agenda.Advance(_heldAt, table.Now));
        _agenda.Keep(type => owners.ShareOf(own.SiloAddress, type));
        if (before.Active.ExceptBy(owners.Active.Select(silo => silo.Address), silo => silo.Address).Any(silo => !silo.IsServer))
            _agenda.OnDeparture(table.Now);
        _toStore.Set();
        _toRead.Set();
    }

    private async Task RepeatAsync(Func<Task> round, CancellationToken end)
    {
        await Detached.FromCaller();
        while (!end.IsCancellationRequested)
            try
            {
                await round();
            }
            catch (Exception exception)
            {
                if (!end.IsCancellationRequested && _throttle.IsDue(nameof(LogHindered)))
                    LogHindered(exception);
                await Task.Delay(AgendaLimits.Beat, time, end).ConfigureAwait(Quietly);
            }
    }

    private async Task BeatAsync()
    {
        for (var beat = 0; beat < BeatsToStore; beat++)
        {
            await Task.Delay(AgendaLimits.Beat, time, _stopped.Token);
            _toSend.Set();
            _toRead.Set();
        }
        _toStore.Set();
        var survey = _agenda.Survey(table.Now);
        late.OnSurvey(survey.Backlog + survey.Failing.Count);
        var hindrance = _hindrance.OfRows ?? (survey.Backlog > 0 ? _hindrance.OfLease : null);
        problems.OnSurvey(drill.IsHeld ? new(0, default, []) : survey, hindrance);
    }

    private async Task ReadAsync()
    {
        try
        {
            FollowOwners();
            if (_taken != _owners && share.AreExclusive(_owners!))
                await TakeAsync(_owners!);
            else if (_agenda.NextPage(table.Now) is { } page)
            {
                var (rows, last) = await table.Store.ReadAsync(page, _stopping.Token);
                _agenda.OnPage(
                    page,
                    last,
                    rows.Select(row => (new ReminderKey(row.Grain, row.Name), row.Grain.GetUniformHashCode(), row.Plan)),
                    table.Now
                );
                WakeIfDue();
            }
            else
                await (_taken == _owners ? _toRead.WaitAsync(_stopping.Token) : Task.Delay(TakeoverPause, time, _stopping.Token));
            _hindrance.OfRows = null;
        }
        catch (Exception exception)
        {
            _hindrance.OfRows = exception.GetType().Name;
            throw;
        }
        if (!IsLoaded && _taken == _owners && (IsLoaded = _agenda.IsLoaded && _owners!.Silos.Any()))
            orleans.OnLoaded();
    }

    private async Task TakeAsync(ReminderOwners owners)
    {
        List<(string Type, List<RingPart> Parts)> gained =
        [
            .. owners
                .Classes.Select(type => (Type: type, Parts: owners.ShareOf(own.SiloAddress, type).ToList()))
                .Where(each => _agenda.Lacks(each.Type, each.Parts)),
        ];
        if (gained is not [])
        {
            var rows = await table.Store.RowsAsync(_stopping.Token);
            var marks = await Task.WhenAll(gained.Select(each => rows.ReadMarksAsync(each.Type, _stopping.Token)));
            await share.ConfirmAsync().WaitAsync(_stopping.Token);
            if (!Holds() || _owners != owners)
                return;
            foreach (var ((type, parts), stored) in gained.Zip(marks))
                _agenda.Take(type, parts, stored, _heldAt);
        }
        _taken = owners;
    }

    /// <summary>Stores the marks, and then tells the rows of the deliveries that wait for a record.</summary>
    private async Task StoreAsync(TickRecord noted, CancellationToken cancellationToken)
    {
        List<TickProgress> failed = [];
        _unstored.Add(_agenda.Advance(_heldAt, table.Now));
        for (; _unstored is [var records, ..]; _unstored.RemoveAt(0))
            foreach (var some in records.Chunk(WritesAtOnce))
                await Task.WhenAll(some.Select(WriteAsync));
        _agenda.OnStored(failed);
        _toSend.Set();
        foreach (var some in _agenda.Unrecorded(noted).Chunk(WritesAtOnce))
            if ((await Task.WhenAll(some.Select(tick => TryNoteAsync(tick, tick.Delivered, cancellationToken)))).Contains(false))
                return;

        async Task WriteAsync(TickProgress record)
        {
            if (!await TryWriteAsync(rows => rows.StoreAsync(record, cancellationToken), cancellationToken))
                failed.Add(record);
        }
    }

    private async Task<bool> TryNoteAsync(Tick<ReminderKey> tick, (long Version, TimeSpan Sent) delivered, CancellationToken token)
    {
        var isNoted = await TryWriteAsync(
            rows =>
                rows.NoteAsync(tick.Key, delivered.Version, row => row with { IsNew = false, Done = delivered.Sent, Attempts = 0 }, token),
            token
        );
        if (isNoted)
            Agenda<ReminderKey>.OnNoted(tick, delivered.Sent);
        return isNoted;
    }

    private async Task<bool> TryWriteAsync(Func<ReminderRows, Task> write, CancellationToken cancellationToken)
    {
        try
        {
            await write(await table.Store.RowsAsync(cancellationToken)).WaitAsync(cancellationToken);
            return true;
        }
        catch (Exception exception)
        {
            var isLeftToLastStore = cancellationToken == _stopped.Token && _stopped.IsCancellationRequested;
            if (!isLeftToLastStore && _throttle.IsDue(nameof(LogNotStored)))
                LogNotStored(exception);
            return false;
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "This silo cannot read its reminders or the membership, so ticks may come late.")]
    private partial void LogHindered(Exception exception);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "This silo could not store that ticks were delivered. If it stops before it can, another silo repeats them."
    )]
    private partial void LogNotStored(Exception exception);

    /// <summary>Wakes a loop. Several calls count as one.</summary>
    private sealed class Signal
    {
        private readonly Channel<bool> _set = Channel.CreateBounded<bool>(1);

        public void Set() => _set.Writer.TryWrite(true);

        public Task WaitAsync(CancellationToken cancellationToken) => _set.Reader.ReadAsync(cancellationToken).AsTask();
    }
}
