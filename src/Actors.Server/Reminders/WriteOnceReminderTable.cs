using System.Collections.Concurrent;
using System.Globalization;
using Actors.Log.Machines;
using Actors.Protocol.Node.Identity;
using Actors.Runtime;
using Actors.Server.Node;
using Actors.Server.Timelines;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Configuration;
using Orleans.Reminders;

namespace Actors.Server.Reminders;

/// <summary>
/// Reminders in the registers of the silos themselves, in one state machine for each <see cref="ClusterOptions.ServiceId"/>. Setting or
/// removing a reminder takes one decision, and so does its first tick. Every silo has the whole table in memory, and a read ensures that it
/// is up to date.
/// </summary>
/// <remarks>
/// Orleans skips each tick whose time has passed when it schedules the reminder. After a registration that took longer than its due
/// time, or after the death of a silo, that would be the first tick, and the next one may be a day away. So until the first tick was
/// delivered, this table gives Orleans a start that is still to come.
/// </remarks>
internal sealed partial class WriteOnceReminderTable : IReminderTable, IAsyncDisposable
{
    private const string Remedy =
        "Unregister reminders that are not needed, or let one reminder of a grain serve several tasks. At the quota, new ones are refused.";

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    /// <summary>How long Orleans may take from the answer of this table until it looks at the clock.</summary>
    private static readonly TimeSpan ScheduleTime = TimeSpan.FromSeconds(1);

    private static readonly DateTime Never = new(9000, 1, 1, 0, 0, 0, DateTimeKind.Utc);

    private readonly Lazy<ReplicatedStateMachine<ReminderState, ReminderCommand, ReminderResult>> _machine;
    private readonly Lazy<IGrainContextAccessor> _callers;
    private readonly ConcurrentDictionary<(string?, string), bool> _scheduling = [];
    private readonly DrillGate? _drill;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly LogThrottle _throttle;
    private readonly string _name;
    private readonly MachineLimit<ReminderState> _limit;

    public WriteOnceReminderTable(
        IServiceProvider services,
        IOptions<ClusterOptions> cluster,
        [FromKeyedServices(ReminderTimeProviderNames.Reminders)] TimeProvider time,
        ILoggerFactory loggers
    )
    {
        (_time, _name) = (time, $"reminders/{cluster.Value.ServiceId}");
        (_logger, _throttle) = (loggers.CreateLogger<TickDelivery>(), new(time));
        _drill = services.GetService<DrillGate>();
        _limit = new(TableQuota.Of(services), static state => state.Size, "reminders", Remedy);
        // Made on demand, because the silo, which has them, needs this table.
        _callers = new(services.GetRequiredService<IGrainContextAccessor>);
        _machine = new(() =>
            new(
                services.GetRequiredService<IRegisters>(),
                _name,
                ReminderState.Empty,
                (state, command) => state.Apply(Noted(command)),
                TableQuota.Options with
                {
                    IsOnlyShown = IsOnlyShown,
                },
                loggers: loggers
            )
            {
                OwnRules =
                [
                    (Format: 3, (state, command) => state.ApplyWithTicks(Noted(command))),
                    (Format: FormatRange.Second, (state, command) => state.ApplyWithin(_limit, Noted(command))),
                ],
                Role = IsOnlyShown ? MachineRole.Onlooker : MachineRole.Member,
                Limit = _limit,
                Restored = static (state, least) => state with { Version = Math.Max(state.Version, least) },
            }
        );
    }

    /// <summary>The reminders that Orleans' service gets; null if it asks for its part of the ring. See <see cref="WholeRing"/>.</summary>
    public ReminderShare? Share { get; set; }

    public FirstTicks FirstTicks { get; } = new();

    /// <summary>Whether it is the table of another application, which this silo opens for an operator.</summary>
    public bool IsOnlyShown { get; init; }

    /// <summary>Whether the caller is Orleans' reminder service, which schedules what it reads and writes. All others copy.</summary>
    private bool IsScheduled => _callers.Value.GrainContext?.GrainInstance is IReminderService;

    public Task<ReminderTableData> ReadRows(GrainId grainId) => ReadRows(grainId, default);

    public Task<ReminderTableData> ReadRows(uint begin, uint end) => ReadRows(begin, end, default);

    public Task<ReminderEntry?> ReadRow(GrainId grainId, string reminderName) => ReadRow(grainId, reminderName, default);

    public Task<string?> UpsertRow(ReminderEntry entry) => UpsertRow(entry, default);

