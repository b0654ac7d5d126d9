using Actors.Protocol.Node;
using Actors.Protocol.Register;
using Actors.Storage.RocksDb.Pacing;

namespace Actors.Storage.RocksDb;

/// <summary>
/// Deletes the slots below the floors of logs in the background, and frees their space. Votes do not wait for it, however many slots there
/// are. The floor alone makes the slots forgotten, so the time of deletion does not matter. A mark in the store remains until they are
/// deleted, so after a crash the next opening continues.
/// </summary>
internal sealed class SlotSweep : IDisposable
{
    /// <summary>Up to so many slots are deleted in the same write as the floor.</summary>
    private const long AtOnceMax = 512;

    /// <summary>Probing the filters for so many slots takes about as long as a search.</summary>
    private const int SearchedMin = 16;

    /// <summary>How many registers to read before other writes may proceed.</summary>
    private const int PieceMax = 1024;

    /// <summary>How many deletions are worth a compaction. RocksDB's own compaction frees the space of fewer.</summary>
    private const long CompactedMin = 1000;

    private readonly Lock _lock = new();
    private readonly RegisterDatabase _database;
    private readonly Func<WorkBudget> _budget;
    private readonly Dictionary<string, (SlotKey First, SlotKey Below)> _ranges = [];
    private readonly CancellationTokenSource _stopping = new();
    private bool _isRunning;

    // The log whose slots are being deleted; null once it is purged.
    private string? _swept;

    /// <param name="database">The open database. Deletions that an earlier opening has left are done now.</param>
    /// <exception cref="StoreException">The marks cannot be read.</exception>
    public SlotSweep(RegisterDatabase database, Func<WorkBudget> budget)
    {
        (_database, _budget) = (database, budget);
        foreach (var (first, below) in database.ReadUnswept())
            Begin(first, below);
    }

    /// <summary>Completes when nothing is left to delete, or when deleting has failed.</summary>
    public Task Running { get; private set; } = Task.CompletedTask;

    /// <summary>Adds the deletions between two floors to a batch; false if they may be too many.</summary>
    /// <remarks>An heir, or a node that was down, has hardly any of the slots below the floor of a state, however high that is.</remarks>
    /// <exception cref="StoreException">The slots cannot be read.</exception>
    public bool TryDeleteAtOnce(SlotKey first, SlotKey below, WriteBatch writes)
    {
        var distance = below.Slot - first.Slot;
        var mayBeSparse = first.Slot == 0 ? distance > SearchedMin : distance > AtOnceMax && SlotKey.IsOfGrain(below.Key);
        if (mayBeSparse && _database.FindSlots(first, below, SearchedMin) is { } slots)
            foreach (var slot in slots)
                writes.Delete(slot);
        else if (distance <= AtOnceMax)
            _database.Delete(writes, first, below);
        else
            return false;
        return true;
    }

    /// <summary>Writes a batch that raises floors, and has the slots below them deleted later.</summary>
    /// <param name="ranges">The slots, each from the earlier floor of its log.</param>
    /// <param name="writes">The batch.</param>
    /// <param name="durable">Whether the batch is synced.</param>
    public void Write(List<(SlotKey First, SlotKey Below)> ranges, WriteBatch writes, bool durable)
    {
        // The lock covers the write. Otherwise a sweep that ends at the earlier floor could delete the mark of this one.
        lock (_lock)
        {
            foreach (var (first, _) in ranges.Where(range => !_ranges.ContainsKey(range.First.Log)))
                writes.Put(SweepMark.Key(first.Log), SweepMark.ToRecord(first), _database.Meta);
            _database.Write(writes, durable);
            foreach (var (first, below) in ranges)
                Begin(first, below);
        }
    }

    /// <summary>Ends the deletions in a log that is about to lose its floor: they would reach the slots of its next life.</summary>
    /// <param name="log">The log.</param>
    /// <param name="writes">The batch that deletes the floor.</param>
    public void Cancel(string log, WriteBatch writes)
    {
        lock (_lock)
        {
            if (_ranges.Remove(log))
                writes.Delete(SweepMark.Key(log), _database.Meta);
            if (_swept == log)
                _swept = null;
        }
    }

    /// <summary>Stops between two pieces, or during a compaction, which could otherwise delay the closing for long. Slots that are left to
    /// delete stay marked. The database is not used afterwards.</summary>
    public void Dispose()
    {
        _stopping.Cancel();
        _database.CancelCompacting();
        Running.Wait();
    }

    private void Begin(SlotKey first, SlotKey below)
    {
        lock (_lock)
        {
            _ranges[below.Log] = _ranges.TryGetValue(below.Log, out var range) ? (range.First, below) : (first, below);
            if (_isRunning)
                return;
            _isRunning = true;
            Running = Task.Run(RunAsync);
        }
    }

    private async Task RunAsync()
    {
        try
        {
            while (Next() is { } range)
            {
                await SweepAsync(range.First, range.Below).ConfigureAwait(false);
                End(range.Below);
            }
        }
        catch (Exception)
        {
            // The sweep was stopped, or a failed read or write has closed the store. The marks remain for the next opening, and closing
            // the store must not fail because of this.
            lock (_lock)
                _isRunning = false;
        }
    }

    private (SlotKey First, SlotKey Below)? Next()
    {
        lock (_lock)
        {
            foreach (var range in _ranges.Values)
            {
                _swept = range.Below.Log;
                return range;
            }
            _isRunning = false;
            return null;
        }
    }

    private async Task SweepAsync(SlotKey first, SlotKey below)
    {
        var deleted = 0L;
        // An erasure waits for these deletions.
        using var job = _budget().Begin("deletion of trimmed slots", JobPriority.Urgent);
        job.Progress = () => FormattableString.Invariant($"{deleted:N0} slots deleted");
        for (byte[]? next = RegisterDatabase.Utf8(first); next is { } from; )
        {
            await job.RestAsync(0, _stopping.Token).ConfigureAwait(false);
            lock (_lock)
            {
                (next, var count) = _swept is null ? (null, 0) : _database.DeleteSlots(from, below, PieceMax);
                deleted += count;
            }
        }
        if (deleted >= CompactedMin)
            _database.Compact(first, below);
    }

    /// <summary>All slots below one are deleted. The floor may have risen meanwhile.</summary>
    private void End(SlotKey below)
    {
        lock (_lock)
        {
            if (_swept is null)
                return;
            if (_ranges[below.Log].Below != below)
            {
                _ranges[below.Log] = (below, _ranges[below.Log].Below);
                return;
            }
            using var writes = new WriteBatch();
            writes.Delete(SweepMark.Key(below.Log), _database.Meta);
            _database.Write(writes, durable: false);
            _ranges.Remove(below.Log);
        }
    }
}
