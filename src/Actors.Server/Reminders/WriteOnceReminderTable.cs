using Actors.Runtime;
using Actors.Server.Sharing;
using Actors.Server.Timelines;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Configuration;
using Orleans.Reminders;

namespace Actors.Server.Reminders;

/// <summary>Orleans' view of the <see cref="ReminderStore"/> of one <see cref="ClusterOptions.ServiceId"/>. Its reminder service gets only
/// the reminders that this silo ticks, and that are due soon.</summary>
/// <remarks>
/// Orleans skips each tick whose time has passed when it schedules the reminder. After a registration that took longer than its due
/// time, or after the death of a silo, that would be the first tick, and the next one may be a day away. So until the first tick was
/// delivered, this table gives Orleans a start that is still to come.
/// </remarks>
internal sealed partial class WriteOnceReminderTable : IReminderTable, IDisposable
{
    /// <summary>How long Orleans may take from the answer of this table until it looks at the clock.</summary>
    private static readonly TimeSpan ScheduleTime = TimeSpan.FromSeconds(1);

    private static readonly DateTime Never = new(9000, 1, 1, 0, 0, 0, DateTimeKind.Utc);

    private readonly Lazy<ReminderStore> _store;
    private readonly Lazy<IGrainContextAccessor> _callers;
    private readonly DrillGate? _drill;
    private readonly TimeProvider _time;
    private readonly TimeSpan _window;
    private readonly ILogger _logger;
    private readonly LogThrottle _throttle;

    public WriteOnceReminderTable(
        IServiceProvider services,
        IOptions<ClusterOptions> cluster,
        IOptions<ReminderOptions> options,
        [FromKeyedServices(ReminderTimeProviderNames.Reminders)] TimeProvider time,
        ILoggerFactory loggers
    )
    {
        (_time, _window) = (time, options.Value.ReminderLoadingWindow);
        (_logger, _throttle) = (loggers.CreateLogger<TickDelivery>(), new(time));
        _drill = services.GetService<DrillGate>();
        // Made on demand, because the silo, which has them, needs this table.
        _callers = new(services.GetRequiredService<IGrainContextAccessor>);
        _store = new(() =>
            new(
                services,
                cluster.Value.ServiceId,
                isOnlyShown: false,
                () => Share,
                token => Share?.CountEarlierAsync(token) ?? Task.FromResult(0)
            )
        );
    }

    public ReminderStore Store => _store.Value;

    /// <summary>The reminders that Orleans' service gets; null if it asks for its part of the ring. See <see cref="WholeRing"/>.</summary>
    public ReminderShare? Share { get; set; }

    public FirstTicks FirstTicks { get; } = new();

    /// <summary>Whether the caller is Orleans' reminder service, which schedules what it reads and writes. All others copy.</summary>
    private bool IsScheduled => _callers.Value.GrainContext?.GrainInstance is IReminderService;

    private DateTime Now => _time.GetUtcNow().UtcDateTime;

    public Task<ReminderTableData> ReadRows(GrainId grainId) => ReadRows(grainId, default);

    public Task<ReminderTableData> ReadRows(uint begin, uint end) => ReadRows(begin, end, default);

    public Task<ReminderEntry?> ReadRow(GrainId grainId, string reminderName) => ReadRow(grainId, reminderName, default);

    public Task<string?> UpsertRow(ReminderEntry entry) => UpsertRow(entry, default);

    public Task<bool> RemoveRow(GrainId grainId, string reminderName, string eTag) => RemoveRow(grainId, reminderName, eTag, default);

    public Task TestOnlyClearTable() => TestOnlyClearTable(default);

    public Task<ReminderTableData> ReadRows(GrainId grainId, CancellationToken cancellationToken) =>
        ReadAsync(ReminderSelection.Of(grainId), cancellationToken);

    public Task<ReminderTableData> ReadRows(uint begin, uint end, CancellationToken cancellationToken) =>
        ReminderSelection.Of(RingPart.Between(begin, end)) is var range && IsScheduled
            ? ReadToScheduleAsync(range, cancellationToken)
            : ReadAsync(range, cancellationToken);

    public async Task<ReminderEntry?> ReadRow(GrainId grainId, string reminderName, CancellationToken cancellationToken) =>
        (await Store.FindAsync(grainId, reminderName, cancellationToken))?.ToEntry();

    public async Task<string?> UpsertRow(ReminderEntry entry, CancellationToken cancellationToken)
    {
        var isScheduled = IsScheduled;
        var row = new ReminderRow(
            entry.GrainId,
            entry.ReminderName,
            new(entry.StartAt, entry.Period),
            ReminderRow.NewVersion(),
            isScheduled
        );
        await Store.SetAsync(row, isScheduled, cancellationToken);
        var moment = FirstTicks.NewMoment();
        if (!isScheduled)
            return row.ETag;
        entry.ETag = row.ETag;
        await AskDrillGateAsync(cancellationToken);
        // The owner may have changed since the grain chose this silo. Orleans would tick here too, until it reads the table again.
        if (Share?.Ticks(entry.GrainId) == false)
        {
            entry.StartAt = Never;
            return row.ETag;
        }
        // A later read finds a distant first tick again.
        FirstTicks.OnSeen(row, moment, isOwed: IsNear(entry.StartAt));
        return BeforeFirstTick(entry).ETag;
    }

