using System.Collections.Immutable;
using Actors.Operations;

namespace Actors.Server.Feeds;

/// <summary>The states that a leader has set aside, by their logs. The feed's record names only some of them, so that it stays small; a
/// list finds the others again. Other threads read it for the status.</summary>
/// <param name="stored">Those of the record.</param>
internal sealed class AsideStates(ImmutableDictionary<string, SetAsideState> stored)
{
    public const int NamedMax = 1000,
        RememberedMax = 100_000;

    private const int UntriedAtOnce = 32,
        GroupsAtOnce = 4;

    private readonly Lock _lock = new();
    private readonly Dictionary<string, SetAsideState> _all = new(stored);

    // The states that have failed only together with others, and the bad ones that have changed since they last failed alone.
    private readonly HashSet<string> _suspects = [.. stored.Keys],
        _changed = [];
    private ImmutableDictionary<string, SetAsideState>? _named = stored;

    public int Count => _all.Count;

    /// <summary>Whether good states may be among them.</summary>
    public bool HasSuspects => _suspects.Count > 0;

    /// <summary>How many have failed alone.</summary>
    public int Proven => Count - _suspects.Count;

    /// <summary>Whether there were too many to remember.</summary>
    public bool HasForgotten { get; set; }

    /// <summary>Whether the last list has ended without the removal of old rows.</summary>
    public bool OwesRemoval { get; set; }

    /// <summary>Whether a leader that has only the record must list.</summary>
    public bool ExceedsRecord => Count > NamedMax || HasForgotten || OwesRemoval;

    /// <summary>Those for the record and the status. Deletions come first, because an erasure waits for them.</summary>
    public ImmutableDictionary<string, SetAsideState> Named
    {
        get
        {
            lock (_lock)
                return _named ??= _all.OrderBy(each => !each.Value.IsDeleted).Take(NamedMax).ToImmutableDictionary();
        }
    }

    public List<SetAsideState> Of(string grain)
    {
        lock (_lock)
            return [.. _all.Values.Where(state => state.Grain == grain)];
    }

    public bool Has(string log) => _all.ContainsKey(log);

    public bool HasDeletion(string log) => _all.GetValueOrDefault(log) is { IsDeleted: true };

    public GrainStateId? IdOf(string log) => _all.TryGetValue(log, out var state) ? IdOf(state) : null;

    public List<GrainStateId> Existing() => [.. _all.Values.Where(state => !state.IsDeleted).Select(IdOf)];

    /// <summary>Some logs whose latest versions have not been tried alone.</summary>
    public List<string> Untried() => [.. _suspects.Take(UntriedAtOnce), .. _changed.Take(UntriedAtOnce)];

    /// <summary>Random batches to retry. States of one reason go together: one fix frees them all, and two that have swapped a unique value
    /// succeed only together.</summary>
    public List<List<string>> Retries()
    {
        List<IEnumerable<string>> groups = [.. _all.GroupBy(each => (each.Value.Reason, each.Value.IsDeleted), each => each.Key)];
        if (groups.Count > 1)
            groups.Add(_all.Keys);
        return [.. groups.Shuffle().Take(GroupsAtOnce).Select(logs => logs.Shuffle().Take(FeedReader.BatchMax).ToList())];
    }

    /// <summary>Notes a state that has failed alone.</summary>
    /// <returns>Whether that was the first time.</returns>
    public bool AddProven(FoundState state, string reason)
    {
        var isFirst = _suspects.Remove(state.Head.Log) || !Has(state.Head.Log);
        _changed.Remove(state.Head.Log);
        Set(state, reason);
        return isFirst;
    }

    /// <summary>Notes a version that was in a failed batch.</summary>
    public void AddUntried(FoundState state, string reason)
    {
        var known = _all.GetValueOrDefault(state.Head.Log);
        Set(state, known?.Reason ?? reason);
        if (Has(state.Head.Log) && !_suspects.Contains(state.Head.Log))
            (known is null ? _suspects : _changed).Add(state.Head.Log);
    }

    public void Remove(string log)
    {
        _suspects.Remove(log);
        _changed.Remove(log);
        lock (_lock)
            _named = _all.Remove(log) ? null : _named;
    }

    private static GrainStateId IdOf(SetAsideState state) => new(GrainId.Parse(state.Grain), state.State, state.Storage);

    private void Set(FoundState found, string reason)
    {
        var (log, id) = (found.Head.Log, found.Change!.Id);
        var state = new SetAsideState
        {
            Grain = $"{id.Grain}",
            State = id.State,
            Storage = id.Storage,
            IsDeleted = !found.Exists,
            Reason = reason,
        };
        lock (_lock)
            if (Count >= RememberedMax && !Has(log))
                HasForgotten = true;
            else if (_all.GetValueOrDefault(log) != state)
                (_all[log], _named) = (state, null);
    }
}
