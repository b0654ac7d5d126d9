using Actors.Protocol.Log;

namespace Actors.Log;

/// <summary>The callers that wait for the turn of their entries. Callers of one entry wait together.</summary>
internal sealed class PendingAppends
{
    private readonly Dictionary<Guid, Waiting> _waiting = [];

    /// <summary>How many entries have callers.</summary>
    public int Count => _waiting.Count;

    /// <summary>The entries that have callers.</summary>
    public IEnumerable<Guid> Ids => _waiting.Keys;

    /// <summary>Waits for an entry, together with other callers of the same entry.</summary>
    public Task<AppliedEntry> Add(Guid id)
    {
        if (!_waiting.TryGetValue(id, out var waiting))
            _waiting.Add(id, waiting = new Waiting());
        waiting.Callers++;
        return waiting.Turn.Task;
    }

    /// <summary>A caller stops waiting.</summary>
    /// <returns>Whether no other caller waits for the entry.</returns>
    public bool Leave(Guid id, Task<AppliedEntry> turn)
    {
        if (!_waiting.TryGetValue(id, out var waiting) || waiting.Turn.Task != turn || --waiting.Callers > 0)
            return false;
        return _waiting.Remove(id);
    }

    public void Complete(AppliedEntry applied)
    {
        if (_waiting.Remove(applied.Entry.Id.Value, out var waiting))
            waiting.Turn.TrySetResult(applied);
    }

    public void Fail(SlotBatch batch, Exception exception)
    {
        foreach (var entry in batch.Entries)
            if (_waiting.Remove(entry.Id.Value, out var waiting))
                SetException(waiting.Turn, exception);
    }

    public void FailAll(Exception exception)
    {
        foreach (var waiting in _waiting.Values)
            SetException(waiting.Turn, exception);
        _waiting.Clear();
    }

    private static void SetException(TaskCompletionSource<AppliedEntry> source, Exception exception)
    {
        source.TrySetException(exception);
        // Marks the exception as observed: there may be no caller left to see it.
        _ = source.Task.Exception;
    }

    private sealed class Waiting
    {
        public readonly TaskCompletionSource<AppliedEntry> Turn = new(TaskCreationOptions.RunContinuationsAsynchronously);
        public int Callers;
    }
}