    public Task<bool> RemoveRow(GrainId grainId, string reminderName, string eTag) => RemoveRow(grainId, reminderName, eTag, default);

    public Task TestOnlyClearTable() => TestOnlyClearTable(default);

    public async Task<ReminderTableData> ReadRows(GrainId grainId, CancellationToken cancellationToken) =>
        new((await ReadAsync(cancellationToken)).State.Of(grainId.ToString()).Select(ToEntry));

    public async Task<ReminderTableData> ReadRows(uint begin, uint end, CancellationToken cancellationToken)
    {
        var isScheduled = IsScheduled;
        try
        {
            var share = isScheduled ? Share : null;
            if (share is not null)
                await share.FindOwnersAsync(cancellationToken);
            var state = (await ReadAsync(cancellationToken)).State;
            var rows = state.Between(begin, end).Where(row => share?.Ticks(row.Grain) != false);
            if (!isScheduled)
                return new(rows.Select(ToEntry));
            if (rows.Any())
                await AskDrillGateAsync(cancellationToken);
            // A tick with a higher version was registered after this read.
            FirstTicks.RemoveAll(tick => tick.Version <= state.Version && !IsOwed(tick, state));
            return new(rows.Select(ToScheduledEntry));
        }
        catch (OperationCanceledException) when (isScheduled && cancellationToken.IsCancellationRequested)
        {
            // The silo stops. Orleans ignores the rows then, and would log the exception as an error.
            return new();
        }
    }

    public async Task<ReminderEntry?> ReadRow(GrainId grainId, string reminderName, CancellationToken cancellationToken)
    {
        var reminder = (await ReadAsync(cancellationToken)).State.Find(grainId.ToString(), reminderName);
        return reminder is null ? null : ToEntry((grainId, reminderName, reminder));
    }

    public async Task<string?> UpsertRow(ReminderEntry entry, CancellationToken cancellationToken)
    {
        var isScheduled = IsScheduled;
        var command = CommandFor(entry.GrainId, entry.ReminderName) with
        {
            Set = new Schedule(entry.StartAt, entry.Period),
            IsNew = isScheduled,
        };
        var result = await ExecuteAsync(command, isScheduled, cancellationToken);
        if (result.OverQuota)
            throw _limit.Refusal(_name);
        var eTag = ToETag(result.Version);
        if (!isScheduled)
            return eTag;
        entry.ETag = eTag;
        var isRecorded = await IsNewAsync(entry.GrainId, entry.ReminderName);
        await AskDrillGateAsync(cancellationToken);
        // The owner may have changed since the grain chose this silo. Orleans would tick here too, until it reads the table again.
        if (Share?.Ticks(entry.GrainId) == false)
        {
            entry.StartAt = Never;
            return eTag;
        }
        FirstTicks.Add(entry.GrainId, entry.ReminderName, result.Version, isRecorded);
        BeforeFirstTick(entry);
        return eTag;
    }

    public async Task<bool> RemoveRow(GrainId grainId, string reminderName, string eTag, CancellationToken cancellationToken)
    {
        var command = CommandFor(grainId, reminderName, eTag);
        var isRemoved = await ChangeAsync(command, cancellationToken);
        if (isRemoved)
            FirstTicks.Remove(grainId, reminderName, command.IfVersion!.Value);
        return isRemoved;
    }

    public Task TestOnlyClearTable(CancellationToken cancellationToken) =>
        ChangeAsync(new ReminderCommand(null, 0, "", null), cancellationToken);

    /// <summary>Decides the table's next slot with a removal that matches no version. A failed registration may have left a vote there,
    /// which a read does not show.</summary>
    public Task SettleAsync(GrainId grainId, string reminderName, CancellationToken cancellationToken) =>
        ChangeAsync(CommandFor(grainId, reminderName) with { IfVersion = -1 }, cancellationToken);

