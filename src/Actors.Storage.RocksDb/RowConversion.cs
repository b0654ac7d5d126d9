using System.Text;
using Actors.Protocol.Register;

namespace Actors.Storage.RocksDb;

/// <summary>
/// Gives each state of an earlier release its <see cref="StateRow"/>, in the background, unless a write has done so. A state converts in
/// one batch, so a crash leaves it whole in one of the two forms. The next opening begins again, and passes the converted states: a stored
/// position would name a grain.
/// </summary>
internal sealed class RowConversion : IDisposable
{
    /// <summary>So many states hold the acceptors for about a millisecond.</summary>
    private const int PieceMax = 64;

    /// <summary>How many records to read before a stop is noticed.</summary>
    private const int ScannedMax = 4096;

    /// <summary>The pause between two pieces, to leave the store to votes.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(2);

    /// <summary>The floors too: a node of a large cluster may have nothing else of a state.</summary>
    private static readonly string[] Prefixes =
    [
        .. from space in new[] { KeySpace.LogFloor, KeySpace.Log }
        from kind in new[] { GrainLogKinds.Names, GrainLogKinds.States }
        select space + kind,
    ];

    private readonly CancellationTokenSource _stopping = new();
    private readonly RegisterBatch.Buffers _buffers = new();
    private readonly RegisterDatabase _database;
    private readonly SlotSweep _sweep;

    /// <param name="database">An open database with <see cref="RegisterDatabase.HasRows"/>.</param>
    /// <param name="sweep">Its sweep.</param>
    public RowConversion(RegisterDatabase database, SlotSweep sweep)
    {
        (_database, _sweep) = (database, sweep);
        database.HasAllRows = TimeMark.Converted.Read(database) is not null;
        Running = database.HasAllRows ? Task.CompletedTask : Task.Factory.StartNew(Run, TaskCreationOptions.LongRunning);
    }

    /// <summary>Completes when all states have rows, or when the store has closed.</summary>
    public Task Running { get; }

    /// <summary>Whether all states have rows.</summary>
    public bool IsOver => _database.HasAllRows;

    /// <summary>How many states this pass has converted.</summary>
    public long Converted { get; private set; }

    /// <summary>Why the last piece has failed; null after a success.</summary>
    public Exception? Failure { get; private set; }

    /// <summary>Stops between two pieces. The database is not used afterwards.</summary>
    public void Dispose()
    {
        _stopping.Cancel();
        Running.Wait();
    }

    private void Run()
    {
        while (!_stopping.IsCancellationRequested && _database.Failure is null && !_database.HasAllRows)
            try
            {
                if (Array.TrueForAll(Prefixes, Convert))
                {
                    // The write-ahead log keeps the order of writes, so this mark never outlives a conversion.
                    TimeMark.Converted.Write(_database, TimeProvider.System.GetUtcNow());
                    _database.HasAllRows = true;
                }
            }
            catch (Exception exception)
            {
                Failure = exception;
                _stopping.Token.WaitHandle.WaitOne(TimeSpan.FromSeconds(1));
            }
    }

    /// <returns>False if it was stopped.</returns>
    private bool Convert(string prefix)
    {
        byte[] first = Encoding.UTF8.GetBytes(prefix),
            end = [.. first, byte.MaxValue];
        for (var next = first; next is not null; )
        {
            (var logs, next) = FindPiece(next, end);
            if (logs.Count > 0)
                Write(logs);
            if (_stopping.Token.WaitHandle.WaitOne(logs.Count > 0 ? Pause : TimeSpan.Zero))
                return false;
        }
        return true;
    }

    /// <summary>The next states without a row, and the key at which to continue; null at the end. This also loads their records into the
    /// cache, so the acceptors do not wait for the disk while the piece is written.</summary>
    private (HashSet<string> Logs, byte[]? Next) FindPiece(byte[] from, byte[] end)
    {
        var (logs, scanned) = (new HashSet<string>(), 0);
        using var records = _database.Files.Iterate(_database.Files.Registers, first: from, end: end);
        for (records.Seek(from); records.IsValid && logs.Count < PieceMax && scanned++ < ScannedMax; records.Next())
            if (
                !StateRow.IsKey(records.Key)
                && PurgeList.TrySplitState(RegisterKey.FromUtf8(records.Key), out var name, out _)
                && name.ToString() is var log
                && !_database.TryLoadRow(log, _buffers.Row)
                && logs.Add(log)
            )
            {
                _database.ReadOwn(new SlotKey(log, 0).FloorKey);
                _database.ReadOwnSlots(new(log, 0), StateRowBuilder.InlineMax + 1, decodes: false);
            }
        _database.RequireReadable(records);
        return (logs, records.IsValid ? records.Key.ToArray() : null);
    }

    private void Write(HashSet<string> logs)
    {
        lock (_database.Changing)
        {
            // After a failed write, the database no longer tells what is on disk.
            if (_database.Failure is { } failure)
                throw new IOException(failure.Message, failure);
            using var batch = new RegisterBatch(_database, _sweep, _buffers);
            foreach (var log in logs)
                batch.Convert(log);
            batch.Write(durable: false);
        }
        (Converted, Failure) = (Converted + logs.Count, null);
    }
}
