using System.Text;
using Actors.Protocol.Register;

namespace Actors.Storage.RocksDb;

/// <summary>
/// Gives each state of an earlier release its <see cref="StateRow"/>, piece by piece, unless a write has done so. A state converts in
/// one batch, so a crash leaves it whole in one of the two forms. The next opening begins again, and passes the converted states: a stored
/// position would name a grain.
/// </summary>
internal sealed class RowConversion
{
    /// <summary>So many states hold the acceptors for about a millisecond.</summary>
    private const int PieceMax = 64;

    /// <summary>How many records to read for one piece.</summary>
    private const int ScannedMax = 4096;

    /// <summary>The floors too: a node of a large cluster may have nothing else of a state.</summary>
    private static readonly string[] Prefixes =
    [
        .. from space in new[] { KeySpace.LogFloor, KeySpace.Log }
        from kind in new[] { GrainLogKinds.Names, GrainLogKinds.States }
        select space + kind,
    ];

    private readonly RegisterBatch.Buffers _buffers = new();
    private readonly RegisterDatabase _database;
    private readonly SlotSweep _sweep;
    private int _prefix;
    private byte[]? _next;
    private volatile bool _isOver;

    /// <param name="database">An open database with <see cref="RegisterDatabase.HasRows"/>.</param>
    /// <param name="sweep">Its sweep.</param>
    public RowConversion(RegisterDatabase database, SlotSweep sweep)
    {
        (_database, _sweep) = (database, sweep);
        _isOver = database.HasAllRows = TimeMark.Converted.Read(database) is not null;
    }

    /// <summary>Whether all states have rows, or a fill still brings them.</summary>
    public bool IsOver => _isOver;

    /// <summary>Lets a fill store floors without rows, as before the conversion. All floors come before all slots, so each row would be
    /// written twice, and RocksDB would rewrite all values to merge the two. Does nothing during a pass, which could miss such
    /// a floor.</summary>
    public void Defer()
    {
        using var alone = _database.Changing.EnterScope();
        if (!_isOver || _database.BareFloors is not null)
            return;
        TimeMark.Converted.Write(_database, null);
        (_database.HasAllRows, _database.BareFloors) = (false, 0);
    }

    /// <summary>Ends <see cref="Defer"/>. If a floor may have got no slot, a new pass begins.</summary>
    public void Resume()
    {
        using var alone = _database.Changing.EnterScope();
        (var left, _database.BareFloors) = (_database.BareFloors, null);
        if (left == 0)
            Finish();
        else if (left is not null)
            (_prefix, _next, _isOver) = (0, null, false);
    }

    /// <summary>Converts the next piece, or repeats one that has failed.</summary>
    /// <returns>How many states the piece had.</returns>
    public int Step()
    {
        if (_isOver)
            return 0;
        if (_prefix == Prefixes.Length)
        {
            Finish();
            return 0;
        }
        var (logs, next) = FindPiece(Prefixes[_prefix], _next);
        if (logs.Count > 0)
            Write(logs);
        (_prefix, _next) = (next is null ? _prefix + 1 : _prefix, next);
        return logs.Count;
    }

    /// <summary>A new store must not wait for its node's jobs: they start after its inheritance or restore, whose writes would each search
    /// for older records.</summary>
    public void FinishIfEmpty()
    {
        if (Array.TrueForAll(Prefixes, prefix => FindPiece(prefix, from: null) is ({ Count: 0 }, null)))
            Finish();
    }

    private void Finish()
    {
        // The write-ahead log keeps the order of writes, so this mark never outlives a conversion.
        TimeMark.Converted.Write(_database, TimeProvider.System.GetUtcNow());
        _isOver = _database.HasAllRows = true;
    }

    /// <summary>The next states without a row, and the key at which to continue; null at the end. This also loads their records into the
    /// cache, so the acceptors do not wait for the disk while the piece is written.</summary>
    private (HashSet<string> Logs, byte[]? Next) FindPiece(string prefix, byte[]? from)
    {
        byte[] end = [.. Encoding.UTF8.GetBytes(prefix), byte.MaxValue];
        from ??= end[..^1];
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
    }
}
