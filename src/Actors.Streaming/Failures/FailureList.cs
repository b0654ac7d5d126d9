using Actors.Streaming.Queues;
using Orleans.Serialization;

namespace Actors.Streaming.Failures;

/// <summary>What is left of the failures in a log. Each look reads on from where the one before has ended.</summary>
/// <param name="log">The log of failures.</param>
/// <param name="serializer">Reads the events.</param>
/// <param name="select">What to keep of a failure.</param>
/// <param name="onEnded">Learns of a failure that is no longer left.</param>
internal sealed class FailureList<T>(QueueLog log, Serializer serializer, Func<StreamFailure, T> select, Action<T>? onEnded = null)
{
    private readonly SortedDictionary<long, T> _left = [];
    private readonly QueueReader _reader = log.NewReader();
    private readonly SemaphoreSlim _turn = new(1);
    private long _next;

    /// <summary>Those that are left, the oldest first.</summary>
    public Task<IReadOnlyList<T>> ReadAsync(CancellationToken cancellationToken) =>
        LookAsync<IReadOnlyList<T>>(static left => [.. left.Values], cancellationToken);

    /// <summary>Looks at those that are left, by their ids. They do not change meanwhile.</summary>
    public async Task<TResult> LookAsync<TResult>(Func<SortedDictionary<long, T>, TResult> look, CancellationToken cancellationToken)
    {
        var end = await log.NextAsync(cancellationToken).ConfigureAwait(false);
        await _turn.WaitAsync(cancellationToken).ConfigureAwait(false);
        try
        {
            while (_next < end)
                Apply(await _reader.ReadAsync(_next, end, cancellationToken).ConfigureAwait(false));
            return look(_left);
        }
        finally
        {
            _turn.Release();
        }
    }

    private void Apply(SlotsRead read)
    {
        _next = read.Next;
        // Their ends were among the slots that are gone.
        if (read.AreTrimmed)
            _left.Keys.ToList().ForEach(End);
        foreach (var (id, bytes) in log.EntriesIn(read.Slots))
            if (FailureEntry.Decode(serializer, bytes, id) is not { } entry)
                continue;
            else if (entry.Failure is { } failure)
                _left.Add(id, select(failure));
            else
                End(entry.Over);
    }

    private void End(long id)
    {
        if (_left.Remove(id, out var ended))
            onEnded?.Invoke(ended);
    }
}
