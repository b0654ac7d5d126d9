using Actors.Protocol.Log;
using Actors.Protocol.Register;

namespace Actors.Simulation.Logs;

/// <summary>The registers of a log with the guarantees that the rest of the product gives: each takes one value, at one moment.
/// Trimmed slots are gone.</summary>
internal sealed class LogRegisters
{
    private readonly SortedDictionary<long, RegisterValue> _decided = [];

    /// <summary>All slots below this one are trimmed.</summary>
    public long Floor { get; private set; }

    /// <summary>The newest complete snapshot; null if there is none.</summary>
    public LogSnapshot? Snapshot { get; private set; }

    /// <summary>The slot after the highest decided one.</summary>
    public long End { get; private set; }

    /// <summary>The first slot that is not decided.</summary>
    public long FirstOpen
    {
        get
        {
            var slot = Floor;
            while (_decided.ContainsKey(slot))
                slot++;
            return slot;
        }
    }

    /// <summary>Decides a slot if it is open, and returns its winner.</summary>
    public LogAnswer Propose(long slot, SlotBatch batch)
    {
        if (slot >= Floor && _decided.TryAdd(slot, batch.Encode()))
            End = Math.Max(End, slot + 1);
        return Read(slot);
    }

    public LogAnswer Read(long slot) =>
        slot < Floor
            ? new LogAnswer(IsTrimmed: true, null)
            : new LogAnswer(IsTrimmed: false, _decided.TryGetValue(slot, out var value) ? SlotBatch.Decode(value) : null);

    public void Keep(LogSnapshot snapshot)
    {
        if (Snapshot is null || snapshot.Next > Snapshot.Next)
            Snapshot = snapshot;
    }

    public void Trim(long below)
    {
        if (below <= Floor)
            return;
        Floor = below;
        foreach (var slot in _decided.Keys.TakeWhile(slot => slot < below).ToList())
            _decided.Remove(slot);
    }
}

/// <summary>The result of reading a slot.</summary>
/// <param name="IsTrimmed">Whether the slot was trimmed.</param>
/// <param name="Batch">Its content; null if it is undecided or trimmed.</param>
internal sealed record LogAnswer(bool IsTrimmed, SlotBatch? Batch);

/// <summary>The state of a node after it has applied all slots below <see cref="Next"/>.</summary>
/// <param name="Next">The first slot after those in the snapshot.</param>
/// <param name="State">The applied entries: the numbers of the callers' appends, in order.</param>
/// <param name="Remembered">The entries to recognise from here on.</param>
internal sealed record LogSnapshot(long Next, IReadOnlyList<int> State, IReadOnlyList<RememberedEntry> Remembered);
