using Actors.Protocol.Register;
using Row = System.Collections.Generic.KeyValuePair<Actors.Protocol.Register.RegisterKey, Actors.Protocol.Register.AcceptorState>;

namespace Actors.Protocol.Node.Backups;

/// <summary>
/// Merges a base and its increments into the full backup of the last cut, with one page of each in memory.
/// <list type="bullet">
/// <item>The latest row of a key counts. One without a value removes the register.</item>
/// <item>An increment has the log of a state whole or not at all, beginning with a row for slot 0. It replaces all earlier slots, which may
/// be of a purged life.</item>
/// <item>The floor of any other log never falls, and removes the slots below it.</item>
/// </list>
/// </summary>
/// <remarks>Driven by calls: while <see cref="Next"/> returns null, <see cref="Give"/> it the next page of file
/// <see cref="Needs"/>.</remarks>
/// <param name="files">How many there are. File 0 is the base.</param>
/// <param name="pageBytes">The approximate size of a page.</param>
internal sealed class ChainFold(int files, int pageBytes)
{
    private readonly PriorityQueue<Reader, (RegisterKey Key, int Age)> _readers = new();
    private readonly Queue<int> _needed = new(Enumerable.Range(0, files));
    private readonly Dictionary<string, long> _floors = [];

    // More than one only if the name of a log continues that of another.
    private readonly List<(RegisterKey End, int File)> _replaced = [];
    private List<Row> _rows = [];
    private RegisterKey? _last;
    private int _bytes;

    /// <summary>The file whose next page is missing.</summary>
    public int Needs => _needed.Peek();

    /// <summary>Takes the next page of the file that it <see cref="Needs"/>.</summary>
    public void Give(StorePage page)
    {
        if (page.Registers.Count > 0)
            _readers.Enqueue(new(Needs, page), (page.Registers[0].Key, -Needs));
        if (page.Registers.Count > 0 || page.Upto is null)
            _needed.Dequeue();
    }

    /// <summary>The next page; null if it needs one first.</summary>
    public StorePage? Next()
    {
        while (_needed.Count == 0)
        {
            if (!_readers.TryPeek(out var reader, out var next))
                return TakePage(null);
            if (_bytes >= pageBytes && next.Key != _last)
                return TakePage(_last);
            Take(reader.Page.Registers[reader.Next++], reader.File);
            if (reader.Next < reader.Page.Registers.Count)
                _readers.DequeueEnqueue(reader, (reader.Page.Registers[reader.Next].Key, next.Age));
            else if (_readers.Dequeue().Page.Upto is not null)
                _needed.Enqueue(reader.File);
        }
        return null;
    }

    private void Take(Row row, int file)
    {
        var isLatest = row.Key != _last;
        _last = row.Key;
        if ((file > 0 || !isLatest) && SlotKey.IsFloor(row.Key) && PurgeList.LogOf(row.Key) is null)
            Raise(row);
        else if (isLatest && !IsReplaced(row.Key, file) && row.Value.Chosen is not null && !SlotKey.IsBelow(_floors, row.Key))
            Add(row);
    }

    /// <summary>A floor stays even if the only node that had it is no source any more: the chain lacks the slots below it.</summary>
    private void Raise(Row floor)
    {
        var log = floor.Key.Value[KeySpace.LogFloor.Length..];
        if (TrimmedSlot.FloorOf(floor.Value) <= _floors.GetValueOrDefault(log))
            return;
        if (_floors.ContainsKey(log))
            _rows[^1] = floor;
        else
            Add(floor);
        _floors[log] = TrimmedSlot.FloorOf(floor.Value);
    }

    private bool IsReplaced(RegisterKey key, int file)
    {
        while (_replaced is [.., var ended] && ended.End.CompareTo(key) < 0)
            _replaced.RemoveAt(_replaced.Count - 1);
        if (!SlotKey.TrySplit(key, out var log, out var slot))
            return false;
        if (file > 0 && slot == 0 && PurgeList.Covers(key))
            _replaced.Add((new SlotKey(log.ToString(), SlotKey.SlotMax).Key, file));
        return _replaced is [.., var last] && file < last.File && SlotKey.AreOfOneLog(last.End, key);
    }

    private void Add(Row row)
    {
        _rows.Add(row);
        _bytes += PageCodec.SizeOf(row);
    }

    private StorePage TakePage(RegisterKey? upto)
    {
        var page = new StorePage(_rows, upto);
        (_rows, _bytes) = ([], 0);
        return page;
    }

    private sealed record Reader(int File, StorePage Page)
    {
        public int Next { get; set; }
    }
}
