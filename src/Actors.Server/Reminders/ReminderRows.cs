using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Protocol.Log;
using Actors.Protocol.Register;
using Actors.Protocol.Reminders;
using Orleans.Storage;

namespace Actors.Server.Reminders;

/// <summary>Keeps each reminder as a grain's state is kept: in a log of its own, whose last version counts. So no two reminders compete for
/// a slot, and a removed one is trimmed and purged.</summary>
/// <remarks>All calls throw <see cref="RegisterException"/> if there is no answer.</remarks>
/// <param name="logs">Have the rows.</param>
/// <param name="names">Those of the service.</param>
/// <param name="lane">Admits the calls.</param>
/// <param name="timeout">How long a change waits for an earlier one.</param>
/// <param name="fence">Throws if this silo has been declared dead. A change reads its log, passes the fence, and then proposes for the slot
/// after what it has read. So it cannot follow a change that was made after this silo's death.</param>
internal sealed class ReminderRows(GrainLogs logs, ReminderLogNames names, AdmissionLane lane, TimeSpan timeout, Func<Task> fence)
{
    /// <summary>For each log with changes under way, the end of the last one.</summary>
    private readonly Dictionary<string, Task> _changing = [];

    /// <summary>The last read of a registration, if it has found an empty log.</summary>
    private volatile EmptyRead? _created;

    /// <summary>The last such read that was followed by the fence. A change after this silo's death would be in a log of that
    /// generation, so its empty logs need no further fence.</summary>
    private volatile EmptyRead? _fenced;

    /// <summary>The reminder in a version; null if it has none.</summary>
    /// <exception cref="InvalidDataException">It has something else.</exception>
    public static ReminderRow? RowIn(Proposal? version) =>
        StateRecord.IsState(version) ? ReminderRow.Decode(version.Value.Bytes.Span) : null;

    public Task<ReminderRow?> FindAsync(GrainId grain, string name, CancellationToken cancellationToken)
    {
        var log = logs.StateOf(names.Of(grain, name));
        return AdmitAsync(log, 0, async () => RowIn((await log.FindAsync(0).ConfigureAwait(false)).Record), cancellationToken);
    }

    /// <summary>Sets a reminder, and returns the one that it has replaced.</summary>
    /// <exception cref="ArgumentException">The reminder is too large, or its name has an unpaired surrogate.</exception>
    public Task<ReminderRow?> SetAsync(ReminderRow row, CancellationToken cancellationToken)
    {
        if (WellFormed.Problem("The name of a reminder", row.Name) is { } problem)
            throw new ArgumentException(problem, nameof(row));
        var bytes = row.Encode();
        if (bytes.Length > SlotBatch.BytesMax)
            throw new ArgumentException(
                $"A reminder has at most {SlotBatch.BytesMax} bytes, with its name and its grain's id; this one has {bytes.Length}.",
                nameof(row)
            );
        return ChangeAsync(names.Of(row.Grain, row.Name), bytes.Length, cancellationToken, async log =>
        {
            if (await TryCreateAsync(log, bytes).ConfigureAwait(false))
                return null;
            var latest = await log.FindAsync(0).ConfigureAwait(false);
            EmptyRead? empty = latest.End == 0 ? new(latest.Life.Generation, logs.Time.GetTimestamp()) : null;
            if (empty is null || _fenced is null || _fenced.Generation != empty.Generation)
                await fence().ConfigureAwait(false);
            (_created, _fenced) = (empty, empty ?? _fenced);
            await log.WriteAsync(log.PositionAt(latest, latest.ETag), bytes).ConfigureAwait(false);
            return RowIn(latest.Record);
        });
    }

    /// <summary>Removes a reminder if it has a version. If there is none, no registration that has failed can still win.</summary>
    /// <returns>The reminder that it has found, whatever its version.</returns>
    public Task<ReminderRow?> RemoveAsync(GrainId grain, string name, long? version, CancellationToken cancellationToken) =>
        ChangeAsync(names.Of(grain, name), 0, cancellationToken, async log =>
        {
            StateVersion latest;
            do latest = await log.FindAsync(0).ConfigureAwait(false);
            while (!StateRecord.IsState(latest.Record) && !await log.TrySealAsync(latest).ConfigureAwait(false));
            var row = RowIn(latest.Record);
            if (row is null || row.Version != version)
                return row;
            await fence().ConfigureAwait(false);
            await log.ClearAsync(log.PositionAt(latest, latest.ETag)).ConfigureAwait(false);
            return row;
        });