    public async Task<bool> RemoveRow(GrainId grainId, string reminderName, string eTag, CancellationToken cancellationToken)
    {
        var version = ReminderRow.VersionOf(eTag);
        var isRemoved = await Store.RemoveAsync(grainId, reminderName, version, IsScheduled, cancellationToken);
        if (isRemoved)
            FirstTicks.Remove(grainId, reminderName, version!.Value);
        return isRemoved;
    }

    public async Task TestOnlyClearTable(CancellationToken cancellationToken)
    {
        var all = await ReadAsync(ReminderSelection.Of(RingPart.Whole), cancellationToken);
        await Parallel.ForEachAsync(all.Reminders, cancellationToken, async (entry, token) =>
            await RemoveRow(entry.GrainId, entry.ReminderName, entry.ETag!, token)
        );
    }

    /// <summary>Whether Orleans may schedule a tick at that time before it reads the table again. Twice its window and a minute allow for a
    /// long read.</summary>
    public bool IsNear(DateTime tick) => (tick - Now - TimeSpan.FromMinutes(1)) / 2 <= _window;

    /// <summary>Whether this silo must still deliver a first tick, according to a read of the table.</summary>
    public async Task<bool> IsOwedAsync(FirstTick tick, CancellationToken cancellationToken) =>
        tick.IsOpenIn(await Store.FindAsync(tick.Grain, tick.Name, cancellationToken)) && Share?.Ticks(tick.Grain) != false;

    /// <inheritdoc cref="IFirstTickService"/>
    public Task OnBegunAsync(GrainId grainId, string reminderName, long version)
    {
        if (FirstTicks.Find(grainId, reminderName) is { } tick && tick.Version == version)
            tick.HasBegun = true;
        return Task.CompletedTask;
    }

    /// <summary>Notes that a reminder has ticked, and logs a failure. Without the note, the next silo that schedules the reminder repeats
    /// its first tick.</summary>
    public async Task NoteTickAsync(GrainId grainId, string reminderName, long version)
    {
        try
        {
            await Store.NoteTickAsync(grainId, reminderName, version);
        }
        catch (Exception exception)
        {
            if (_throttle.IsDue(nameof(LogNotNoted)))
                LogNotNoted(reminderName, grainId, exception);
        }
    }

    public void Dispose()
    {
        FirstTicks.RemoveAll(static _ => true);
        if (_store.IsValueCreated)
            Store.Dispose();
    }

    private async Task<ReminderTableData> ReadAsync(ReminderSelection selection, CancellationToken cancellationToken)
    {
        var entries = new List<ReminderEntry>();
        await Store.ReadAsync(selection, row => entries.Add(row.ToEntry()), cancellationToken);
        return new(entries);
    }

    private async Task<ReminderTableData> ReadToScheduleAsync(ReminderSelection range, CancellationToken cancellationToken)
    {
        try
        {
            var (rows, moment, hasAny) = (new List<ReminderRow>(), FirstTicks.NewMoment(), false);
            await (Share?.ReadAsync(CollectAsync, cancellationToken) ?? CollectAsync(range));
            if (hasAny)
                await AskDrillGateAsync(cancellationToken);
            // The share may have changed meanwhile.
            List<ReminderEntry> entries =
            [
                .. rows.Where(row => Share?.Ticks(row.Grain) != false).Select(row => ToScheduledEntry(row, moment)),
            ];
            FirstTicks.RemoveAll(tick => tick.SeenAt < moment && range.Has(tick.Grain));
            return new(entries);

            Task CollectAsync(ReminderSelection selection) => Store.ReadAsync(selection, Take, cancellationToken);

            void Take(ReminderRow row)
            {
                hasAny = true;
                if (range.Has(row.Grain) && (IsNear(row.NextTick(Now)) || FirstTicks.Find(row.Grain, row.Name) is not null))
                    rows.Add(row);
            }
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // The silo stops. Orleans ignores the rows then, and would log the exception as an error.
            return new();
        }
    }

    /// <summary>Asks before Orleans schedules a stored reminder. Otherwise the first ticks would wait for the answer, and calls would
    /// overtake them. After a failure, the ticks ask again.</summary>
    private async Task AskDrillGateAsync(CancellationToken cancellationToken)
    {
        if (_drill?.IsDrillAsync() is Task asking)
            await asking.WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private ReminderEntry ToScheduledEntry(ReminderRow row, long moment)
    {
        if (FirstTicks.OnSeen(row, moment, isOwed: row.IsNew) is not { } first)
            return row.ToEntry();
        if (!first.IsDelivered)
            return BeforeFirstTick(row.ToEntry());
        // The note has failed, or is still on its way.
        NoteTickAsync(row.Grain, row.Name, first.Version).Ignore();
        return row.ToEntry();
    }

    /// <summary>Has Orleans schedule the first tick of a reminder, even if its time has passed. The stored row keeps its start, and the
    /// later ticks follow that one.</summary>
    private ReminderEntry BeforeFirstTick(ReminderEntry entry)
    {
        if (entry.StartAt < Now + ScheduleTime)
            entry.StartAt = Now + ScheduleTime;
        return entry;
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Reminder '{Reminder}' of grain {Grain} has ticked for the first time, but that could not be stored. If this silo stops "
            + "before it can store that, another silo repeats the tick."
    )]
    private partial void LogNotNoted(string reminder, GrainId grain, Exception exception);
}
