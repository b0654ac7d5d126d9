using Actors.Streaming.Queues;
using Orleans.Serialization;

namespace Actors.Streaming.Failures;

/// <summary>Which failures are left, without their events and causes.</summary>
internal sealed class FailureIndex
{
    private readonly FailureList<Listed> _list;
    private readonly Dictionary<StreamId, int> _ofStream = [];
    private readonly HashSet<FailureKey> _keys = [];

    public FailureIndex(QueueLog log, Serializer serializer) => _list = new(log, serializer, Add, Remove);

    /// <exception cref="RegisterException">There was no answer.</exception>
    public Task<T> LookAsync<T>(Func<View, T> look, CancellationToken cancellationToken) =>
        _list.LookAsync(left => look(new(this, left)), cancellationToken);

    private Listed Add(StreamFailure failure)
    {
        var key = FailureKey.Of(failure.Subscription, failure.Events);
        _keys.Add(key);
        _ofStream[key.Stream] = _ofStream.GetValueOrDefault(key.Stream) + 1;
        return new(key, failure.At);
    }

    private void Remove(Listed failure)
    {
        _keys.Remove(failure.Key);
        if (--_ofStream[failure.Key.Stream] == 0)
            _ofStream.Remove(failure.Key.Stream);
    }

    internal readonly record struct Listed(FailureKey Key, DateTimeOffset At);

    /// <summary>Valid during a look.</summary>
    internal readonly struct View(FailureIndex index, SortedDictionary<long, Listed> left)
    {
        public int Count => left.Count;

        /// <summary>Its id; null if none is left.</summary>
        public long? Oldest => left.Count > 0 ? left.Keys.First() : null;

        /// <summary>In the order of their oldest failures.</summary>
        public IReadOnlyList<FailedStream> Streams
        {
            get
            {
                var counts = index._ofStream;
                var oldest = left.Values.DistinctBy(static failure => failure.Key.Stream).Take(counts.Count);
                return [.. oldest.Select(failure => new FailedStream(failure.Key.Stream, counts[failure.Key.Stream], failure.At))];
            }
        }

        public int CountOf(StreamId stream) => index._ofStream.GetValueOrDefault(stream);

        public bool Has(FailureKey key) => index._keys.Contains(key);

        public bool Has(long id) => left.ContainsKey(id);
    }
}

/// <summary>What a failure is about: the first events of an entry, for a subscription.</summary>
/// <param name="IsSingle">Whether it has only the last of them. An event that has killed its silo must not stand for earlier ones.</param>
internal readonly record struct FailureKey(StreamId Stream, Guid Subscription, long Position, int Count, bool IsSingle)
{
    public static FailureKey Of(Guid subscription, EventBatch events) =>
        new(events.StreamId, subscription, events.Position, events.First + events.Count, events.Count == 1);
}

/// <summary>A stream, how many failures it has, and when the oldest one was recorded.</summary>
internal readonly record struct FailedStream(StreamId Stream, int Count, DateTimeOffset Since);