    /// <summary>Changes what a row says about its ticks if it has a version, and returns the row as it is then.</summary>
    public Task<ReminderRow?> NoteAsync(ReminderKey key, long version, Func<ReminderRow, ReminderRow> note, CancellationToken token) =>
        ChangeAsync(names.Of(key.Grain, key.Name), 0, token, async log =>
        {
            var latest = await log.FindAsync(0).ConfigureAwait(false);
            var row = RowIn(latest.Record);
            if (row?.Version != version || (note(row) is var noted && noted == row))
                return row;
            await log.WriteAsync(log.PositionAt(latest, latest.ETag), noted.Encode()).ConfigureAwait(false);
            return noted;
        });

    /// <summary>The marks of a class: see <see cref="TickProgress"/>.</summary>
    public async Task<RingMap<TimeSpan>> ReadMarksAsync(string type, CancellationToken cancellationToken)
    {
        var marks = new RingMap<TimeSpan>();
        var reads = Enumerable.Range(0, TickProgress.Parts).Select(index => logs.StateOf(names.ProgressOf(type, index)).FindAsync(0));
        foreach (var latest in await Task.WhenAll(reads).WaitAsync(cancellationToken).ConfigureAwait(false))
            if (StateRecord.IsState(latest.Record))
                TickProgress.Decode(latest.Record.Value.Bytes.Span, marks);
        return marks;
    }

    /// <summary>Needs no admission, so that an overload does not make ticks repeat.</summary>
    public async Task StoreAsync(TickProgress progress, CancellationToken cancellationToken)
    {
        var log = logs.StateOf(names.ProgressOf(progress.Class, progress.Index));
        await RepeatAsync(log, cancellationToken, async log =>
            {
                var latest = await log.FindAsync(0).ConfigureAwait(false);
                var record = progress.WriteOver(StateRecord.IsState(latest.Record) ? latest.Record.Value.Bytes.Span : []);
                await log.WriteAsync(log.PositionAt(latest, latest.ETag), record).ConfigureAwait(false);
                return null;
            })
            .WaitAsync(cancellationToken)
            .ConfigureAwait(false);
    }

    /// <summary>Makes a change again if another silo has written first.</summary>
    private static async Task<ReminderRow?> RepeatAsync(StateLog log, CancellationToken token, Func<StateLog, Task<ReminderRow?>> change)
    {
        while (true)
            try
            {
                return await change(log).ConfigureAwait(false);
            }
            catch (InconsistentStateException)
            {
                token.ThrowIfCancellationRequested();
            }
    }

    /// <summary>While registrations find empty logs, the next one saves its read: slot 0 can be won only in an empty log.</summary>
    /// <returns>False if the caller must read the log.</returns>
    private async ValueTask<bool> TryCreateAsync(StateLog log, ReadOnlyMemory<byte> bytes)
    {
        if (_created is not { } read || logs.Time.GetElapsedTime(read.At) > StateWrite.AbsentMax)
            return false;
        try
        {
            await log.WriteAsync(log.PositionAt(log.EmptyIn(read.Generation), etag: null), bytes).ConfigureAwait(false);
            return true;
        }
        catch (Exception exception) when (exception is InconsistentStateException or UnknownOutcomeException { IsSuperseded: true })
        {
            // If the slot is trimmed and this write had won it, other silos have changed the reminder since. Setting it again comes last.
            _created = null;
            return false;
        }
    }

    /// <summary>The changes of one reminder take turns, so they keep their order, and none trims a version for which another one
    /// waits.</summary>
    private async Task<ReminderRow?> ChangeAsync(
        string name,
        int bytes,
        CancellationToken cancellationToken,
        Func<StateLog, Task<ReminderRow?>> change
    )
    {
        var (log, done) = (logs.StateOf(name), new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously));
        Task? before;
        lock (_changing)
            (before, _changing[log.Name]) = (_changing.GetValueOrDefault(log.Name), done.Task);
        try
        {
            if (before is not null)
            {
                await before.WaitAsync(timeout, logs.Time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                cancellationToken.ThrowIfCancellationRequested();
            }
            return await AdmitAsync(log, bytes, () => RepeatAsync(log, cancellationToken, change), cancellationToken).ConfigureAwait(false);
        }
        finally
        {
            lock (_changing)
                if (_changing.GetValueOrDefault(log.Name) == done.Task)
                    _changing.Remove(log.Name);
            done.SetResult();
        }
    }

    private Task<T> AdmitAsync<T>(StateLog log, int bytes, Func<Task<T>> call, CancellationToken cancellationToken)
    {
        return lane.RunAsync(bytes, RunAsync, cancellationToken);

        async Task<T> RunAsync(CancellationToken deadline)
        {
            Task<T>? called = null;
            await log.Limit.RunAsync(() => called = call(), deadline).ConfigureAwait(false);
            return await called!.ConfigureAwait(false);
        }
    }

    private sealed record EmptyRead(long? Generation, long At);
}
