using Actors.GrainState.Versions;
using Actors.Infrastructure;
using Actors.Protocol.Log;
using Actors.Protocol.Register;
using Orleans.Storage;

namespace Actors.Server.Reminders;

/// <summary>Keeps each reminder as a grain's state is kept: in a log of its own, whose last version counts. So no two reminders compete for
/// a slot, and a removed one is trimmed and purged.</summary>
/// <remarks>All calls throw <see cref="RegisterException"/> if there is no answer.</remarks>
internal sealed class ReminderRows(GrainLogs logs, ReminderLogNames names, AdmissionLane lane, TimeSpan timeout)
{
    /// <summary>For each log with changes under way, the end of the last one.</summary>
    private readonly Dictionary<string, Task> _changing = [];

    /// <summary>The last read of a registration, if it has found an empty log.</summary>
    private volatile EmptyRead? _created;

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
        return ChangeAsync(row.Grain, row.Name, bytes.Length, cancellationToken, async log =>
        {
            if (await TryCreateAsync(log, bytes).ConfigureAwait(false))
                return null;
            var latest = await log.FindAsync(0).ConfigureAwait(false);
            _created = latest.End == 0 ? new(latest.Life.Generation, logs.Time.GetTimestamp()) : null;
            await log.WriteAsync(log.PositionAt(latest, latest.ETag), bytes).ConfigureAwait(false);
            return RowIn(latest.Record);
        });
    }

    /// <summary>Removes a reminder if it has a version, and returns it. If there is none, no registration that has failed can still
    /// win.</summary>
    public Task<ReminderRow?> RemoveAsync(GrainId grain, string name, long? version, CancellationToken cancellationToken) =>
        ChangeAsync(grain, name, 0, cancellationToken, async log =>
        {
            StateVersion latest;
            do latest = await log.FindAsync(0).ConfigureAwait(false);
            while (!StateRecord.IsState(latest.Record) && !await log.TrySealAsync(latest).ConfigureAwait(false));
            if (RowIn(latest.Record) is not { } row || row.Version != version)
                return null;
            await log.ClearAsync(log.PositionAt(latest, latest.ETag)).ConfigureAwait(false);
            return row;
        });

    /// <summary>Notes the first tick of a reminder if it has a version.</summary>
    public Task NoteTickAsync(GrainId grain, string name, long version) => ChangeAsync(grain, name, 0, CancellationToken.None, async log =>
        {
            var latest = await log.FindAsync(0).ConfigureAwait(false);
            if (RowIn(latest.Record) is { IsNew: true } row && row.Version == version)
                await log.WriteAsync(log.PositionAt(latest, latest.ETag), (row with { IsNew = false }).Encode()).ConfigureAwait(false);
            return null;
        });

    /// <summary>While registrations find empty logs, the next one saves its read: slot 0 can be won only in an empty log.</summary>
    /// <returns>False if the caller must read the log.</returns>
    private async ValueTask<bool> TryCreateAsync(StateLog log, ReadOnlyMemory<byte> bytes)
    {
        if (_created is not { } read || logs.Time.GetElapsedTime(read.At) > StateWrite.AbsentMax)
            return false;
        try
        {
            var empty = new StateVersion(logs.Of(log.Name).Of(log.Name, read.Generation), Slot: -1, Record: null, End: 0);
            await log.WriteAsync(log.PositionAt(empty, etag: null), bytes).ConfigureAwait(false);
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
    /// <param name="grain">The reminder's grain.</param>
    /// <param name="name">The reminder's name.</param>
    /// <param name="bytes">The size of what the change writes.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <param name="change">Reads the log, and writes. It is called again if another silo has written first.</param>
    private async Task<ReminderRow?> ChangeAsync(
        GrainId grain,
        string name,
        int bytes,
        CancellationToken cancellationToken,
        Func<StateLog, Task<ReminderRow?>> change
    )
    {
        var (log, done) = (
            logs.StateOf(names.Of(grain, name)),
            new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)
        );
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
            return await AdmitAsync(log, bytes, RepeatAsync, cancellationToken).ConfigureAwait(false);
        }
        finally
        {
            lock (_changing)
                if (_changing.GetValueOrDefault(log.Name) == done.Task)
                    _changing.Remove(log.Name);
            done.SetResult();
        }

        async Task<ReminderRow?> RepeatAsync()
        {
            while (true)
                try
                {
                    return await change(log).ConfigureAwait(false);
                }
                catch (InconsistentStateException)
                {
                    cancellationToken.ThrowIfCancellationRequested();
                }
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
