using Actors.GrainState.Versions;

namespace Actors.Operations;

/// <summary>Walks a list of states page by page. A cluster and its backups have one order, so lists can be merged.</summary>
internal sealed class OrderedStates(IStoredData data, StateQuery query, CancellationToken cancellationToken)
{
    private const int PageMax = 2000;

    private readonly Queue<(string Key, StoredState State)> _page = [];
    private string? _after;
    private Task<StatePage>? _ahead;
    private bool _isRead;

    /// <summary>The states without a name that it has passed.</summary>
    public long Nameless { get; private set; }

    /// <summary>The states that it has read.</summary>
    public long Count { get; private set; }

    /// <summary>What the keys of a state's slots begin with. Lists are in the ordinal order of these.</summary>
    public static string KeyOf(GrainStateId id) => GrainLogNames.Of(id) + '/';

    /// <summary>The key of the next state; null at the end.</summary>
    public async ValueTask<string?> PeekAsync()
    {
        while (_page.Count == 0 && !_isRead)
        {
            var page = await (_ahead ?? ReadAsync());
            // A cluster takes a type without states for the generic one. A backup does not, so all of these would seem new.
            foreach (var state in page.States.Where(state => query.Selects(state.Id)))
                _page.Enqueue((KeyOf(state.Id), state));
            (_after, _isRead) = (page.Next, page.Next is null || _page.Count < page.States.Count);
            (Nameless, Count) = (Nameless + page.Nameless, Count + _page.Count);
            // A backup must be at rest when its owner closes it.
            _ahead = data is ILiveData && !_isRead ? ReadAsync() : null;
        }
        return _page.TryPeek(out var next) ? next.Key : null;
    }

    /// <summary>Moves past a key, and returns its state; null if it has none.</summary>
    public async ValueTask<StoredState?> TakeAsync(string key)
    {
        while (await PeekAsync() is { } next && string.CompareOrdinal(next, key) <= 0)
            if (_page.Dequeue().State is var state && next == key)
                return state;
        return null;
    }

    private Task<StatePage> ReadAsync() => data.ListStatesAsync(query, _after, PageMax, withBytes: true, cancellationToken);
}
