using System.Runtime.CompilerServices;
using Actors.Log.KeyValues;

namespace Actors.Server.Maps;

/// <summary>The items of a map whose keys begin with a prefix, as they change.</summary>
/// <param name="prefix">What the keys begin with.</param>
internal sealed class MapCopy(KeyValueMap map, string prefix)
{
    /// <summary>So many changes are shown at the latest, even if more follow at once.</summary>
    private const int TogetherMax = 1000;

    private readonly SortedDictionary<string, KeyValueItem> _items = new(StringComparer.Ordinal);

    /// <summary>The items, in ordinal order of their keys. They change while <see cref="FollowAsync"/> runs, and not
    /// while its caller has the turn.</summary>
    public IReadOnlyDictionary<string, KeyValueItem> Items => _items;

    /// <summary>Reads all items, and then follows the map, without end. Each turn of the caller is for all changes that have come since the
    /// last one, and never for a part of a transaction. A turn without changes is for all items: the first one, and one after this copy
    /// fell behind.</summary>
    /// <exception cref="RegisterException">The map does not answer. Begin again.</exception>
    public async IAsyncEnumerable<IReadOnlyList<KeyValueChange>> FollowAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        while (true)
            await foreach (var changes in WatchAsync(cancellationToken))
                yield return changes;
    }

    /// <summary>Ends if this copy fell behind.</summary>
    private async IAsyncEnumerable<IReadOnlyList<KeyValueChange>> WatchAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        using var over = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var watch = await map.BeginWatchAsync(prefix, after: null, over.Token);
        _items.Clear();
        if (!watch.HasPresent)
            yield return [];
        await using var changes = watch.GetAsyncEnumerator(over.Token);
        var next = MoveAsync();
        try
        {
            for (var together = new List<KeyValueChange>(); await next; )
            {
                var change = changes.Current;
                if (change.Kind != KeyValueChangeKind.Present)
                    together.Add(change);
                if (change.Item is { } item)
                    _items[change.Key] = item;
                else
                    _items.Remove(change.Key);
                next = MoveAsync();
                if (change.HasMore || (next.IsCompleted && together.Count is > 0 and < TogetherMax))
                    continue;
                yield return together;
                together = [];
            }
        }
        finally
        {
            // The caller may leave while the next change is awaited.
            await over.CancelAsync();
            await next.ContinueWith(static _ => { }, TaskScheduler.Default);
        }

        async Task<bool> MoveAsync()
        {
            try
            {
                return await changes.MoveNextAsync();
            }
            catch (KeyValueHistoryException)
            {
                return false;
            }
        }
    }
}