    /// <summary>Whether this silo must still deliver a first tick, according to a read of the table.</summary>
    public async Task<bool> IsOwedAsync(FirstTick tick, CancellationToken cancellationToken) =>
        IsOwed(tick, (await ReadAsync(cancellationToken)).State);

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
            // Only the second version of the rules has new reminders, and the first one does not know this command.
            if (await IsNewAsync(grainId, reminderName))
                await ChangeAsync(CommandFor(grainId, reminderName) with { IfVersion = version, HasTicked = true }, default);
        }
        catch (Exception exception)
        {
            if (_throttle.IsDue(nameof(LogNotNoted)))
                LogNotNoted(reminderName, grainId, exception);
        }
    }

    public ValueTask DisposeAsync()
    {
        FirstTicks.RemoveAll(static _ => true);
        return _machine.IsValueCreated ? _machine.Value.DisposeAsync() : default;
    }

    /// <summary>Reads the table, and waits some time for a quorum. Orleans reads it when a silo starts, perhaps before the other silos have
    /// started. If that failed, Orleans would retry only half a minute later, and no reminder would be due until then.</summary>
    internal Task<StateAt<ReminderState>> ReadAsync(CancellationToken cancellationToken)
    {
        var began = _time.GetTimestamp();
        return RegisterRetry.UntilKnownAsync(_machine.Value.QueryAsync, _time, cancellationToken, exception =>
            exception is RegisterException && _time.GetElapsedTime(began) < Patience
        );
    }

    /// <summary>Asks before Orleans schedules a stored reminder. Otherwise the first ticks would wait for the answer, and calls would
    /// overtake them. After a failure, the ticks ask again.</summary>
    private async Task AskDrillGateAsync(CancellationToken cancellationToken)
    {
        if (_drill?.IsDrillAsync() is Task asking)
            await asking.WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task<bool> IsNewAsync(GrainId grainId, string reminderName) =>
        (await _machine.Value.QueryStaleAsync()).State.Find(grainId.ToString(), reminderName) is { IsNew: true };

    private bool IsOwed(FirstTick tick, ReminderState state) => tick.IsOpenIn(state) && Share?.Ticks(tick.Grain) != false;

    private async Task<bool> ChangeAsync(ReminderCommand command, CancellationToken cancellationToken) =>
        (await ExecuteAsync(command, !command.HasTicked && IsScheduled, cancellationToken)).Done;

    private async Task<ReminderResult> ExecuteAsync(ReminderCommand command, bool isScheduled, CancellationToken cancellationToken)
    {
        var isMarked = isScheduled && _scheduling.TryAdd((command.Grain, command.Name), true);
        try
        {
            return await _machine.Value.ExecuteAsync(command, cancellationToken);
        }
        finally
        {
            if (isMarked)
                _scheduling.TryRemove((command.Grain, command.Name), out _);
        }
    }

    /// <summary>Tells the share of a command that Orleans' service on this silo does not know of.</summary>
    private ReminderCommand Noted(ReminderCommand command)
    {
        if (command is { HasTicked: false } && !_scheduling.ContainsKey((command.Grain, command.Name)))
            Share?.OnWritten(command.Grain);
        return command;
    }

    private ReminderEntry ToScheduledEntry((GrainId Grain, string Name, StoredReminder Reminder) row)
    {
        var first = row.Reminder.IsNew
            ? FirstTicks.Add(row.Grain, row.Name, row.Reminder.Version, isRecorded: true)
            : FirstTicks.Find(row.Grain, row.Name);
        if (first?.Version != row.Reminder.Version)
            return ToEntry(row);
        if (!first.IsDelivered)
            return BeforeFirstTick(ToEntry(row));
        // The note has failed, or is still on its way.
        NoteTickAsync(row.Grain, row.Name, first.Version).Ignore();
        return ToEntry(row);
    }

    /// <summary>Has Orleans schedule the first tick of a reminder, even if its time has passed. The stored row keeps its start, and the
    /// later ticks follow that one.</summary>
    private ReminderEntry BeforeFirstTick(ReminderEntry entry)
    {
        var soonest = _time.GetUtcNow().UtcDateTime + ScheduleTime;
        if (entry.StartAt < soonest)
            entry.StartAt = soonest;
        return entry;
    }

    private static ReminderCommand CommandFor(GrainId grain, string name, string? eTag = null) =>
        new(
            grain.ToString(),
            grain.GetUniformHashCode(),
            name,
            Set: null,
            IfVersion: long.TryParse(eTag, NumberStyles.None, CultureInfo.InvariantCulture, out var version) ? version : null
        );

    private static ReminderEntry ToEntry((GrainId Grain, string Name, StoredReminder Reminder) row) =>
        new()
        {
            GrainId = row.Grain,
            ReminderName = row.Name,
            StartAt = row.Reminder.Schedule.StartAt,
            Period = row.Reminder.Schedule.Period,
            ETag = ToETag(row.Reminder.Version),
        };

    private static string ToETag(long version) => version.ToString(CultureInfo.InvariantCulture);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Reminder '{Reminder}' of grain {Grain} has ticked for the first time, but that could not be stored. If this silo stops "
            + "before it can store that, another silo repeats the tick."
    )]
    private partial void LogNotNoted(string reminder, GrainId grain, Exception exception);
}
